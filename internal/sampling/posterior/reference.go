package posterior

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file builds the fitted reference: first from the places and the particles, then from the states of the ladder.

const (
	localChains = 128 // that find the shapes of places, in all; at least minLocal for each
	minLocal    = 8
	localMoves  = 40
	partDraws   = 96   // of each component, that weigh it
	guardShare  = 0.02 // of the reference that has heavy tails over all components
	wideShare   = 0.01 // and that is the wide reference
	curvedShare = 0.75 // and that is an autoregressive density, if there is one
)

// shapes returns components for the places that have none yet. Those that resemble a normal distribution have theirs; the shapes of the
// others are fitted to short chains, whose steps adapt one by one.
func (r *run) shapes() (parts []*component) {
	var odd []*place
	minLogMass := r.logMass() + math.Log(noMass)
	for _, p := range r.places {
		switch {
		case p.explored:
		case p.effective >= likeNormal || r.late(annealTime) || r.movesByValues():
			parts = append(parts, p.shape)
		case p.maxMass() > minLogMass && len(odd) < 2*maxRidges:
			odd = append(odd, p)
		}
		p.explored = true
	}
	if len(odd) == 0 {
		return parts
	}
	each := max(minLocal, localChains/len(odd), min(r.dim(), fullUpTo)/2)
	var chains []*chain
	for _, p := range odd {
		for range each {
			chains = append(chains, &chain{point: p.point, kernel: &kernel{beta: 1, metric: p.shape.factor, step: 0.3, path: fullPath, maxSteps: 6}})
		}
	}
	states, shapes := make([][]point, len(odd)), make([]*component, len(odd))
	for i := range localMoves {
		if i >= 8 && r.late(annealTime) {
			break
		}
		r.move(chains, r.z.Uint64())
		for k, c := range chains {
			c.tune(0.6)
			states[k/each] = append(states[k/each], c.point)
		}
		if i%8 != 7 {
			continue
		}
		for k, p := range odd {
			states[k] = states[k][len(states[k])/3:]
			shapes[k] = newComponent(p.y, p.shape.factor, 8).refitted(states[k], slices.Repeat([]float64{1}, len(states[k])))
			for _, c := range chains[k*each:][:each] {
				c.metric = shapes[k].factor
			}
		}
	}
	for k, shape := range shapes {
		parts = append(parts, fitTo(states[k], shape, 2, r.z).parts...)
	}
	return parts
}

// weighed returns the mixture of components in proportion to the mass that each is responsible for, by importance sampling from all of
// them (Cappé et al., Statistics and Computing 18, 2008), and states that are drawn by these weights. The estimates may be far too low,
// so light components get more than their share, and only those that are far lighter than the rest are dropped.
func (r *run) weighed(parts []*component) (*mixture, []point) {
	all := newMixture(parts, slices.Repeat([]float64{1}, len(parts)))
	var ys [][]float64
	each := max(partDraws, 1024/len(parts))
	if r.movesByValues() {
		each = max(partDraws/4, 256/len(parts))
	}
	for _, c := range parts {
		for range each {
			ys = append(ys, c.draw(r.z))
		}
	}
	draws := r.statesAt(ys)
	logs := all.logDensities(draws, nil)
	for i, p := range draws {
		logs[i] = -p.energy - logs[i]
	}
	w := importance.Normalise(logs)
	if w.ESS == 0 {
		return all, []point{r.places[0].point}
	}
	masses := make([]float64, len(parts))
	for i, p := range draws {
		if w.Shares[i] > 0 {
			all.logDensity(p.y)
			floats.AddScaled(masses, w.Shares[i], all.shares)
		}
	}
	var kept []*component
	var weights []float64
	for k, mass := range masses {
		if mass > noMass*math.Exp(-float64(r.dim())/2) {
			kept, weights = append(kept, parts[k]), append(weights, mass+(0.1*math.Sqrt(mass)+0.01/math.Sqrt(float64(len(parts))))/math.Sqrt(float64(len(parts))))
		}
	}
	return newMixture(kept, weights), rng.Rows(draws, 1, importance.Systematic(w.Shares, 8*r.Ladders, r.z.Float64()))
}

// refit returns the mixture that fits states of the target. A component that gets few of them keeps its place and some weight: the chains
// may have missed what it covers.
//
// States that the mixture covers badly count more, since its tails decide how long the ladders need. With more modes than the search keeps,
// the reference is one normal distribution: several components, or heavy tails, would settle on some of the modes.
func (r *run) refit(m *mixture, states []point) *mixture {
	n := min(len(states), max(maxFitted, 40*r.dim()))
	if r.tooManyModes {
		return newMixture([]*component{r.spanning(states)}, []float64{1})
	}
	if r.heavyTailedReference {
		states = rng.Evenly(states, 1, 8*n)
		logs := make([]float64, len(states))
		for i, p := range states {
			logs[i] = -p.energy - m.logDensity(p.y)
		}
		sorted := slices.Sorted(slices.Values(logs))
		for i, v := range logs {
			logs[i] = min(max(v-sorted[len(logs)*3/4], 0), 2.5)
		}
		states = rng.Rows(states, 1, importance.Systematic(importance.Normalise(logs).Shares, n, r.z.Float64()))
	}
	states = rng.Evenly(states, 1, n)
	was := m.weights
	m = m.improved(states, 3).grown(states, 3, r.z)
	weights := slices.Clone(m.weights)
	for k, w := range weights {
		if m.parts[k].proven { // its weight was measured, and the states of a short round say less
			w = max(w, was[k]/2)
		}
		weights[k] = w + (0.03*math.Sqrt(w)+0.01/math.Sqrt(float64(len(weights))))/math.Sqrt(float64(len(weights)))
	}
	return newMixture(m.parts, weights)
}

// spanning returns a normal distribution that is a little wider than states and all places, of which the states may lack some.
func (r *run) spanning(states []point) *component {
	states = slices.Clone(rng.Evenly(states, 1, max(1024, 20*r.dim())))
	for i := range len(states) / 2 {
		p := r.places[i%len(r.places)]
		states = append(states, point{y: p.shape.draw(r.z)})
	}
	c := around(states, 1e6).refitted(states, slices.Repeat([]float64{1}, len(states)))
	for _, row := range c.factor {
		floats.Scale(1.1, row)
	}
	return newComponent(c.mean, c.factor, nearlyNormal(len(c.mean)))
}

// guarded adds heavy tails around the heaviest components and a share of the wide reference to a fitted mixture, so that its draws also
// try what the fit has left out.
func guarded(m, wide *mixture) *mixture {
	parts, weights := slices.Clone(m.parts), slices.Clone(m.weights)
	heaviest := highest(rng.Indices(len(parts)), 4, func(k int) float64 { return m.weights[k] })
	for _, k := range heaviest {
		parts, weights = append(parts, newComponent(m.parts[k].mean, m.parts[k].factor, 1)), append(weights, guardShare/float64(len(heaviest)))
	}
	for k, c := range wide.parts {
		parts, weights = append(parts, c), append(weights, wideShare*wide.weights[k])
	}
	return newMixture(parts, weights)
}
