package datasets

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
)

// scipy.sparse.save_npz writes a matrix as an npz archive with the name of its format, its shape, the stored numbers and their positions.
// All other entries are 0. Several numbers at one position are added up.

// sparseParts lists the arrays of each format in addition to format, shape and data.
var sparseParts = map[string][]string{
	"csr": {"indices", "indptr"}, "csc": {"indices", "indptr"}, "bsr": {"indices", "indptr"}, "coo": {"row", "col"}, "coords": {"coords"}, "dia": {"offsets"},
}

// sparseName is the name of the matrix among the arrays of a file.
const sparseName = "matrix"

func (f *archive) has(names ...string) bool {
	return !slices.ContainsFunc(names, func(name string) bool { return f.entries[name] == nil })
}

// unpackSparse replaces these arrays by the whole matrix if the archive has a sparse one.
func (f *archive) unpackSparse() error {
	if !f.has("shape", "data") {
		return nil
	}
	format := ""
	switch {
	case f.has("format"):
		format, _ = f.word("format")
	case f.has("fill_value", "compressed_axes"):
		return errors.New("a sparse array in the format GCXS, use scipy.sparse.save_npz(file, x.to_scipy_sparse())")
	case f.has("fill_value", "coords"): // written by the Python package sparse
		if fill, err := f.read("fill_value", turning{}); err != nil || fill.len() != 1 || fill.float64s()[0] != 0 {
			return errors.New("a sparse array whose fill_value is not 0, use numpy.save(file, x.todense())")
		}
		format = "coords"
	}
	if format == "coo" && !f.has("row", "col") {
		format = "coords" // how SciPy keeps arrays of any number of axes
	}
	names, known := sparseParts[format]
	if !known {
		return nil
	}
	if !f.has(names...) {
		return fmt.Errorf("a sparse matrix in the format %s without its %s", format, listed(names))
	}
	parts := &archive{entries: f.entries}
	f.entries = map[string]entry{sparseName: func() (io.ReadCloser, *npyHeader, int64, error) { return parts.openSparse(format) }}
	return nil
}

// word reads an array that is a single short word.
func (f *archive) word(name string) (string, bool) {
	r, h, _, err := f.open(name)
	if err != nil {
		return "", false
	}
	defer r.Close()
	size, word, ok := h.dtype.text()
	if !ok || size > 64 || len(h.shape) > 0 {
		return "", false
	}
	raw := make([]byte, size)
	if _, err := io.ReadFull(r, raw); err != nil {
		return "", false
	}
	return word(raw), true
}

// whole reads an array of whole numbers, which must be at least from and below to.
func (f *archive) whole(name string, from, to int) ([]int, error) {
	a, err := f.read(name, turning{View: View{Flat: true}})
	if err != nil {
		return nil, err
	}
	if len(a.shape) != 1 || !a.dtype.whole() {
		return nil, fmt.Errorf("array %q: dtype %q of shape %v, want a list of whole numbers", name, string(a.dtype), a.shape)
	}
	out := make([]int, a.len())
	for i, v := range a.float64s() {
		if v < float64(from) || v >= float64(to) {
			return nil, fmt.Errorf("array %q: number %d is %g, want %d to %d", name, i, v, from, to-1)
		}
		out[i] = int(v)
	}
	return out, nil
}

// places reads the row and the column of each stored number.
func (f *archive) places(format string, shape []int) (rows, columns []int, err error) {
	if format == "coo" {
		if rows, err = f.whole("row", 0, shape[0]); err == nil {
			columns, err = f.whole("col", 0, shape[1])
		}
		return rows, columns, err
	}
	a, err := f.read("coords", turning{View: View{Flat: true}})
	if err != nil {
		return nil, nil, err
	}
	if len(a.shape) != 2 || a.shape[0] != 2 || !a.dtype.whole() {
		return nil, nil, fmt.Errorf("array \"coords\": shape %v, want a row and a column of each number", a.shape)
	}
	both := make([]int, a.len())
	for i, v := range a.float64s() {
		if limit := shape[i/a.shape[1]]; v < 0 || v >= float64(limit) {
			return nil, nil, fmt.Errorf("array \"coords\": %g, want 0 to %d", v, limit-1)
		}
		both[i] = int(v)
	}
	return both[:a.shape[1]], both[a.shape[1]:], nil
}

// openSparse returns a sparse matrix as a stream of all its numbers, with the header that NumPy would write. The type is float32 if that
// can represent all numbers of the stored type, else float64.
func (f *archive) openSparse(format string) (io.ReadCloser, *npyHeader, int64, error) {
	fail := func(err error) (io.ReadCloser, *npyHeader, int64, error) { return nil, nil, 0, err }
	shape, err := f.whole("shape", 0, math.MaxInt32)
	if err != nil {
		return fail(err)
	}
	if len(shape) != 2 {
		return fail(fmt.Errorf("a sparse array of shape %v, want rows and columns", shape))
	}
	data, err := f.read("data", turning{View: View{Flat: true}})
	if err != nil {
		return fail(err)
	}
	h := &npyHeader{dtype: "<f8", shape: shape}
	if data.size <= 2 || data.dtype[1:] == "f4" {
		h.dtype = "<f4"
	}
	size, _, err := h.dtype.numbers()
	if err != nil {
		return fail(err)
	}
	n, err := sizeOf(shape)
	if err != nil {
		return fail(err)
	}
	if err := fits(int64(n)*int64(size) + 8*int64(shape[0])); err != nil {
		return fail(fmt.Errorf("shape %v: %w", shape, err))
	}
	visit, err := f.sparseNumbers(format, shape, data)
	if err != nil {
		return fail(err)
	}
	m := &sparseRows{width: shape[1], size: size, starts: make([]int, shape[0]+1)}
	visit(func(row, _ int, _ float64) { m.starts[row+1]++ })
	for row := range shape[0] {
		m.starts[row+1] += m.starts[row]
	}
	m.columns, m.values = make([]int32, m.starts[shape[0]]), make([]float64, m.starts[shape[0]])
	next := slices.Clone(m.starts)
	visit(func(row, column int, v float64) {
		m.columns[next[row]], m.values[next[row]] = int32(column), v
		next[row]++
	})
	return io.NopCloser(m), h, int64(n) * int64(size), nil
}

// sparseNumbers checks that all stored numbers are within the shape, and returns a function that visits them.
func (f *archive) sparseNumbers(format string, shape []int, data *array) (func(visit func(row, column int, v float64)), error) {
	values := data.float64s()
	flat := func() error {
		if len(data.shape) != 1 {
			return fmt.Errorf("array \"data\": shape %v, want a list", data.shape)
		}
		return nil
	}
	switch format {
	case "coo", "coords":
		rows, columns, err := f.places(format, shape)
		if err != nil {
			return nil, err
		}
		if len(rows) != len(values) || len(columns) != len(values) {
			return nil, fmt.Errorf("%d numbers in %d rows and %d columns, want as many of each", len(values), len(rows), len(columns))
		}
		return func(visit func(int, int, float64)) {
			for i, v := range values {
				visit(rows[i], columns[i], v)
			}
		}, flat()
	case "dia": // the number in column j of a diagonal is in column j of the matrix
		offsets, err := f.whole("offsets", -math.MaxInt32, math.MaxInt32)
		if err != nil {
			return nil, err
		}
		if len(data.shape) != 2 || data.shape[0] != len(offsets) {
			return nil, fmt.Errorf("array \"data\": shape %v, want a row for each of %d diagonals", data.shape, len(offsets))
		}
		return func(visit func(int, int, float64)) {
			for k, offset := range offsets {
				for j, v := range values[k*data.shape[1] : (k+1)*data.shape[1]] {
					if row := j - offset; j < shape[1] && row >= 0 && row < shape[0] {
						visit(row, j, v)
					}
				}
			}
		}, nil
	}
	// The other formats list the numbers by row (csr), by column (csc) or by row of blocks (bsr).
	high, wide := 1, 1
	if format == "bsr" {
		if len(data.shape) != 3 || data.shape[1] == 0 || data.shape[2] == 0 || shape[0]%data.shape[1] != 0 || shape[1]%data.shape[2] != 0 {
			return nil, fmt.Errorf("array \"data\": shape %v, want blocks that fill a matrix of shape %v", data.shape, shape)
		}
		high, wide = data.shape[1], data.shape[2]
	} else if err := flat(); err != nil {
		return nil, err
	}
	lines, places := shape[0]/high, shape[1]/wide
	if format == "csc" {
		lines, places = places, lines
	}
	at, err := f.whole("indices", 0, places)
	if err != nil {
		return nil, err
	}
	ends, err := f.whole("indptr", 0, len(at)+1)
	if err != nil {
		return nil, err
	}
	if len(ends) != lines+1 || ends[0] != 0 || !slices.IsSorted(ends) || len(values) < ends[lines]*high*wide {
		return nil, errors.New("array \"indptr\": does not say where the numbers of each line end")
	}
	return func(visit func(int, int, float64)) {
		for line := range lines {
			for k := ends[line]; k < ends[line+1]; k++ {
				for i, v := range values[k*high*wide : (k+1)*high*wide] {
					if format == "csc" {
						visit(at[k], line, v)
					} else {
						visit(line*high+i/wide, at[k]*wide+i%wide, v)
					}
				}
			}
		}
	}, nil
}

// sparseRows is a stream with all numbers of a sparse matrix, row by row, little-endian.
type sparseRows struct {
	width, size int // numbers per row, and bytes per number
	starts      []int
	columns     []int32
	values      []float64

	row  int // index of the next row
	raw  []byte
	left []byte // unread bytes of the latest row
}

func (m *sparseRows) Read(p []byte) (int, error) {
	for len(m.left) == 0 {
		if m.row == len(m.starts)-1 {
			return 0, io.EOF
		}
		m.fill()
	}
	n := copy(p, m.left)
	m.left = m.left[n:]
	return n, nil
}

// fill computes the next row.
func (m *sparseRows) fill() {
	if m.raw == nil {
		m.raw = make([]byte, m.width*m.size)
	}
	clear(m.raw)
	for k := m.starts[m.row]; k < m.starts[m.row+1]; k++ {
		if at := m.raw[int(m.columns[k])*m.size:]; m.size == 4 {
			sum := math.Float32frombits(binary.LittleEndian.Uint32(at)) + float32(m.values[k])
			binary.LittleEndian.PutUint32(at, math.Float32bits(sum))
		} else {
			sum := math.Float64frombits(binary.LittleEndian.Uint64(at)) + m.values[k]
			binary.LittleEndian.PutUint64(at, math.Float64bits(sum))
		}
	}
	m.row, m.left = m.row+1, m.raw
}
