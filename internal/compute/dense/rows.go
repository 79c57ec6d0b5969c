package dense

import "github.com/kelvin-ebm/kelvin/internal/compute/lanes"

// This file keeps the rows of a fit, and sums the moments of some of them.

const (
	// rowPiece is the number of columns that the kernels turn at once.
	rowPiece = 8
	// maxValue limits the numbers of rows, so that their squared distances stay finite.
	maxValue = 1e10
	// scatterRows are summed in float32, 31 in each lane. With 32, all features would compete for the same sets of the cache.
	scatterRows = 31 * lanes.Lanes
)

// Rows are standardised rows in float32.
type Rows struct {
	Dim, Stride int
	Values      []float32 // [n·Stride], with zeros after the Dim numbers of a row
}

// NewRows copies rows [n·dim].
func NewRows(values []float64, dim int) Rows {
	r := Rows{Dim: dim, Stride: (dim + rowPiece - 1) / rowPiece * rowPiece}
	r.Values = make([]float32, len(values)/dim*r.Stride)
	for i := range r.Len() {
		row := r.Row(i)
		for j, v := range values[i*dim:][:len(row)] {
			if v > maxValue || v < -maxValue {
				v = min(max(v, -maxValue), maxValue)
			}
			row[j] = float32(v)
		}
	}
	return r
}

// Len returns the number of rows.
func (r Rows) Len() int { return len(r.Values) / r.Stride }

// Row returns row i, [Dim].
func (r Rows) Row(i int) []float32 { return r.Values[i*r.Stride:][:r.Dim] }

// Slice returns at most n rows, from the first on.
func (r Rows) Slice(first, n int) Rows {
	r.Values = r.Values[first*r.Stride : min(len(r.Values), (first+n)*r.Stride)]
	return r
}

// gather copies some rows into out, [len(indices)·Stride].
func (r Rows) gather(out []float32, indices []int32) {
	for at, i := range indices {
		if r.Stride == rowPiece { // without a call
			from, to := (*[rowPiece]float32)(r.Values[int(i)*rowPiece:]), (*[rowPiece]float32)(out[at*rowPiece:])
			low, high := [4]float32(from[:4]), [4]float32(from[4:])
			*(*[4]float32)(to[:4]), *(*[4]float32)(to[4:]) = low, high
		} else {
			copy(out[at*r.Stride:], r.Values[int(i)*r.Stride:][:r.Stride])
		}
	}
}

// Scatter sums the weighted moments of rows around a centre. That should be near their mean, since the products are in float32.
type Scatter struct {
	centre   []float32 // spread
	dim      int
	diagonal bool
	// sums has the second moments, then the first ones, then the sum of the weights: the lower triangle of a matrix with one more row.
	sums []float64

	memory  *scratch
	pending int // rows in the memory
	stride  int
}

// NewScatter begins the sums around a centre [dim]. With diagonal, they leave out the products of different columns.
func NewScatter(centre []float64, diagonal bool) *Scatter {
	dim := len(centre)
	size := dim * (dim + 1) / 2
	if diagonal {
		size = dim
	}
	return &Scatter{centre: spread(centre...), dim: dim, diagonal: diagonal, sums: make([]float64, size+dim+1), memory: takeScratch()}
}

// Add adds the rows with some indices, each with a weight that is not negative.
func (s *Scatter) Add(rows Rows, indices []int32, weights []float32) {
	s.stride = rows.Stride
	gathered, own := grow(&s.memory.rows, scatterRows*s.stride), grow(&s.memory.squares, scatterRows)
	for len(indices) > 0 {
		n := min(len(indices), scatterRows-s.pending)
		rows.gather(gathered[s.pending*s.stride:], indices[:n])
		copy(own[s.pending:], weights[:n])
		indices, weights = indices[n:], weights[n:]
		if s.pending += n; s.pending == scatterRows {
			s.flush()
		}
	}
}

// flush adds the pending rows to the sums, as the product of the matrix √weight·(x − centre, 1) with its transpose.
func (s *Scatter) flush() {
	const stripe = 8 // features that stay in the first-level cache
	c, dim, width := &s.memory.calculator, s.dim, padded(s.pending)
	x, weights := grow(&s.memory.panels, (s.stride+1)*width), s.memory.squares
	clear(weights[s.pending:width])
	c.shape(1, s.pending)
	c.load(x, s.memory.rows, s.pending, s.stride)
	roots := x[dim*width:]
	c.apply(lanes.Sqrt, roots, c.whole(weights))
	c.shape(dim, s.pending)
	c.apply(lanes.Sub, x, c.whole(x), perFeature(s.centre))
	c.apply(lanes.Mul, x, c.whole(x), perRow(roots))
	s.pending = 0

	products := grow(&s.memory.terms, (dim+1)*stripe)
	partial := grow(&s.memory.result, (dim+1)*stripe*lanes.Lanes)
	if s.diagonal {
		c.sumProducts(products[dim:], partial, c.whole(x), dim+1, perRow(roots), 1)
		c.apply(lanes.Mul, x, c.whole(x), c.whole(x))
		c.sumProducts(products, partial, c.whole(x), dim, constant(ones), 1)
		for i := range s.sums {
			s.sums[i] += float64(products[i])
		}
		return
	}
	for from := 0; from <= dim; from += stripe {
		to := min(dim+1, from+stripe)
		c.sumProducts(products, partial, c.whole(x), to, c.whole(x[from*width:]), to-from)
		for i := from; i < to; i++ {
			line := s.sums[i*(i+1)/2:][:i+1]
			for j := range line {
				line[j] += float64(products[j*(to-from)+i-from])
			}
		}
	}
}

var ones = spread(1.0)

// Finish returns the sum of the weights, the weighted mean [dim], and the weighted sum of (x − mean)(x − mean)ᵀ: the rows of its lower
// triangle one after another, or its diagonal. Without rows the mean is the centre. The scatter must not be used afterwards.
func (s *Scatter) Finish() (weight float64, mean, spread []float64) {
	const minWeight = 1e-9
	if s.pending > 0 {
		s.flush()
	}
	scratches.Put(s.memory)
	size := len(s.sums) - s.dim - 1
	weight = s.sums[size+s.dim] + minWeight
	spread, first := s.sums[:size:size], s.sums[size:][:s.dim]
	mean = make([]float64, s.dim)
	for i, sum := range first {
		shift := sum / weight
		mean[i] = float64(s.centre[i*lanes.Lanes]) + shift
		if s.diagonal {
			spread[i] = max(0, spread[i]-float64(shift*sum))
			continue
		}
		for j, other := range first[:i+1] {
			spread[i*(i+1)/2+j] -= float64(shift * other)
		}
	}
	return weight, mean, spread
}
