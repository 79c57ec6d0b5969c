package farmass

import (
	"math"
	"slices"
)

// margin is the factor by which a point of a [Region] is farther from the rows than nearly all held-out rows are. The tails of a smooth model
// of the rows stay within it.
const margin = 1.5

// Region has the points that are far from all rows. Distances are in standard deviations.
type Region struct {
	rows  []float64 // [n·dim]
	dim   int
	limit float64 // a squared distance from the nearest row
}

// NewRegion returns the region for whitened training rows [n·dim]. At least one held-out row, [m·dim], shows
// which distances are usual. It takes n·m·dim multiplications.
func NewRegion(train, heldOut []float64, dim int) *Region {
	const usualShare = 0.99 // Outliers must not hide a mode.
	r := &Region{rows: train, dim: dim}
	var squares []float64
	for x := range slices.Chunk(heldOut, dim) {
		nearest := math.Inf(1)
		for row := range slices.Chunk(train, dim) {
			nearest = min(nearest, r.squaredDistance(row, x, nearest))
		}
		squares = append(squares, nearest)
	}
	slices.Sort(squares)
	// Rows of few dimensions or values lie so densely that any smooth model spills beyond them, but not by a standard deviation.
	r.limit = max(1, margin*margin*squares[int(usualShare*float64(len(squares)))])
	return r
}

// Contains reports whether a point [dim] is far from all rows.
func (r *Region) Contains(x []float64) bool { return r.isFarFrom(r.rows, x) }

// Share returns the share of points [n·dim] that the region contains; 0 for none.
func (r *Region) Share(points []float64) float64 {
	dim := r.dim
	count := 0
	for x := range slices.Chunk(points, dim) {
		if r.Contains(x) {
			count++
		}
	}
	return float64(count) / float64(max(1, len(points)/dim))
}

func (r *Region) isFarFrom(points, x []float64) bool {
	for p := range slices.Chunk(points, len(x)) {
		if r.squaredDistance(p, x, r.limit) <= r.limit {
			return false
		}
	}
	return true
}

// squaredDistance returns the squared distance of two points, or a part of it that is above limit.
func (r *Region) squaredDistance(a, b []float64, limit float64) (sum float64) {
	for j := range a {
		d := a[j] - b[j]
		if sum += float64(d * d); sum > limit {
			break
		}
	}
	return sum
}
