package samplers

import (
	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// siteKernel is a kernel of discrete states. It uses no normal numbers.
type siteKernel interface {
	Kernel
	// siteUniforms is how many uniform numbers a row needs for a step in addition to Noise.U: Noise.Sites.
	siteUniforms() int
}

// discreteMALA is the discrete Metropolis-adjusted Langevin algorithm (Zhang, Liu and Liu 2022): every site may change in the same
// step, in the direction of the gradient, and less often for a small step size ε; then a Metropolis test.
type discreteMALA struct {
	Space states.Space
	// Unadjusted takes every proposal (DULA). Its stationary distribution is biased.
	Unadjusted bool
}

// NeedsUniform is true except for unadjusted steps.
func (k discreteMALA) NeedsUniform() bool { return !k.Unadjusted }

// Gradients is 1: the gradient at the current state is known.
func (discreteMALA) Gradients() int { return 1 }

func (k discreteMALA) siteUniforms() int { return k.Space.Sites }

// proposal returns the distribution of the next state: logits ½∇log π(x) − (1 − x)/ε, which for bits are those of the value 1.
func (k discreteMALA) proposal(p Point, eps *Node) models.SiteDistribution {
	column := ExpandAxes(eps, -1)
	stay := AddScalar(p.X, -1)
	if k.Space.Binary() {
		stay = AddScalar(p.X, -0.5)
	}
	return models.SiteDistribution{Space: k.Space, Logits: Add(MulScalar(p.Grad, 0.5), Div(stay, column))}
}

// Step moves every row once.
func (k discreteMALA) Step(t Target, p Point, eps *Node, n Noise) (Point, Info) {
	distribution := k.proposal(p, eps)
	y := distribution.Draw(n.Sites)
	q := t.At(y)
	if k.Unadjusted {
		return q, Info{NonFinite: oneWhere(LogicalNot(IsFinite(q.LogP)))}
	}
	back := k.proposal(q, eps).LogProb(p.X)
	logRatio := Add(Sub(q.LogP, p.LogP), Sub(back, distribution.LogProb(y)))
	return t.Metropolis(p, q, logRatio, n.U)
}

// gibbsWithGradients is Gibbs with gradients (Grathwohl et al. 2021): one site changes in each step, chosen by what the gradient predicts for
// each change. For comparisons; [discreteMALA] moves many sites with the same gradient.
type gibbsWithGradients struct{ Space states.Space }

// NeedsUniform is true.
func (gibbsWithGradients) NeedsUniform() bool { return true }

// Gradients is 1.
func (gibbsWithGradients) Gradients() int { return 1 }

func (k gibbsWithGradients) siteUniforms() int { return k.Space.Dim() }

// changes returns the logarithms of the weights of all changes of one site, [rows, dim]: ½ of the predicted change of log π.
func (k gibbsWithGradients) changes(p Point) *Node {
	if k.Space.Binary() {
		return Mul(MulScalar(p.Grad, 0.5), OneMinus(MulScalar(p.X, 2)))
	}
	sites := func(x *Node) *Node { return Reshape(x, x.Shape().Dimensions[0], k.Space.Sites, k.Space.Values) }
	now := ReduceAndKeep(Mul(sites(p.Grad), sites(p.X)), ReduceSum, -1)
	gain := Reshape(Sub(sites(p.Grad), now), p.X.Shape().Dimensions...)
	return Add(MulScalar(gain, 0.5), others(k.Space, p.X))
}

// others returns 0 for the values to which a site can change, and a very low number for its current value and for values that do not exist.
func others(s states.Space, x *Node) *Node {
	row := make([]float64, s.Dim())
	for i := range row {
		if i%s.Values >= s.ValuesOf(i/s.Values) {
			row[i] = impossible
		}
	}
	return Add(MulScalar(x, impossible), ExpandAxes(ConstAs(x, row), 0))
}

// impossible is the logarithm of a weight that is never drawn.
const impossible = -1e9

// Step moves every row once.
func (k gibbsWithGradients) Step(t Target, p Point, _ *Node, n Noise) (Point, Info) {
	forward := k.changes(p)
	// The largest of the logarithms with Gumbel noise is a draw with these weights.
	pick := OneHot(ArgMax(Sub(forward, Log(Neg(Log(n.Sites)))), -1, dtypes.Int32), k.Space.Dim(), p.X.DType())
	y := apply(k.Space, p.X, pick)
	q := t.At(y)
	// The reverse change sets the same site to its old value.
	backward := k.changes(q)
	undo := pick
	if !k.Space.Binary() {
		undo = Mul(Sub(p.X, y), p.X)
	}
	of := func(changes, pick *Node) *Node { return ReduceSum(Mul(LogSoftmax(changes, -1), pick), -1) }
	logRatio := Add(Sub(q.LogP, p.LogP), Sub(of(backward, undo), of(forward, pick)))
	return t.Metropolis(p, q, logRatio, n.U)
}

// apply changes x where pick [rows, dim] is 1, which has a single 1 per row: it flips this bit, or sets the site to this category.
func apply(s states.Space, x, pick *Node) *Node {
	if s.Binary() {
		return Add(x, Mul(pick, OneMinus(MulScalar(x, 2))))
	}
	rows := x.Shape().Dimensions[0]
	changed := ReduceAndKeep(Reshape(pick, rows, s.Sites, s.Values), ReduceSum, -1)
	kept := Mul(Reshape(x, rows, s.Sites, s.Values), OneMinus(changed))
	return Add(Reshape(kept, rows, s.Dim()), pick)
}

// metropolisKernel picks a site and another value for it in each step, both uniformly (Metropolis et al. 1953). It needs no gradient and works
// for every energy, but is slow: tests compare the other kernels with it.
type metropolisKernel struct{ Space states.Space }

// NeedsUniform is true.
func (metropolisKernel) NeedsUniform() bool { return true }

// Gradients is 1, for the size of its graph; it needs only energies.
func (metropolisKernel) Gradients() int { return 1 }

func (metropolisKernel) siteUniforms() int { return 2 }

// Step moves every row once.
func (k metropolisKernel) Step(t Target, p Point, _ *Node, n Noise) (Point, Info) {
	rows, sites := p.X.Shape().Dimensions[0], k.Space.Sites
	number := MinScalar(Floor(MulScalar(Slice(n.Sites, AxisRange(), AxisElem(0)), float64(sites))), float64(sites-1))
	site := OneHot(ConvertDType(Reshape(number, rows), dtypes.Int32), sites, p.X.DType()) // [rows, sites]
	pick := site
	if !k.Space.Binary() {
		// One uniform number is enough for all sites, since only one of them changes.
		u := BroadcastToDims(Slice(n.Sites, AxisRange(), AxisRange(1, 2)), rows, sites)
		value := models.SiteDistribution{Space: k.Space, Logits: others(k.Space, p.X)}.Draw(u)
		pick = Reshape(Mul(Reshape(value, rows, sites, k.Space.Values), ExpandAxes(site, -1)), rows, k.Space.Dim())
	}
	q := t.At(apply(k.Space, p.X, pick))
	return t.Metropolis(p, q, Sub(q.LogP, p.LogP), n.U)
}

// gibbsKernel draws every site again given the others, for energies that support this, see [models.Conditional]. A step is a sweep over
// all sites; it has no step size.
type gibbsKernel struct {
	Uniforms int // the number for each row and sweep
	// Sweep makes a sweep for the energy with its weights and the reference.
	Sweep func(x, beta, u *Node) (y, logRatio *Node)
}

// NeedsUniform is true.
func (gibbsKernel) NeedsUniform() bool { return true }

// Gradients is 1, for the size of its graph; it needs only energies.
func (gibbsKernel) Gradients() int { return 1 }

func (k gibbsKernel) siteUniforms() int { return k.Uniforms }

// Step moves every row once.
func (k gibbsKernel) Step(t Target, p Point, _ *Node, n Noise) (Point, Info) {
	y, logRatio := k.Sweep(p.X, t.Beta, n.Sites)
	if logRatio == nil {
		logRatio = ZerosLike(p.LogP)
	}
	q := t.At(y)
	return t.Metropolis(p, q, logRatio, n.U)
}

func newDMALA(c Config, _ *Node) Kernel  { return discreteMALA{Unadjusted: !*c.Test} }
func newGWG(Config, *Node) Kernel        { return gibbsWithGradients{} }
func newMetropolis(Config, *Node) Kernel { return metropolisKernel{} }

func newGibbs(Config, *Node) Kernel { return gibbsKernel{} }
