package posterior

import (
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/sampling/curved"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// A black box is an energy without a gradient, whose calls are the cost of a run. Its descents take differences (blackbox_descent.go), and its
// chains move by values (blackbox_moves.go), as do those of small models with gradients. Such runs have no wide leg, and fit their reference
// to all states so far, only while that saves calls.

const (
	// blackBoxLadders is the default of Options.Ladders for a black box. R̂ needs about 60 effective samples in each half of a chain, so
	// more ladders would take more calls than the default ESS does.
	blackBoxLadders = 8

	fewDims             = 5 // up to which a reference can fit nearly any single mode
	blackBoxParticles   = 128
	goodBlackBoxBarrier = 0.75
	maxBlackBoxFits     = 10
)

// movesByValues reports whether chains move without trajectories, and the reference adapts as this file says. Descents still use gradients
// if there are some.
func (r *run) movesByValues() bool { return r.blackBox || r.WithoutGradients }

// gradientsDoNotPay reports whether an energy with gradients is better sampled without trajectories after the search. Around one mode in few
// dimensions most draws of the reference are accepted, and trajectories would take several times as many evaluations.
func (r *run) gradientsDoNotPay() bool {
	isolated := slices.DeleteFunc(slices.Clone(r.places), func(p *place) bool { return !p.isolated })
	return !r.pilot && !r.blackBox && r.dim() <= fewDims && len(isolated) <= 1 && len(r.rugged) == 0 && !r.tooManyModes && !r.isImproper()
}

// descendFrom looks for more modes among the particles of an annealing.
func (r *run) descendFrom(stages []stage) {
	if stages == nil {
		return
	}
	var passed []point
	for _, s := range stages {
		passed = append(passed, s.states...)
	}
	r.settle(r.localMinima(rng.Evenly(passed, 1, probesAtOnce), max(2, 12/r.dim())))
	r.scanLines()
	r.cutShort = r.cutShort || r.lateForDescents()
}

// adaptByValues is [run.adapt] without trajectories. The rounds grow, and end when a measurement would cost less than two more of them, or
// when the fits no longer help. If there are gradients and no reference fits, the run goes back to use trajectories.
func (r *run) adaptByValues() error {
	const firstStates, growth, maxGrowth, maxFruitlessFits = 1024, 1.5, 16, 4
	const maxShortfall = 10 // of a round, which the fit after it about halves
	scans := int(max(firstStates, 8*minStatesFor(r.dim())) * min(math.Pow(growth, float64(r.fits)), maxGrowth) / float64(r.Ladders))
	t, err := r.tryReference(max(drawnAhead, scans-scans%drawnAhead)) // so that no draw is left over
	if t == nil {
		return err
	}
	if r.WithoutGradients && r.fits+r.attempts == 0 && !t.necks && !r.places[0].shape.proven {
		r.followRidge(t.scans.states(0.2))
	}
	cheap := r.shortfall(t.round) < maxShortfall && t.round.Barrier < goodBlackBoxBarrier && !t.necks
	stalled := r.fits >= 3 && t.round.Barrier > 0.95*r.bestBarrier && t.steady
	r.fits++
	r.bestBarrier = min(r.bestBarrier, t.round.Barrier)
	if !r.blackBox && (stalled || r.fits > maxFruitlessFits) && r.bestBarrier > goodBlackBoxBarrier {
		r.WithoutGradients, r.Curved, r.fitted, r.fitStates, r.phase = false, nil, nil, nil, annealing
		for _, p := range r.places {
			p.explored = false
		}
		return nil
	}
	if r.fits > maxBlackBoxFits || !t.grew && (cheap || stalled) {
		r.phase = burningIn
	}
	if err := r.improve(t.scans, t.grew); err != nil {
		return err
	}
	r.fitted.localMoves = r.localMovesFor(r.fitted)
	return nil
}

// followRidge finds components for the tails beyond states of the target. They are never fitted again, since few states get there.
func (r *run) followRidge(states []point) {
	bulk := fitTo(states, around(states, 8), 0, r.z).parts[0]
	r.Tails = curved.CoverTails(func(ys [][]float64) (energies []float64, gradients [][]float64) {
		for _, p := range r.evaluated(ys, true) {
			energies, gradients = append(energies, p.energy), append(gradients, p.gradient)
		}
		return energies, gradients
	}, curved.Normal{Mean: bulk.mean, Factor: bulk.factor}, r.logZ)
}

// statesForFit returns the states of a round to which the reference is fitted. A black box keeps the later half of the earlier ones too.
func (r *run) statesForFit(w *openRound, newPlaces bool) []point {
	if !r.movesByValues() {
		return w.states(0.2)
	}
	if newPlaces {
		r.fitStates = nil
	}
	states := slices.Concat(r.fitStates, withFewRepeats(w.states(0.05)))
	r.fitStates = rng.Evenly(states, 1, min(len(states)/2, max(maxFitted, 40*r.dim())))
	return states
}

// withFewRepeats shortens the runs of equal states. A fit would give a state at which a chain was stuck a narrow component of its own.
func withFewRepeats(states []point) (kept []point) {
	const maxRepeats = 4
	repeats := 0
	for i, p := range states {
		if repeats++; i == 0 || p.energy != states[i-1].energy {
			repeats = 1
		}
		if repeats <= maxRepeats {
			kept = append(kept, p)
		}
	}
	return kept
}

// reference returns that of the fitted leg. Without gradients a chain is slow to leave a place where the reference is too thin, so each
// component then has a twin with heavy tails.
func (r *run) reference() *mixture {
	const twinShare, twinDegrees, tailWeight = 0.3, 3, 0.3
	if !r.movesByValues() || r.tooManyModes {
		return guarded(r.fit, r.wideRef)
	}
	var parts []*component
	var weights []float64
	for k, c := range r.fit.parts {
		parts = append(parts, c, newComponent(c.mean, c.factor, min(c.degrees, twinDegrees)))
		weights = append(weights, (1-twinShare)*r.fit.weights[k], twinShare*r.fit.weights[k])
	}
	for _, tail := range r.Tails { // light ones get more than their share, since the fit misses them most
		parts, weights = append(parts, newComponent(tail.Mean, tail.Factor, twinDegrees)), append(weights, tailWeight*math.Sqrt(tail.Share))
	}
	q := guarded(newMixture(parts, weights), r.wideRef)
	q.curved = r.Curved
	return q
}

// fitCurved adds an autoregressive density to the reference, if that fits states better by more than its parameters explain.
func (r *run) fitCurved(states []point) {
	if !r.movesByValues() || r.tooManyModes || states == nil {
		return
	}
	var rows [][]float64
	for _, p := range rng.Evenly(states, 1, maxFitted) {
		rows = append(rows, p.y)
	}
	if r.Curved = curved.FitAutoregressive(rows); r.Curved != nil {
		both := r.reference()
		plain, gain := both.withoutCurved(), 0.0
		for _, y := range rows {
			gain += both.logDensity(y) - plain.logDensity(y)
		}
		if !(gain > float64(r.Curved.Parameters())) {
			r.Curved = nil
		}
	}
}

// checkNeck warns of a funnel in a black box, which has no trajectories that would diverge there.
func (w *openRound) checkNeck(round *tempering.Round) {
	if !w.movesByValues() || w.isImproper() || w.cutShort {
		return
	}
	if depth, deep := w.neckDepth(w.states(0)); deep {
		ladder.AddCheck(round, advice.Finding{Code: "missed_mass", Level: "warn",
			Problem:  fmt.Sprintf("the energy falls %.0f nats below all samples: they may lack the neck of a funnel", depth),
			Remedies: []advice.Remedy{{Words: "write the model so that the scales of its parameters do not depend on each other (non-centred)"}}})
	}
}
