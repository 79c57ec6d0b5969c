// Package posterior samples a density exp(−E) of real numbers of which little is known, and measures log Z. It runs on the host in
// float64, and asks only for energies and gradients of batches of points, so that nothing is compiled again when the ladder changes.
//
//	result, err := posterior.Sample(ctx, energy, dim, posterior.Options{Samples: 4000})
//	fmt.Println(result.Rounds[len(result.Rounds)-1].Verdict())
//
// The phases:
//
//  1. Descents search for modes from ever wider starts (search.go, places.go), after a look at the edges of the support (support.go).
//  2. Particles are annealed from a wide reference (anneal.go).
//  3. A mixture is fitted to both (reference.go), and refitted to the states of ladders that lead from it to the target.
//  4. These ladders are measured until the effective samples and the error of log Z are as requested.
//
// In 3 and 4 a second leg of ladders leads from the wide reference to the target (Surjanovic, Syed, Bouchard-Côté and Campbell, "Parallel
// tempering with a variational reference", NeurIPS 2022). The legs exchange no states: a state that arrives where the mixture is thin
// starts a descent, and a new mode starts phase 3 again.
package posterior

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/support/subsample"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// The defaults.
const (
	Ladders   = 32
	FewestESS = 1000
	LogZError = 0.02 // nats
)

// Options are the settings of [Sample]. Only Samples is required.
type Options struct {
	Samples int
	Seed    uint64

	Lower, Upper []float64 // bounds, [dim], infinite for none; nil for none at all
	Prior        []float64 // draws [n·dim] of the prior, to which the wide reference is fitted
	Starts       []float64 // points [n·dim] from which the search also descends
	Scale        float64   // the width around 0 at which the search begins; 0 is 1
	Names        []string  // of the coordinates, in findings; nil for x_0, x_1, …

	ESS         float64       // the measured scans end at this minimum ESS, by default the larger of Samples and FewestESS, …
	LogZError   float64       // … and this standard error of log Z
	Time        time.Duration // a limit for all phases; 0 for none
	FewestScans int           // that are measured
	MostScans   int           // 0: as many as Time allows, or without it some twenty million gradients
	Cost        float64       // operations of an energy with its gradient, which limit the search; 0 for many
	Ladders     int
	Rungs       int // of the fitted leg; 0: as many as its barrier needs

	Each func(*tempering.Round) // called with every round; may be nil
	Scan func(made, most int)   // called after every scan, and with 0 before the first; most is an estimate. It may be nil.
}

// Result has the draws of the target chains: row i belongs to ladder i mod Ladders. They are Options.Samples rounded up to a multiple of
// that, or fewer if the scans ended early.
type Result struct {
	X       []float64 // [n·dim]
	Energy  []float64 // [n]
	Moves   []Move    // [n], that led to the draws
	Ladders int

	Rounds   []*tempering.Round // those that adapt, and last the measured one
	Ended    string             // precision, scans, effort, time or interrupted
	Improper string             // why there is no distribution, and what to do; "" if there is one
}

// Shares of Options.Time after which the phases end. The states that have arrived last are looked at after the limit.
const searchTime, annealTime, adaptTime, lastDescentTime = 0.4, 0.55, 0.75, 1.1

// run is the state of a call of Sample.
type run struct {
	Options
	*target
	z     *rng.Stream
	began time.Time

	prior        *mixture // fitted to Options.Prior
	footholds    []point  // the first points inside
	places       []*place // the heaviest first
	widest       float64  // of the starts of the search
	passes       int      // of the search
	descendUntil float64  // the share of the time after which no descent goes on
	dwindling    bool     // it is crowded only by very light modes: the search has ended by itself
	crowded      bool     // the search has found more modes than it keeps
	surprises    int      // times that new modes have arrived after the search
	hard         bool     // a measurement was slow: the fit and the target rung now mind the tails
	cutShort     bool     // by the time
	noIntegral   string   // see Result.Improper
	logZ         float64  // of the last round; −Inf before

	fit          *mixture // the fitted reference without its guards
	wideRef      *mixture
	fitted, wide *leg
	wideWork     uint64 // gradients that are due to the wide leg
	arrivals     []arrival
	rounds       []*tempering.Round
	made, most   int // scans
}

// late reports whether a share of the time has passed, or the energy has failed.
func (r *run) late(share float64) bool {
	return r.err != nil || r.Time > 0 && time.Since(r.began).Seconds() > share*r.Time.Seconds()
}

func (r *run) progress() {
	if r.made++; r.Scan != nil {
		r.Scan(r.made, max(r.made, r.most))
	}
}

// Validate reports every fault of the options for states of a dimension, each by its key.
func (o Options) Validate(dim int) error {
	var errs []error
	fault := func(format string, args ...any) { errs = append(errs, fmt.Errorf(format, args...)) }
	for key, n := range map[string]int{"lower": len(o.Lower), "upper": len(o.Upper), "names": len(o.Names)} {
		if n != 0 && n != dim {
			fault("%s: %d values, want %d as a state has", key, n, dim)
		}
	}
	for key, v := range map[string]float64{"scale": o.Scale, "ess": o.ESS, "log_z_error": o.LogZError} {
		if v < 0 || !finite(v) {
			fault("%s: %g, want a positive number", key, v)
		}
	}
	for key, rows := range map[string][]float64{"prior": o.Prior, "starts": o.Starts} {
		if len(rows)%dim != 0 || slices.ContainsFunc(rows, func(v float64) bool { return !finite(v) }) {
			fault("%s: want rows of %d finite numbers", key, dim)
		}
	}
	if n := len(o.Prior) / dim; o.Prior != nil && n < 20 {
		fault("prior: %d draws, want at least 20, better 1000", n)
	}
	if names := slices.Compact(slices.Sorted(slices.Values(o.Names))); len(names) != len(o.Names) || slices.Contains(names, "") {
		fault("names: %q, want different ones that are not empty", o.Names)
	}
	if len(errs) > 0 {
		slices.SortFunc(errs, func(a, b error) int { return cmp.Compare(a.Error(), b.Error()) })
		return errors.Join(errs...)
	}
	o = o.withDefaults(dim)
	for j, b := range o.intervals() {
		if !(b.lo < b.hi) {
			fault("bounds of %s: %g and %g, want the lower one below the upper one", o.Names[j], b.lo, b.hi)
			continue
		}
		for i := j; i < len(o.Starts); i += dim {
			if !finite(b.of(o.Starts[i])) {
				fault("starts: point %d has %s = %g, want it between the bounds %g and %g", i/dim, o.Names[j], o.Starts[i], b.lo, b.hi)
				break
			}
		}
	}
	return errors.Join(errs...)
}

func (o Options) withDefaults(dim int) Options {
	o.Scale, o.Ladders = cmp.Or(o.Scale, 1), cmp.Or(o.Ladders, Ladders)
	o.ESS, o.LogZError = cmp.Or(o.ESS, float64(max(o.Samples, FewestESS))), cmp.Or(o.LogZError, LogZError)
	for j := len(o.Names); j < dim; j++ {
		o.Names = append(o.Names, fmt.Sprintf("x_%d", j))
	}
	return o
}

// intervals returns the bounds of options with defaults.
func (o Options) intervals() []interval {
	bounds := slices.Repeat([]interval{{math.Inf(-1), math.Inf(1)}}, len(o.Names))
	for j, v := range o.Lower {
		bounds[j].lo = v
	}
	for j, v := range o.Upper {
		bounds[j].hi = v
	}
	return bounds
}

// Sample draws from exp(−E) in a dimension. Without Options.Time, the result depends only on the energy and the options. If the context
// is cancelled while the scans are measured, the result has those so far.
func Sample(ctx context.Context, energy Energy, dim int, o Options) (*Result, error) {
	if err := o.Validate(dim); err != nil {
		return nil, err
	}
	r := &run{Options: o.withDefaults(dim), z: rng.New(o.Seed, rng.Sample, 1<<32, 0), began: time.Now(), logZ: math.Inf(-1), most: 4 * fewestMeasured}
	if r.Scan != nil {
		r.Scan(0, r.most)
	}
	if err := r.survey(ctx, energy); err != nil {
		return nil, err
	}
	if err := r.start(); err != nil {
		return nil, err
	}
	return r.temper(ctx)
}

// temper adapts and measures until a measurement stands.
func (r *run) temper(ctx context.Context) (*Result, error) {
	for attempt := 1; ; attempt++ {
		if err := r.adapt(); err != nil {
			return nil, err
		}
		r.ctx = context.WithoutCancel(ctx)
		w, ended, err := r.measure(ctx, attempt < mostAttempts)
		if r.ctx = ctx; err != nil {
			return nil, err
		}
		if ended != "" {
			return w.result(ended), nil
		}
	}
}

// survey finds the support and the places.
func (r *run) survey(ctx context.Context, energy Energy) error {
	r.descendUntil = searchTime
	defer func() { r.descendUntil = lastDescentTime }()
	begin := func(bounds []interval, known [][]float64) error {
		r.target = &target{ctx: ctx, energy: energy, bounds: bounds, lowest: math.Inf(1), seen: slices.Repeat([]interval{{math.Inf(1), math.Inf(-1)}}, len(bounds))}
		r.places, r.crowded = nil, false
		return r.begin(known)
	}
	known := slices.Collect(slices.Chunk(r.Starts, len(r.Names)))
	if err := begin(r.intervals(), known); err != nil {
		return err
	}
	bounds, found := r.walls()
	if found { // whatever is finite out there rules out a wall before it
		for i := 0; i < firstWidths && !r.late(searchTime); i++ {
			r.starts(i, 2)
		}
		bounds, found = r.walls()
	}
	if found {
		for _, p := range r.near(4) {
			x, _ := r.original(p.y)
			known = append(known, x)
		}
		if err := begin(bounds, known); err != nil {
			return err
		}
	}
	if r.noIntegral = r.improper(); r.noIntegral == "" {
		r.search()
		r.dwindling = !r.crowded && r.lightShare() > mostLight
		r.crowded = r.crowded || r.dwindling
	}
	return r.err
}

// start makes both legs.
func (r *run) start() (err error) {
	r.wideRef = r.wideReference()
	parts := []*component{r.places[0].shape}
	if r.noIntegral == "" {
		stages, annealed := r.anneal(r.wideRef)
		if r.wide, err = r.wideLeg(r.wideRef, stages); err != nil {
			return err
		}
		if parts = nil; !r.crowded || annealed == nil { // a part of many modes would hide the rest
			parts = r.shapes()
		}
		parts = append(parts, r.beyond(parts, annealed)...)
	}
	var states []point
	if r.fit, states = r.weighed(parts); r.err != nil {
		return r.err
	}
	kernels := make([]kernel, cmp.Or(r.Rungs, 3))
	for k := range kernels {
		kernels[k] = kernel{beta: float64(k) / float64(len(kernels)-1), step: 0.5, path: fullPath, mostSteps: fittedSteps}
	}
	r.fitted, err = r.newLeg(guarded(r.fit, r.wideRef), kernels, r.Ladders, func(int, int) point { return states[r.z.IntN(len(states))] })
	return err
}

// beyond returns components for the annealed states that the others do not cover.
func (r *run) beyond(parts []*component, states []point) []*component {
	if len(parts) > 0 {
		m, _ := r.weighed(parts)
		all := r.logMass()
		states = slices.DeleteFunc(states, func(p point) bool { return -p.energy-m.logDensity(p.y) < all+uncovered })
	}
	if float64(len(states)) < 2*fewestFor(r.dim()) {
		return nil
	}
	if r.crowded {
		return []*component{r.spanning(states)}
	}
	return fitTo(states, around(states, 8), 3, r.z).parts
}

const (
	mostAttempts   = 4   // to measure; a new mode ends all but the last
	mostSurprises  = 3   // after more, the modes are too many to know them all
	mostFits       = 8   // of an attempt
	fewestMeasured = 192 // scans
	goodBarrier    = 0.3 // below which a better reference would gain little
)

// rehearse makes a round in which the steps adapt, and then spaces the rungs evenly along the barrier.
func (r *run) rehearse(scans int) (*watch, *tempering.Round, error) {
	w, err := r.newWatch(true)
	for err == nil && (w.scans < 2 || w.scans < scans && !r.late(adaptTime)) {
		err = w.scan()
	}
	if err != nil {
		return nil, nil, err
	}
	round, err := w.round()
	if err != nil {
		return nil, nil, err
	}
	r.tell(round)
	curve, err := w.curve()
	if err != nil {
		return nil, nil, err
	}
	ladder, err := curve.Ladder(cmp.Or(r.Rungs, min(max(round.SuggestedRungs, 2), 2*len(round.Betas), mostRungs)))
	if err != nil { // the barrier is so steep that two β are equal
		return w, round, nil
	}
	r.fitted, err = r.respaced(r.fitted, r.fitted.q, ladder.Betas())
	return w, round, err
}

func (r *run) tell(round *tempering.Round) {
	if r.rounds = append(r.rounds, round); round.LogZ != nil {
		r.logZ = round.LogZ.Bridge
	}
	if r.Each != nil {
		r.Each(round)
	}
}

// adapt fits the reference to the states of the ladder until it is good, or no longer gets better.
func (r *run) adapt() error {
	best, scans := math.Inf(1), 48
	for fits := 0; ; fits++ {
		r.most = r.made + scans + 2*fewestMeasured
		for tries, rungs := 0, 0; tries < 4 && len(r.fitted.kernels) > rungs; tries++ {
			rungs = max(len(r.fitted.kernels)*5/4, 3)
			if _, _, err := r.rehearse(12); err != nil {
				return err
			}
		}
		before := r.logZ
		w, round, err := r.rehearse(scans)
		if err != nil || r.noIntegral != "" || r.late(adaptTime) {
			return err
		}
		rhat := worstOf(round.RHat)
		grew := r.absorb() || slices.ContainsFunc(r.places, func(p *place) bool { return !p.explored && !r.crowded && p.logMass > r.logZ+math.Log(10*noMass) })
		good := round.Barrier < goodBarrier && rhat < 1+4/float64(scans) && !r.crowded && (!r.hard || fits >= 2)
		stalled := fits >= 2 && round.Barrier > 0.85*best && (rhat < 1.05 || r.crowded) && math.Abs(r.logZ-before) < 0.5
		if fits == mostFits || !grew && (good || stalled) {
			return nil
		}
		best, scans = min(best, round.Barrier), min(2*scans, 192)
		if grew {
			best = math.Inf(1)
		}
		if err := r.improve(w, grew); err != nil {
			return err
		}
	}
}

// improve gives the fitted leg a reference that is fitted to the states of a round, and that has the new places if there are any.
func (r *run) improve(w *watch, newPlaces bool) (err error) {
	if newPlaces {
		r.surprises++
		r.crowded = r.crowded || r.surprises > mostSurprises
	}
	if r.fit = r.refit(r.fit, w.states(0.2)); newPlaces && !r.crowded {
		r.fit, _ = r.weighed(slices.Concat(r.fit.parts, r.shapes()))
	}
	r.fitted, err = r.respaced(r.fitted, guarded(r.fit, r.wideRef), r.fitted.betas())
	return err
}

func worstOf(rhat map[string]float64) float64 {
	return slices.Max(append(slices.Collect(maps.Values(rhat)), 0))
}

// shortfall is the factor by which a round has too few scans; at most 1 if they are enough.
func (r *run) shortfall(round *tempering.Round) float64 {
	const enoughRHat = 1.008 // leaves a margin to the verdict's 1.01
	rhat := worstOf(round.RHat)
	_, effective, _, _ := round.Yield()
	factor := max((rhat*rhat-1)/(enoughRHat*enoughRHat-1), float64(tempering.RestartsForLogZ(round.Ladders))/float64(round.Restarts))
	if effective > 0 {
		factor = max(factor, max(r.ESS, 400)/effective)
	}
	if z := round.LogZ; z != nil && z.BridgeErr > 0 {
		factor = max(factor, math.Pow(z.BridgeErr/r.LogZError, 2))
	}
	return factor
}

// burnIn lets the rungs between the reference and the target forget the states that they got from other β. With many modes that takes some
// round trips.
func (r *run) burnIn(ctx context.Context) error {
	scans := 4 * (len(r.fitted.kernels) - 2)
	if r.crowded {
		scans *= 8
	}
	w, err := r.newWatch(false)
	for err == nil && w.scans < scans && !r.late(adaptTime) && ctx.Err() == nil {
		err = w.scan()
	}
	return err
}

// measure makes scans with a fixed ladder until one of the rules of Result.Ended is met. If it may retry, ended is "" after a new mode has
// arrived, or after the ladders have proved too slow for the reference that they have.
func (r *run) measure(ctx context.Context, mayRetry bool) (w *watch, ended string, err error) {
	if err := r.burnIn(ctx); err != nil {
		return nil, "", err
	}
	if w, err = r.newWatch(false); err != nil {
		return nil, "", err
	}
	budget := r.gradients + uint64(2e7+2000*r.ESS)
	next := max(fewestMeasured, r.FewestScans, (r.Samples+r.Ladders-1)/r.Ladders)
	for {
		r.most = r.made + next - w.scans
		for ended == "" && w.scans < next {
			if err := w.scan(); err != nil {
				return nil, "", err
			}
			switch {
			case w.scans < 2:
			case ctx.Err() != nil:
				ended = "interrupted"
			case r.late(1):
				ended = "time"
			case r.MostScans > 0 && w.scans >= r.MostScans:
				ended = "scans"
			case r.MostScans == 0 && r.Time == 0 && r.gradients > budget && w.scans >= r.FewestScans && w.scans*r.Ladders >= r.Samples:
				ended = "effort"
			}
		}
		round, err := w.round()
		if err != nil {
			return nil, "", err
		}
		factor := r.shortfall(round)
		if ended == "" && (factor <= 1 || r.noIntegral != "") {
			ended = "precision"
		}
		grew := ended != "interrupted" && r.noIntegral == "" && r.absorb()
		slow := ended == "" && !r.hard && !r.crowded && w.scans >= 2*fewestMeasured && (w.unreached(round) > 0.002 || factor*float64(w.scans*r.Ladders) > 12*max(r.ESS, 4000))
		if (grew || slow) && mayRetry && !r.late(adaptTime) {
			round.Kind, round.Index, r.hard = "adapt", nil, r.hard || slow
			r.tell(round)
			return nil, "", r.improve(w, grew)
		}
		if ended != "" {
			w.check(round, grew)
			err := w.illustrate(round)
			r.tell(round)
			return w, ended, err
		}
		next = int(float64(w.scans) * min(max(1.1*factor, 1.25), 3))
	}
}

// result takes the draws evenly from the measured scans.
func (w *watch) result(ended string) *Result {
	out := &Result{Ladders: w.Ladders, Rounds: w.rounds, Ended: ended, Improper: w.noIntegral}
	for _, row := range subsample.Evenly(w.draws, 1, (w.Samples+w.Ladders-1)/w.Ladders) {
		for _, d := range row {
			x, logSlope := w.original(d.y)
			out.X, out.Energy, out.Moves = append(out.X, x...), append(out.Energy, d.energy+logSlope), append(out.Moves, d.move)
		}
	}
	return out
}
