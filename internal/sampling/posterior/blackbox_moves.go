package posterior

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file moves the chains of a black box. Each proposal takes one call, and keeps a mixture p that resembles the chain's density π, so it is
// accepted by the change of π/p.

const (
	// wantedLocalAccept is the acceptance to which the step of local moves adapts. Up to maxLocalStep some steps stay below 1.
	wantedLocalAccept, maxLocalStep = 0.3, 1.2
	// drawnAhead is the number of scans whose draws of the reference go into one call, which keeps a pool of workers busy.
	drawnAhead = 16
	// With two rungs, only states at which the target exceeds the reference by thinReference nats get local moves, thinMoves in a scan. They
	// are few, so for the pool of a black box they get thinProposals at once every thinEvery scans instead.
	thinReference, thinMoves, thinEvery, thinProposals = 1.5, 8, 4, 12
)

// near proposes a position by preconditioned Crank-Nicolson for Student's distribution (Grumitt, Karamanis and Seljak, "Sequential Kalman
// tuning of the t-preconditioned Crank-Nicolson algorithm", 2024), which is reversible for the component. With a step of 1 it is independent of y.
func (c *component) near(y []float64, square, step float64, z *rng.Stream) []float64 {
	next := moved(c.mean, math.Sqrt(1-step*step), difference(y, c.mean))
	scale := math.Sqrt((c.degrees + square) / chiSquare(c.degrees+float64(len(y)), z))
	c.factor.addTimes(next, step*scale, normals(z, len(y)))
	return next
}

// near proposes a position within a component that is drawn by its responsibility, which is reversible for the whole mixture.
func (m *mixture) near(y []float64, step float64, z *rng.Stream) []float64 {
	if step >= 1 {
		return m.draw(z)
	}
	m.logDensity(y)
	part := pick(m.shares, z)
	return m.parts[part].near(y, m.squares[part], step, z)
}

// moveByValues makes one move of every chain with a number of proposals, in one call. The chains must have the same reference and the same
// proposal. Several proposals lie around a common one that is not evaluated, and the next state is drawn from them and the present one by
// their weights (Tjelmeland, "Using all Metropolis-Hastings proposals to estimate mean values", 2004).
//
// It is confined to states whose V is above minV: other chains stay without a call, and proposals below it are rejected.
func (t *target) moveByValues(chains []*chain, proposals int, minV float64, key uint64) {
	if stats.IsFinite(minV) {
		chains = slices.DeleteFunc(slices.Clone(chains), func(c *chain) bool { return !(c.v() > minV) })
	}
	if len(chains) == 0 {
		return
	}
	levelShares := []float64{0.85, 0.08, 0.04, 0.03}
	q, p := chains[0].q.view(), chains[0].proposal.withoutCurved()
	var ys [][]float64
	streams, level := make([]*rng.Stream, len(chains)), make([]int, len(chains))
	for i, c := range chains {
		z := chainStream(key, i)
		streams[i], level[i] = z, pick(levelShares, z)
		step, from := min(1, c.step*(0.5+z.Float64()))/math.Pow(finerBy, float64(level[i])), c.y
		c.logQ, c.last = q.logDensity(c.y), Move{StepSize: step, Steps: 1}
		if proposals > 1 {
			from = p.near(from, step, z)
		}
		for range proposals {
			ys = append(ys, p.near(from, step, z))
		}
	}
	points := t.energiesAt(ys)
	for i, c := range chains {
		first := c.beta*c.v() + c.logQ - p.logDensity(c.y)
		total, accept := first, 0.0
		for _, next := range points[i*proposals:][:proposals] {
			logQ := q.logDensity(next.y)
			if v := -next.energy - logQ; v > minV {
				weight := c.beta*v + logQ - p.logDensity(next.y)
				if proposals > 1 { // the states so far hold a lottery; a single proposal gets the Metropolis test
					total = floats.LogSumExp([]float64{total, weight})
				}
				c.tryPoint(next, logQ, weight-total, streams[i])
				accept += math.Exp(min(weight-first, 0)) / float64(proposals)
			}
		}
		if c.last.Accept = accept; level[i] == 0 {
			c.moves, c.accepted = c.moves+1, c.accepted+accept
		}
	}
}

// tryPoint moves the chain to p with the probability exp(gain).
func (c *chain) tryPoint(p point, logQ, gain float64, z *rng.Stream) {
	if z.Float64() < math.Exp(gain) {
		c.point, c.logQ = p, logQ
	}
}

// exploreByValues draws rung 0, and moves the other chains of a leg.
func (l *leg) exploreByValues(t *target, z *rng.Stream) {
	ladders, q := l.ladders(), l.q.view()
	if key := z.Uint64(); len(l.drawn) == 0 {
		ys := make([][]float64, drawnAhead*ladders)
		for i := range ys {
			ys[i] = q.draw(chainStream(key, i))
		}
		l.drawn = t.energiesAt(ys)
	}
	for i, c := range l.chains {
		if i < ladders {
			c.point = l.drawn[i]
		}
		c.logQ = q.logDensity(c.y)
	}
	l.drawn = l.drawn[ladders:]
	for i, c := range l.chains[ladders : 2*ladders] { // the draws are proposals for rung 1, in even scans by the swap
		fresh := l.chains[i]
		gain := c.beta * (fresh.v() - c.v())
		if math.IsNaN(gain) { // both are outside of the support
			gain = math.Inf(-1)
		}
		c.last = Move{Accept: math.Exp(min(gain, 0)), StepSize: 1, Steps: 1}
		if l.scans%2 == 1 {
			c.tryPoint(fresh.point, fresh.logQ, gain, z)
		}
	}
	moves, proposals, minV := 1, 1, l.kernels[1].logZ+thinReference // elsewhere draws of the reference replace a state soon
	switch {
	case len(l.kernels) > 2:
		moves, minV = l.localMoves, math.Inf(-1)
	case t.blackBox && l.scans%thinEvery != 0:
		return
	case t.blackBox:
		proposals = thinProposals
	case !l.kernels[1].learns: // the first references are thin in many places
		moves = thinMoves
	}
	for range moves {
		t.moveByValues(l.chains[ladders:], proposals, minV, z.Uint64())
	}
}

// localMovesFor returns the moves of a chain in a scan of a leg. With more than two rungs V must change between swaps, which takes about
// 1/step² moves.
func (r *run) localMovesFor(l *leg) int {
	if len(l.kernels) == 2 || l.jumps != nil { // draws and jumps change V far more
		return 1
	}
	moving, step := float64(len(l.kernels)-1), 0.0
	for _, k := range l.kernels[1:] {
		step += k.step / moving
	}
	return int(min(math.Ceil(moving/(step*step)/2), 4*float64(r.dim()), 16))
}
