package contexts

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// extentOf returns the box that holds the components of a mixture, by its centre and its half widths, and for each axis the smallest
// standard deviation of a component with a weight that matters; [dim] each.
func extentOf(q *mdn.Mixture, dim int) (centre, reach, finest []float64) {
	const minWeight = 1e-4
	infinite := func(sign int) []float64 { return slices.Repeat([]float64{math.Inf(sign)}, dim) }
	low, high, finest := infinite(1), infinite(-1), infinite(1)
	for k := range q.Components() {
		weight, mean, marginal, conditional := q.Component(k)
		for j := 0; weight >= minWeight && j < dim; j++ {
			low[j], high[j] = min(low[j], mean[j]-firstReach*marginal[j]), max(high[j], mean[j]+firstReach*marginal[j])
			finest[j] = min(finest[j], conditional[j])
		}
	}
	for j := range dim {
		centre, reach = append(centre, (low[j]+high[j])/2), append(reach, (high[j]-low[j])/2)
	}
	return centre, reach, finest
}

// highestPeaks returns the means of at most n components with the highest density, [n·dim].
func highestPeaks(q *mdn.Mixture, n int) []float64 {
	var means, heights []float64
	for k := range q.Components() {
		_, mean, _, _ := q.Component(k)
		means, heights = append(means, mean...), append(heights, q.LogDensity(mean))
	}
	return rng.Rows(means, len(means)/len(heights), rng.Descending(heights)[:min(n, len(heights))])
}
