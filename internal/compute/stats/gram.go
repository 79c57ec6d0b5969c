package stats

import (
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
)

// This file sums the outer products of vectors, for covariances.

// AddOuterProduct adds Σ vvᵀ over vectors [count·n] to the upper triangle of sum [n, n]. It is fastest if the vectors fit in the cache.
func AddOuterProduct(sum, vectors []float64, n int) {
	if len(vectors) == 0 {
		return
	}
	columns := mat.DenseCopyOf(mat.NewDense(len(vectors)/n, n, vectors).T())
	for i := range n {
		for j := i; j < n; j++ {
			sum[i*n+j] += floats.Dot(columns.RawRowView(i), columns.RawRowView(j))
		}
	}
}
