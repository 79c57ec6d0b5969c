package posterior

import (
	"cmp"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// start makes both legs.
func (r *run) start() (err error) {
	r.wideRef = r.wideReference()
	parts := []*component{r.places[0].shape}
	if !r.isImproper() {
		stages, annealed := r.anneal(r.wideRef)
		if r.wide, err = r.newWideLeg(stages); err != nil {
			return err
		}
		parts = nil
		if !r.tooManyModes || annealed == nil { // a part of many modes would hide the rest
			parts = r.shapes()
		}
		parts = append(parts, r.beyond(parts, annealed)...)
	}
	return r.startFittedLeg(parts, cmp.Or(r.Rungs, 3), kernel{step: 0.5, path: fullPath, maxSteps: fittedSteps})
}

// startFittedLeg weighs the components of the first reference, and begins to adapt ladders from it, with evenly spaced copies of a kernel.
func (r *run) startFittedLeg(parts []*component, rungs int, first kernel) (err error) {
	var states []point
	r.fit, states = r.weighed(parts)
	if r.err != nil {
		return r.err
	}
	kernels := slices.Repeat([]kernel{first}, rungs)
	for k := range kernels {
		kernels[k].beta = float64(k) / float64(rungs-1)
	}
	r.fitted, err = r.newLeg(r.reference(), kernels, r.Ladders, func(int, int) point { return states[r.z.IntN(len(states))] })
	r.startAdapting()
	return err
}

// beyond returns components for the annealed states that the others do not cover.
func (r *run) beyond(parts []*component, states []point) []*component {
	if len(parts) > 0 {
		m, _ := r.weighed(parts)
		all := r.logMass()
		states = slices.DeleteFunc(states, func(p point) bool { return -p.energy-m.logDensity(p.y) < all+uncovered })
	}
	if float64(len(states)) < 2*minStatesFor(r.dim()) {
		return nil
	}
	if r.tooManyModes {
		return []*component{r.spanning(states)}
	}
	return fitTo(states, around(states, 8), 3, r.z).parts
}

const (
	maxAttempts  = 4   // to measure; a new mode ends all but the last
	maxLateModes = 3   // after more, the modes are too many to know them all
	maxFits      = 8   // of an attempt
	minMeasured  = 192 // scans
	goodBarrier  = 0.3 // below which a better reference would gain little
	largeBarrier = 2.5 // the same for [run.largeUnimodal]
)

// warmUpRound makes a round in which the steps adapt, and then spaces the rungs evenly along the barrier.
func (r *run) warmUpRound(scans int) (*openRound, *tempering.Round, error) {
	w, err := r.beginRound(true)
	for err == nil && (w.scans() < 2 || w.scans() < scans && !r.late(adaptTime)) {
		err = w.scan()
	}
	if err != nil {
		return nil, nil, err
	}
	round, err := w.round()
	if err != nil {
		return nil, nil, err
	}
	r.recordRound(round)
	curve, err := w.curve()
	if err != nil {
		return nil, nil, err
	}
	spaced, err := curve.Ladder(cmp.Or(r.Rungs, min(max(r.rungsFor(round), 2), 2*len(round.Betas), maxRungs)))
	if err != nil { // the barrier is so steep that two β are equal
		return w, round, nil
	}
	r.fitted, err = r.respaced(r.fitted, r.fitted.q, spaced.Betas())
	return w, round, err
}

// suggestedRungs returns the number of rungs for the barrier of a round. Around a single mode in many dimensions round trips matter only for
// log Z, and R̂ needs the same number of scans however many rungs each of them moves.
func (r *run) suggestedRungs(round *tempering.Round) int {
	const pairsPerBarrier = 1.2 // which accept about a third of their swaps
	if r.largeUnimodal() && !r.legacy && finite(round.Barrier) {
		return min(round.SuggestedRungs, 1+int(math.Ceil(pairsPerBarrier*round.Barrier)))
	}
	return round.SuggestedRungs
}

// recordRound adds a finished round to the results, and reports it.
func (r *run) recordRound(round *tempering.Round) {
	r.rounds = append(r.rounds, round)
	if round.LogZ != nil {
		r.logZ = round.LogZ.Bridge
	}
	if r.Each != nil {
		r.Each(round)
	}
}

func (r *run) startAdapting() {
	r.phase, r.measured = adapting, nil
	r.fits, r.bestBarrier = 0, math.Inf(1)
}

// adapt fits the reference to the states of the ladder once more, unless it is good, or no longer gets better.
func (r *run) adapt() error {
	const spacingScans, firstScans = 12, 48
	scans := min(firstScans<<r.fits, minMeasured)
	r.expectedScans = r.made + scans + 2*minMeasured
	for tries, rungs := 0, 0; tries < 4 && len(r.fitted.kernels) > rungs; tries++ {
		rungs = max(len(r.fitted.kernels)*5/4, 3)
		if _, _, err := r.warmUpRound(spacingScans); err != nil {
			return err
		}
	}
	before := r.logZ
	w, round, err := r.warmUpRound(scans)
	if err != nil || r.isImproper() || r.late(adaptTime) {
		r.phase = burningIn
		return err
	}
	r.tooManyModes = r.tooManyModes || r.tooManyRidges(round)
	rhat := worstOf(round.RHat)
	lacking := func(p *place) bool { return !p.explored && !r.tooManyModes && p.logMass > r.logZ+math.Log(10*noMass) }
	grew := r.absorb() || slices.ContainsFunc(r.places, lacking)
	enough, agreeing := r.goodEnough(scans)
	good := round.Barrier < enough && rhat < agreeing && !r.tooManyModes && (!r.heavyTailedReference || r.fits >= 2)
	stalled := r.fits >= 2 && round.Barrier > 0.85*r.bestBarrier && (rhat < 1.05 || r.tooManyModes) && math.Abs(r.logZ-before) < 0.5
	if r.fits == 0 && r.attempts == 0 && r.coverNecks(w.states(0.2)) {
		good = false
	}
	if r.fits == maxFits || !grew && (good || stalled) {
		r.phase = burningIn
		return nil
	}
	if r.dim() > fullUpTo && r.Ladders < Ladders && !r.legacy { // the fit needs as many states as all ladders would give
		if w, _, err = r.warmUpRound(scans * (Ladders / r.Ladders)); err != nil {
			return err
		}
	}
	r.fits++
	r.bestBarrier = min(r.bestBarrier, round.Barrier)
	return r.improve(w, grew)
}

// goodEnough returns the barrier and the R̂ of a round of some scans below which another fit would gain little. The barrier of the best
// reference without correlations grows as the root of the dimension, and the largest of many R̂ is noisy if the ladders are few.
func (r *run) goodEnough(scans int) (barrier, rhat float64) {
	barrier, excess := goodBarrier, 4/float64(scans)
	if r.largeUnimodal() {
		barrier = largeBarrier
	}
	if r.largeUnimodal() && r.dim() > fullUpTo && !r.legacy {
		barrier *= max(1, math.Sqrt(float64(r.dim())/(2*fullUpTo)))
		excess *= max(1, Ladders/float64(r.Ladders))
	}
	return barrier, 1 + excess
}

// tooManyRidges reports whether the minima form families that no mixture covers, as those of particles that can be rotated and exchanged.
// Its components would learn the few orientations of the chains, and hold these there.
func (r *run) tooManyRidges(round *tempering.Round) bool {
	const hopelessBarrier = 4
	modes, _ := r.modes()
	return modes == 0 && len(r.places) >= maxRidges && round.Barrier > hopelessBarrier
}

// improve gives the fitted leg a reference that is fitted to the states of a round, and that has the new places if there are any.
func (r *run) improve(w *openRound, newPlaces bool) (err error) {
	if newPlaces {
		r.lateModes++
		r.bestBarrier = math.Inf(1) // Earlier fits were of fewer modes.
		r.tooManyModes = r.tooManyModes || r.lateModes > maxLateModes
	}
	r.fit = r.refit(r.fit, r.statesForFit(w, newPlaces))
	if newPlaces && !r.tooManyModes {
		r.fit, _ = r.weighed(slices.Concat(r.fit.parts, r.shapes()))
	}
	r.fitted, err = r.respaced(r.fitted, r.reference(), r.fitted.betas())
	return err
}
