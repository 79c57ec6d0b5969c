package em

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
)

// This file computes distances and covariances by matrix products in float32, see [Mixture.Products].

// usesProducts reports whether matrix products are allowed, and faster than loops.
func (m *Mixture) usesProducts() bool { return m.Products && !m.Diagonal }

// squaresByProducts returns the squared Mahalanobis distances of rows [n·Dim] from all components, [n·K]. It is nil for a mixture that uses
// no products.
func (m *Mixture) squaresByProducts(rows []float64) []float32 {
	if !m.usesProducts() {
		return nil
	}
	n, k := len(rows)/m.Dim, len(m.Weights)
	distances := dense.NewMahalanobis(make([]float64, m.Dim), m.Means, func(c int) []float64 { return m.inverse[c] })
	squares := make([]float32, n*k)
	inParts(n, n*k*m.triangle(), func(_, from, to int) { distances.Squares(squares[from*k:], rows[from*m.Dim:to*m.Dim]) })
	return squares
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
