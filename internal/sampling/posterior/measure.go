package posterior

import (
	"maps"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

func worstOf(rhat map[string]float64) float64 {
	return slices.Max(append(slices.Collect(maps.Values(rhat)), 0))
}

// rhatShortfall is the factor by which a round has too few scans for a limit of R̂: R̂² − 1 is inversely proportional to their number.
func rhatShortfall(round *tempering.Round, limit float64) float64 {
	rhat, bound := worstOf(round.RHat), mixing.RHatBound(limit)
	return (rhat*rhat - 1) / (bound*bound - 1)
}

// shortfall is the factor by which a round has too few scans; at most 1 if they are enough.
func (r *run) shortfall(round *tempering.Round) float64 {
	_, effective, _, _ := round.Yield()
	factor := max(rhatShortfall(round, mixing.EarlyRHat), float64(mixing.LogZ.MinRestarts(round.Ladders))/float64(round.Restarts))
	if effective > 0 {
		factor = max(factor, max(r.ESS, 400)/effective)
	}
	if z := round.LogZ; z != nil && z.BridgeErr > 0 {
		factor = max(factor, math.Pow(z.BridgeErr/r.LogZError, 2))
	}
	return factor
}

// nearestRule returns the rule for ending the scans that a round is nearest to, and its shortfall.
func (r *run) nearestRule(round *tempering.Round) (rule string, factor float64) {
	rule, factor = "precision", math.Inf(1)
	if r.byPrecision {
		factor = r.shortfall(round)
	}
	if own := rhatShortfall(round, r.RHat); r.RHat > 0 && own < factor {
		rule, factor = "rhat", own
	}
	if own := float64(r.Restarts) / float64(round.Restarts); r.Restarts > 0 && own < factor {
		rule, factor = "restarts", own
	}
	return rule, factor
}

// burnIn lets the rungs between the reference and the target forget the states that they got from other β. With many modes that takes some
// round trips.
func (r *run) burnIn() error {
	scans := 4 * (len(r.fitted.kernels) - 2)
	if r.tooManyModes {
		scans *= 8
	}
	scans = max(scans, r.Burn-r.made)
	w, err := r.beginRound(false)
	for err == nil && w.scans() < scans && !r.late(adaptTime) {
		err = w.scan()
	}
	if err != nil {
		return err
	}
	r.phase, r.nextReview = measuring, minMeasured
	if r.WithoutGradients { // its draws are nearly independent
		r.nextReview = minMeasured * 2 / 3
	}
	r.measured, err = r.beginRound(false)
	return err
}

// hasSamples reports whether the scans are as many as the options ask for, whatever their precision.
func (w *openRound) hasSamples() bool {
	return w.scans() >= w.MinScans && len(w.draws.Kept)*w.Ladders >= w.Samples
}

// limit returns the limit that the measured scans have reached, as in Result.Ended; "" for none.
func (w *openRound) limit(interrupted bool) string {
	const gradients, gradientsPerSample = 2e7, 2000
	spent := float64(w.allGradients()-w.gradientsBefore) > gradients+gradientsPerSample*w.ESS
	switch {
	case w.scans() < 2:
		return ""
	case interrupted:
		return "interrupted"
	case w.outOfCalls():
		return "calls"
	case w.late(1):
		return "time"
	case w.MaxScans > 0 && w.scans() >= w.MaxScans:
		return "scans"
	case w.MaxScans == 0 && w.Time == 0 && w.MaxCalls == 0 && w.Restarts == 0 && spent && w.hasSamples():
		return "effort"
	}
	return ""
}

// measure makes a scan with a fixed ladder, or reviews those so far.
func (r *run) measure(interrupted bool) error {
	w := r.measured
	ended := w.limit(interrupted)
	if ended == "" && (w.scans() < r.nextReview || !w.hasSamples()) {
		r.expectedScans = r.made + max(r.nextReview, r.MinScans, r.Samples/r.Ladders) - w.scans()
		return w.scan()
	}
	return r.review(ended)
}

// review finishes the run if a limit has ended it or a rule is met. It goes back to adapting after a new mode has arrived, or after the
// ladders have proved too slow for the reference that they have.
func (r *run) review(ended string) error {
	w := r.measured
	round, err := w.round()
	if err != nil {
		return err
	}
	rule, factor := r.nearestRule(round)
	if ended == "" && (factor <= 1 || r.isImproper()) {
		ended = rule
	}
	if ended != "" { // a resumed run repeats this review under its own rules
		if err := r.snapshot(); err != nil {
			return err
		}
	}
	grew := ended != "interrupted" && !r.isImproper() && r.absorb()
	if ended != "interrupted" && !r.isImproper() && r.scanned == nil { // see [run.restore]
		grew = r.scanLines() || grew
	}
	slow := ended == "" && w.slow(round)
	switch {
	case (grew || slow) && r.attempts+1 < maxAttempts && !r.late(adaptTime):
		round.Kind, round.Index = "adapt", nil
		r.recordRound(round)
		r.heavyTailedReference = r.heavyTailedReference || slow && !r.movesByValues()
		r.attempts++
		r.startAdapting()
		if r.movesByValues() && !grew { // shorter rounds would add little to these states
			r.phase = burningIn
		}
		return r.improve(w, grew)
	case ended == "" && r.movesByValues() && r.ESS <= maxFitted: // R̂ decides, and after one long stay in a tail it overstates the need
		r.nextReview = int(float64(w.scans()) * min(max(math.Pow(factor, 0.25), 1.1), 3))
		return nil
	case ended == "":
		r.nextReview = int(float64(w.scans()) * min(max(1.1*factor, 1.25), 3))
		return nil
	}
	r.checkBudget(round, ended, factor)
	w.check(round, grew)
	w.checkNeck(round)
	err = w.illustrate(round)
	r.recordRound(round)
	r.phase, r.result = finished, w.collect(ended)
	if r.countsCalls() {
		round.Search.Calls = r.allGradients()
	}
	return err
}

// slow reports whether a better or a heavy-tailed reference is worth another adaptation.
func (w *openRound) slow(round *tempering.Round) bool {
	const maxUnreached, maxDrawsPerSample, minShortfall = 0.002, 12, 2.5
	if w.movesByValues() { // most of the calls are still to come, and the states so far are enough for a better fit
		asked := max(1, w.ESS/MinESS, math.Pow(LogZError/w.LogZError, 2))
		states, shortfall := float64(w.scans()*w.Ladders), w.shortfall(round)
		if w.WithoutGradients { // a new measurement takes about maxFitted effective states, however long this one has become
			rejected := min(round.Barrier, 0.5) // another fit may lower a higher rate, but seldom a lower one
			shortfall = 1 + (shortfall-1)*states/maxFitted*(1-rejected)/(1+rejected)
		}
		return !w.tooManyModes && states >= maxFitted && shortfall > minShortfall*asked
	}
	if w.heavyTailedReference || w.tooManyModes || w.scans() < 2*minMeasured {
		return false
	}
	if w.shortfall(round) <= minShortfall { // Finishing costs less than adapting and measuring again.
		return false
	}
	samples := max(w.ESS, 4000*max(1, math.Pow(LogZError/w.LogZError, 2)))
	thin := w.unreached(round) > maxUnreached && !w.largeUnimodal() // whose few rungs leave some states unreached under any reference
	return thin || w.shortfall(round)*float64(w.scans()*w.Ladders) > maxDrawsPerSample*samples
}

// collect takes the draws evenly from the measured scans.
func (w *openRound) collect(ended string) *Result {
	out := &Result{Ladders: w.Ladders, Rounds: w.rounds, Ended: ended, Improper: w.noIntegral.String()}
	var states []point
	for _, row := range rng.Evenly(w.draws.Kept, 1, (w.Samples+w.Ladders-1)/w.Ladders) {
		for _, d := range row {
			states, out.Moves = append(states, d.point), append(out.Moves, d.move)
		}
	}
	for _, p := range w.withinEdges(states) {
		x, logSlope := w.original(p.y)
		out.X, out.Energy = append(out.X, x...), append(out.Energy, p.energy+logSlope)
	}
	return out
}
