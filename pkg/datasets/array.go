package datasets

import (
	"errors"
	"fmt"
	"io"
	"math"
	"runtime"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
)

// array is an array of numbers in row-major order, whatever the order in its file. The numbers are either in data, or they have the
// type of the file and are converted when they are read: then they are in stored, in a mapped file, or in shards.
type array struct {
	dtype   dtype
	shape   []int
	inFile  []int // the shape in the file, if its axes were turned
	data    []float64
	stored  *hostmem.Block
	inPlace *inPlace
	shards  []*array // whose rows follow each other
	starts  []int    // the index of each shard's first number
	size    int      // bytes of a stored number
	decode  float64s // converts stored numbers
}

// sizeOf is how many numbers an array of a shape has, or an error if the shape is too large.
func sizeOf(shape []int) (int, error) {
	n := 1
	for _, d := range shape {
		if d != 0 && n > math.MaxInt/16/d {
			return 0, fmt.Errorf("shape %v: too large", shape)
		}
		n *= d
	}
	return n, nil
}

// len is the number of numbers.
func (a *array) len() int {
	n := 1
	for _, d := range a.shape {
		n *= d
	}
	return n
}

// row is the number of numbers in an entry of the first axis; 0 in an empty array.
func (a *array) row() int { return a.len() / max(1, a.shape[0]) }

// typed reports whether the numbers have the type of the file.
func (a *array) typed() bool { return a.stored != nil || a.inPlace != nil || a.shards != nil }

// loaded is the memory that the numbers take in this process, in bytes.
func (a *array) loaded() int64 {
	bytes := 8 * int64(len(a.data))
	if a.stored != nil {
		bytes = int64(len(a.stored.Bytes))
	}
	for _, shard := range a.shards {
		bytes += shard.loaded()
	}
	return bytes
}

// read fills out with the numbers that start at index from.
func (a *array) read(out []float64, from int) {
	switch {
	case a.stored != nil:
		a.decode(out, a.stored.Bytes[from*a.size:(from+len(out))*a.size])
		runtime.KeepAlive(a.stored)
	case a.inPlace != nil:
		a.readMapped(out, from)
	case a.shards != nil:
		a.eachShard(from, len(out), func(shard *array, from, begin, end int) { shard.read(out[begin:end], from) })
	default:
		copy(out, a.data[from:])
	}
}

// copyBytes is read without the conversion, for an array that is typed.
func (a *array) copyBytes(out []byte, from int) {
	switch {
	case a.stored != nil:
		copy(out, a.stored.Bytes[from*a.size:])
		runtime.KeepAlive(a.stored)
	case a.inPlace != nil:
		a.copyMapped(out, from) // [Dataset.Verify] reports a failure
	default:
		a.eachShard(from, len(out)/a.size, func(shard *array, from, begin, end int) { shard.copyBytes(out[begin*a.size:end*a.size], from) })
	}
}

// float64s returns all numbers.
func (a *array) float64s() []float64 {
	if !a.typed() {
		return a.data
	}
	out := make([]float64, a.len())
	a.read(out, 0)
	return out
}

// layout is the order of the numbers in a file.
type layout struct {
	fortran bool // the first axis runs fastest
	last    bool // rows are [height, width, channels] and become [channels, height, width]
}

// readArray reads the numbers that make up the rest of a stream. maxBytes is the number of bytes that the stream can have: no more is ever
// allocated. An array that needs more memory than the process may use is refused before anything is read.
func readArray(r io.Reader, d dtype, shape []int, l layout, maxBytes int64) (*array, error) {
	size, decode, err := d.numbers()
	if err != nil {
		return nil, err
	}
	a := &array{dtype: d, shape: shape, size: size, decode: decode}
	if err := a.fill(r, l, maxBytes); err != nil {
		return nil, err
	}
	return a, nil
}

// fill reads the numbers, or the words, into stored.
func (a *array) fill(r io.Reader, l layout, maxBytes int64) error {
	size := a.size
	n, err := sizeOf(a.shape)
	if err != nil {
		return err
	}
	want := int64(n) * int64(size)
	if want/int64(size) != int64(n) {
		return fmt.Errorf("shape %v: too large", a.shape)
	}
	if want > maxBytes {
		return truncated(max(maxBytes, 0), want, a.shape)
	}
	if err := fits(want); err != nil {
		return fmt.Errorf("shape %v: %w; %s", a.shape, err, whatIsMapped)
	}
	a.stored = hostmem.New(int(want))
	s := &stream{r: r, want: want, shape: a.shape}
	if n > 0 {
		order := columnOrder(a.shape, l)
		if len(a.shape) < 2 {
			l.fortran = false // one axis has one order
		}
		switch {
		case l.fortran:
			err = s.byColumn(a.stored.Bytes, a.shape[0], size, order)
		case order != nil:
			err = s.byRow(a.stored.Bytes, a.shape[0], size, order)
		default:
			err = s.read(a.stored.Bytes)
		}
	}
	if err != nil {
		return err
	}
	if l.last {
		a.turn()
	}
	return s.end()
}

// turn moves the channels from the last axis of the shape to the first of a row.
func (a *array) turn() {
	a.inFile, a.shape = a.shape, []int{a.shape[0], a.shape[3], a.shape[1], a.shape[2]}
}

// memory is the limit for data; tests lower it. Finding it reads several files, which takes longer than an array of a few rows.
var memory = sync.OnceValue(hostmem.Limit)

// fits refuses data that need more memory than the machine has.
func fits(bytes int64) error {
	if have := memory(); have > 0 && bytes > have {
		return fmt.Errorf("%.3g GB of numbers, but this machine has %.3g GB of memory: use fewer rows, or a smaller type such as uint8", float64(bytes)/1e9, float64(have)/1e9)
	}
	return nil
}

func truncated(got, want int64, shape []int) error {
	return fmt.Errorf("truncated: %d of the %d bytes of shape %v", got, want, shape)
}

// stream reads the numbers of an array, and counts them.
type stream struct {
	r         io.Reader
	got, want int64
	shape     []int
}

// read fills b.
func (s *stream) read(b []byte) error {
	n, err := io.ReadFull(s.r, b)
	s.got += int64(n)
	switch {
	case err == nil:
		return nil
	case errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF): // also the end of a packed file that was cut short
		return truncated(s.got, s.want, s.shape)
	}
	return advice.Keyf("data", "%w", err)
}

// end checks that nothing follows. Reading to the end also makes gzip compare its checksum.
func (s *stream) end() error {
	var b [1]byte
	switch n, err := io.ReadFull(s.r, b[:]); {
	case n > 0:
		return fmt.Errorf("more than the %d bytes of shape %v", s.want, s.shape)
	case errors.Is(err, io.EOF):
		return nil
	case errors.Is(err, io.ErrUnexpectedEOF):
		return truncated(s.got, s.want, s.shape)
	default:
		return advice.Keyf("data", "%w", err)
	}
}

// chunk is the number of bytes that are reordered at a time.
const chunk = 8 << 20

// byRow reads rows whose numbers are in another order: the k-th number goes to order[k].
func (s *stream) byRow(out []byte, rows, size int, order []int) error {
	row := make([]byte, len(order)*size)
	for i := range rows {
		if err := s.read(row); err != nil {
			return err
		}
		at := out[i*len(row):]
		for k, to := range order {
			copy(at[to*size:(to+1)*size], row[k*size:])
		}
	}
	return nil
}

// byColumn reads column after column: the k-th column becomes number order[k] of each row.
func (s *stream) byColumn(out []byte, rows, size int, order []int) error {
	// Several columns are read at a time, so that rows are written in pieces and not number by number; of long columns, a part.
	columns, length := max(1, chunk/(rows*size)), min(rows, max(1, chunk/size))
	buf := make([]byte, min(columns, len(order))*length*size)
	for k := 0; k < len(order); k += columns {
		part := order[k:min(k+columns, len(order))]
		for i := 0; i < rows; i += length {
			n := min(length, rows-i)
			b := buf[:len(part)*n*size]
			if err := s.read(b); err != nil {
				return err
			}
			for j := range n {
				row := out[(i+j)*len(order)*size:]
				for c, to := range part {
					copy(row[to*size:(to+1)*size], b[(c*n+j)*size:])
				}
			}
		}
	}
	return nil
}

// columnOrder returns the place in the row for each number, in the order of the file; nil if the order stays the same.
func columnOrder(shape []int, l layout) []int {
	if len(shape) < 2 || !l.fortran && !l.last {
		return nil
	}
	axes := shape[1:]
	n := 1
	for _, d := range axes {
		n *= d
	}
	order, index := make([]int, n), make([]int, len(axes))
	for k := range order {
		at := index
		dims := axes
		if l.last { // [height, width, channels] → [channels, height, width]
			at, dims = []int{index[2], index[0], index[1]}, []int{axes[2], axes[0], axes[1]}
		}
		to := 0
		for i, d := range dims {
			to = to*d + at[i]
		}
		order[k] = to
		for step := range axes { // the next number of the stream
			axis := len(axes) - 1 - step
			if l.fortran {
				axis = step
			}
			if index[axis]++; index[axis] < axes[axis] {
				break
			}
			index[axis] = 0
		}
	}
	return order
}

// checkShape refuses arrays without rows.
func checkShape(a *array) error {
	if len(a.shape) == 0 {
		return errors.New("a single number, want an array of rows")
	}
	if a.len() == 0 {
		return fmt.Errorf("shape %v is empty, want at least one row of one number", a.shape)
	}
	return nil
}

// checkNumbers refuses numbers that are not finite or too large for models, and fractions that would be dequantised. It ignores the rows
// whose weight is 0; weights may be nil. In errors, rows and columns count from 0; if a row has several axes, the column is given by its
// index along each.
func checkNumbers(a *array, cfg Config, view View, weights []float64) error {
	if a.dtype.whole() {
		return nil
	}
	whole := cfg.Dequantise == "uniform"
	gaps := cfg.Missing == "keep"
	largest := max(view.largest, cfg.largest())
	width := a.row()
	buf := make([]float64, min(a.len(), 1<<16))
	for from := 0; from < a.len(); from += len(buf) {
		part := buf[:min(len(buf), a.len()-from)]
		a.read(part, from)
		for i, v := range part {
			if !whole && math.Abs(v) <= largest {
				continue
			}
			if gaps && math.IsNaN(v) || weights != nil && weights[(from+i)/width] == 0 {
				continue
			}
			if math.IsNaN(v) || math.IsInf(v, 0) {
				return fmt.Errorf("%s is %g, want finite numbers", a.place(from+i), v)
			}
			if math.Abs(v) > largest {
				way := "want numbers up to 3.4e38, or data.standardise: true, which scales such columns"
				if math.Abs(v) > scalable {
					way = "want numbers up to 3.4e38"
				}
				return fmt.Errorf("%s is %g, too large for float32, in which models compute: %s", a.place(from+i), v, way)
			}
			if whole && v != math.Trunc(v) {
				return fmt.Errorf("%s is %g, want whole numbers with dequantise: uniform", a.place(from+i), v)
			}
		}
	}
	return nil
}

// place describes for messages where a number is.
func (a *array) place(i int) string {
	row := a.row()
	if len(a.shape) < 3 {
		return fmt.Sprintf("row %d, column %d", i/row, i%row)
	}
	rest, index := i%row, make([]int, len(a.shape)-1)
	for axis := len(index) - 1; axis >= 0; axis-- {
		index[axis], rest = rest%a.shape[axis+1], rest/a.shape[axis+1]
	}
	return fmt.Sprintf("row %d, column %v", i/row, index)
}
