package dense

import (
	"unsafe"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// This file measures rows against all components of a mixture at once.

const (
	// blockVectors of rows share each weight that is read.
	blockVectors = 4
	// stripeOutputs of a triangular matrix are one product, which leaves out the zeros to their right.
	stripeOutputs = 2 * lanes.Panel
)

// Mahalanobis computes the squared distances ‖Wₖ(x − mₖ)‖² from K components in float32. Several goroutines may use it.
type Mahalanobis struct {
	centre     []float64 // [dim]; differences of large numbers would lose their digits in float32
	components []whitening
}

// whitening is the map z = W(x − centre) + bias of a component.
type whitening struct {
	stripes  [][]float32 // the panels of W; nil if it is diagonal
	diagonal []float32
	bias     []float32 // [dim], and room for a panel
}

// NewMahalanobis returns the distances from means [K][dim], for rows around a centre [dim]. matrix returns Wₖ: its lower triangle, row after
// row, or its diagonal.
func NewMahalanobis[T float32 | float64](centre []float64, means [][]float64, matrix func(k int) []T) *Mahalanobis {
	m, dim := &Mahalanobis{centre: centre}, len(centre)
	var square []float32
	for k, mean := range means {
		packed, w := matrix(k), whitening{bias: make([]float32, dim+lanes.Panel)}
		isDiagonal := len(packed) == dim && dim > 1
		if !isDiagonal && square == nil {
			square = make([]float32, dim*dim)
		}
		for i := range dim {
			first, row := i, packed[i:i+1]
			if isDiagonal {
				w.diagonal = append(w.diagonal, float32(row[0]))
			} else {
				first, row = 0, packed[i*(i+1)/2:][:i+1]
			}
			sum := 0.0
			for j, v := range row {
				sum += float64(float64(float32(v)) * (centre[first+j] - mean[first+j]))
				if !isDiagonal {
					square[i*dim+j] = float32(v)
				}
			}
			w.bias[i] = float32(sum)
		}
		if !isDiagonal {
			w.stripes = packStripes(square, dim)
		}
		m.components = append(m.components, w)
	}
	return m
}

// packStripes returns the panels of each stripe of a lower triangular matrix [dim·dim].
func packStripes(matrix []float32, dim int) (stripes [][]float32) {
	set := lanes.Best()
	for from := 0; from < dim; from += stripeOutputs {
		to := min(dim, from+stripeOutputs)
		panels := make([]float32, stripeOutputs*to+lanes.Lanes) // The kernel writes a little beyond them.
		set.Run([]lanes.Op{set.Op(lanes.Pack, lanes.Op{Out: pointer(panels), A: pointer(matrix[from*dim:]), N: int64(to - from), X: int64(to), Y: int64(dim), Z: 1})}, 0)
		stripes = append(stripes, panels)
	}
	return stripes
}

// Squares writes the squared distances of rows [n·dim] into out, [n·K]. Those of a row do not depend on the other rows.
func (m *Mahalanobis) Squares(out []float32, rows []float64) {
	dim, components := len(m.centre), len(m.components)
	memory := scratches.Get().(*scratch)
	defer scratches.Put(memory)
	const blockRows = blockVectors * lanes.Lanes
	centred := grow(&memory.rows, blockRows*dim)
	for first := 0; first < len(rows)/dim; first += blockRows {
		n := min(blockRows, len(rows)/dim-first)
		for i := range n {
			into := centred[i*dim:][:dim]
			for j, v := range rows[(first+i)*dim:][:dim] {
				into[j] = float32(v - m.centre[j])
			}
		}
		if m.components[0].stripes == nil {
			m.measureDiagonal(out[first*components:], centred[:n*dim])
		} else {
			m.measureBlock(out[first*components:], centred[:n*dim], memory)
		}
	}
}

// measureBlock is Squares for at most blockVectors vectors of centred rows, each of which gets a lane.
func (m *Mahalanobis) measureBlock(out, centred []float32, memory *scratch) {
	set, dim := lanes.Best(), len(m.centre)
	n := len(centred) / dim
	vectors := (n + lanes.Lanes - 1) / lanes.Lanes
	width := vectors * lanes.Lanes // numbers of a feature
	x, z := grow(&memory.panels, dim*width), grow(&memory.result, (dim+lanes.Panel)*width)
	squares := grow(&memory.squares, len(m.components)*width)
	op := func(k lanes.Kernel, o lanes.Op) lanes.Op {
		o.M = int64(vectors)
		return set.Op(k, o)
	}
	ops := append(memory.ops[:0], op(lanes.Load, lanes.Op{Out: pointer(x), A: pointer(centred), N: int64(dim), X: int64(n), Y: 1}))
	for k, w := range m.components {
		for s, panels := range w.stripes {
			from := s * stripeOutputs
			outputs := min(stripeOutputs, dim-from)
			ops = append(ops, op(lanes.Product, lanes.Op{Out: pointer(z[from*width:]), A: pointer(x), B: pointer(panels), C: pointer(w.bias[from:]),
				N: int64((outputs + lanes.Panel - 1) / lanes.Panel), X: int64(from + outputs), Y: 1, Z: int64(outputs)}))
		}
		ops = append(ops, op(lanes.Mul, lanes.Op{Out: pointer(z), A: pointer(z), B: pointer(z), N: int64(dim), X: 1}),
			op(lanes.Sum, lanes.Op{Out: pointer(squares[k*width:]), A: pointer(z), N: 1, X: int64(dim), Y: 1}))
		set.Run(ops, 0)
		ops = ops[:0]
	}
	set.Run(append(ops, op(lanes.Store, lanes.Op{Out: pointer(out), A: pointer(squares), N: int64(len(m.components)), X: int64(n), Y: 1})), 0)
	memory.ops = ops
}

// measureDiagonal is Squares for centred rows and diagonal matrices.
func (m *Mahalanobis) measureDiagonal(out, centred []float32) {
	dim := len(m.centre)
	for i := range len(centred) / dim {
		for k, w := range m.components {
			var sum float32
			for j, v := range centred[i*dim:][:dim] {
				z := float32(v*w.diagonal[j]) + w.bias[j]
				sum += float32(z * z)
			}
			out[i*len(m.components)+k] = sum
		}
	}
}

func pointer(v []float32) unsafe.Pointer { return unsafe.Pointer(&v[0]) }

// PackLower returns the rows of a lower triangular matrix [dim·dim] one after another, each up to the diagonal. A diagonal [dim] stays as it is.
func PackLower(lower []float64, dim int) (packed []float64) {
	if len(lower) == dim {
		return lower
	}
	for i := range dim {
		packed = append(packed, lower[i*dim:][:i+1]...)
	}
	return packed
}
