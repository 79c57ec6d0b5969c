package posterior

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// check adds to a measured round what its chains cannot see by themselves.
// newMode says that one has arrived which the reference lacks.
func (w *openRound) check(r *tempering.Round, newMode bool) {
	for _, a := range w.searchAdvice() {
		ladder.AddCheck(r, a)
	}
	if w.isImproper() {
		return
	}
	if problem := w.missedOf(w.logZOf(r), w.states(0)); problem != "" {
		ladder.AddCheck(r, advice.Finding{Code: "missed_mode", Level: "bad", Problem: problem, Remedies: []advice.Remedy{giveStarts, narrowSearch}})
	}
	if newMode {
		ladder.AddCheck(r, advice.Finding{Code: "missed_mode", Level: "bad",
			Problem: "a mode that the reference lacks has arrived at the end", Remedies: []advice.Remedy{narrowSearch, giveStarts}})
	}
	if a := w.lostAtEdge(rng.Evenly(w.states(0), 1, maxFitted)); a.Code != "" {
		ladder.AddCheck(r, a)
	}
	if a := w.nextToNaN(); a.Code != "" {
		ladder.AddCheck(r, a)
	}
	if w.divergences > 0 {
		ladder.AddCheck(r, w.divergenceAdvice())
	}
	if _, effective, _, _ := r.Yield(); r.LogZ != nil && effective > 0 {
		// A region with less mass than one effective sample may have had no visit, and then is in no estimate. Where swaps do not reach, the
		// ladders may all lack as much again.
		lacking := 1/effective + w.unreached(r)
		if !w.tooManyModes { // otherwise the reference does not depend on the known modes
			lacking += w.lightShare()
		}
		r.LogZ.BridgeErr = math.Hypot(r.LogZ.BridgeErr, lacking)
	}
	var ys [][]float64
	for _, p := range rng.Evenly(w.states(0), 1, 16) {
		ys = append(ys, p.y)
	}
	if slices.ContainsFunc(w.uncheckedEnergies(ys), w.noisy) {
		ladder.AddCheck(r, advice.Finding{Code: "rounding", Level: "bad",
			Problem:  "the energy jumps with the last digits of float64 where the samples are",
			Remedies: []advice.Remedy{{Words: "subtract large constants from the parameters, or write the model non-centred"}}})
	}
}

// nanProbes is the number of points around the samples at which a round looks for NaN.
const nanProbes = 64

// nextToNaN says so if the energy is NaN as near to the samples as they are to each other. That counts as outside of the support, but a solver
// may have failed there. The points are in the user's coordinates, so that they also cross a bound that the search has taken from such NaN.
func (w *openRound) nextToNaN() advice.Finding {
	const minNaN = 2
	var samples [][]float64
	for _, p := range rng.Evenly(w.states(0), 1, nanProbes) {
		x, _ := w.original(p.y)
		samples = append(samples, x)
	}
	var ys, failed [][]float64
	own := w.fork()
	own.bounds, own.limits = w.intervals(), w.limits
	own.gradients, own.onNaN = w.gradients, func(x []float64) { failed = append(failed, x) }
	for i, x := range samples {
		a, b := samples[(i+1)%len(samples)], samples[(i+len(samples)/2)%len(samples)]
		if y := own.unbounded(moved(x, 1, difference(a, b))); stats.IsFinite(floats.Sum(y)) {
			ys = append(ys, y)
		}
	}
	own.uncheckedEnergies(ys)
	w.gradients, w.err = own.gradients, own.err
	if len(failed) < minNaN {
		return advice.Finding{}
	}
	return advice.Finding{Code: "nan_region", Level: "note",
		Problem: fmt.Sprintf("the energy is NaN at %d of %d points next to the samples, such as %.4g, and samples and log Z leave that region out",
			len(failed), len(ys), failed[0][:min(w.dim(), 4)]),
		Remedies: []advice.Remedy{{Words: "return +Inf if it is outside of the support, and otherwise repair the energy there"}}}
}

var (
	narrowSearch = advice.Say("narrow the priors or the bounds").OnlyIn(advice.SampleEnergy)
	giveStarts   = advice.Set("starts", nil).Say("give starting points in every mode")
)

// searchAdvice returns what the search has found out about itself and the support. It holds whichever kernel follows.
func (r *run) searchAdvice() (all []advice.Finding) {
	if r.isImproper() {
		return []advice.Finding{r.noIntegral}
	}
	warn := func(code, problem, remedy string, others ...advice.Remedy) {
		all = append(all, advice.Finding{Code: code, Level: "warn", Problem: problem, Remedies: append([]advice.Remedy{{Words: remedy, In: advice.SampleEnergy}}, others...)})
	}
	unfinished := func(problem, remedy string, others ...advice.Remedy) {
		warn("unfinished_search", "the search is unfinished: "+problem, remedy, others...)
	}
	modes, _ := r.modes()
	open := slices.IndexFunc(r.Groups, func(g scannedGroup) bool { return !g.Finished })
	switch {
	case len(r.unresolved) > 0:
		unfinished("the energy has more minima along "+r.Names[r.unresolved[0]]+" than a scan resolves", "narrow the prior or the bounds of this parameter")
	case open >= 0:
		unfinished("the energy has more minima in "+r.namesOf(r.Groups[open].Coordinates)+" together than a scan resolves",
			"narrow the priors or the bounds of these parameters")
	case r.dwindling:
	case r.tooManyModes && modes == 0:
		warn("many_modes", "the minima are not isolated, and more than the search keeps", "remove symmetries such as rotations", advice.Set("seed", nil).Say("compare several seeds"))
	case r.tooManyModes:
		warn("many_modes", fmt.Sprintf("the search ended at %d modes while it still found more", modes),
			"narrow the priors or the bounds, or order parameters that can be exchanged")
	case r.unsaturated():
		once, deep := r.singletons()
		unfinished(fmt.Sprintf("%d of the %d deepest descents ended in a minimum that no other reached, and a deeper one may exist", once, deep), narrowSearch.Words, giveStarts)
	}
	if r.plateau.Code != "" {
		all = append(all, r.plateau)
	}
	return all
}

// divergenceAdvice judges the divergent trajectories. Unlike in plain HMC a few prove no bias: some moves take the metric of another mode, and
// swaps lead where steps do not. They are a warning if they are many, or if descents have gone far below all samples, as into a funnel.
func (w *openRound) divergenceAdvice() advice.Finding {
	const manyShare = 0.05
	moves := w.scans() * w.Ladders
	a := advice.Finding{Code: "divergences", Level: "note", Problem: fmt.Sprintf("%d of %d trajectories diverged", w.divergences, moves)}
	if depth, deep := w.neckDepth(w.states(0)); deep {
		a.Problem += fmt.Sprintf(", and the energy falls %.0f nats below all samples: they may lack the neck of a funnel", depth)
	} else if float64(w.divergences) < manyShare*float64(moves) {
		return a
	}
	a.Level = "warn"
	a.Remedies = []advice.Remedy{{Words: "write the model so that the scales of its parameters do not depend on each other (non-centred)"}}
	return a
}

// unreached returns the share of the target's states that the next rung accepts less than once in fifty times. Only moves lead there.
func (w *openRound) unreached(r *tempering.Round) (share float64) {
	if r.LogZ == nil {
		return 0
	}
	last := len(r.Betas) - 1
	for _, row := range w.draws.Kept {
		for _, d := range row {
			if (1-r.Betas[last-1])*d.v > r.LogZ.Rungs[last]-r.LogZ.Rungs[last-1]+4 {
				share += 1 / float64(len(w.draws.Kept)*len(row))
			}
		}
	}
	return share
}

// logZOf returns log Z of a round, or the known mass if it has none.
func (r *run) logZOf(round *tempering.Round) float64 {
	if round.LogZ == nil {
		return r.logMass()
	}
	return round.LogZ.Bridge
}

// missedOf describes a place that has far fewer states than importance sampling promises for the total log mass all; "" if there is none.
func (r *run) missedOf(all float64, states []point) string {
	states, z := rng.Evenly(states, 1, maxFitted), make([]float64, r.dim())
	for _, p := range r.places {
		expected := math.Exp(p.logMass - all)
		if expected < max(0.005, 20/float64(len(states))) {
			continue
		}
		inCore := slices.DeleteFunc(slices.Clone(states), func(s point) bool { return !p.inCore(s.y, z) })
		// An unbiased estimate is a hundred times too high in at most one case of a hundred, however uneven its weights.
		tolerance := 100.0
		if p.effective*placeDraws >= 8 {
			tolerance = 4
		}
		if found := float64(len(inCore)) / float64(len(states)); tolerance*found < expected {
			x, _ := r.original(p.y)
			return fmt.Sprintf("the mode at %.4g has about %.3g %% of the mass, and %.3g %% of the samples", x[:min(len(x), 4)], 100*expected/(1+expected-found), 100*found)
		}
	}
	return ""
}

// namesOf lists coordinates in words.
func (r *run) namesOf(coordinates []int) string {
	const maxNamed = 4
	var names []string
	for _, j := range coordinates[:min(len(coordinates), maxNamed)] {
		names = append(names, r.Names[j])
	}
	if more := len(coordinates) - maxNamed; more > 0 {
		names = append(names, fmt.Sprintf("%d more", more))
	}
	last := len(names) - 1
	if last == 0 {
		return names[0]
	}
	return strings.Join(names[:last], ", ") + " and " + names[last]
}
