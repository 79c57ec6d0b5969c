package em

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
)

// This file computes distances and covariances by matrix products in float32, see [Mixture.Products].

// productRows is the number of rows in one product, whose result then stays in the cache.
const productRows = 384

// usesProducts reports whether matrix products are allowed, and faster than loops.
func (m *Mixture) usesProducts() bool { return m.Products && !m.Diagonal && m.Dim >= vectors }

// squaresByProducts returns the squared Mahalanobis distances of rows [n·Dim] from all components, [n·K]. It is nil for a mixture that uses
// no products.
func (m *Mixture) squaresByProducts(rows []float64) []float32 {
	if !m.usesProducts() {
		return nil
	}
	dim := m.Dim
	n := len(rows) / dim
	k := len(m.Weights)
	maps := make([]*dense.Factor, k)
	for c := range maps {
		maps[c] = m.whiteningMap(c)
	}
	squares := make([]float32, n*k)
	inParts(n, n*k*m.triangle(), func(_, from, to int) {
		block := make([]float32, 0, min(productRows, to-from)*(dim+1))
		whitened := make([]float32, min(productRows, to-from)*dim)
		for first := from; first < to; first += productRows {
			count := min(productRows, to-first)
			block = block[:0]
			for row := range slices.Chunk(rows[first*dim:][:count*dim], dim) {
				for _, v := range row {
					block = append(block, float32(v))
				}
				block = append(block, 1)
			}
			for c, whitening := range maps {
				whitening.Product(whitened, block)
				for i := range count {
					squares[(first+i)*k+c] = sumSquares(whitened[i*dim:][:dim])
				}
			}
		}
	})
	return squares
}

// whiteningMap returns the matrix [Dim+1, Dim] that maps a row x, followed by a 1, to L⁻¹(x − mean) of component c.
func (m *Mixture) whiteningMap(c int) *dense.Factor {
	dim := m.Dim
	matrix := make([]float64, (dim+1)*dim)
	for i := range dim {
		for j, v := range m.inverse[c][i*(i+1)/2:][:i+1] {
			matrix[j*dim+i] = v
			matrix[dim*dim+i] -= float64(v * m.Means[c][j])
		}
	}
	return dense.NewFactor(matrix, dim+1, dim)
}

// sumSquares returns Σ v², in four sums that need not wait for each other.
func sumSquares(v []float32) float32 {
	var a, b, c, d float32
	for ; len(v) >= 4; v = v[4:] {
		a += float32(v[0] * v[0])
		b += float32(v[1] * v[1])
		c += float32(v[2] * v[2])
		d += float32(v[3] * v[3])
	}
	for _, x := range v {
		a += float32(x * x)
	}
	return a + b + c + d
}

// spreadsByProducts is [Mixture.spreads] with a product for each block of a component's rows.
func (m *Mixture) spreadsByProducts(rows, means []float64) []float64 {
	const blockRows = 1024
	dim := m.Dim
	sums := make([]float64, len(m.Weights)*m.triangle())
	type member struct {
		row    int
		factor float64
	}
	members := make([][]member, len(m.Weights))
	for i, shares := range m.shares {
		for _, s := range shares {
			members[s.of] = append(members[s.of], member{i, math.Sqrt(s.pull)})
		}
	}
	inParts(len(members), len(m.shares)*m.triangle(), func(_, from, to int) {
		var centred []float32
		for c := from; c < to; c++ {
			mean := means[c*dim:][:dim]
			for block := range slices.Chunk(members[c], blockRows) {
				centred = slices.Grow(centred[:0], len(block)*dim)[:len(block)*dim]
				for i, one := range block {
					out := centred[i*dim:][:len(mean)]
					for j, v := range rows[one.row*dim:][:len(mean)] {
						out[j] = float32(one.factor * (v - mean[j]))
					}
				}
				addLowerTriangle(sums[c*m.triangle():], dense.Gram(centred, dim), dim)
			}
		}
	})
	return sums
}

// addLowerTriangle adds the lower triangle of a matrix [dim·dim] to sum, which has its rows one after another.
func addLowerTriangle(sum, matrix []float64, dim int) {
	for i := range dim {
		for j, v := range matrix[i*dim:][:i+1] {
			sum[i*(i+1)/2+j] += v
		}
	}
}

// packInverse returns L⁻¹ as a mixture has it, for a lower triangular L [dim·dim] or its diagonal.
func packInverse(factor []float64, dim int) (packed []float64) {
	inverse := dense.InvertLower(factor, dim)
	if len(inverse) == dim {
		return inverse
	}
	for i := range dim {
		packed = append(packed, inverse[i*dim:][:i+1]...)
	}
	return packed
}
