package posterior

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has the algorithm: a run passes through its phases in steps, and is saved between two of them. The documentation of the package
// introduces the words.

// phase says what the next step of a run does.
type phase int

const (
	findingSupport phase = iota
	searching            // a pass a step
	annealing
	adapting // a fit of the reference a step
	burningIn
	measuring // a scan or a review a step
	finished
)

// advance makes steps until a phase is reached, and takes snapshots between them.
func (r *run) advance(ctx context.Context, until phase) error {
	defer func() {
		if r.wide != nil {
			r.wide.running.Wait()
		}
	}()
	if r.Scan != nil {
		r.Scan(r.made, r.expectedScans)
	}
	for r.phase < until {
		was := r.phase
		if err := r.step(ctx); err != nil || r.err != nil {
			return cmp.Or(r.err, err)
		}
		r.steps++
		due := runclock.Since(r.saved) > cmp.Or(r.SaveEvery, SaveInterval)
		if r.phase != finished && (due || was != measuring) {
			if err := r.snapshot(); err != nil {
				return err
			}
		}
		if due {
			if err := r.flush(); err != nil {
				return err
			}
		}
	}
	return nil
}

// step does the next piece of work. Its random numbers depend only on the seed and the number of the step.
func (r *run) step(ctx context.Context) error {
	r.z = rng.New(r.Seed, rng.Sample, 1<<32, r.steps)
	r.ctx = ctx
	switch r.phase {
	case findingSupport:
		return r.findSupport()
	case searching:
		if r.isImproper() || r.searchPass() {
			r.dwindling = !r.tooManyModes && r.lightShare() > maxLight
			r.tooManyModes = r.tooManyModes || r.dwindling
			r.phase = annealing
			r.WithoutGradients = r.gradientsDoNotPay()
		}
		return nil
	case annealing:
		return r.start()
	case adapting:
		if r.movesByValues() {
			return r.adaptByValues()
		}
		return r.adapt()
	case burningIn:
		return r.burnIn()
	}
	r.ctx = context.WithoutCancel(ctx) // an interrupt ends the measurement between two scans
	return r.measure(ctx.Err() != nil)
}

// Shares of Options.Time after which the phases end. The states that have arrived last are looked at after the limit.
const searchTime, annealTime, adaptTime, lastDescentTime = 0.4, 0.55, 0.75, 1.1

// run is the state of a call of Sample. [codec.run] must list every field that a step leaves to the next.
type run struct {
	Options
	*target
	additions
	// phase says what the next step does, and steps counts those that have ended.
	phase phase
	steps uint32
	// z has the random numbers of the current step.
	z *rng.Stream
	// maxGradients is a limit like Options.Time. 0 is none.
	maxGradients uint64
	// pilot is set by [RunPilot], and onlyLines by [ModesFrom], which scans no groups.
	pilot, onlyLines bool
	// firstVersion says that the run began with that version of checkpoints.
	firstVersion bool
	// byPrecision says that Options.ESS and Options.LogZError end the scans.
	byPrecision bool
	// unsaved is the last snapshot, and saved the time of the last write.
	unsaved []byte
	saved   time.Time
	// result is nil until the run has finished, and began is when it was called.
	result *Result
	began  time.Time

	// prior is the mixture that was fitted to Options.Prior.
	prior *mixture
	// feasibleStarts are the first points that were found within the support.
	feasibleStarts []point
	// places are the minima of the energy with their surroundings, the heaviest first.
	places []*place
	// widest is the largest width from which the search has started.
	widest float64
	// passes counts the passes of the search, and idlePasses the latest ones that have found nothing.
	passes, idlePasses int
	// minima has the energies at which descents have converged.
	minima []float64
	// scanned has the places around which the coordinates were scanned.
	scanned []scannedPlace
	// rugged has the coordinates whose scan needed a finer grid, and unresolved those for which the finest was too coarse.
	rugged, unresolved []int
	// tooManyModes says that the search has found more modes than it keeps. With dwindling, only very light modes are too many, and the
	// search has ended by itself.
	tooManyModes, dwindling bool
	// lateModes counts the times that new modes have arrived after the search.
	lateModes int
	// heavyTailedReference is set after a slow measurement. The fit of the reference and the target rung then give the tails more weight.
	heavyTailedReference bool
	// cutShort says that the time has ended the search or the annealing.
	cutShort bool
	// noIntegral is the reason for Result.Improper, and plateau describes a flat region. Each is zero if it does not apply.
	noIntegral, plateau advice.Finding
	// logZ is that of the last round, and −Inf before the first.
	logZ float64

	// ends has the ends of descents, also those without mass, and fitStates has states of the earlier rounds of a black box.
	ends, fitStates []point

	// fit is the fitted reference without its guards, and wideRef the reference that covers all places.
	fit, wideRef *mixture
	// fitted and wide are the ladders from these two. wide is nil if the annealing has not reached the target.
	fitted *leg
	wide   *wideLeg
	// arrivals has the states of the fitted leg that may belong to unknown modes.
	arrivals arrivals
	// attempts counts the measurements that were given up.
	attempts int
	// fits counts the fits of the reference in this attempt, and bestBarrier is their lowest barrier.
	fits        int
	bestBarrier float64
	// measured is nil unless scans are being measured. Their precision is computed after nextReview of them.
	measured   *openRound
	nextReview int
	// rounds has the finished rounds.
	rounds []*tempering.Round
	// made counts all scans for the progress, and expectedScans is a forecast of their total.
	made, expectedScans int
}

// late reports whether a share of the time or of the gradients is spent, or the energy has failed.
func (r *run) late(share float64) bool {
	if r.blackBox && share < 1 { // its search takes a larger part of the work
		share = math.Sqrt(share)
	}
	if r.maxGradients > 0 && float64(r.allGradients()) > share*float64(r.maxGradients) {
		return true
	}
	return r.err != nil || r.refused || r.Time > 0 && runclock.Since(r.began).Seconds() > share*r.Time.Seconds()
}

// lateForDescents reports whether descents must end where they are.
func (r *run) lateForDescents() bool {
	if r.phase <= searching {
		return r.late(searchTime)
	}
	return r.late(lastDescentTime)
}

func (r *run) isImproper() bool { return r.noIntegral.Code != "" }

// costOfCoordinate is the number of operations that the sampler itself spends on a coordinate of a point.
const costOfCoordinate = 200

func newRun(ctx context.Context, energy Energy, dim int, o Options) *run {
	const unknownCost = 1e5
	r := &run{Options: o.withDefaults(dim), began: runclock.Now(), saved: runclock.Now(), logZ: math.Inf(-1), expectedScans: 4 * minMeasured}
	r.byPrecision = o.ESS != 0 || o.LogZError != 0 || o.RHat == 0 && o.Restarts == 0
	r.target = &target{ctx: ctx, energy: energy, values: o.Values, bounds: r.intervals(), lowest: math.Inf(1), threads: o.Threads, timeSliced: o.TimeSliced, onBatch: r.reportSearch}
	r.cost = cmp.Or(o.Cost, unknownCost) + costOfCoordinate*float64(dim)
	r.blackBox, r.differences, r.periods = o.NoGradients, r.differenced, r.declaredPeriods()
	r.setLimits()
	return r
}

func (r *run) reportSearch() {
	if r.Searching != nil && r.phase <= annealing {
		modes, _ := r.modes()
		name := [...]string{findingSupport: "support", searching: "search", annealing: "annealing"}[r.phase]
		r.Searching(Progress{Phase: name, Passes: r.passes, Modes: modes, Gradients: r.gradients})
	}
}

// findSupport finds the first places and the implicit bounds, and whether the density has an integral.
func (r *run) findSupport() error {
	known := slices.Collect(slices.Chunk(r.Starts, r.dim()))
	r.seen = slices.Repeat([]interval{{math.Inf(1), math.Inf(-1)}}, r.dim())
	if err := r.begin(known); err != nil {
		return err
	}
	bounds, found := r.implicitBounds()
	if found { // whatever is finite out there rules out a bound before it
		r.probesOfPass()
		bounds, found = r.implicitBounds()
	}
	r.seen = nil
	found = r.centrePeriods(bounds) || found
	if found && !((r.blackBox || r.MaxCalls > 0) && r.late(searchTime)) { // too few calls may be left to begin again
		for _, p := range r.pointsNearMode(4) {
			x, _ := r.original(p.y)
			known = append(known, x)
		}
		r.bounds, r.lowest = bounds, math.Inf(1)
		r.places, r.minima, r.ends, r.tooManyModes = nil, nil, nil, false
		if err := r.begin(known); err != nil {
			return err
		}
	}
	r.noIntegral = r.checkProper()
	r.phase = searching
	return nil
}
