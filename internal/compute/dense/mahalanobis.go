package dense

import "github.com/kelvin-ebm/kelvin/internal/compute/lanes"

// This file measures rows against all components of a mixture at once.

const (
	// BlockRows share each weight that is read.
	BlockRows = 4 * lanes.Lanes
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
	diagonal []float32   // spread
	bias     []float32   // [dim], and room for a panel; spread if W is diagonal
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
		if isDiagonal {
			w.diagonal, w.bias = spread(w.diagonal...), spread(w.bias[:dim]...)
		} else {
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
	dim := len(m.centre)
	memory := takeScratch()
	defer scratches.Put(memory)
	centred := grow(&memory.rows, BlockRows*dim)
	for first := 0; first < len(rows)/dim; first += BlockRows {
		n := min(BlockRows, len(rows)/dim-first)
		for i := range n {
			into := centred[i*dim:][:dim]
			for j, v := range rows[(first+i)*dim:][:dim] {
				into[j] = float32(v - m.centre[j])
			}
		}
		m.measureRows(out[first*len(m.components):], Rows{dim, dim, centred[:n*dim]}, memory)
	}
}

// SquaresOfRows is [Mahalanobis.Squares] for rows from which the centre has been subtracted.
func (m *Mahalanobis) SquaresOfRows(out []float32, rows Rows) {
	memory := takeScratch()
	defer scratches.Put(memory)
	for first := 0; first < rows.Len(); first += BlockRows {
		m.measureRows(out[first*len(m.components):], rows.Slice(first, BlockRows), memory)
	}
}

// SquaresOfPairs returns the squared distance of each pair, with the bits of [Mahalanobis.SquaresOfRows].
func (m *Mahalanobis) SquaresOfPairs(rows Rows, pairs Pairs) []float32 {
	const gatheredNumbers = 4096 // stay in the first-level cache
	memory := takeScratch()
	defer scratches.Put(memory)
	out, step := aligned(padded(len(pairs.Rows)))[:len(pairs.Rows)], max(BlockRows, gatheredNumbers/rows.Stride/BlockRows*BlockRows)
	gathered := grow(&memory.rows, step*rows.Stride)
	for k := range m.components {
		for from, to := pairs.Range(k); from < to; from += step {
			n := min(step, to-from)
			rows.gather(gathered, pairs.Rows[from:][:n])
			copy(out[from:][:n], measure(m.components[k:][:1], Rows{rows.Dim, rows.Stride, gathered[:n*rows.Stride]}, memory))
		}
	}
	return out
}

// measureRows writes the squared distances of one block into out, [n·K].
func (m *Mahalanobis) measureRows(out []float32, rows Rows, memory *scratch) {
	squares := measure(m.components, rows, memory)
	memory.run(lanes.Store, lanes.Op{Out: pointer(out), A: pointer(squares), N: int64(len(m.components)), M: int64(memory.vectors), X: int64(rows.Len()), Y: 1})
}

// measure returns the squared distances of a few centred rows, each of which gets a lane: memory.squares, [components][rows].
func measure(components []whitening, rows Rows, memory *scratch) []float32 {
	c, dim, width := &memory.calculator, rows.Dim, padded(rows.Len())
	x, z := grow(&memory.panels, rows.Stride*width), grow(&memory.result, (dim+max(folds, lanes.Panel))*width)
	clear(z[dim*width:][:folds*width]) // Products only write zeros there, unless a row is not finite.
	squares := grow(&memory.squares, len(components)*width)
	c.shape(dim, width)
	c.load(x, rows.Values, rows.Len(), rows.Stride)
	for k := range components {
		w := &components[k]
		if w.stripes == nil {
			c.apply(lanes.Mul, z, c.whole(x), perFeature(w.diagonal))
			c.apply(lanes.Add, z, c.whole(z), perFeature(w.bias))
		}
		for s, panels := range w.stripes {
			from := s * stripeOutputs
			outputs := min(stripeOutputs, dim-from)
			c.run(lanes.Product, lanes.Op{Out: pointer(z[from*width:]), A: pointer(x), B: pointer(panels), C: pointer(w.bias[from:]),
				N: int64((outputs + lanes.Panel - 1) / lanes.Panel), M: int64(c.vectors), X: int64(from + outputs), Y: 1, Z: int64(outputs)})
		}
		sumSquares(c, squares[k*width:], z)
	}
	return squares
}

// A sum of more than longSum squares would wait for each of its terms, so it is made in folds parts.
const longSum, folds = 16, 8

// sumSquares writes the sum over the features of z², and overwrites z. That must have zeros up to a multiple of folds features.
func sumSquares(c *calculator, out, z []float32) {
	sum := func(out []float32, terms, vectors int) {
		stride := int32(vectors * vectorBytes)
		c.run(lanes.Pairs, lanes.Op{Out: pointer(out), A: pointer(z), B: pointer(z), N: 1, Z: 1, M: int64(vectors), X: int64(terms), VA: stride, VB: stride})
	}
	if c.features <= longSum {
		sum(out, c.features, c.vectors)
		return
	}
	sum(z, (c.features+folds-1)/folds, folds*c.vectors)
	c.run(lanes.Sum, lanes.Op{Out: pointer(out), A: pointer(z), N: 1, M: int64(c.vectors), X: folds, Y: 1})
}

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
