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
	return assigned(findClusters(rows, dim, k, stream).nearest, dim, k, diagonal, Normal())
}

// FindCentres returns those of [KMeans] for rows [n·dim], [k·dim].
func FindCentres(rows []float64, dim, k int, stream *rng.Stream) []float64 {
	return findClusters(rows, dim, k, stream).centres
}

// FindNearest returns the nearest of some centres [k·dim] for each of the rows [n·dim], [n].
func FindNearest(rows, centres []float64, dim int) []int {
	c := newClustering(rows, centres, dim, len(centres)/dim)
	c.look(0)
	return c.nearest
}

// A clustering has the nearest centre of each row, with its squared distance.
type clustering struct {
	rows        dense.Rows
	dim         int
	centres     []float64 // [k·dim]
	nearest     []int
	minDistance []float64
	squares     []float32 // memory for those of all pairs
}

func newClustering(rows, centres []float64, dim, maxCentres int) *clustering {
	n := len(rows) / dim
	return &clustering{dense.NewRows(rows, dim), dim, centres, make([]int, n), slices.Repeat([]float64{math.Inf(1)}, n), make([]float32, n*maxCentres)}
}

// look moves each row to one of the centres from one on, if that is nearer.
func (c *clustering) look(from int) {
	some, identity := slices.Collect(slices.Chunk(c.centres[from*c.dim:], c.dim)), slices.Repeat([]float64{1}, c.dim)
	dense.NewMahalanobis(make([]float64, c.dim), some, func(int) []float64 { return identity }).SquaresOfRows(c.squares, c.rows)
	for i := range c.nearest {
		for at, square := range c.squares[i*len(some):][:len(some)] {
			if float64(square) < c.minDistance[i] {
				c.nearest[i], c.minDistance[i] = from+at, float64(square)
			}
		}
	}
}

func findClusters(rows []float64, dim, k int, stream *rng.Stream) *clustering {
	c := newClustering(rows, slices.Clone(rows[stream.IntN(len(rows)/dim)*dim:][:dim]), dim, k)
	if k == 1 {
		return c
	}
	c.look(0)
	for added := 1; added < k; added++ {
		at, left := 0, stream.Float64()*floats.Sum(c.minDistance)
		for i, d := range c.minDistance {
			if at = i; left < d {
				break
			}
			left -= d
		}
		c.centres = append(c.centres, rows[at*dim:(at+1)*dim]...)
		c.look(added)
	}
	for range 5 {
		sums, counts := make([]float64, k*dim), make([]float64, k)
		for i, j := range c.nearest {
			floats.Add(sums[j*dim:(j+1)*dim], rows[i*dim:(i+1)*dim])
			counts[j]++
		}
		for j, count := range counts {
			if count > 0 {
				floats.ScaleTo(c.centres[j*dim:(j+1)*dim], 1/count, sums[j*dim:(j+1)*dim])
			}
		}
		for i := range c.minDistance {
			c.minDistance[i] = math.Inf(1)
		}
		c.look(0)
	}
	return c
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
