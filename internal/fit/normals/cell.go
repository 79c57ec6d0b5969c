package normals

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file integrates a mixture over the cell of a complete row, at a fraction of the cost of [Mixture.Given].

// CellPaths is the number of paths through a cell, a power of two.
const CellPaths = 16

// Cell is the result of [Mixture.Cell].
type Cell struct {
	// LogMass is the logarithm of the probability of the intervals times the density of the values.
	LogMass float64
	// States has real coordinates that are spread over the cell, [CellPaths·dim], and Shares their weights, whose sum is 1.
	States, Shares []float64
}

// Cell integrates the mixture over a box in which every coordinate has a value or a finite interval. The paths of the GHK simulator are a
// Latin hypercube, so the result is a smooth function of the box. Components that matter little get only the path through its middle.
func (m *Mixture) Cell(box Box) Cell {
	const (
		minor    = 5  // nats below the best part
		hopeless = 40 // nats below the best component, for the discrete columns alone
	)
	g := &Given{Mixture: m, box: box, known: m.dim, order: rng.Indices(m.dim), factors: m.triangles, normals: make([]float64, m.dim)}
	if d := m.q.Discrete; d != nil {
		g.conditionDiscrete(valuesIn(d, box))
		g.box = Box{d.RealPart(box.Lo), d.RealPart(box.Hi)}
	}
	middles, state, floor := make([]float64, len(m.logWeights)), make([]float64, m.dim), math.Inf(-1)
	if g.discreteLogs != nil {
		floor = slices.Max(g.discreteLogs) - hopeless
	}
	for part := range middles {
		if middles[part] = math.Inf(-1); g.discreteLogs == nil || g.discreteLogs[part/len(m.q.Widths)] > floor {
			middles[part] = g.path(part, m.dim, nil, state)
		}
	}
	best := floats.MaxIdx(middles)
	top := middles[best]
	out, sum := Cell{States: make([]float64, CellPaths*m.dim), Shares: make([]float64, CellPaths)}, 0.0
	g.places = make([]float64, m.dim)
	for part, middle := range middles {
		if middle < top-minor {
			sum += math.Exp(middle - top)
			continue
		}
		for p := range CellPaths {
			for i := range g.places { // odd factors permute the strata
				g.places[i] = (float64((p*(6*i+1)+3*i)%CellPaths) + 0.5) / CellPaths
			}
			weight := math.Exp(g.path(part, m.dim, nil, state)-top) / CellPaths
			if sum += weight; part == best {
				out.Shares[p] = weight
				copy(out.States[p*m.dim:], state)
			}
		}
	}
	floats.Scale(1/floats.Sum(out.Shares), out.Shares)
	out.LogMass = top + math.Log(sum)
	return out
}
