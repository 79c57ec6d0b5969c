package posterior

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
)

const (
	wantedAccept = 0.8         // of trajectories that stay inside
	wantedInside = 0.7         // share of trajectories
	fullPath     = math.Pi / 2 // after which a normal distribution has forgotten the start, in its standard deviations
	// For places that are much narrower than the metric, a move has one of some levels, each with steps finerBy times as small as the last.
	levels, finerBy = 4, 3
	longestPath     = 48 // leapfrog steps of a patient kernel
)

// kernel is Hamiltonian Monte Carlo for the density q^(1−β) exp(−βE) (Neal, Handbook of Markov Chain Monte Carlo, 2011).
type kernel struct {
	beta float64
	q    *mixture // may be nil if β is 1 and there is a metric
	// metric is L of the inverse mass matrix LLᵀ. If it is nil, each move draws a component of q by its responsibility and takes its scale
	// matrix. The component is an auxiliary variable, whose probabilities are part of the Metropolis test.
	metric     triangle
	step, path float64
	mostSteps  int
	stretch    []float64 // of the step, for each component of q that gives the metric
	learns     bool      // stretch adapts with every move
	// patient makes up for finer steps by more of them, and takes them more often where V is above logZ: the reference is too thin there, so
	// its metric is probably wrong, and swaps do not help.
	patient bool
	logZ    float64

	moves, stayed, accepted float64 // of usual steps, since the last tune
}

// chain is a state with a kernel, and what its last move did.
type chain struct {
	point
	logQ float64
	*kernel
	last Move
}

// Move describes a move of a chain.
type Move struct {
	Accept   float64 // the probability
	StepSize float64 // in standard deviations of the metric
	Steps    int     // leapfrog steps
}

// v is the logarithm of the importance weight of a state of the reference.
func (c *chain) v() float64 { return -c.energy - c.logQ }

// tune adapts the step to the errors of the integration, and the length of the path to the edges of the support.
func (k *kernel) tune(rate float64) {
	if k.moves == 0 {
		return
	}
	k.path = min(fullPath, k.path*math.Exp(rate*(k.stayed/k.moves-wantedInside)))
	if k.stayed > 0 {
		k.step *= math.Exp(2 * rate * (k.accepted/k.stayed - wantedAccept))
	}
	k.step = max(min(k.step, k.path), 1e-12)
	k.moves, k.stayed, k.accepted = 0, 0, 0
}

// levelShares returns the probabilities of the levels at a state with a V.
func (k *kernel) levelShares(v float64) []float64 {
	shares := [levels]float64{1, 0.04, 0.03, 0.02}
	for i := 1; i < levels && k.patient; i++ {
		shares[i] = shares[i]/2 + 1/(1+math.Exp(1.5*float64(i)+k.logZ-v))
	}
	floats.Scale(1/floats.Sum(shares[:]), shares[:])
	return shares[:]
}

// trajectory is a move on its way.
type trajectory struct {
	*chain
	factor          triangle
	part            int // of q, if it gave the metric
	level           int
	left            int
	y               []float64
	momentum, force []float64
	start, logShare float64 // the Hamiltonian, and the log probability of part and level
}

// kick adds a part of a step of the force at p to the momentum. If q is known there, its last density must have been that of p.
func (t *trajectory) kick(p point, part float64) {
	clear(t.force)
	addScaled(t.force, -t.beta, p.gradient)
	if t.beta < 1 {
		t.q.addGradient(t.force, 1-t.beta)
	}
	t.factor.addTransposed(t.momentum, part*t.last.StepSize, t.force)
}

func (t *trajectory) hamiltonian(p point, logQ float64) float64 {
	return t.beta*p.energy - (1-t.beta)*logQ + dot(t.momentum, t.momentum)/2
}

func (r *run) launch(c *chain) *trajectory {
	t := &trajectory{chain: c, factor: c.metric, y: c.y, momentum: r.z.Normals(len(c.y)), force: make([]float64, len(c.y))}
	if c.q != nil {
		c.logQ = c.q.logDensity(c.y)
	}
	if c.metric == nil {
		t.part = pick(c.q.shares, r.z)
		t.factor, t.logShare = c.q.parts[t.part].factor, math.Log(c.q.shares[t.part])
	}
	step := c.step
	if c.metric == nil {
		step = min(step*c.stretch[t.part], c.path)
	}
	t.left = min(int(math.Ceil(c.path/step-0.2)), c.mostSteps)
	c.last = Move{StepSize: min(step, c.path/float64(t.left)) * (0.7 + 0.6*r.z.Float64()), Steps: t.left}
	shares := c.levelShares(c.v())
	t.level = pick(shares, r.z)
	t.logShare += math.Log(shares[t.level])
	finer := math.Pow(finerBy, float64(t.level))
	if c.last.StepSize /= finer; c.patient {
		t.left = min(t.left*int(finer), max(longestPath, t.left))
		c.last.Steps = t.left
	}
	if t.level == 0 {
		c.moves++
	}
	t.start = t.hamiltonian(c.point, c.logQ)
	t.kick(c.point, 0.5)
	return t
}

// move makes one move of every chain, with their evaluations side by side.
func (r *run) move(chains []*chain) {
	going := make([]*trajectory, len(chains))
	for i, c := range chains {
		going[i] = r.launch(c)
	}
	for len(going) > 0 {
		ys := make([][]float64, len(going))
		for i, t := range going {
			t.y = slices.Clone(t.y)
			t.factor.addTimes(t.y, t.last.StepSize, t.momentum)
			ys[i] = t.y
		}
		for i, p := range r.at(ys) {
			r.arrive(going[i], p)
		}
		going = slices.DeleteFunc(going, func(t *trajectory) bool { return t.left == 0 })
	}
}

// arrive continues a trajectory at its next point, or ends it.
func (r *run) arrive(t *trajectory, p point) {
	if t.left--; !p.inside() {
		t.left = 0
		return
	}
	logQ := 0.0
	if t.q != nil && (t.beta < 1 || t.left == 0) {
		logQ = t.q.logDensity(p.y)
	}
	if t.left > 0 {
		t.kick(p, 1)
		return
	}
	t.kick(p, 0.5)
	gain := t.start - t.hamiltonian(p, logQ)
	if math.IsNaN(gain) {
		gain = math.Inf(-1)
	}
	if t.level == 0 {
		t.stayed, t.accepted = t.stayed+1, t.accepted+math.Exp(min(gain, 0))
		if t.learns && t.metric == nil {
			t.stretch[t.part] = min(max(t.stretch[t.part]*math.Exp(0.15*(math.Exp(min(gain, 0))-wantedAccept)), 0.05), 5)
		}
	}
	if gain += math.Log(t.levelShares(-p.energy - logQ)[t.level]) - t.logShare; t.metric == nil {
		gain += math.Log(t.q.shares[t.part])
	}
	if t.last.Accept = math.Exp(min(gain, 0)); r.z.Float64() < t.last.Accept {
		p.gradient = slices.Clone(p.gradient) // not the whole batch stays in memory
		t.point, t.logQ = p, logQ
	}
}

func compareBy[T any](key func(T) float64, a, b T) int { return cmp.Compare(key(a), key(b)) }

// highest returns the n elements with the highest keys, the highest first.
func highest[T any](all []T, n int, key func(T) float64) []T {
	keys, order := make([]float64, len(all)), make([]int, len(all))
	for i, v := range all {
		keys[i], order[i] = key(v), i
	}
	slices.SortStableFunc(order, func(i, j int) int { return cmp.Compare(keys[j], keys[i]) })
	out := make([]T, min(n, len(all)))
	for i := range out {
		out[i] = all[order[i]]
	}
	return out
}
