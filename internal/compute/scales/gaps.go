package scales

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/blas"
	"gonum.org/v1/gonum/blas/blas64"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Gaps is a mixture for images in which the same pixels are missing. Several goroutines may use it.
type Gaps struct {
	q       *Mixture
	pixels  []int               // g of them
	columns [][]float64         // the axes of each set at these pixels, [K][g·dim]
	factors []blas64.Triangular // L of each component, where LLᵀ is its precision matrix of these pixels
}

// WithGaps prepares the mixture for the missing pixels with the given indices, at least one. It takes K·S·g²·dim/2 multiplications.
func (q *Mixture) WithGaps(pixels []int) *Gaps {
	dim, n := q.Dim(), len(pixels)
	g, scaled := &Gaps{q: q, pixels: pixels}, make([]float64, n*dim)
	for k, set := range q.Sets {
		columns := make([]float64, 0, n*dim)
		for _, pixel := range pixels {
			for i := range dim {
				columns = append(columns, set.Axes[i*dim+pixel])
			}
		}
		g.columns = append(g.columns, columns)
		for s := range q.Scales() {
			_, _, precisions := q.component(k, s)
			lower := make([]float64, n*n)
			for i := range n { // Cholesky's method, with each element of the matrix computed when it is needed
				weighted := floats.MulTo(scaled[i*dim:][:dim], columns[i*dim:][:dim], precisions)
				for j := range i + 1 {
					rest := floats.Dot(weighted, columns[j*dim:][:dim]) - floats.Dot(lower[i*n:][:j], lower[j*n:][:j])
					if j < i {
						lower[i*n+j] = rest / lower[j*n+j]
					} else { // only rounding could take it below the smallest eigenvalue
						lower[i*n+i] = math.Sqrt(max(rest, floats.Min(precisions)))
					}
				}
			}
			g.factors = append(g.factors, blas64.Triangular{Uplo: blas.Lower, Diag: blas.NonUnit, N: n, Stride: n, Data: lower})
		}
	}
	return g
}

// Are reports whether these are the missing pixels. It is false for nil.
func (g *Gaps) Are(pixels []int) bool { return g != nil && slices.Equal(g.pixels, pixels) }

// Draw fills images, [n·dim], with independent draws given the known pixels of an image [dim], and returns the log density of those pixels.
func (g *Gaps) Draw(images, known []float64, stream *rng.Stream) (logDensity float64) {
	q, dim, n := g.q, g.q.Dim(), len(g.pixels)
	vector := func(v []float64) blas64.Vector { return blas64.Vector{N: n, Inc: 1, Data: v} }
	start, c, pull := slices.Clone(known), make([]float64, dim), make([]float64, dim)
	var shares []float64
	var offsets [][]float64 // of each component: Lᵀ times the way from the centre of its set to the mean of the gaps
	for k, set := range q.Sets {
		for _, pixel := range g.pixels {
			start[pixel] = set.Centre[pixel]
		}
		q.coefficients(c, k, start)
		for s := range q.Scales() {
			means, _, precisions := q.component(k, s)
			floats.Mul(floats.SubTo(pull, means, c), precisions)
			offset, factor := make([]float64, n), g.factors[k*q.Scales()+s]
			term := q.logTerm(k, s, c)
			for i := range offset {
				offset[i] = floats.Dot(g.columns[k][i*dim:][:dim], pull)
				term += math.Log(math.Sqrt(2*math.Pi) / factor.Data[i*n+i])
			}
			blas64.Trsv(blas.NoTrans, factor, vector(offset))
			shares, offsets = append(shares, term+floats.Dot(offset, offset)/2), append(offsets, offset)
		}
	}
	logDensity = floats.LogSumExp(shares)
	for j, term := range shares {
		shares[j] = math.Exp(term - logDensity)
	}
	way := make([]float64, n)
	for image := range slices.Chunk(images, dim) {
		chosen := Choose(shares, stream.Float64())
		for i, offset := range offsets[chosen] {
			way[i] = offset + stream.Normal()
		}
		blas64.Trsv(blas.Trans, g.factors[chosen], vector(way))
		copy(image, known)
		for i, pixel := range g.pixels {
			image[pixel] = q.Sets[chosen/q.Scales()].Centre[pixel] + way[i]
		}
	}
	return logDensity
}
