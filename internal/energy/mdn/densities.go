package mdn

import (
	"math"
	"slices"
)

// LogDensities is [Mixture.LogDensity] for many states [n·Dim], at a fraction of its cost for each. Its last bits may differ.
func (q *Mixture) LogDensities(states []float64) []float64 {
	const negligible = 40 // nats below the highest component
	heights, logs := make([]float64, len(q.weights)), make([]float64, len(q.weights))
	for k, w := range q.weights {
		heights[k] = math.Log(w) - float64(float64(q.dim)*halfLog2Pi)
		for _, precision := range q.precisions[k*q.dim:][:q.dim] {
			heights[k] += math.Log(precision)
		}
	}
	out := make([]float64, 0, len(states)/q.dim)
	for y := range slices.Chunk(states, q.dim) {
		for k, height := range heights {
			logs[k] = height - q.squaredDistance(k, y)/2
		}
		top, sum := slices.Max(logs), 0.0
		for _, l := range logs {
			if l > top-negligible {
				sum += math.Exp(l - top)
			}
		}
		out = append(out, top+math.Log(sum))
	}
	return out
}
