package contexts

import (
	"cmp"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/mdn"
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
func highestPeaks(q *mdn.Mixture, n int) (states []float64) {
	type peak struct {
		mean       []float64
		logDensity float64
	}
	peaks := make([]peak, q.Components())
	for k := range peaks {
		_, mean, _, _ := q.Component(k)
		peaks[k] = peak{mean, q.LogDensity(mean)}
	}
	slices.SortStableFunc(peaks, func(a, b peak) int { return cmp.Compare(b.logDensity, a.logDensity) })
	for _, p := range peaks[:min(n, len(peaks))] {
		states = append(states, p.mean...)
	}
	return states
}
