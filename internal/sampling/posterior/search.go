package posterior

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/subsample"
)

// This file searches for modes by descents, independently of the ladders. A reference that is fitted to the modes that chains have found
// makes a ladder look perfect, and blind to all others.

const (
	firstWidths = 17 // that are always searched: 1, √10, … 10⁸, times Options.Scale
	denseWidths = 9  // of these get many probes; beyond them only modes with large basins are found
	maxWidths   = 27 // the search widens while it finds modes near its edge
	maxPasses   = 24 // over all widths
	// startsOfAKind is the number of probes of a width that start a descent for each reason: twice as many by chance, and the rest because
	// they seem to lie in an unknown basin.
	startsOfAKind = 4
	probesAtOnce  = 2048
)

// ErrNoSupport says that the search has found no point with a finite energy.
var ErrNoSupport = errors.New("the energy is not finite at any point that was tried")

// width returns the standard deviation of the starting points with an index.
func (r *run) width(i int) float64 { return r.Scale * math.Pow(10, float64(i)/2) }

// blind draws a point without knowledge of the energy. Bounded coordinates are spread over their range.
func (r *run) blind(width float64) []float64 {
	y, kind := normals(r.z, r.dim()), r.z.IntN(3)
	for j, b := range r.bounds {
		switch plain := b.of(width * y[j]); {
		case b.free() || kind == 0 && finite(plain):
			y[j] = plain
		case b.closed():
			u := r.z.Float64() + 0x1p-54
			y[j] = math.Log(u / (1 - u))
		case kind == 1:
			y[j] = math.Log(width * math.Abs(y[j]))
		default:
			y[j] *= math.Log(2 + width)
		}
	}
	return y
}

// findFeasible returns points inside of the support. If normal draws are not, it tries those that usual constraints allow: positive ones,
// small ones, ordered ones, and equal ones.
func (r *run) findFeasible() (found []point) {
	for i := 0; i < 4*denseWidths && len(found) < 32 && r.err == nil; i++ {
		var ys [][]float64
		width := r.width(i / 2 * (1 - 2*(i%2)) % denseWidths)
		for k := range 320 {
			y := r.blind(2 * width)
			for j, b := range r.bounds {
				switch u := r.z.Float64(); {
				case !b.free() || k < 64:
				case k < 128:
					y[j] = width * u
				case k < 192:
					y[j] = width * u / float64(len(y))
				case k < 256:
					y[j] = width * (float64(j) + u) / float64(len(y))
				default:
					y[j] = width * (float64(k-288) + u) / 8
				}
			}
			ys = append(ys, y)
		}
		inside := insideOnly(r.startsAt(ys))
		found = append(found, inside[:min(len(inside), 32)]...)
	}
	return found
}

// probe draws a point for a width: blindly, around a known place, on a line through one, or of the coordinates of several, since modes
// often combine those of others in basins that are too small to hit.
func (r *run) probe(width float64) []float64 {
	y, p := r.blind(width), r.places[r.z.IntN(len(r.places))]
	switch kind := r.z.IntN(8); {
	case kind == 0: // in the units of the place
		y = slices.Clone(p.y)
		p.shape.factor.addTimes(y, 2*width/r.Scale, normals(r.z, len(y)))
	case kind == 1:
		j := r.z.IntN(len(y))
		y = shifted(p.y, j, y[j])
	case kind == 5 && r.z.IntN(2) == 0: // the diagonal, through the place or the origin
		y = moved(floats.ScaleTo(y, float64(r.z.IntN(2)), p.y), width*r.z.Normal(), slices.Repeat([]float64{1}, len(y)))
	case kind == 6 && len(r.places) > 1: // as far apart as the known ones
		other := r.places[r.z.IntN(len(r.places))]
		y = moved(moved(p.y, 0.5, difference(other.y, p.y)), r.z.Float64()*floats.Distance(p.y, other.y, 2)/math.Sqrt(float64(len(y))), normals(r.z, len(y)))
	case kind == 2: // through the origin, or mirrored in some coordinates, or with two exchanged
		y = floats.ScaleTo(y, []float64{-1, 1, 3 * r.z.Normal()}[r.z.IntN(3)], p.y)
		i, j := r.z.IntN(len(y)), r.z.IntN(len(y))
		if y[i], y[j] = y[j], y[i]; i == j {
			y[i] = -y[i]
		}
	case kind == 3 && len(r.places) > 1:
		a, b := r.places[r.z.IntN(len(r.places))], r.places[r.z.IntN(len(r.places))]
		lattice := r.z.IntN(2) == 0
		for j := range y {
			if y[j] = r.places[r.z.IntN(len(r.places))].y[j]; lattice {
				y[j] = p.y[j] + a.y[j] - b.y[j]
			}
		}
	case kind == 4 && r.prior != nil:
		y = r.prior.draw(r.z)
	case kind == 4:
		floats.Add(y, p.y)
	}
	return y
}

// surprise compares a probe with the known places. It returns by how much its energy is below what their curvature predicts, and whether
// the energy rises towards the nearest one, which it never does if that is the only minimum of a convex energy. Both are 0 and false if
// the places explain the probe.
func (r *run) surprise(p point, known *mixture) (below float64, uphill bool) {
	known.measure(p.y)
	nearest, predicted := 0, math.Inf(1)
	for k, square := range known.squares {
		if energy := r.places[k].energy + square/2; energy < predicted {
			nearest, predicted = k, energy
		}
	}
	if below = predicted - p.energy; math.Abs(below) < 1+1e-3*known.squares[nearest] || known.squares[nearest] < 0.25 {
		return 0, false
	}
	return below, dot(p.gradient, floats.SubTo(known.scratch, p.y, r.places[nearest].y)) < 0
}

// probes is their number for the width with an index. A cheap energy gets more. So do the first widths of the first passes in few dimensions, where probes can
// hit small basins, or if there are a few modes, which may well have another beside them.
func (r *run) probes(i int) int {
	if i >= denseWidths {
		return 256
	}
	operations := 2e7
	if modes, _ := r.modes(); i < 5 && r.passes < 3 && modes < 16 && (modes > 1 || r.dim() <= 3) {
		operations *= 12
	}
	cost := cmp.Or(r.Cost, 1e5) + (300+10*float64(len(r.places)*r.dim()))*float64(r.dim()) // with the host's
	n := max(512, 4096/r.dim(), int(operations/cost))
	if r.dim() == 1 { // as many as the finest scan of a line
		return min(n, minLinePoints)
	}
	return n
}

// starts evaluates many probes for the width with an index, and selects those to descend from. A probe costs a hundredth of a descent.
func (r *run) starts(i, effort int) []point {
	var shapes []*component
	for _, p := range r.places {
		shapes = append(shapes, p.shape)
	}
	known, each := newMixture(shapes, slices.Repeat([]float64{1}, len(shapes))), effort*startsOfAKind
	if i >= denseWidths {
		each = effort
	}
	blindStarts := 2 * each
	if r.agreed() {
		each, blindStarts = 1, 1
	}
	var blind, uphills, lows, deepest []point
	for left := r.probes(i); left > 0 && (blind == nil || !r.late(searchTime)) && r.err == nil; left -= probesAtOnce {
		ys := make([][]float64, min(left, probesAtOnce))
		for k := range ys {
			ys[k] = r.probe(r.width(i) * math.Pow(10, (r.z.Float64()-0.5)/2))
		}
		for _, p := range insideOnly(r.at(ys)) {
			switch below, uphill := r.surprise(p, known); {
			case len(blind) < blindStarts:
				blind = append(blind, p)
			case uphill && len(uphills) < each:
				uphills = append(uphills, p)
			case uphill:
				deepest = append(deepest, p)
			case below > 0:
				lows = append(lows, p)
			}
		}
		deepest, lows = lowestPoints(deepest, each), lowestPoints(lows, each)
	}
	return slices.Concat(blind, uphills, deepest, lows)
}

// begin finds the first places, from the points of the user and from near the origin.
func (r *run) begin(known [][]float64) error {
	var ys [][]float64
	for _, x := range known {
		ys = append(ys, r.unbounded(x))
	}
	if !slices.ContainsFunc(r.bounds, func(b interval) bool { return !finite(b.of(0)) }) {
		ys = append(ys, r.unbounded(make([]float64, r.dim()))) // spikes of priors are there
	}
	given := insideOnly(r.at(ys))
	r.feasibleStarts = append(r.findFeasible(), given...)
	for batch := range slices.Chunk(r.feasibleStarts, 8*maxOdd) {
		r.settle(batch)
	}
	if r.Prior != nil {
		ys = nil
		for x := range slices.Chunk(r.Prior, r.dim()) {
			ys = append(ys, r.unbounded(x))
		}
		draws := r.at(subsample.Evenly(ys, 1, maxFitted))
		valid := slices.DeleteFunc(slices.Clone(draws), func(p point) bool { return !finite(floats.Sum(p.y)) })
		if len(valid) > 1 {
			r.prior = fitTo(valid, around(valid, 8), 2, r.z)
		}
		draws = insideOnly(draws)
		r.feasibleStarts = append(r.feasibleStarts, subsample.Evenly(draws, 1, 32)...)
		spread, lowest := 128, 32
		if r.agreed() {
			spread, lowest = 24, 8
		}
		r.settle(slices.Concat(subsample.Evenly(draws, 1, spread), lowestPoints(draws, lowest)))
	}
	if r.err == nil && len(r.places) == 0 {
		return fmt.Errorf("%w: give bounds (--lower, --upper) or a starting point (--starts)", ErrNoSupport)
	}
	return r.err
}

// agreed reports whether all descents so far have led to one place, no line is rugged, and descents are too costly to make hundreds more all
// the same. Each width then gets one descent of each kind. The probes stay, and the first other mode brings back the full search.
func (r *run) agreed() bool {
	const minHits, minCost = 8, 5e4
	if r.legacy || len(r.places) != 1 || r.places[0].hits < minHits || len(r.rugged) > 0 {
		return false
	}
	return r.Cost+costOfCoordinate*float64(r.dim()) >= minCost
}

// searchPass descends from starts of all widths; those that find modes get more effort in the next pass. It reports whether the search is
// over: some passes in a row have found nothing, and every mode with mass was reached more than once.
func (r *run) searchPass() (over bool) {
	const fruitfulEffort, maxIdlePasses = 4, 6
	if r.passes == 0 {
		r.effort = slices.Repeat([]int{1}, firstWidths)
		if r.boxed() {
			r.effort = []int{3, 3, 3} // the widths only matter around places
		}
	}
	var starts []point
	var widthOf []int
	for i, n := range r.effort {
		starts = append(starts, r.starts(i, n)...)
		widthOf = append(widthOf, slices.Repeat([]int{i}, len(starts)-len(widthOf))...)
	}
	r.widest = r.width(len(r.effort) - 1)
	r.idlePasses++
	for _, i := range r.settle(starts) {
		r.effort[widthOf[i]] = fruitfulEffort
		r.idlePasses = 0
	}
	if r.scanLines() {
		r.idlePasses = 0
	}
	for !r.boxed() && len(r.effort) < maxWidths && slices.ContainsFunc(r.places, r.nearEdge) {
		r.effort = append(r.effort, 1)
		r.idlePasses = 0
	}
	r.passes++
	modes, once := r.modes()
	exhausted := r.idlePasses >= min(max(modes, 1), 3) && (once == 0 && (r.legacy || !r.unsaturated()) || r.idlePasses >= maxIdlePasses)
	r.cutShort = r.late(searchTime)
	r.tooManyModes = r.tooManyModes || !exhausted && r.passes == maxPasses
	return exhausted || r.cutShort || r.tooManyModes
}

// nearEdge reports whether a mode is so far out that there may be more beyond the widest starts.
func (r *run) nearEdge(p *place) bool {
	return p.isolated && 10*floats.Norm(p.y, math.Inf(1)) > r.width(len(r.effort)-1)
}

// boxed reports whether every coordinate has two bounds.
func (r *run) boxed() bool {
	return !slices.ContainsFunc(r.bounds, func(b interval) bool { return !b.closed() })
}

// singletons counts the descents that have ended in a minimum nearly as deep as the deepest, with mass or without, and those of them that no
// other has reached. The share of the latter estimates the chance that another descent finds a new one (Good, Biometrika 40, 1953). Minima are
// told apart by their energy, so symmetric ones count as one. Higher ones say nothing about the deepest: most are descents that have stalled
// far out in a tail.
func (r *run) singletons() (once, all int) {
	const tolerance, margin = 1e-4, 15 // nats
	sorted := slices.Sorted(slices.Values(r.minima))
	for i, energy := range sorted {
		if energy > sorted[0]+margin+float64(r.dim())/2 {
			break
		}
		all++
		if (i == 0 || energy-sorted[i-1] > tolerance) && (i == len(sorted)-1 || sorted[i+1]-energy > tolerance) {
			once++
		}
	}
	return once, all
}

// modes counts the isolated places with at least 0.1 % of the mass, and those of them that only one descent has reached.
func (r *run) modes() (n, once int) {
	minLogMass := r.logMass() + math.Log(10*noMass)
	for _, p := range r.places {
		if p.isolated && (p.logMass > minLogMass || p == r.places[0] || p.effective < 0.1 && p.maxMass() > minLogMass) {
			if n++; p.hits == 1 {
				once++
			}
		}
	}
	return n, once
}

// maxLight is the largest [run.lightShare] with which the known modes stand for all.
const maxLight = 0.003

// lightShare returns the share of the mass in known modes that have less than 0.1 % each. Where masses dwindle, about as much again may
// be in modes that are too light to be kept, or to keep the search going.
func (r *run) lightShare() (share float64) {
	all := r.logMass()
	for _, p := range r.places {
		if own := math.Exp(p.logMass - all); p.isolated && p.effective >= likeNormal && own < 10*noMass {
			share += own
		}
	}
	return share
}

// region describes where the search has started.
func (r *run) region() string {
	if r.boxed() {
		return "within the bounds"
	}
	text := fmt.Sprintf("up to about %.0e from 0", r.widest)
	if r.Prior != nil {
		text = "from the prior and " + text
	}
	return text
}

// catchUp makes the scans of groups that a legacy search lacks, once, and reports whether they have found a new mode.
func (r *run) catchUp() (found bool) {
	if !r.legacy || r.CaughtUp || r.isImproper() || len(r.unresolved) > 0 {
		return false
	}
	r.legacy, r.CaughtUp, r.scanned = false, true, nil
	found = r.scanLines()
	r.legacy = true
	if r.late(searchTime) && len(r.rugged) > 0 {
		r.Groups = append(r.Groups, scannedGroup{Coordinates: r.rugged})
	}
	return found
}

// unsaturated reports whether descents still end in new minima among the deepest, which no scan has covered.
func (r *run) unsaturated() bool {
	const manySingletons, singletonShare = 20, 0.1
	if len(r.rugged) == 1 || r.coveredByGroup() != nil || !r.places[0].isolated { // along a ridge or a funnel descents stall anywhere
		return false
	}
	once, all := r.singletons()
	return once >= manySingletons && float64(once) > singletonShare*float64(all)
}
