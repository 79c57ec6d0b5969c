package posterior

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file moves the chains of a black box. Each proposal takes one call, and keeps a mixture p that resembles the chain's density π, so it is
// accepted by the change of π/p.

const (
	// wantedLocalAccept is the acceptance to which the step of local moves adapts.
	wantedLocalAccept = 0.3
	// drawnAhead is the number of scans whose draws of the reference go into one call, which keeps a pool of workers busy.
	drawnAhead = 8
	// With two rungs, only states at which the target exceeds the reference by thinReference nats get local moves, thinMoves in a scan.
	thinReference, thinMoves = 1.5, 3
)

// near proposes a position by preconditioned Crank-Nicolson for Student's distribution (Grumitt, Karamanis and Seljak, "Sequential Kalman
// tuning of the t-preconditioned Crank-Nicolson algorithm", 2024), which is reversible for the component. With a step of 1 it is independent of y.
func (c *component) near(y []float64, square, step float64, z *rng.Stream) []float64 {
	next := moved(c.mean, math.Sqrt(1-step*step), difference(y, c.mean))
	scale := math.Sqrt((c.degrees + square) / chiSquare(c.degrees+float64(len(y)), z))
	c.factor.addTimes(next, step*scale, normals(z, len(y)))
	return next
}

// moveByValues makes one move of every chain, near its state within a component of the kernel's proposal. The component is drawn by its
// responsibility, so the move is reversible for the whole mixture. The chains must have the same reference and the same proposal.
//
// It is confined to states whose V is above minV: other chains stay without a call, and proposals below it are rejected.
func (t *target) moveByValues(chains []*chain, minV float64, key uint64) {
	if finite(minV) {
		chains = slices.DeleteFunc(slices.Clone(chains), func(c *chain) bool { return !(c.v() > minV) })
	}
	if len(chains) == 0 {
		return
	}
	levelShares := []float64{0.85, 0.08, 0.04, 0.03}
	q, p := chains[0].q.view(), chains[0].proposal.view()
	ys, streams := make([][]float64, len(chains)), make([]*rng.Stream, len(chains))
	before, level := make([]float64, len(chains)), make([]int, len(chains))
	for i, c := range chains {
		z := chainStream(key, i)
		c.logQ = q.logDensity(c.y)
		before[i] = c.beta*c.v() + c.logQ - p.logDensity(c.y)
		streams[i], level[i] = z, pick(levelShares, z)
		step := min(1, c.step*(0.5+z.Float64())) / math.Pow(finerBy, float64(level[i]))
		c.last = Move{StepSize: step, Steps: 1}
		if part := pick(p.shares, z); step < 1 {
			ys[i] = p.parts[part].near(c.y, p.squares[part], step, z)
		} else {
			ys[i] = p.draw(z)
		}
	}
	for i, next := range t.energiesAt(ys) {
		c := chains[i]
		if logQ := q.logDensity(next.y); -next.energy-logQ > minV {
			c.tryPoint(next, logQ, c.beta*(-next.energy-logQ)+logQ-p.logDensity(next.y)-before[i], streams[i])
		}
		if level[i] == 0 {
			c.moves, c.accepted = c.moves+1, c.accepted+c.last.Accept
		}
	}
}

// tryPoint moves the chain to p with the probability exp(gain).
func (c *chain) tryPoint(p point, logQ, gain float64, z *rng.Stream) {
	if math.IsNaN(gain) {
		return
	}
	if c.last.Accept = math.Exp(min(gain, 0)); z.Float64() < c.last.Accept {
		c.point, c.logQ = p, logQ
	}
}

// tuneByValues adapts the step of local moves.
func (k *kernel) tuneByValues(rate float64) {
	const maxStep = 1.2 // a part of the steps stays below 1
	k.step = min(max(k.step*math.Exp(2*rate*(k.accepted/k.moves-wantedLocalAccept)), 1e-6), maxStep)
	k.moves, k.accepted = 0, 0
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
	if l.scans%2 == 1 { // rung 0 has no partner in these scans, so its draws are proposals for rung 1
		for i, c := range l.chains[ladders : 2*ladders] {
			fresh := l.chains[i]
			c.last = Move{StepSize: 1, Steps: 1}
			c.tryPoint(fresh.point, fresh.logQ, c.beta*(fresh.v()-c.v()), z)
		}
	}
	minV := math.Inf(-1)
	if len(l.kernels) == 2 { // draws of the reference replace a state soon, unless the reference is too thin there
		minV = l.kernels[1].logZ + thinReference
	}
	for range l.localMoves {
		t.moveByValues(l.chains[ladders:], minV, z.Uint64())
	}
}

// localMovesFor returns the moves of a chain in a scan of a leg. With more than two rungs V must change between swaps, which takes about
// 1/step² moves.
func (r *run) localMovesFor(l *leg) int {
	if len(l.kernels) == 2 {
		return thinMoves
	}
	if l.jumps != nil { // they change V far more
		return 1
	}
	var steps []float64
	for _, k := range l.kernels[1:] {
		steps = append(steps, k.step)
	}
	step := floats.Sum(steps) / float64(len(steps))
	return int(min(math.Ceil(float64(len(steps))/(step*step)/2), 4*float64(r.dim()), 16))
}

// proposalFor returns a mixture for the moves of particles, fitted to them.
func proposalFor(states []point, z *rng.Stream) *mixture {
	const degrees = 8
	return fitTo(states, around(states, degrees), 2, z)
}
