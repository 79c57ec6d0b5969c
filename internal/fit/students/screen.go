package students

import (
	"sync"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file runs the largest product of EM, that of all rows with all components, as a program of a backend.

const (
	// The program has one shape, for so many rows and components at a time.
	screenRows, screenComponents = 2048, 16
	// minScreenDim is the number of columns from which the products take longer than their transfers and the compilation.
	minScreenDim = 32
)

// Screen measures the rows of a fit on a backend. It is safe for concurrent use.
type Screen struct {
	backend  *backend.Backend
	dim      int
	program  func() (*backend.Program, error)
	compiled *backend.Program // nil before the first use
}

// NewScreen returns that of rows of a dimension, whose program it compiles at the first use. Close it.
func NewScreen(b *backend.Backend, dim int) *Screen {
	s := &Screen{backend: b, dim: dim}
	s.program = sync.OnceValues(func() (_ *backend.Program, err error) {
		s.compiled, err = backend.Compile(b, "screen", s.listInputs(), buildSquares)
		return s.compiled, err
	})
	return s
}

// IsWorthScreening reports whether a backend measures rows of a dimension faster than the host. Without a GPU it has the host's kernels at best.
func IsWorthScreening(b *backend.Backend, dim int) bool {
	return b != nil && b.Kind() == backend.CUDA && dim >= minScreenDim
}

func (s *Screen) listInputs() []backend.Input {
	return []backend.Input{
		{Name: "rows", Shape: shapes.Make(dtypes.Float32, screenRows, s.dim)},
		{Name: "whitenings", Shape: shapes.Make(dtypes.Float32, screenComponents*s.dim, s.dim)},
		{Name: "offsets", Shape: shapes.Make(dtypes.Float32, 1, screenComponents*s.dim)},
	}
}

// buildSquares builds ‖Wₖx − offsetₖ‖², [rows, components].
func buildSquares(in []*Node) []*Node {
	z := Sub(DotGeneral(in[0], []int{1}, nil, in[1], []int{1}, nil), in[2])
	return []*Node{ReduceSum(Reshape(Square(z), screenRows, screenComponents, -1), -1)}
}

// Squares is an [em.Device]. After an error of the backend it returns nil: the host then gets the same fit, and the training reports a
// device that stays broken.
func (s *Screen) Squares(rows dense.Rows, means, whitenings [][]float64) []float32 {
	squares, err := s.measure(rows, means, whitenings)
	if err != nil {
		return nil
	}
	return squares
}

func (s *Screen) measure(rows dense.Rows, means, whitenings [][]float64) ([]float32, error) {
	program, err := s.program()
	if err != nil {
		return nil, err
	}
	n, k, inputs := rows.Len(), len(means), s.listInputs()
	var uploaded []*tensors.Tensor // the blocks of rows, then the two arrays of each group of components
	defer func() { backend.Release(uploaded...) }()
	upload := func(numbers []float32, input int) {
		if err == nil {
			var t *tensors.Tensor
			t, err = s.backend.Upload(numbers, inputs[input].Shape)
			uploaded = append(uploaded, t)
		}
	}
	for first := 0; first < n; first += screenRows {
		upload(packRows(rows.Slice(first, screenRows)), 0)
	}
	blocks := len(uploaded)
	for first := 0; first < k; first += screenComponents {
		matrices, offsets := packComponents(means[first:min(k, first+screenComponents)], whitenings[first:])
		upload(matrices, 1)
		upload(offsets, 2)
	}
	if err != nil {
		return nil, err
	}
	squares := make([]float32, n*k)
	for block, x := range uploaded[:blocks] {
		for first, arrays := 0, uploaded[blocks:]; first < k; first, arrays = first+screenComponents, arrays[2:] {
			out, err := program.Run(x, arrays[0], arrays[1])
			if err != nil {
				return nil, err
			}
			part, err := backend.Read[float32](out[0])
			if backend.Release(out...); err != nil {
				return nil, err
			}
			for i := range min(screenRows, n-block*screenRows) {
				copy(squares[(block*screenRows+i)*k:][first:k], part[i*screenComponents:][:screenComponents])
			}
		}
	}
	return squares, nil
}

// packRows returns at most screenRows rows, and zeros for the others, [screenRows·Dim].
func packRows(rows dense.Rows) []float32 {
	if rows.Stride == rows.Dim && rows.Len() == screenRows {
		return rows.Values
	}
	packed := make([]float32, screenRows*rows.Dim)
	for i := range rows.Len() {
		copy(packed[i*rows.Dim:], rows.Row(i))
	}
	return packed
}

// packComponents returns the square matrices W and the products Wm of at most screenComponents components, and zeros for the others.
func packComponents(means, whitenings [][]float64) (matrices, offsets []float32) {
	dim := len(means[0])
	matrices, offsets = make([]float32, screenComponents*dim*dim), make([]float32, screenComponents*dim)
	for k, mean := range means {
		for i := range dim {
			row, sum := matrices[(k*dim+i)*dim:], 0.0
			for j, v := range whitenings[k][i*(i+1)/2:][:i+1] {
				row[j] = float32(v)
				sum += float64(row[j]) * mean[j]
			}
			offsets[k*dim+i] = float32(sum)
		}
	}
	return matrices, offsets
}

// Close frees the program.
func (s *Screen) Close() {
	if s.compiled != nil {
		s.compiled.Close()
	}
}
