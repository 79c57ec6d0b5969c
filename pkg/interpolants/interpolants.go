// Package interpolants holds the paths xₜ = α(t) x₁ + σ(t) x₀ from noise x₀ ~ N(0, I) at t = 0 to data x₁ at t = 1, and
// what follows from them: the path's velocity, the conversions between velocity, score and noise, and diffusion
// coefficients for sampling by an SDE.
//
//	path := interpolants.Cosine{}
//	xt, ut := interpolants.At(path, x0, x1, t)        // flow matching: f(xt, t) should be ut
//	v := field(xt, t)
//	score := interpolants.VelocityToScore(path, xt, v, t)
//	d := interpolants.Diffusion{Form: "sbdm", Norm: 1}.At(path, t)
//	drift := Add(v, Mul(ExpandAxes(d, -1), score))    // dx = (v + D s) dt + √(2D) dW
//
// Three relations hold on every path, with expectations given xₜ: the velocity is v = E[α̇ x₁ + σ̇ x₀], the noise is e =
// E[x₀], and the score of the distribution of xₜ is s = −e/σ. Hence v = r x + w s with the ratio r = α̇/α and w = rσ² −
// σσ̇.
package interpolants

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	. "github.com/gomlx/gomlx/core/graph"
)

// Edge is the smallest distance from t = 0 and t = 1 in conversions, ratios and diffusions. Times closer to an end are moved to this
// distance, since r, w or 1/σ grow without bound at one of the ends.
const Edge = 1e-5

// Interpolant is a path between noise and data. All functions work elementwise on times t in [0, 1] of any shape. Implement
// it to use one of your own.
type Interpolant interface {
	Alpha(t *Node) *Node  // α, the weight of the data
	DAlpha(t *Node) *Node // α̇ = dα/dt
	Sigma(t *Node) *Node  // σ, the weight of the noise; 0 or more
	DSigma(t *Node) *Node // σ̇ = dσ/dt
	// Ratio is r = α̇/α; finite at both ends.
	Ratio(t *Node) *Node
	// DriftVariance is w = rσ² − σσ̇ in v = r x + w s; finite at both ends.
	DriftVariance(t *Node) *Node
}

// At is the point xₜ = α x₁ + σ x₀ of the path and its velocity uₜ = α̇ x₁ + σ̇ x₀. x0 and x1 are [batch, ...], t is
// [batch], or a scalar for the whole batch.
func At(i Interpolant, x0, x1, t *Node) (xt, ut *Node) {
	mix := func(a, b *Node) *Node { return Add(Mul(over(a, x1), x1), Mul(over(b, x0), x0)) }
	return mix(i.Alpha(t), i.Sigma(t)), mix(i.DAlpha(t), i.DSigma(t))
}

// over reshapes a coefficient [batch] so that it multiplies the rows of x [batch, ...]. A scalar is not changed.
func over(c, x *Node) *Node {
	if c.Rank() != 1 {
		return c
	}
	dims := make([]int, x.Rank())
	for axis := range dims {
		dims[axis] = 1
	}
	dims[0] = c.Shape().Dimensions[0]
	return Reshape(c, dims...)
}

// inner is t, at least Edge from both ends.
func inner(t *Node) *Node { return ClipScalar(t, Edge, 1-Edge) }

// Linear is the straight line xₜ = t x₁ + (1 − t) x₀ (Lipman et al. 2023; Liu et al. 2023).
type Linear struct{}

func (Linear) Alpha(t *Node) *Node  { return t }
func (Linear) DAlpha(t *Node) *Node { return OnesLike(t) }
func (Linear) Sigma(t *Node) *Node  { return OneMinus(t) }
func (Linear) DSigma(t *Node) *Node { return Neg(OnesLike(t)) }

// Ratio is 1/t.
func (Linear) Ratio(t *Node) *Node { return Reciprocal(inner(t)) }

// DriftVariance is (1 − t)/t.
func (Linear) DriftVariance(t *Node) *Node {
	t = inner(t)
	return Div(OneMinus(t), t)
}

// Cosine is the quarter circle α = sin(πt/2), σ = cos(πt/2), so that α² + σ² = 1 (Albergo and Vanden-Eijnden 2023).
type Cosine struct{}

func (Cosine) Alpha(t *Node) *Node  { return quarterSin(t) }
func (Cosine) DAlpha(t *Node) *Node { return MulScalar(quarterCos(t), math.Pi/2) }
func (Cosine) Sigma(t *Node) *Node  { return quarterCos(t) }
func (Cosine) DSigma(t *Node) *Node { return MulScalar(quarterSin(t), -math.Pi/2) }

// Ratio is (π/2) cot(πt/2).
func (Cosine) Ratio(t *Node) *Node {
	t = inner(t)
	return MulScalar(Div(quarterCos(t), quarterSin(t)), math.Pi/2)
}

// DriftVariance is (π/2) cot(πt/2) too: σ² r − σσ̇ = (π/2) cot(πt/2) (cos² + sin²).
func (c Cosine) DriftVariance(t *Node) *Node { return c.Ratio(t) }

func quarterSin(t *Node) *Node { return Sin(MulScalar(t, math.Pi/2)) }

// quarterCos is cos(πt/2) as a sine of 1 − t, which is exactly 0 at t = 1 and keeps its digits close to it.
func quarterCos(t *Node) *Node { return quarterSin(OneMinus(t)) }

// VP is the variance-preserving path of the diffusion with a noise rate β that falls linearly from BetaMax at t = 0 to
// BetaMin at t = 1 (Song et al. 2021, with time reversed): α = exp ℓ, σ² = 1 − α², ℓ = −¼(1 − t)²(BetaMax − BetaMin) −
// ½(1 − t)BetaMin. At t = 0 a little data is left: α = 0.0066 for the usual 0.1 and 20.
type VP struct{ BetaMin, BetaMax float64 }

// sigmaFloor keeps VP's σ away from 0 at t = 1, where σ̇ = −α²β/(2σ) has no limit.
const sigmaFloor = 1e-6

func (v VP) Alpha(t *Node) *Node  { return Exp(v.logAlpha(t)) }
func (v VP) DAlpha(t *Node) *Node { return Mul(v.Alpha(t), v.Ratio(t)) }

// Sigma is √(1 − α²), at least 1e-6.
func (v VP) Sigma(t *Node) *Node {
	// 1 − e²ˡ = −tanh(l)(1 + e²ˡ) keeps its digits close to t = 1, where α is near 1.
	l := v.logAlpha(t)
	variance := Neg(Mul(Tanh(l), OnePlus(Exp(MulScalar(l, 2)))))
	return Sqrt(MaxScalar(variance, sigmaFloor*sigmaFloor))
}

func (v VP) DSigma(t *Node) *Node {
	return Neg(Div(Mul(Exp(MulScalar(v.logAlpha(t), 2)), v.Ratio(t)), v.Sigma(t)))
}

// Ratio is ℓ̇ = β/2.
func (v VP) Ratio(t *Node) *Node {
	return AddScalar(MulScalar(OneMinus(t), (v.BetaMax-v.BetaMin)/2), v.BetaMin/2)
}

// DriftVariance is β/2 too: (β/2)(σ² + α²).
func (v VP) DriftVariance(t *Node) *Node { return v.Ratio(t) }

func (v VP) logAlpha(t *Node) *Node {
	s := OneMinus(t)
	return Sub(MulScalar(Square(s), -(v.BetaMax-v.BetaMin)/4), MulScalar(s, v.BetaMin/2))
}

// Diffusion is the coefficient D(t) of dx = (v + D s) dt + √(2D) dW, which has the marginals of the flow dx = v dt for every
// D ≥ 0 (Ma et al. 2024, SiT).
type Diffusion struct {
	Form string  `yaml:"form"` // one of DiffusionForms
	Norm float64 `yaml:"norm"` // factor, positive
}

// DiffusionForms are the names that Diffusion.Form knows: constant 1, sbdm w = rσ² − σσ̇ (that of score-based diffusion
// models), sigma σ, linear 1 − t, decreasing (1 − t)², increasing_decreasing 4t(1 − t).
func DiffusionForms() []string {
	return []string{"constant", "sbdm", "sigma", "linear", "decreasing", "increasing_decreasing"}
}

// Validate reports every fault of the section with its key.
func (d Diffusion) Validate() error {
	var errs []error
	if !slices.Contains(DiffusionForms(), d.Form) {
		errs = append(errs, fmt.Errorf("form: %q, want one of %s", d.Form, strings.Join(DiffusionForms(), ", ")))
	}
	if !positive(d.Norm) {
		errs = append(errs, fmt.Errorf("norm: %g, want a positive number", d.Norm))
	}
	return errors.Join(errs...)
}

// At is D(t), of t's shape. It is finite on [0, 1], but of the size 1/[Edge] at t = 0 with form sbdm on the linear and cosine
// paths: begin later there. With a path from [TorchEBM], sbdm is w/(σ + 1e-8).
func (d Diffusion) At(i Interpolant, t *Node) *Node {
	return MulScalar(d.shape(i, t), d.Norm)
}

func (d Diffusion) shape(i Interpolant, t *Node) *Node {
	switch d.Form {
	case "constant":
		return OnesLike(t)
	case "sbdm":
		if g, ok := i.(guarded); ok {
			return g.sbdm(t)
		}
		return i.DriftVariance(inner(t))
	case "sigma":
		return i.Sigma(t)
	case "linear":
		return OneMinus(t)
	case "decreasing":
		return Square(OneMinus(t))
	case "increasing_decreasing":
		return MulScalar(Mul(t, OneMinus(t)), 4)
	}
	panic(fmt.Errorf("interpolants: %w", d.Validate()))
}

// VelocityToScore is the score s = (v − r x)/w of a velocity v [batch, ...] at x and t [batch] (or a scalar).
func VelocityToScore(i Interpolant, x, v, t *Node) *Node {
	if g, ok := i.(guarded); ok {
		return g.velocityToScore(x, v, t)
	}
	t = inner(t)
	return Div(Sub(v, Mul(over(i.Ratio(t), x), x)), over(i.DriftVariance(t), x))
}

// ScoreToVelocity is the velocity v = r x + w s of the probability flow for a score s.
func ScoreToVelocity(i Interpolant, x, s, t *Node) *Node {
	if _, ok := i.(guarded); !ok {
		t = inner(t)
	}
	return Add(Mul(over(i.Ratio(t), x), x), Mul(over(i.DriftVariance(t), x), s))
}

// VelocityToNoise is the noise e = (r x − v)/(rσ − σ̇) of a velocity v.
func VelocityToNoise(i Interpolant, x, v, t *Node) *Node {
	if g, ok := i.(guarded); ok {
		return g.velocityToNoise(x, v, t)
	}
	t = inner(t)
	return Div(Sub(Mul(over(i.Ratio(t), x), x), v), over(noiseRate(i, t), x))
}

// NoiseToVelocity is the velocity v = r x − (rσ − σ̇) e for a noise e.
func NoiseToVelocity(i Interpolant, x, e, t *Node) *Node {
	if g, ok := i.(guarded); ok {
		return ScoreToVelocity(i, x, g.noiseToScore(e, t), t)
	}
	t = inner(t)
	return Sub(Mul(over(i.Ratio(t), x), x), Mul(over(noiseRate(i, t), x), e))
}

// NoiseToScore is the score s = −e/σ for a noise e.
func NoiseToScore(i Interpolant, e, t *Node) *Node {
	if g, ok := i.(guarded); ok {
		return g.noiseToScore(e, t)
	}
	return Neg(Div(e, over(i.Sigma(inner(t)), e)))
}

// noiseRate is w/σ as rσ − σ̇: the sum of two numbers of one sign where α rises and σ falls, so no digit is lost where w
// and σ vanish together.
func noiseRate(i Interpolant, t *Node) *Node { return Sub(Mul(i.Ratio(t), i.Sigma(t)), i.DSigma(t)) }

// tiny and floor are the smallest divisors of TorchEBM 0.8.9.
const (
	tiny  = 1e-8
	floor = 1e-12
)

// TorchEBM is the path i with the divisions of TorchEBM 0.8.9: conversions at t itself instead of a distance [Edge] from
// the ends, with α, tan(πt/2), α̇ and t kept at 1e-8 or more where they divide, variances at 1e-12, −σ + 1e-8 instead of
// −σ, and w/(σ + 1e-8) as the diffusion sbdm. Values differ from those of i by rounding in the middle and without bound at
// the ends. Use it to reproduce results of TorchEBM: pass the returned path to all functions of this package instead of i.
func TorchEBM(i Interpolant) Interpolant {
	if _, ok := i.(guarded); ok {
		return i
	}
	return guarded{i}
}

type guarded struct{ Interpolant }

func (p guarded) Ratio(t *Node) *Node {
	switch path := p.Interpolant.(type) {
	case Linear:
		return Reciprocal(MaxScalar(t, tiny))
	case Cosine:
		angle := MulScalar(t, math.Pi/2)
		return MulScalar(Reciprocal(MaxScalar(Div(Sin(angle), Cos(angle)), tiny)), math.Pi/2)
	case VP:
		return path.Ratio(t)
	}
	return Div(p.DAlpha(t), MaxScalar(p.Alpha(t), tiny))
}

func (p guarded) DriftVariance(t *Node) *Node {
	if path, ok := p.Interpolant.(VP); ok {
		return path.DriftVariance(t)
	}
	return Sub(Mul(p.Ratio(t), Square(p.Sigma(t))), Mul(p.Sigma(t), p.DSigma(t)))
}

func (p guarded) velocityToScore(x, v, t *Node) *Node {
	sigma := p.Sigma(t)
	rho := Div(MaxScalar(p.Alpha(t), tiny), p.DAlpha(t))
	variance := MaxScalar(Sub(Square(sigma), Mul(Mul(rho, p.DSigma(t)), sigma)), floor)
	return Div(Sub(Mul(over(rho, x), v), x), over(variance, x))
}

func (p guarded) velocityToNoise(x, v, t *Node) *Node {
	slope := p.DAlpha(t)
	slope = Where(LessThan(Abs(slope), Scalar(t.Graph(), t.DType(), tiny)), MulScalar(OnesLike(t), tiny), slope)
	rho := Div(p.Alpha(t), slope)
	divisor := Sub(p.Sigma(t), Mul(rho, p.DSigma(t)))
	minDivisor := MulScalar(Where(LessThan(divisor, ZerosLike(divisor)), Neg(OnesLike(t)), OnesLike(t)), floor)
	divisor = Where(LessThan(Abs(divisor), Abs(minDivisor)), minDivisor, divisor)
	return Div(Sub(x, Mul(over(rho, x), v)), over(divisor, x))
}

func (p guarded) noiseToScore(e, t *Node) *Node {
	return Div(e, over(AddScalar(Neg(p.Sigma(t)), tiny), e))
}

func (p guarded) sbdm(t *Node) *Node {
	return Div(p.DriftVariance(t), AddScalar(p.Sigma(t), tiny))
}
