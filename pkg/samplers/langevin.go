package samplers

import (
	"fmt"
	"math"

	. "github.com/gomlx/gomlx/core/graph"
)

// Langevin is the unadjusted Langevin algorithm, x ← x + ε∇log π_β(x) + s√(2ε)z (Parisi 1981; Roberts and Tweedie 1996). Its stationary
// distribution is biased: on N(0, 1) with s = 1 the variance is 1/(1 − ε/2).
type Langevin struct {
	Scale *Node       // s, a scalar; nil = 1. s² is the temperature
	Clamp *[2]float64 // bounds of every coordinate after each step, which change the distribution, see Box; nil = none
	// Heun uses the mean of the gradients at x and at x + ε∇log π_β(x) as the drift, with the same noise, and needs one more gradient. It
	// follows the gradient flow to second order; the stationary distribution is still biased.
	Heun bool
	// Implicit, if not 0, takes the gradient at the end of the drift, y = x + ε∇log π_β(y), by that many evaluations of a
	// fixed-point iteration (backward Euler). It converges if ε times the curvature is below 1. It cannot be combined
	// with Heun.
	Implicit int
	Std      *float64 // σ: the noise is sσz instead of s√(2ε)z; nil = the latter
	Clip     float64  // largest element of a gradient; 0 = no limit
}

// implicitRounds is the value of Langevin.Implicit for a Config, as in TorchEBM.
const implicitRounds = 8

// NeedsUniform is false: every step is accepted.
func (Langevin) NeedsUniform() bool { return false }

// Gradients is 1, for the next state, plus the additional gradients for the drift.
func (k Langevin) Gradients() int {
	if k.Heun {
		return 2
	}
	return max(1, k.Implicit)
}

// Step moves every row once.
func (k Langevin) Step(t Target, p Point, eps *Node, n Noise) (Point, Info) {
	column := ExpandAxes(eps, -1)
	noise := Mul(Sqrt(MulScalar(column, 2)), n.Z)
	if k.Std != nil {
		noise = MulScalar(n.Z, *k.Std)
	}
	if k.Scale != nil {
		noise = Mul(noise, k.Scale)
	}
	drift := k.clipped(p)
	if k.Heun {
		drift = MulScalar(Add(drift, k.clipped(t.At(Add(p.X, Mul(column, drift))))), 0.5)
	}
	for range k.Implicit - 1 { // the gradient at x is the first evaluation
		drift = k.clipped(t.At(Add(p.X, Mul(column, drift))))
	}
	x := Add(Add(p.X, Mul(column, drift)), noise)
	// Check this before the clamp, which would turn an infinite coordinate into a bound, and before the walls. The energy of an
	// intermediate step is only computed if something reads it.
	nonFinite := lost(x)
	if k.Clamp != nil {
		x = MinScalar(MaxScalar(x, k.Clamp[0]), k.Clamp[1])
	}
	if t.box != nil {
		x = t.box.Reflect(x)
	}
	return t.At(x), Info{NonFinite: nonFinite}
}

// clipped returns the gradient at a point, within the limit.
func (k Langevin) clipped(p Point) *Node {
	if k.Clip == 0 {
		return p.Grad
	}
	return ClipScalar(p.Grad, -k.Clip, k.Clip)
}

// MALA is the Metropolis-adjusted Langevin algorithm (Roberts and Tweedie 1996): the Langevin proposal, accepted with
// probability min(1, π_β(y)q(x|y) / π_β(x)q(y|x)). A proposal whose log density is not finite is rejected.
type MALA struct {
	// Mass is m, as a []float64 or a [Mass]: a coordinate steps in units of 1/√m; one number for all, or one each; nil = 1. Its type is an
	// interface so that kernels can be compared with ==, which panics only if both have a mass.
	Mass any
}

// mass panics for a value of another type, as graph builders do.
func (k MALA) mass() Mass {
	switch m := k.Mass.(type) {
	case nil:
		return nil
	case []float64:
		return m
	case Mass:
		return m
	}
	panic(fmt.Errorf("mala: mass of type %T, want []float64", k.Mass))
}

// NeedsUniform is true.
func (MALA) NeedsUniform() bool { return true }

// Gradients is 1: that of the current state is known.
func (MALA) Gradients() int { return 1 }

// Step moves every row once.
func (k MALA) Step(t Target, p Point, eps *Node, n Noise) (Point, Info) {
	column := ExpandAxes(eps, -1)
	if mass := (HMC{Mass: k.mass()}).mass(p.X); mass != nil && !k.mass().Adapts() {
		t.Scales = &Scales{Factor: BroadcastToDims(Reciprocal(Sqrt(mass)), 1, p.X.Shape().Dimensions[1])}
	}
	if t.Scales != nil && t.Scales.Factor != nil {
		return t.stretchedMALA(p, eps, n)
	}
	y := Add(Add(p.X, Mul(column, p.Grad)), Mul(Sqrt(MulScalar(column, 2)), n.Z))
	q := t.At(y)
	// ‖y − x − ε∇log π(x)‖²/4ε is half the squared length of the noise.
	forward := MulScalar(ReduceSum(Square(n.Z), -1), 0.5)
	back := Sub(Sub(p.X, q.X), Mul(column, q.Grad))
	backward := Div(ReduceSum(Square(back), -1), MulScalar(eps, 4))
	logRatio := Add(Sub(q.LogP, p.LogP), Sub(forward, backward))
	return t.Metropolis(p, q, logRatio, n.U)
}

// stretchedMALA is the step of MALA with a covariance LLᵀ: y = x + εLLᵀ∇log π(x) + √(2ε)Lz. In the units of L, in which proposals are
// spherical, the reverse step is −√(2ε)z − εLᵀ(∇log π(x) + ∇log π(y)).
func (t Target) stretchedMALA(p Point, eps *Node, n Noise) (Point, Info) {
	column := ExpandAxes(eps, -1)
	here, noise := Mul(column, t.pull(p.Grad)), Mul(Sqrt(MulScalar(column, 2)), n.Z)
	q := t.At(Add(p.X, t.stretch(Add(here, noise))))
	forward := MulScalar(ReduceSum(Square(n.Z), -1), 0.5)
	back := Add(Add(noise, here), Mul(column, t.pull(q.Grad)))
	backward := Div(ReduceSum(Square(back), -1), MulScalar(eps, 4))
	return t.Metropolis(p, q, Add(Sub(q.LogP, p.LogP), Sub(forward, backward)), n.U)
}

// cooling returns the factors σᵢ/σ_min of the noise for each step of a section with its defaults: levels in geometric progression, each for
// an equal share of the steps. It is annealed Langevin dynamics (Song and Ermon 2019) for one energy at all levels: with the score −∇E/s²
// of the level s = σᵢ/σ_min and their step εs², x ← x − ε∇E + s√(2ε)z, which cools from the temperature s² of the first level to 1.
func cooling(c Config) []float64 {
	out := make([]float64, c.Steps)
	for m := range out {
		out[m] = 1
		if left := c.Levels - 1 - m*c.Levels/c.Steps; left > 0 {
			out[m] = math.Pow(*c.SigmaMax / *c.SigmaMin, float64(left)/float64(c.Levels-1))
		}
	}
	return out
}

func newMALA(c Config, _ *Node) Kernel {
	if len(c.Mass) == 0 {
		return MALA{}
	}
	return MALA{c.Mass}
}

func newLangevin(c Config, scale *Node) Kernel {
	k := Langevin{Scale: scale, Heun: c.Integrator == "heun", Std: c.NoiseStd}
	if c.ClipValue != nil {
		k.Clip = *c.ClipValue
	}
	if c.Integrator == "backward_euler_maruyama" {
		k.Implicit = implicitRounds
	}
	if len(c.Clamp) == 2 {
		k.Clamp = &[2]float64{c.Clamp[0], c.Clamp[1]}
	}
	return k
}

func newAnnealed(_ Config, scale *Node) Kernel { return Langevin{Scale: scale} }
