package contexts

import (
	"math"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
)

// This file has the answers that a transform of the columns does not simply map, as it does samples and quantiles.

// momentsIn returns the mean and the standard deviation of the recorded values of a column whose coordinate has the marginal.
func (m marginal) momentsIn(n *columns.Number) (mean, std float64) {
	const partsAtEdge = 4 // of an interval in which the recorded value jumps
	origin, squares, isCoarse := n.Inverse(m.quantile(0.5)), 0.0, n.IsCoarse()
	recorded := func(z float64) float64 { return n.Recorded(n.Inverse(z)) - origin }
	add := func(d, mass float64) { mean, squares = mean+mass*d, squares+mass*d*d }
	atEnd := recorded(m.knots[0])
	for k := 1; k < len(m.knots); k++ {
		mass, parts := m.levels[k]-m.levels[k-1], 1
		if atStart := atEnd; isCoarse {
			if atEnd = recorded(m.knots[k]); atEnd == atStart {
				add(atEnd, mass)
				continue
			}
			parts = partsAtEdge
		}
		for part := 0; mass > 0 && part < parts; part++ {
			add(recorded(m.knots[k-1]+(m.knots[k]-m.knots[k-1])*(float64(part)+0.5)/float64(parts)), mass/float64(parts))
		}
	}
	return origin + mean, math.Sqrt(max(0, squares-mean*mean))
}

// likeliestValue returns the state of the recorded value with the highest likelihood, [1]; nil if no value has much probability, so that
// the peak of the density is as good.
func (m marginal) likeliestValue(n *columns.Number) []float64 {
	const levels, minMass = 64, 0.02
	var best []float64
	highest, before := 0.0, math.NaN()
	for k := 0; n.IsCoarse() && k < levels; k++ {
		v := n.Recorded(n.Inverse(m.quantile((float64(k) + 0.5) / levels)))
		if v == before {
			continue
		}
		before = v
		width := n.Interval(v)
		lo, _, _ := n.Map.At(v - width/2)
		hi, _, _ := n.Map.At(v + width/2)
		if mass := m.cdf(hi) - m.cdf(lo); mass > minMass && mass/width > highest {
			z, _, _ := n.Map.At(v)
			best, highest = []float64{z}, mass/width
		}
	}
	return best
}

// logJacobian returns log |det ∂z/∂y| at a state, smoothed, and subtracts its gradient from that of the energy, [dim] or nil.
func (m *Model) logJacobian(state, gradient []float64) (sum float64) {
	for j := 0; m.Transform != nil && j < m.Dim; j++ {
		logSlope, derivative := m.Transform.Numbers[j].SmoothLogSlope(state[j])
		if sum += logSlope; gradient != nil {
			gradient[j] -= derivative
		}
	}
	return sum
}
