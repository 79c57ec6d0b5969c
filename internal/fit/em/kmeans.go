package em

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"

	"gonum.org/v1/gonum/floats"
)

// KMeans assigns each row to the nearest of k centres: k-means after the seeding of Arthur and Vassilvitskii (2007).
// The result has no parameters yet: call [Mixture.Improved].
func KMeans(rows []float64, dim, k int, diagonal bool, stream *rng.Stream) *Mixture {
	n, single := len(rows)/dim, dense.NewRows(rows, dim)
	centres := append([]float64{}, rows[stream.IntN(n)*dim:][:dim]...)
	nearest, minDistance := make([]int, n), slices.Repeat([]float64{math.Inf(1)}, n)
	if k == 1 {
		return assigned(nearest, dim, k, diagonal, Normal())
	}
	squares, identity := make([]float32, n*k), slices.Repeat([]float64{1}, dim)
	look := func(from int) { // at the centres from one on
		some := slices.Collect(slices.Chunk(centres[from*dim:], dim))
		dense.NewMahalanobis(make([]float64, dim), some, func(int) []float64 { return identity }).SquaresOfRows(squares, single)
		for i := range n {
			for c, square := range squares[i*len(some):][:len(some)] {
				if float64(square) < minDistance[i] {
					nearest[i], minDistance[i] = from+c, float64(square)
				}
			}
		}
	}
	look(0)
	for c := 1; c < k; c++ {
		at, left := 0, stream.Float64()*floats.Sum(minDistance)
		for i, d := range minDistance {
			if at = i; left < d {
				break
			}
			left -= d
		}
		centres = append(centres, rows[at*dim:(at+1)*dim]...)
		look(c)
	}
	for range 5 {
		sums, counts := make([]float64, k*dim), make([]float64, k)
		for i, c := range nearest {
			floats.Add(sums[c*dim:(c+1)*dim], rows[i*dim:(i+1)*dim])
			counts[c]++
		}
		for c, count := range counts {
			if count > 0 {
				floats.ScaleTo(centres[c*dim:(c+1)*dim], 1/count, sums[c*dim:(c+1)*dim])
			}
		}
		for i := range minDistance {
			minDistance[i] = math.Inf(1)
		}
		look(0)
	}
	return assigned(nearest, dim, k, diagonal, Normal())
}

// ByNorm assigns centred rows to k diagonal components of equal size, by their distance from 0. Unlike k-means, it separates rows that
// differ in scale. The result has no parameters yet: call [Mixture.Improved].
func ByNorm(rows []float64, dim, k int) *Mixture {
	var squares []float64
	for row := range slices.Chunk(rows, dim) {
		squares = append(squares, floats.Dot(row, row))
	}
	order := make([]int, len(squares))
	floats.ArgsortStable(squares, order)
	of := make([]int, len(order))
	for rank, i := range order {
		of[i] = rank * k / len(order)
	}
	return assigned(of, dim, k, true, Normal())
}

// assigned returns a mixture of k components without parameters, in which row i belongs to component of[i].
func assigned(of []int, dim, k int, diagonal bool, tails Tails) *Mixture {
	return &Mixture{Dim: dim, Diagonal: diagonal, Weights: make([]float64, k), Tails: tails, rows: len(of), shares: assignShares(of, k)}
}
