package mixturefit

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file adapts the search to the rows of a plain energy, which may be wide and have no transform.

const (
	widestFull = 256 // columns; with more, covariances are diagonal
	// widestProducts replaces widestFull. Held-out rows choose how far such covariances shrink towards their diagonal.
	widestProducts = 1024
	// tolerancePerDim ends EM, in nats per row, coordinate and iteration.
	tolerancePerDim = 5e-4
)

// isDiagonal reports whether the rows are too wide for full covariances.
func (s *Search) isDiagonal() bool {
	return s.Dim > widestProducts || s.Dim > widestFull && !s.plain
}

// addNoise adds Options.Noise to the rows, and spreads each value over the smallest step of its column. Components would otherwise collapse
// onto rounded values, where no smooth energy follows them. Copies of a row stay equal.
func (t *Rows) addNoise() {
	const inspectedRows, noiseStream = 2000, 1
	steps := make([]float64, t.Dim)
	for j := range steps {
		steps[j] = smallestStep(t.column(j, t.Order[:min(len(t.Order), inspectedRows)]))
	}
	stream := rng.New(t.options.Seed, rng.Split, 1, noiseStream)
	noisy := make([]float64, len(t.Values))
	for i := range len(noisy) / t.Dim {
		row := noisy[i*t.Dim:][:t.Dim]
		if t.isCopy(i) {
			copy(row, noisy[(i-1)*t.Dim:])
			continue
		}
		for j, step := range steps {
			row[j] = t.Values[i*t.Dim+j] + float64(step*(t.Uniforms[i*t.Dim+j]-0.5))
			if t.options.Noise > 0 {
				row[j] += float64(t.options.Noise * stream.Normal())
			}
		}
	}
	t.Values = noisy
}

// smallestStep sorts values, and returns the smallest distance between two that differ; 0 if all are equal.
func smallestStep(values []float64) float64 {
	stats.SortFloats(values)
	values = slices.Compact(values)
	if len(values) < 2 {
		return 0
	}
	step := math.Inf(1)
	for i, v := range values[1:] {
		step = min(step, v-values[i])
	}
	return step
}
