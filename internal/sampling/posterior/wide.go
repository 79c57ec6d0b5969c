package posterior

import (
	"cmp"
	"slices"
	"sync"

	"gonum.org/v1/gonum/floats"
)

// This file looks for modes that the search has missed. Beside the ladders from the fitted reference (the fitted leg), others lead from a
// wide reference to the target (the wide leg). States that reach the target where the fitted reference is thin (arrivals) start descents.

// wideBatch is the number of scans of the fitted leg whose share of work the wide leg gets at once.
const wideBatch = 8

// wideLeg has the ladders from the wide reference. They share nothing with the fitted leg, and so run beside it. Call [run.awaitWide] before
// reading a field.
type wideLeg struct {
	*leg
	target   *target
	due      uint64 // gradients in all, see [run.wideWork]
	arrivals arrivals
	running  sync.WaitGroup
}

// newWideLeg makes ladders of the stages of the annealing, with about as many chains as a rung of the fitted leg.
func (r *run) newWideLeg(stages []stage) (*wideLeg, error) {
	stages = append(stages[:1:1], stages...)
	kernels := make([]kernel, len(stages))
	for k, s := range stages[1:] {
		kernels[k+1] = s.kernel
	}
	state := func(rung, _ int) point { return stages[rung].states[r.z.IntN(len(stages[rung].states))] }
	l, err := r.newLeg(r.wideRef, kernels, max(1, Ladders/(len(stages)-1)), state)
	return &wideLeg{leg: l, target: r.fork()}, err
}

// wideWork returns the gradients that the wide leg gets for so many of the fitted one.
func (r *run) wideWork(fitted uint64) uint64 {
	if r.largeUnimodal() {
		return fitted / 4
	}
	return fitted * 2 / 3
}

// manyDims is the dimension above which a single mode is large.
const manyDims = 64

// largeUnimodal reports whether the search has found a single minimum in many dimensions. The path from the wide reference is then so long that
// little arrives along it, and correlations need far more states than a round has, so both get less work.
func (r *run) largeUnimodal() bool {
	return r.dim() > manyDims && len(r.places) == 1 && len(r.minima) > 0 && floats.Max(r.minima)-floats.Min(r.minima) < minProminence
}

// advanceWide starts the scans that are due, after the earlier ones have ended.
func (r *run) advanceWide() {
	l := r.wide
	if l == nil {
		return
	}
	l.running.Wait()
	l.target.ctx, l.target.yields = r.ctx, r.threads > 1
	due, fitted, logZ := l.due, r.fitted.q.view(), r.logZ
	scans := func() {
		for l.target.gradients < due && l.target.err == nil && !l.target.refused {
			v := l.explore(l.target)
			_, err := l.swap(v)
			l.target.err = cmp.Or(l.target.err, err)
			for _, c := range l.targets() {
				l.arrivals.add(c.point, fitted.logDensity(c.y), logZ)
			}
		}
	}
	if r.threads > 1 {
		l.running.Go(scans)
	} else {
		scans()
	}
}

// awaitWide returns when the wide leg has made all scans that are due.
func (r *run) awaitWide() error {
	if r.wide != nil {
		r.advanceWide()
		r.wide.running.Wait()
		r.err = cmp.Or(r.err, r.wide.target.err)
	}
	return r.err
}

// allGradients counts those of both legs and of the search.
func (r *run) allGradients() uint64 {
	if r.wide == nil {
		return r.gradients
	}
	return r.gradients + r.wide.due
}

// ranked is a point with a score.
type ranked struct {
	point
	score float64
}

// topRanked returns the n points with the highest scores, the highest first.
func topRanked(all []ranked, n int) []ranked {
	return highest(all, n, func(p ranked) float64 { return p.score })
}

// arrivals are the states that the fitted reference covers least, with their log weights under it.
type arrivals []ranked

const (
	maxArrivals = 16
	// uncovered is the log ratio of the target and the reference from which a state may belong to an unknown mode.
	uncovered = 3
)

func (all *arrivals) add(p point, logQ, logZ float64) {
	v := -p.energy - logQ
	if !(v > logZ+uncovered) || slices.ContainsFunc(*all, func(a ranked) bool { return a.score == v }) {
		return
	}
	*all = append(*all, ranked{p, v})
	if len(*all) == 4*maxArrivals {
		*all = topRanked(*all, maxArrivals)
	}
}

// absorb descends from the arrivals of both legs, and reports whether that has found a new mode.
func (r *run) absorb() bool {
	if r.wide != nil {
		r.arrivals = append(r.arrivals, r.wide.arrivals...)
		r.wide.arrivals = nil
	}
	const fewDescents = 2 // without trajectories they cost as much as a round, and the tail of a known mode often exceeds uncovered by a little
	var starts []point
	for i, a := range topRanked(r.arrivals, maxArrivals) {
		if !r.movesByValues() || i < fewDescents && a.score > r.logZ+1.5*uncovered {
			starts = append(starts, a.point)
		}
	}
	r.arrivals = nil
	return len(starts) > 0 && !r.tooManyModes && r.settle(starts)
}
