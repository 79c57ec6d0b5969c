package samplers

import (
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/kelvin-ebm/kelvin/pkg/integrators"
)

// HMC is Hamiltonian Monte Carlo (Duane et al. 1987; Neal 2011): with a new momentum p ~ N(0, M), leapfrog steps of length ε for H(x, p) =
// −log π_β(x) + ½ Σ p²/m lead to a proposal that is accepted with probability min(1, exp(H − H*)).
//
// The gradient and the log density of the current state are known, so that a proposal of L leapfrog steps costs L gradients.
// If a trajectory becomes infinite or NaN it stays so, and its end is rejected and reported: a NaN is not replaced, since an
// invented point with low energy would be accepted.
type HMC struct {
	Leapfrogs int       // leapfrog steps in a proposal, at least 1
	Mass      []float64 // m: one number for all coordinates, or one each; nil = 1
}

// NeedsUniform is true.
func (HMC) NeedsUniform() bool { return true }

// Gradients is the number of leapfrog steps.
func (k HMC) Gradients() int { return k.Leapfrogs }

// Step moves every row once. Noise.Z must be multiplied by √M to get a momentum.
func (k HMC) Step(t Target, p Point, eps *Node, n Noise) (Point, Info) {
	var mass *Node
	if !Mass(k.Mass).Adapts() { // otherwise it is in the scales of the target
		mass = k.mass(p.X)
	}
	momentum := n.Z
	if mass != nil {
		momentum = Mul(n.Z, Sqrt(mass))
	}
	kinetic := func(p *Node) *Node {
		square := Square(p)
		if mass != nil {
			square = Div(square, mass)
		}
		return MulScalar(ReduceSum(square, -1), 0.5)
	}
	current := Sub(kinetic(momentum), p.LogP)
	q := p
	force := func(x *Node) *Node {
		q = t.At(x)
		return q.Grad
	}
	x, f := p.X, p.Grad
	if t.Scales != nil && t.Scales.Factor != nil { // the trajectory is that of u in x + Lu
		x, f = ZerosLike(p.X), t.pull(p.Grad)
		force = func(u *Node) *Node {
			q = t.At(Add(p.X, t.stretch(u)))
			return t.pull(q.Grad)
		}
	}
	for range k.Leapfrogs {
		x, momentum, f = integrators.LeapfrogStep(force, x, momentum, f, eps, mass)
	}
	proposed := Sub(kinetic(momentum), q.LogP)
	return t.hamiltonian(p, q, momentum, current, proposed, n.U)
}

// mass returns m as a row [1, dim or 1] of x's type, or nil for 1.
func (k HMC) mass(x *Node) *Node {
	if len(k.Mass) == 0 || len(k.Mass) == 1 && k.Mass[0] == 1 {
		return nil
	}
	return Reshape(ConstAs(x, k.Mass), 1, len(k.Mass))
}

// hamiltonian is the Metropolis test between the ends of a trajectory.
func (t Target) hamiltonian(p, q Point, momentum, current, proposed, u *Node) (Point, Info) {
	finite := LogicalAnd(IsFinite(proposed), IsFinite(ReduceSum(q.X, -1)))
	next, info := t.metropolis(p, q, Sub(current, proposed), finite, u)
	info.Current, info.Proposed, info.ProposalX, info.ProposalP = current, proposed, q.X, momentum
	return next, info
}

func newHMC(c Config, _ *Node) Kernel { return HMC{Leapfrogs: c.LeapfrogSteps, Mass: c.Mass} }

// GradientDescent is x ← x + ε∇log π_β(x): an optimiser with the interface of a kernel. It ends in a minimum of the energy and
// does not sample exp(−E).
type GradientDescent struct{}

// NeedsUniform is false.
func (GradientDescent) NeedsUniform() bool { return false }

// Gradients is 1.
func (GradientDescent) Gradients() int { return 1 }

// Step moves every row once. It uses no noise.
func (GradientDescent) Step(t Target, p Point, eps *Node, _ Noise) (Point, Info) {
	x := Add(p.X, Mul(ExpandAxes(eps, -1), p.Grad))
	return t.At(x), Info{NonFinite: lost(x)}
}

// Nesterov is accelerated descent (Nesterov 1983), v ← μv + ε∇log π_β(x + μv), x ← x + v from v = 0: an optimiser with the interface of a
// kernel, like [GradientDescent]. Point.Aux is v; a Point without one starts with v = 0. So the acceleration starts again if a caller
// creates new points with Target.At, as the training engine does between two calls.
type Nesterov struct {
	Momentum float64 // μ, in [0, 1)
}

// NeedsUniform is false.
func (Nesterov) NeedsUniform() bool { return false }

// Gradients is 1, for the gradient at x + μv; the energy at x is computed separately.
func (Nesterov) Gradients() int { return 1 }

// Step moves every row once. It uses no noise.
func (k Nesterov) Step(t Target, p Point, eps *Node, _ Noise) (Point, Info) {
	v := p.Aux
	if v == nil {
		v = ZerosLike(p.X)
	}
	v = MulScalar(v, k.Momentum)
	v = Add(v, Mul(ExpandAxes(eps, -1), t.At(Add(p.X, v)).Grad))
	x := Add(p.X, v)
	next := t.At(x)
	next.Aux = v
	return next, Info{NonFinite: lost(x)}
}

// noiseless reports whether a kernel uses no normal numbers either.
func noiseless(k Kernel) bool {
	switch k.(type) {
	case GradientDescent, Nesterov, siteKernel:
		return true
	}
	return false
}

func newDescent(Config, *Node) Kernel { return GradientDescent{} }

func newNesterov(c Config, _ *Node) Kernel { return Nesterov{Momentum: *c.Momentum} }
