package posterior

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

const (
	mostRungs   = 48
	fittedSteps = 24 // leapfrog steps of a move on the fitted leg, at most
)

// leg is a set of ladders from one reference to the target. Rung 0 is drawn from the reference in every scan.
type leg struct {
	q         *mixture
	kernels   []*kernel // by rung; that of rung 0 only has its β
	chains    []*chain  // [rungs·ladders], rung-major
	jumps     *jumps    // nil for none
	ensemble  *tempering.Ensemble
	scans     uint64
	gradients uint64
	restarts  uint64
}

func (l *leg) ladders() int      { return len(l.chains) / len(l.kernels) }
func (l *leg) targets() []*chain { return l.chains[len(l.chains)-l.ladders():] }

func (l *leg) betas() []float64 {
	out := make([]float64, len(l.kernels))
	for k, kernel := range l.kernels {
		out[k] = kernel.beta
	}
	return out
}

// newLeg starts ladders whose rungs have these kernels. state gives the first state of a chain.
func (r *run) newLeg(q *mixture, kernels []kernel, ladders int, state func(rung, ladder int) point) (*leg, error) {
	l := &leg{q: q}
	for rung, k := range kernels {
		k.q, k.stretch = q, slices.Concat(k.stretch, slices.Repeat([]float64{1}, len(q.parts)))[:len(q.parts)] // a refit keeps the order of most components
		l.kernels = append(l.kernels, &k)
		for i := range ladders {
			l.chains = append(l.chains, &chain{point: state(rung, i), kernel: &k})
		}
	}
	ladder, err := tempering.LadderOf(l.betas())
	if err != nil {
		return nil, err
	}
	l.ensemble, err = tempering.NewEnsemble(tempering.Settings{Ladder: ladder, Columns: ladders, Seed: r.z.Uint64(), Fresh: true})
	return l, err
}

// wideLeg makes ladders of the stages of the annealing, with about as many chains as a rung of the fitted leg; nil without stages.
func (r *run) wideLeg(wide *mixture, stages []stage) (*leg, error) {
	if len(stages) == 0 {
		return nil, nil
	}
	stages = append(stages[:1:1], stages...)
	kernels := make([]kernel, len(stages))
	for k, s := range stages[1:] {
		kernels[k+1] = s.kernel
	}
	return r.newLeg(wide, kernels, max(1, Ladders/(len(stages)-1)), func(rung, _ int) point { return stages[rung].states[r.z.IntN(particles)] })
}

// respaced returns the leg with another reference and other β. Each rung continues from the next colder one.
func (r *run) respaced(l *leg, q *mixture, betas []float64) (*leg, error) {
	was, kernels, from := l.betas(), make([]kernel, len(betas)), make([]int, len(betas))
	for k, beta := range betas {
		from[k], _ = slices.BinarySearch(was, beta)
		from[k] = max(from[k], 1)
		kernels[k] = *l.kernels[from[k]]
		kernels[k].beta, kernels[k].patient, kernels[k].logZ = beta, r.hard && k == len(betas)-1, r.logZ
		if r.crowded && k > 0 { // the reference spans all modes, and says nothing about their shapes
			kernels[k].metric = metricOf(l.chains[from[k]*l.ladders():][:l.ladders()])
		}
	}
	next, err := r.newLeg(q, kernels, l.ladders(), func(rung, i int) point { return l.chains[from[rung]*l.ladders()+i].point })
	switch {
	case err != nil:
	case q != l.q && (r.hard || r.crowded):
		next.jumps = r.newJumps(q)
	case l.jumps != nil && l.jumps.accepted >= usefulJumps*l.jumps.tried:
		next.jumps = l.jumps
	}
	return next, err
}

// explore draws rung 0, moves all other chains, and returns their V, [rungs·ladders].
func (r *run) explore(l *leg) []float64 {
	before, ys := r.gradients, make([][]float64, l.ladders())
	for i := range ys {
		ys[i] = l.q.draw(r.z)
	}
	for i, p := range r.at(ys) {
		l.chains[i].point, l.chains[i].logQ = p, l.q.logDensity(p.y)
	}
	if r.move(l.chains[len(ys):]); l.jumps != nil {
		r.jump(l.jumps, l.chains[len(ys):])
	}
	l.gradients += r.gradients - before
	v := make([]float64, len(l.chains))
	for i, c := range l.chains {
		if v[i] = c.v(); !finite(v[i]) {
			v[i] = math.Inf(-1)
		}
	}
	return v
}

// swap ends a scan by exchanging the states of neighbouring rungs.
func (l *leg) swap(v []float64) error {
	swept, err := l.ensemble.Sweep(l.scans, nil, v)
	if err != nil {
		return err
	}
	l.scans, l.restarts = l.scans+1, l.restarts+uint64(swept.Restarts)
	was := pointsOf(l.chains)
	for row, from := range swept.Perm {
		l.chains[row].point = was[from]
	}
	return nil
}

// beside lets the wide leg catch up with two thirds of the work that the fitted one has done since, and keeps the states that arrive.
func (r *run) beside(work uint64) error {
	l := r.wide
	if l == nil {
		return nil
	}
	for r.wideWork += work * 2 / 3; l.gradients < r.wideWork && r.err == nil; {
		if err := l.swap(r.explore(l)); err != nil {
			return err
		}
		for _, c := range l.targets() {
			r.notice(c.point, r.fitted.q.logDensity(c.y))
		}
	}
	return nil
}

// arrival is a state of the target with its weight under the fitted reference.
type arrival struct {
	point
	v float64
}

const mostArrivals = 16

// notice keeps the states that the fitted reference covers least.
func (r *run) notice(p point, logQ float64) {
	if v := -p.energy - logQ; v > r.logZ+uncovered && !slices.ContainsFunc(r.arrivals, func(a arrival) bool { return a.v == v }) {
		if r.arrivals = append(r.arrivals, arrival{p, v}); len(r.arrivals) == 4*mostArrivals {
			r.arrivals = highest(r.arrivals, mostArrivals, func(a arrival) float64 { return a.v })
		}
	}
}

// uncovered is the log ratio of the target and the reference from which a state may belong to an unknown mode.
const uncovered = 3

// absorb descends from the states that the reference covers least, and reports whether that has found a new mode.
func (r *run) absorb() bool {
	var starts []point
	for _, a := range highest(r.arrivals, mostArrivals, func(a arrival) float64 { return a.v }) {
		starts = append(starts, a.point)
	}
	r.arrivals = nil
	return len(starts) > 0 && !r.crowded && len(r.settle(starts)) > 0
}
