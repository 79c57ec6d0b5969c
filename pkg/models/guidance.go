package models

import (
	"fmt"
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Guidance sets the strength of labels. With c the model's output for the label and u the one without a label, the guided value is u + w(c − u).
type Guidance struct {
	Scale float64 // w: 0 gives u, 1 gives c, more exaggerates the label
	Null  int     // the null label
	// Coordinates, if not 0, limits guidance to the first coordinates of the output; the others are u. The first n
	// channels of an image [channels, height, width] are its first n·height·width coordinates.
	Coordinates int
}

// ClassifierFreeGuidance builds the guided field (Ho and Salimans 2021). Without labels it is f itself. It calls f once,
// on a batch of twice the size.
func ClassifierFreeGuidance(f FieldFn, g Guidance) FieldFn {
	return func(x, t, y *Node) *Node {
		if y == nil {
			return f(x, t, nil)
		}
		if g.Scale == 0 {
			return f(x, t, g.nullLike(y))
		}
		if t != nil {
			t = twice(t)
		}
		return g.mix(f(twice(x), t, Concatenate([]*Node{y, g.nullLike(y)}, 0)))
	}
}

// GuidedEnergy builds the guided energy E(x, y) → [batch], whose gradient is the guided score. It has no Coordinates, since an energy has
// one value.
func GuidedEnergy(energy func(x, y *Node) *Node, g Guidance) func(x, y *Node) *Node {
	g.Coordinates = 0
	f := ClassifierFreeGuidance(func(x, _, y *Node) *Node { return energy(x, y) }, g)
	return func(x, y *Node) *Node { return f(x, nil, y) }
}

// LabelClassifierFreeGuidance follows the rule of TorchEBM's first releases. For scales above 1 it is [ClassifierFreeGuidance]. For all
// others, including 0 and negative ones, it is f with the label and without guidance, so that a scale of 0 or ½ does not weaken the label.
func LabelClassifierFreeGuidance(f FieldFn, g Guidance) FieldFn {
	if g.Scale <= 1 {
		return f
	}
	return ClassifierFreeGuidance(f, g)
}

func (g Guidance) nullLike(y *Node) *Node {
	return Const(y.Graph(), slices.Repeat([]int32{int32(g.Null)}, y.Shape().Dimensions[0]))
}

// twice concatenates a batch with itself.
func twice(x *Node) *Node {
	dims := x.Shape().Dimensions
	return Reshape(BroadcastPrefix(x, 2), append([]int{2 * dims[0]}, dims[1:]...)...)
}

// mix combines the two halves of a batch, with and without label: w·c + (1 − w)·u, or u for coordinates without guidance.
func (g Guidance) mix(both *Node) *Node {
	dims := both.Shape().Dimensions
	both = Reshape(both, append([]int{2, dims[0] / 2}, dims[1:]...)...)
	if g.Coordinates == 0 || both.Rank() < 3 {
		shape := append([]int{2}, slices.Repeat([]int{1}, both.Rank()-1)...)
		return ReduceSum(Mul(both, Reshape(ConstAs(both, []float64{g.Scale, 1 - g.Scale}), shape...)), 0)
	}
	weights := make([]float64, 2*dims[1])
	for i := range dims[1] {
		w := 0.0
		if i < g.Coordinates {
			w = g.Scale
		}
		weights[i], weights[dims[1]+i] = w, 1-w
	}
	return ReduceSum(Mul(both, Reshape(ConstAs(both, weights), 2, 1, dims[1])), 0)
}

// Discrete is an energy of discrete states.
type Discrete interface {
	Energy
	// Space is the set of states; its Dim is that of the energy.
	Space() states.Space
}

// Conditional is an energy for which the distribution of some sites given the others is known, so that a sampler can draw them.
type Conditional interface {
	Discrete
	// Uniforms is how many uniform numbers a row needs for a sweep.
	Uniforms() int
	// Sweep draws every site again for the density exp((1−β)·logs·x − β·E(x)). x is [rows, dim], beta [rows], logs [1, dim] the Logs of the
	// reference's [Sites], nil for none, and u [rows, Uniforms] uniform in (0, 1). logRatio [rows] is the logarithm of the Metropolis ratio
	// for accepting the draw y; nil if it is always accepted.
	Sweep(x, beta, logs, u *Node, weights []*Node) (y, logRatio *Node)
}

// Fielded is an energy of discrete states with a field b on every number of a state, −b·x. [Sites] as a base then only add to b.
type Fielded interface {
	Discrete
	// Field is the index of b in Params.
	Field() int
}

// Bonded is an energy of discrete states without parameters, with a field on every number of a state and few pairs: up to a constant it is
// −Σ field·x − Σ weight·xₐx_b. A sweep that draws site after site then needs the neighbours alone.
type Bonded interface {
	Conditional
	Bonds() (fields []float64, bonds []Bond)
}

// Bond is a pair of numbers A and B of two different sites. A pair may come twice.
type Bond struct {
	A, B   int
	Weight float64
}

// Coupling is a model with parameters that couple coordinates with each other, or with hidden units. The penalties loss.l1 and loss.l2 only
// apply to these, since fields and biases set the frequencies of values.
type Coupling interface {
	Network
	// Couplings returns the names of these parameters.
	Couplings() []string
}

// AtTemperature is the energy E/τ, whose distribution exp(−E/τ) is that of E at temperature tau, a positive number. The
// parameters are those of e, and if e is a [Coupled], [GradientOnly] or [Preparer], so is the result.
func AtTemperature(e Energy, tau float64) Energy {
	if !(tau > 0) || math.IsInf(tau, 1) {
		panic(fmt.Errorf("models: temperature %g, want a positive number", tau))
	}
	return like(e, tempered{e, tau})
}

type tempered struct {
	e   Energy
	tau float64
}

func (t tempered) Dim() int        { return t.e.Dim() }
func (t tempered) Params() []Param { return t.e.Params() }
func (t tempered) Coupled() bool   { return IsCoupled(t.e) }

func (t tempered) Energy(x *Node, weights []*Node) *Node { return t.Prepare(weights)(x) }

func (t tempered) Prepare(weights []*Node) Fn {
	energy := At(t.e, weights)
	return func(x *Node) *Node { return DivScalar(energy(x), t.tau) }
}

// like returns outer, an energy that wraps inner, and makes it [GradientOnly] if inner is. This needs separate types, because having the
// method is what marks such an energy.
func like(inner Energy, outer wrapper) Energy {
	if g, ok := inner.(GradientOnly); ok {
		return gradientWrapper{outer, g.GradientOnly()}
	}
	return outer
}

// wrapper has the methods that a wrapped energy passes on.
type wrapper interface {
	Energy
	Preparer
	Coupled
}

type gradientWrapper struct {
	wrapper
	value string
}

func (g gradientWrapper) GradientOnly() string { return g.value }
