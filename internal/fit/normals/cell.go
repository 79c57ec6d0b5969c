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
// Latin hypercube, so the result is a smooth function of the box. Components that matter little get only the path through its middle,
// and those that cannot matter by their distance get none.
func (m *Mixture) Cell(box Box) Cell {
	const (
		minor    = 5  // nats below the best part
		lost     = 16 // likewise: a part that is lost in the rounding of an energy
		hopeless = 40 // nats below the best component, for the discrete columns alone
	)
	g := &Given{Mixture: m, box: box, known: m.dim, order: rng.Indices(m.dim), factors: m.triangles, normals: make([]float64, m.dim)}
	if d := m.q.Discrete; d != nil {
		g.conditionDiscrete(valuesIn(d, box))
		g.box = Box{d.RealPart(box.Lo), d.RealPart(box.Hi)}
	}
	bounds, state := g.boundParts(hopeless), make([]float64, m.dim)
	middles, likeliest := slices.Repeat([]float64{math.Inf(-1)}, len(bounds)), floats.MaxIdx(bounds)
	middles[likeliest] = g.path(likeliest, m.dim, nil, state)
	reached := middles[likeliest]
	for part, bound := range bounds {
		if part != likeliest && !(bound < reached-lost) && !math.IsInf(bound, -1) {
			middles[part] = g.path(part, m.dim, nil, state)
			reached = max(reached, middles[part])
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

// boundParts returns for each part an upper bound of its log weight on any path through the box, [K·J], without a distribution function. It
// is −Inf for components that the discrete columns alone put more than hopeless nats below the best one.
//
// A path takes each whitened coordinate from an interval, which follows from those of the earlier ones. If its distance from 0 is d, its
// probability is at most exp(−d²/2), and at most its length times the density at d.
func (g *Given) boundParts(hopeless float64) []float64 {
	widths, floor := g.q.Widths, math.Inf(-1)
	if g.discreteLogs != nil {
		floor = slices.Max(g.discreteLogs) - hopeless
	}
	bounds := slices.Repeat([]float64{math.Inf(-1)}, len(g.logWeights))
	middles, radii, peaks := make([]float64, g.dim), make([]float64, g.dim), make([]float64, g.dim) // at the width 1
	for k, factor := range g.factors {
		discrete, square := 0.0, 0.0
		if g.discreteLogs != nil {
			if discrete = g.discreteLogs[k]; !(discrete > floor) {
				continue
			}
		}
		for i, mean := range g.q.Means[k] {
			span := g.box.Hi[i] - g.box.Lo[i]
			middle, radius, std := g.box.Lo[i]+span/2-mean, span/2, factor[i]
			if g.covariances != nil {
				row := factor[i*(i+1)/2:]
				for j, v := range row[:i] {
					middle, radius = middle-float64(v*middles[j]), radius+float64(math.Abs(v)*radii[j])
				}
				std = row[i]
			}
			precision := 1 / std
			middles[i], radii[i], peaks[i] = middle*precision, radius*precision, precision/(math.Sqrt2*math.SqrtPi)
			distance := max(0, math.Abs(middles[i])-radii[i])
			square += float64(distance * distance)
		}
		for w, width := range widths {
			part := k*len(widths) + w
			bounds[part] = g.logWeights[part] + discrete - square/(2*width*width) + g.boundPeakMass(peaks, width)
		}
	}
	return bounds
}

// boundPeakMass returns an upper bound of the logarithm of the most that a part can have in the box, if its coordinates have at most the
// densities peaks [dim] at the width 1. It is within log 2 of that, since it takes the exponent of the product instead of a logarithm.
func (g *Given) boundPeakMass(peaks []float64, width float64) float64 {
	const smallest, largest = 1e-100, 1e100
	product, precision, doublings := 1.0, 1/width, 0
	for i, peak := range peaks {
		mass := peak * precision
		if span := g.box.Hi[i] - g.box.Lo[i]; span > 0 {
			if mass *= span; mass > 1 {
				continue
			}
		}
		if product *= mass; !(product > smallest && product < largest) {
			fraction, exponent := math.Frexp(product)
			product, doublings = fraction, doublings+exponent
		}
	}
	_, exponent := math.Frexp(product)
	return float64(float64(doublings+exponent) * math.Ln2)
}
