package posterior

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

const (
	maxRungs    = 48
	fittedSteps = 24 // leapfrog steps of a move on the fitted leg, at most
)

// leg is a set of ladders from one reference to the target. Rung 0 is drawn from the reference in every scan.
type leg struct {
	q        *mixture
	kernels  []*kernel // by rung; that of rung 0 only has its β
	chains   []*chain  // [rungs·ladders], rung-major
	jumps    *jumps    // nil for none
	ensemble *tempering.Ensemble
	scans    uint64
	seed     uint64 // with the number of a scan, it gives all random numbers of that
	restarts uint64

	// These are for a black box.
	drawn      []point // draws of the reference for the next scans
	localMoves int     // of a chain in a scan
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
	l := &leg{q: q, seed: r.z.Uint64(), localMoves: 1}
	for rung, k := range kernels {
		k.q, k.stretch = q, slices.Concat(k.stretch, slices.Repeat([]float64{1}, len(q.parts)))[:len(q.parts)] // a refit keeps the order of most components
		if r.movesByValues() {
			k.proposal = q
		}
		l.kernels = append(l.kernels, &k)
		for i := range ladders {
			l.chains = append(l.chains, &chain{point: state(rung, i)})
		}
	}
	return l, l.connect()
}

// connect gives the chains their kernels, and the leg its walkers.
func (l *leg) connect() error {
	for i, c := range l.chains {
		c.kernel = l.kernels[i/l.ladders()]
		c.kernel.ladders = l.ladders()
	}
	ladder, err := tempering.LadderOf(l.betas())
	if err != nil {
		return err
	}
	l.ensemble, err = tempering.NewEnsemble(tempering.Settings{Ladder: ladder, Columns: l.ladders(), Seed: l.seed, Fresh: true})
	return err
}

// respaced returns the leg with another reference and other β. Each rung continues from the next colder one.
func (r *run) respaced(l *leg, q *mixture, betas []float64) (*leg, error) {
	was, kernels, from := l.betas(), make([]kernel, len(betas)), make([]int, len(betas))
	for k, beta := range betas {
		from[k], _ = slices.BinarySearch(was, beta)
		from[k] = max(from[k], 1)
		kernels[k] = *l.kernels[from[k]]
		kernels[k].beta, kernels[k].patient, kernels[k].logZ = beta, r.heavyTailedReference && k == len(betas)-1, r.logZ
		if r.tooManyModes && k > 0 && !r.movesByValues() { // the reference spans all modes, and says nothing about their shapes
			kernels[k].metric = metricOf(l.chains[from[k]*l.ladders():][:l.ladders()])
		}
	}
	next, err := r.newLeg(q, kernels, l.ladders(), func(rung, i int) point { return l.chains[from[rung]*l.ladders()+i].point })
	next.localMoves = l.localMoves
	switch {
	case err != nil:
	case q != l.q && (r.heavyTailedReference || r.tooManyModes):
		next.jumps = r.newJumps(q)
	case l.jumps != nil && l.jumps.accepted >= usefulJumps*l.jumps.tried:
		next.jumps = l.jumps
	}
	return next, err
}

// explore draws rung 0, moves all other chains, and returns their V, [rungs·ladders].
func (l *leg) explore(t *target) []float64 {
	z := rng.New(l.seed, rng.Sample, l.scans, 0)
	if l.kernels[0].proposal != nil {
		l.exploreByValues(t, z)
	} else {
		t.drawAndMove(l.chains, l.ladders(), z.Uint64())
	}
	if l.jumps != nil {
		t.jump(l.jumps, l.chains[l.ladders():], z)
	}
	v := make([]float64, len(l.chains))
	for i, c := range l.chains {
		if v[i] = c.v(); !stats.IsFinite(v[i]) {
			v[i] = math.Inf(-1)
		}
	}
	return v
}

// swap ends a scan by exchanging the states of neighbouring rungs, and returns which ladders had a restart.
func (l *leg) swap(v []float64) (restarted []bool, err error) {
	swept, err := l.ensemble.Sweep(l.scans, nil, v)
	if err != nil {
		return nil, err
	}
	l.scans, l.restarts = l.scans+1, l.restarts+uint64(swept.Restarts)
	for row, from := range swept.Perm {
		if a, b := l.chains[row], l.chains[from]; row < int(from) {
			a.point, b.point = b.point, a.point
			a.logQ, b.logQ = b.logQ, a.logQ
		}
	}
	return swept.Restarted, nil
}
