package posterior

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file searches for modes by descents, independently of the ladders. A reference that is fitted to the modes that chains have found
// makes a ladder look perfect, and blind to all others. A pass chooses a few starts among its probes (probes.go), and the passes grow only
// while they find something. Descents use gradients if the energy has some.

const (
	firstProbes   = 256
	maxPasses     = 24
	maxIdlePasses = 6
	// A pass has up to maxPassEffort times the descents of the first. With gradients they are far cheaper, so the first pass has at least
	// minStartsWithGradients of each kind, and later ones grow that many times further.
	maxPassEffort, minStartsWithGradients = 8, 4
	// maxUnseen is the share of descents that end in a minimum of their own, above which the search goes on.
	maxUnseen = 0.4
	// regionProbes miss a basin that fills 0.02 % of the region in one search of fifty-five.
	regionProbes = 20_000
)

// ErrNoSupport says that the search has found no point with a finite energy.
var ErrNoSupport = errors.New("the energy is not finite at any point that was tried")

// begin finds a first place with few calls, so that a small budget has a result too, and descends from the known points of the user.
func (r *run) begin(known [][]float64) error {
	var ys [][]float64
	if r.Prior != nil {
		var valid []point
		for _, x := range rng.Evenly(slices.Collect(slices.Chunk(r.Prior, r.dim())), 1, maxFitted) {
			if y := r.unbounded(x); stats.IsFinite(floats.Sum(y)) {
				valid = append(valid, point{y: y})
			}
		}
		if len(valid) > 1 {
			r.prior = fitTo(valid, around(valid, 8), 2, r.z)
		}
		for _, p := range rng.Evenly(valid, 1, firstProbes) {
			ys = append(ys, p.y)
		}
	}
	for len(ys) < firstProbes {
		ys = append(ys, r.blind(2*r.Scale))
	}
	var told [][]float64
	for _, x := range known {
		told = append(told, r.unbounded(x))
	}
	given := insideOnly(r.energiesAt(told))
	if origin := r.unbounded(make([]float64, r.dim())); stats.IsFinite(floats.Sum(origin)) {
		ys[0] = origin // spikes of priors are there
	}
	var probes []point
	for batch := range slices.Chunk(ys, blockRows) {
		if len(probes)+len(given) == 0 || !r.late(searchTime/4) {
			probes = append(probes, insideOnly(r.energiesAt(batch))...)
		}
	}
	if len(probes)+len(given) == 0 {
		probes = r.findFeasible()
	}
	r.feasibleStarts = slices.Concat(rng.Evenly(probes, 1, blockRows), given)
	first := lowestPoints(slices.Concat(probes, given), 1)
	if !r.blackBox { // the lowest point may lie on a slope that leads away from the mass
		first = slices.Concat(first, rng.Evenly(probes, 1, minStartsWithGradients))
	}
	r.settle(first)
	for batch := range slices.Chunk(given, maxOdd) {
		r.settle(batch)
	}
	if r.err == nil && len(r.places) == 0 {
		return fmt.Errorf("%w: give bounds (--lower, --upper) or a starting point (--starts)", ErrNoSupport)
	}
	return r.err
}

// searchPass makes a pass, and reports whether the search is over: some passes in a row have found nothing, every mode with mass was reached
// more than once, and the probes for small basins have found nothing either.
func (r *run) searchPass() (over bool) {
	const enoughDescents = 200
	r.idlePasses++
	if r.searchByMass() {
		r.idlePasses = 0
	}
	if r.scanLines() {
		r.idlePasses = 0
	}
	probes := slices.DeleteFunc(r.probesOfPass(), func(p point) bool {
		to := r.explaining(p)
		if to != nil {
			to.hits++
		}
		return to != nil
	})
	modes, _ := r.modes()
	each, maxEffort := max(2, 12/r.dim()), maxPassEffort
	if !r.blackBox {
		each, maxEffort = max(each, minStartsWithGradients), maxPassEffort*minStartsWithGradients
	}
	each *= min(max(modes, r.passes, 1), maxEffort)
	starts := slices.Concat(r.localMinima(probes, each), highest(probes, each, r.surprise()), probes[:min(len(probes), each/2)])
	if r.settle(starts) {
		r.idlePasses = 0
		r.scanLines()
	}
	r.passes++
	modes, once := r.modes()
	singletons, deep := r.singletons()
	rugged := float64(singletons) > maxUnseen*float64(deep)+1 && deep < enoughDescents && r.places[0].isolated
	exhausted := r.idlePasses >= min(max(modes, 2), 3) && (once == 0 && !r.unsaturated() || r.idlePasses >= maxIdlePasses) && !rugged
	if exhausted && r.findsSmallBasin() {
		r.idlePasses, exhausted = 0, false
	}
	r.cutShort = r.late(searchTime)
	r.tooManyModes = r.tooManyModes || !exhausted && r.passes == maxPasses
	return exhausted || r.cutShort || r.tooManyModes
}

// findsSmallBasin descends from the most surprising of many probes of the region, and reports whether that has found a new mode. It comes
// last, when the known modes explain most probes. Under a limit of time or calls it makes fewer probes, and never cuts the search short.
func (r *run) findsSmallBasin() bool {
	const candidates, starts, lastBatchTime = 64, 6, searchTime / 4
	r.RegionProbes = 0
	if r.hasRegion() && r.dim() <= fewDims && !r.late(lastBatchTime) { // half of the probes of the idle passes were such probes
		r.RegionProbes = r.idlePasses * r.passSize() / 2
	}
	var best []ranked
	surprise := r.surprise()
	for r.hasRegion() && !r.tooManyModes && r.RegionProbes < regionProbes && !r.late(lastBatchTime) {
		ys := make([][]float64, min(firstProbes, regionProbes-r.RegionProbes))
		for i := range ys {
			ys[i] = r.fromRegion()
		}
		for _, p := range insideOnly(r.energiesAt(ys)) {
			best = append(best, ranked{p, surprise(p)})
		}
		best = topRanked(best, candidates)
		r.RegionProbes += len(ys)
	}
	// Heavy tails of a known mode are surprising too, and the energy falls steadily from them. So it may from the rim of another basin.
	var top []point
	for _, p := range best {
		top = append(top, p.point)
	}
	first := min(starts, len(top))
	apart := r.apartFromEnds(top[first:])
	return r.settle(slices.Concat(top[:first], apart[:min(starts, len(apart))]))
}

// smallestBasin returns the share of the region that a basin must fill so that the last probes hit it in 19 of 20 searches; 0 without any.
func (r *run) smallestBasin() float64 {
	if r.RegionProbes == 0 {
		return 0
	}
	return math.Log(20) / float64(r.RegionProbes)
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
		if p.isolated && (p.logMass > minLogMass || p == r.places[0] || p.effective < minEffective && p.maxMass() > minLogMass) {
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
	if r.prior != nil {
		return "from the prior"
	}
	return fmt.Sprintf("up to about %.0e from 0", r.widest)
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
