package posterior

import (
	"math"
	"slices"
	"sync/atomic"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Nearly independent coordinates with heavy tails or several modes each have more combinations than a mixture has components. Jumps
// propose one coordinate at a time from its marginal distribution, with a Metropolis test.

const (
	maxJumps    = 8   // of a chain in a scan
	usefulJumps = 0.3 // the acceptance below which they are given up, since the coordinates depend on each other
)

// jumps are the proposals of a leg.
type jumps struct {
	marginals       []*mixture // of one dimension, [dim]
	tried, accepted float64
}

// newJumps takes the marginal distributions of the reference, and of the places if the reference does not have them.
func (r *run) newJumps(q *mixture) *jumps {
	parts, weights := slices.Clone(q.parts), slices.Clone(q.weights)
	for _, p := range rng.Evenly(r.places, 1, maxParts) {
		if r.tooManyModes {
			parts, weights = append(parts, p.shape), append(weights, 4/float64(min(len(r.places), maxParts)))
		}
	}
	out := &jumps{}
	for j := range r.dim() {
		narrowed := make([]*component, len(parts))
		for k, c := range parts {
			narrowed[k] = newComponent(c.mean[j:j+1], triangle{{c.std(j)}}, c.degrees)
		}
		out.marginals = append(out.marginals, newMixture(narrowed, weights))
	}
	return out
}

// jump tries other values of some coordinates, one after another, in every chain.
func (t *target) jump(by *jumps, chains []*chain, z *rng.Stream) {
	coordinates := z.Perm(t.dim())[:min(t.dim(), maxJumps)]
	key := z.Uint64()
	var accepted atomic.Int64
	t.forChains(len(chains), len(coordinates), func(own *target, from, to int) {
		q := chains[0].q.view()
		streams := make([]*rng.Stream, to-from)
		for i := range streams {
			streams[i] = chainStream(key, from+i)
		}
		for _, j := range coordinates {
			accepted.Add(own.jumpAlong(j, by.marginals[j].view(), q, chains[from:to], streams))
		}
	})
	by.tried += float64(len(chains) * len(coordinates))
	by.accepted += float64(accepted.Load())
}

// jumpAlong proposes coordinate j of every chain from a marginal distribution. q is the reference of the chains.
func (t *target) jumpAlong(j int, marginal, q *mixture, chains []*chain, streams []*rng.Stream) (accepted int64) {
	ys := make([][]float64, len(chains))
	for i, c := range chains {
		ys[i] = shifted(c.y, j, marginal.draw(streams[i])[0])
	}
	for i, p := range t.atEach(ys) {
		if !p.inside() {
			continue
		}
		c, logQ := chains[i], q.logDensity(p.y)
		gain := c.beta*(c.energy-p.energy) + (1-c.beta)*(logQ-c.logQ) + marginal.logDensity(c.y[j:j+1]) - marginal.logDensity(p.y[j:j+1])
		if math.Log(streams[i].Float64()) < gain {
			p.gradient = slices.Clone(p.gradient)
			c.point, c.logQ = p, logQ
			accepted++
		}
	}
	return accepted
}
