package posterior

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

const (
	wantedAccept = 0.8         // of trajectories that stay within the support
	wantedInside = 0.7         // share of trajectories
	fullPath     = math.Pi / 2 // after which a normal distribution has forgotten the start, in its standard deviations
	// For regions that are much narrower than the metric, a move draws one of some levels, each of which divides the step size by finerBy.
	levels, finerBy = 4, 3
	longestPath     = 48 // leapfrog steps of a patient kernel
	// divergentError is the rise of the Hamiltonian from which a trajectory has diverged, as in Stan and NumPyro.
	divergentError = 1000
)

// kernel is Hamiltonian Monte Carlo for the density q^(1−β) exp(−βE) (Neal, Handbook of Markov Chain Monte Carlo, 2011).
type kernel struct {
	beta float64
	q    *mixture // may be nil if β is 1 and there is a metric
	// metric is L of the inverse mass matrix LLᵀ. If it is nil, each move draws a component of q by its responsibility and takes its scale
	// matrix. The component is an auxiliary variable, whose probabilities are part of the Metropolis test.
	metric     triangle
	step, path float64
	maxSteps   int
	stretch    []float64 // the factor of the step size for each component of q that gives the metric
	ladders    int       // the number of chains that use this kernel: one for each ladder
	learns     bool      // stretch adapts after every move
	// patient keeps the length of a trajectory with a reduced step size by more leapfrog steps. It also reduces the step size more often where
	// V is above logZ: the reference has too little mass there, so its metric is probably wrong, and swaps do not help.
	patient bool
	logZ    float64

	// proposal is nil for HMC. Otherwise the kernel needs no gradients, and has only β, q and a step: see [target.moveByValues].
	proposal *mixture

	moves, stayed, accepted float64 // trajectories with the full step size since the last tune: all, those within the support, and their acceptance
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
	Diverged bool
}

// v is the logarithm of the importance weight of a state of the reference.
func (c *chain) v() float64 { return -c.energy - c.logQ }

// tune adapts the step to the errors of the integration, and the length of the path to the edges of the support.
func (k *kernel) tune(rate float64) {
	if k.moves == 0 {
		return
	}
	if k.proposal != nil {
		k.step = min(max(k.step*math.Exp(2*rate*(k.accepted/k.moves-wantedLocalAccept)), 1e-6), maxLocalStep)
	} else {
		k.path = min(fullPath, k.path*math.Exp(rate*(k.stayed/k.moves-wantedInside)))
		if k.stayed > 0 {
			k.step *= math.Exp(2 * rate * (k.accepted/k.stayed - wantedAccept))
		}
		k.step = max(min(k.step, k.path), 1e-12)
	}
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

// trajectory is a move that is being integrated.
type trajectory struct {
	*chain
	q               *mixture // the view of this goroutine
	z               *rng.Stream
	completed       bool    // it has stayed inside to its end
	acceptance      float64 // by the error of the integration alone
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

func launch(c *chain, q *mixture, z *rng.Stream) *trajectory {
	t := &trajectory{chain: c, q: q, z: z, factor: c.metric, y: slices.Clone(c.y), momentum: normals(z, len(c.y)), force: make([]float64, len(c.y))}
	if q != nil {
		c.logQ = q.logDensity(c.y)
	}
	if c.metric == nil {
		t.part = pick(q.shares, z)
		t.factor, t.logShare = q.parts[t.part].factor, math.Log(q.shares[t.part])
	}
	step := c.step
	if c.metric == nil {
		step = min(step*c.stretch[t.part], c.path)
	}
	t.left = min(int(math.Ceil(c.path/step-0.2)), c.maxSteps)
	c.last = Move{StepSize: min(step, c.path/float64(t.left)) * (0.7 + 0.6*z.Float64()), Steps: t.left}
	shares := c.levelShares(c.v())
	t.level = pick(shares, z)
	t.logShare += math.Log(shares[t.level])
	finer := math.Pow(finerBy, float64(t.level))
	c.last.StepSize /= finer
	if c.patient {
		t.left = min(t.left*int(finer), max(longestPath, t.left))
		c.last.Steps = t.left
	}
	t.start = t.hamiltonian(c.point, c.logQ)
	t.kick(c.point, 0.5)
	return t
}

// move makes one move of every chain, with the random numbers of a key. The chains must have the same reference. Each thread evaluates the
// points of all its chains in one call.
func (t *target) move(chains []*chain, key uint64) {
	if chains[0].proposal != nil {
		t.moveByValues(chains, 1, math.Inf(-1), key)
	} else {
		t.drawAndMove(chains, 0, key)
	}
}

// drawAndMove is move, except that the first chains get independent draws of the reference.
func (t *target) drawAndMove(chains []*chain, drawn int, key uint64) {
	all := make([]*trajectory, len(chains))
	t.forChains(len(chains), wideSteps, func(own *target, from, to int) {
		q := chains[0].q.view()
		moving := min(max(from, drawn), to)
		var draws [][]float64
		for i := from; i < moving; i++ {
			draws = append(draws, q.draw(chainStream(key, i)))
		}
		for i := moving; i < to; i++ {
			all[i] = launch(chains[i], q, chainStream(key, i))
		}
		for i, p := range own.integrate(slices.Clone(all[moving:to]), draws) {
			chains[from+i].point, chains[from+i].logQ = p, q.logDensity(p.y)
		}
	})
	for _, ended := range all[drawn:] {
		ended.updateKernel()
	}
}

// integrate takes leapfrog steps until all trajectories have ended. It also returns the points at other positions, which it evaluates with the
// first step, since a device pays for every call.
func (t *target) integrate(going []*trajectory, others [][]float64) (points []point) {
	ys := make([][]float64, 0, len(others)+len(going))
	for len(going)+len(others) > 0 {
		ys = append(ys[:0], others...)
		for _, next := range going {
			next.factor.addTimes(next.y, next.last.StepSize, next.momentum)
			ys = append(ys, next.y)
		}
		reached := t.atEach(ys)
		points = append(points, reached[:len(others)]...)
		for i, p := range reached[len(others):] {
			going[i].arrive(p)
		}
		going, others = slices.DeleteFunc(going, func(next *trajectory) bool { return next.left == 0 }), nil
	}
	for i := range points {
		points[i].gradient = slices.Clone(points[i].gradient) // not the whole batch stays in memory
	}
	return points
}

// arrive continues a trajectory at its next point, or ends it.
func (t *trajectory) arrive(p point) {
	t.left--
	if !p.inside() { // at an edge of the support, or after an overflow
		t.left = 0
		t.last.Diverged = !(dot(t.momentum, t.momentum)/2 < divergentError+float64(len(t.y)))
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
	t.completed, t.acceptance = true, math.Exp(min(gain, 0))
	t.last.Diverged = gain < -divergentError
	gain += math.Log(t.levelShares(-p.energy - logQ)[t.level]) - t.logShare
	if t.metric == nil {
		gain += math.Log(t.q.shares[t.part])
	}
	t.last.Accept = math.Exp(min(gain, 0))
	if t.z.Float64() < t.last.Accept {
		p.gradient = slices.Clone(p.gradient) // not the whole batch stays in memory
		t.point, t.logQ = p, logQ
	}
}

// updateKernel adds an ended trajectory to the statistics from which its kernel adapts.
func (t *trajectory) updateKernel() {
	const rate, minStretch, maxStretch = 0.15, 0.05, 5
	if t.level > 0 {
		return
	}
	t.moves++
	if !t.completed {
		return
	}
	t.stayed++
	t.accepted += t.acceptance
	if t.learns && t.metric == nil {
		// The corrections of all chains in a component add up. The sum of more than a few would make the step oscillate.
		gain := rate / max(1, float64(t.ladders)*t.q.weights[t.part]/4)
		stretch := t.stretch[t.part] * math.Exp(gain*(t.acceptance-wantedAccept))
		t.stretch[t.part] = min(max(stretch, minStretch), maxStretch)
	}
}

// highest returns the n elements with the highest keys, the highest first.
func highest[T any](all []T, n int, key func(T) float64) []T {
	keys := make([]float64, len(all))
	for i, v := range all {
		keys[i] = key(v)
	}
	return rng.Rows(all, 1, rng.Descending(keys)[:min(n, len(all))])
}
