package posterior

import (
	"cmp"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// start anneals particles, and makes the first reference and the legs.
func (r *run) start() (err error) {
	r.wideRef = r.wideReference()
	var stages []stage
	var annealed []point
	if !r.isImproper() {
		stages, annealed = r.anneal(r.wideRef)
	}
	rungs, first := cmp.Or(r.Rungs, 3), kernel{step: 0.5, path: fullPath, maxSteps: fittedSteps}
	switch {
	case r.movesByValues(): // descents from the particles stand in for the wide leg
		r.descendFrom(stages)
		rungs, first.logZ = cmp.Or(r.Rungs, 2), r.logMass()
	case annealed != nil:
		if r.wide, err = r.newWideLeg(stages); err != nil {
			return err
		}
	}
	var parts []*component
	if r.isImproper() {
		parts = []*component{r.places[0].shape}
	} else if !r.tooManyModes || annealed == nil { // a part of many modes would hide the rest
		parts = r.shapes()
	}
	var states []point
	if r.fit, states = r.weighed(append(parts, r.beyond(parts, annealed)...)); r.err != nil {
		return r.err
	}
	// The particles say little about the masses of several modes, and in few dimensions the components are the better start.
	if modes, _ := r.modes(); modes <= 1 && r.dim() > fewDims {
		r.fitCurved(annealed)
	}
	kernels := slices.Repeat([]kernel{first}, rungs)
	for k := range kernels {
		kernels[k].beta = float64(k) / float64(rungs-1)
	}
	r.fitted, err = r.newLeg(r.reference(), kernels, r.Ladders, func(int, int) point { return states[r.z.IntN(len(states))] })
	r.startAdapting()
	return err
}

// beyond returns components for the annealed states that the others do not cover. Chains without trajectories get them for all states, since
// they are slow to leave a place where the reference is thin.
func (r *run) beyond(parts []*component, states []point) []*component {
	if len(parts) > 0 && !r.movesByValues() {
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

// rungsFor returns the number of rungs for the barrier of a round. Without trajectories each costs as much as another draw of the reference
// would. Around a single mode in many dimensions round trips matter only for log Z, and R̂ needs the same number of scans however many rungs
// each of them moves.
func (r *run) rungsFor(round *tempering.Round) int {
	const pairsPerBarrier = 1.2 // which accept about a third of their swaps
	const firstFits = 2         // which lower the barrier much
	if r.movesByValues() && (!r.blackBox || round.Barrier < 1 || round.Barrier < 1.8 && r.fits < firstFits) {
		return 2
	}
	if r.largeUnimodal() && stats.IsFinite(round.Barrier) {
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

// trial is what a round that adapts has shown of the reference.
type trial struct {
	scans       *openRound
	round       *tempering.Round
	grew, necks bool // it has found a new mode; components were added for a neck
	steady      bool // the ladders agree, and log Z has stayed
}

// tryReference makes a round that adapts, and looks for what the reference lacks. The trial is nil if adapting ends here.
func (r *run) tryReference(scans int) (*trial, error) {
	// Beyond hopelessBarrier, ridges form families that no mixture covers, as the minima of particles that can be rotated and exchanged. Its
	// components would learn the few orientations of the chains, and hold these there.
	const hopelessBarrier = 4
	r.expectedScans = r.made + scans + 2*minMeasured
	before := r.logZ
	w, round, err := r.warmUpRound(scans)
	if err != nil || r.isImproper() || r.late(adaptTime) {
		r.phase = burningIn
		return nil, err
	}
	modes, _ := r.modes()
	r.tooManyModes = r.tooManyModes || modes == 0 && len(r.places) >= maxRidges && round.Barrier > hopelessBarrier
	t := &trial{scans: w, round: round, grew: r.absorb()}
	t.necks = r.fits == 0 && r.attempts == 0 && r.coverNecks(w.states(0.2))
	t.steady = (worstOf(round.RHat) < 1.05 || r.tooManyModes) && math.Abs(r.logZ-before) < 0.5
	return t, nil
}

// adapt fits the reference to the states of the ladder once more, unless it is good, or no longer gets better.
func (r *run) adapt() error {
	const spacingScans, firstScans = 12, 48
	scans := min(firstScans<<r.fits, minMeasured)
	for tries, rungs := 0, 0; tries < 4 && len(r.fitted.kernels) > rungs; tries++ {
		rungs = max(len(r.fitted.kernels)*5/4, 3)
		if _, _, err := r.warmUpRound(spacingScans); err != nil {
			return err
		}
	}
	t, err := r.tryReference(scans)
	if t == nil {
		return err
	}
	w, round := t.scans, t.round
	lacking := func(p *place) bool { return !p.explored && !r.tooManyModes && p.logMass > r.logZ+math.Log(10*noMass) }
	grew := t.grew || slices.ContainsFunc(r.places, lacking)
	enough, agreeing := r.goodEnough(scans)
	good := round.Barrier < enough && worstOf(round.RHat) < agreeing && !r.tooManyModes && (!r.heavyTailedReference || r.fits >= 2) && !t.necks
	stalled := r.fits >= 2 && round.Barrier > 0.85*r.bestBarrier && t.steady
	if r.fits == maxFits || !grew && (good || stalled) {
		r.phase = burningIn
		return nil
	}
	if r.dim() > fullUpTo && r.Ladders < Ladders { // the fit needs as many states as all ladders would give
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
	if r.largeUnimodal() && r.dim() > fullUpTo {
		barrier *= max(1, math.Sqrt(float64(r.dim())/(2*fullUpTo)))
		excess *= max(1, Ladders/float64(r.Ladders))
	}
	return barrier, 1 + excess
}

// improve gives the fitted leg a reference that is fitted to the states of a round, and that has the new places if there are any.
func (r *run) improve(w *openRound, newPlaces bool) (err error) {
	if newPlaces {
		r.lateModes++
		r.bestBarrier = math.Inf(1) // Earlier fits were of fewer modes.
		r.tooManyModes = r.tooManyModes || r.lateModes > maxLateModes
	}
	states := r.statesForFit(w, newPlaces)
	if r.Curved = nil; !newPlaces {
		r.fitCurved(states) // before the components are fitted to the same states, which flatters them
	}
	r.fit = r.refit(r.fit, states)
	if newPlaces && !r.tooManyModes {
		r.fit, _ = r.weighed(slices.Concat(r.fit.parts, r.shapes()))
	}
	r.fitted, err = r.respaced(r.fitted, r.reference(), r.fitted.betas())
	return err
}
