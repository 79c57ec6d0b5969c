package posterior

import (
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// This file keeps the mass that lies closer to a bound than float64 resolves. A Beta(0.1, 0.1) distribution has 1 % of it within 10⁻¹⁶ of 1.
// Such a density is a power of the distance from the bound, so its energy is linear in the unbounded coordinate, and is extrapolated.

const (
	edgeSteps       = 1 << 12 // of float64, between a bound and the last point that is evaluated
	minEdgeDistance = 1e-280  // for a bound of 0; it leaves room for products
	edgeSecant      = 2.5     // the length of the secant that gives the slope, in the unbounded coordinate
)

// resolved returns the range of the unbounded coordinate in which x is far enough from its bounds to be evaluated.
func (b interval) resolved() interval {
	const minWidth = 1 << 10 // of an interval, in edge distances
	distance := func(bound float64) float64 {
		size := math.Abs(bound)
		return max(edgeSteps*(math.Nextafter(size, math.Inf(1))-size), minEdgeDistance)
	}
	all := interval{math.Inf(-1), math.Inf(1)}
	switch {
	case b.free():
	case !stats.IsFinite(b.hi):
		all.lo = math.Log(distance(b.lo))
	case !stats.IsFinite(b.lo):
		all.lo = math.Log(distance(b.hi))
	case b.hi-b.lo > minWidth*max(distance(b.lo), distance(b.hi)):
		return interval{b.of(b.lo + distance(b.lo)), b.of(b.hi - distance(b.hi))}
	}
	return all
}

// atEdges returns for each point that lies beyond the resolved range of a coordinate the nearest position within; nil for the others, and
// nil if there is none.
func (t *target) atEdges(points []point) (edges [][]float64) {
	for j, b := range t.bounds {
		if b.free() {
			continue
		}
		within := b.resolved()
		for i, p := range points {
			if v := p.y[j]; stats.IsFinite(v) && (v < within.lo || v > within.hi) {
				if edges == nil {
					edges = make([][]float64, len(points))
				}
				if edges[i] == nil {
					edges[i] = slices.Clone(p.y)
				}
				edges[i][j] = min(max(v, within.lo), within.hi)
			}
		}
	}
	return edges
}

// evaluateToBounds is [target.evaluate], which it calls once, for points that may be at a bound. These are outside unless the energy rises
// towards the bound.
func (t *target) evaluateToBounds(points []point, gradients bool) error {
	edges := t.atEdges(points)
	if edges == nil {
		return t.evaluate(points, gradients)
	}
	all := slices.Clone(points)
	secants := make([]float64, len(points)) // how many of them lead from the edge to the point
	for i, edge := range edges {
		if edge == nil {
			continue
		}
		beyond := difference(points[i].y, edge)
		secants[i] = max(slices.Max(beyond), -slices.Min(beyond)) / edgeSecant
		all[i].y = edge
		all = append(all, point{y: moved(edge, -1/secants[i], beyond), energy: math.Inf(1)})
	}
	if err := t.evaluate(all, gradients); err != nil {
		return err
	}
	inner := all[len(points):]
	for i, edge := range edges {
		if edge == nil {
			points[i] = all[i]
			continue
		}
		p, at, before := &points[i], all[i], inner[0]
		inner = inner[1:]
		rise := secants[i] * (at.energy - before.energy)
		if !(rise > 0) || !stats.IsFinite(at.energy+rise) {
			continue
		}
		p.energy, p.gradient = at.energy+rise, at.gradient
		for j, g := range at.gradient {
			if further := g + secants[i]*(g-before.gradient[j]); p.y[j] == edge[j] && stats.IsFinite(further) {
				p.gradient[j] = further
			}
		}
	}
	return nil
}

// withinEdges moves the states that lie beyond the resolved range to its edge, where the user's function has the energy that is returned.
func (t *target) withinEdges(states []point) []point {
	var moving []int
	var ys [][]float64
	for i, edge := range t.atEdges(states) {
		if edge != nil {
			moving, ys = append(moving, i), append(ys, edge)
		}
	}
	for k, p := range t.forChecks().uncheckedEnergies(ys) {
		if p.inside() {
			states[moving[k]] = p
		}
	}
	return states
}

// lostAtEdge returns a warning if states crowd against a point at which only rounding ends the support: next to a bound, or where the
// exponential of a coordinate underflows. It is the zero value if they do not.
func (r *run) lostAtEdge(states []point) advice.Finding {
	const (
		nearBound                      = 10       // the logarithm of how much closer to the bound than its median or the middle a state must be
		nearUnderflow, beyondUnderflow = 650, 760 // exp(−708) is the smallest normal float64, and exp(−746) is 0
		minSpread                      = 30       // of a coordinate whose tail reaches these
	)
	declared, column := r.intervals(), make([]float64, len(states))
	var ys [][]float64
	var problems []string
	for j, b := range r.bounds {
		for i, p := range states {
			column[i] = p.y[j]
		}
		sorted := slices.Sorted(slices.Values(column))
		for range 2 {
			slices.Reverse(sorted)
			extreme, median := sorted[0], sorted[len(sorted)/2]
			state := states[slices.Index(column, extreme)].y
			x, _, _, _ := b.at(extreme)
			typical, _, _, _ := b.at(median)
			switch {
			case declared[j].free() && math.Abs(x) > nearUnderflow && math.Abs(x) < beyondUnderflow && math.Abs(x)-math.Abs(typical) > minSpread:
				ys = append(ys, shifted(state, j, b.of(math.Copysign(beyondUnderflow, x))))
				problems = append(problems, fmt.Sprintf("%s reaches %.0f, where an exponential leaves the range of float64", r.Names[j], x))
			case b.closed() && math.Abs(extreme) > nearBound, !b.free() && median-extreme > nearBound:
				tail := stat.Mean(sorted[:1+len(sorted)/20], nil)
				ys = append(ys, shifted(state, j, 2*extreme-tail))
				problems = append(problems, fmt.Sprintf("%s reaches %.10g, and the energy is not finite between that and its bound", r.Names[j], x))
			}
		}
	}
	for i, p := range r.forChecks().uncheckedEnergies(ys) {
		if !p.inside() {
			return advice.Finding{Code: "mass_at_bound", Level: "warn", Problem: "mass next to a bound may be lost: " + problems[i],
				Remedies: []advice.Remedy{{Words: "compute in float64, write the energy in the logarithm or logit of this parameter, or use a prior with less mass there"}}}
		}
	}
	return advice.Finding{}
}
