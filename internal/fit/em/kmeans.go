package em

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"

	"gonum.org/v1/gonum/floats"
)

// KMeans assigns each row to the nearest of k centres: k-means after the seeding of Arthur and Vassilvitskii (2007).
// The result has no parameters yet: call [Mixture.Improved].
func KMeans(rows []float64, dim, k int, diagonal bool, stream *rng.Stream) *Mixture {
	n := len(rows) / dim
	centres := append([]float64{}, rows[stream.IntN(n)*dim:][:dim]...)
	nearest, minDistance := make([]int, n), make([]float64, n)
	for i := range minDistance {
		minDistance[i] = math.Inf(1)
	}
	look := func(from int) { // at the centres from one on
		for i := range n {
			for c := from; c < len(centres)/dim; c++ {
				if d := squared(rows[i*dim:(i+1)*dim], centres[c*dim:(c+1)*dim]); d < minDistance[i] {
					nearest[i], minDistance[i] = c, d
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
	m := &Mixture{Dim: dim, Diagonal: diagonal, Weights: make([]float64, k), Tails: tails, shares: make([][]share, len(of))}
	all := make([]share, len(of))
	for i, c := range of {
		all[i] = share{of: int32(c), mass: 1, pull: 1}
		m.shares[i] = all[i : i+1]
	}
	return m
}

func squared(a, b []float64) (sum float64) {
	for i, v := range a {
		sum += float64((v - b[i]) * (v - b[i]))
	}
	return sum
}
