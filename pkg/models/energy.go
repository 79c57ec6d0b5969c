// Package models has energies, both networks and analytic ones with known properties, and vector fields. An energy E maps states
// [batch, dim] to [batch]; low energy means likely, p(x) ∝ exp(−E(x)). A [Field] maps a state, a time and a label to [batch,
// dim]: [DiT], [TimeConditionedMLP] and [FieldMLP], which are built from exported parts.
//
// [Config] is the `model` section of an experiment and [Kinds] describes what it can name. The energy of a network,
// E = f_θ − log q with a Gaussian base q, at the first weights:
//
//	f, err := models.Config{Kind: "mlp", Hidden: []int{64, 64}}.Build(2)
//	if err != nil {
//		return err
//	}
//	q, err := models.FitGaussian(rows, 2, 2)
//	if err != nil {
//		return err
//	}
//	energy := models.WithBase(f, q)
//	theta := models.InitParams(energy, seed) // the flat parameter vector
//
// and in a graph, with x [batch, 2]:
//
//	weights := models.Unpack(energy, flat)
//	e, grad := models.EnergyAndGrad(models.At(energy, weights), x)
//
// All energies can be differentiated to third order, in x and in the weights, on every backend: the path from the states
// has no Slice, Pad or Expm1. Constructors' errors start with the faulty parameter.
package models

import (
	"fmt"

	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Energy is an energy function with or without parameters. Implement it to train your own energy, or see [FromGoMLX].
type Energy interface {
	Network
	// Energy builds E(x): x is [batch, dim], the result [batch]. weights are the parameters in the order and shapes of
	// Params. It must depend only on its arguments (no dropout, no batch statistics), otherwise samplers have no
	// stationary distribution. It may panic with a message, as GoMLX's graph functions do.
	Energy(x *Node, weights []*Node) *Node
}

// Param is one parameter tensor: its name in files (TorchEBM's name for the models that it has), its shape and its initial value.
type Param struct {
	Name  string
	Shape []int
	Init  Init
}

// Size is the number of elements.
func (p Param) Size() int {
	n := 1
	for _, d := range p.Shape {
		n *= d
	}
	return n
}

// Init draws the initial value of a parameter, row-major, from a counter-based stream, which gives the same bits on every machine.
type Init func(shape []int, stream *Stream) []float64

// Stream is the generator that an [Init] draws from.
type Stream rng.Stream

// Normals returns n standard normal numbers.
func (s *Stream) Normals(n int) []float64 { return (*rng.Stream)(s).Normals(n) }

// Normal returns a standard normal number.
func (s *Stream) Normal() float64 { return (*rng.Stream)(s).Normal() }

// Float64 returns a uniform number in [0, 1).
func (s *Stream) Float64() float64 { return (*rng.Stream)(s).Float64() }

// IntN returns a uniform integer in [0, n). It panics if n < 1.
func (s *Stream) IntN(n int) int { return (*rng.Stream)(s).IntN(n) }

// Uint64 returns 64 random bits.
func (s *Stream) Uint64() uint64 { return (*rng.Stream)(s).Uint64() }

// NumParams is the length of the flat parameter vector.
func NumParams(e Network) int {
	n := 0
	for _, p := range e.Params() {
		n += p.Size()
	}
	return n
}

// InitParams draws the flat parameter vector.
func InitParams(e Network, seed uint64) []float64 {
	var flat []float64
	for i, p := range e.Params() {
		values := p.Init(p.Shape, (*Stream)(rng.New(seed, rng.InitParams, uint64(i), 0)))
		if len(values) != p.Size() {
			panic(fmt.Sprintf("models: init of %s gave %d values, want %d", p.Name, len(values), p.Size()))
		}
		flat = append(flat, values...)
	}
	return flat
}

// Unpack splits a flat parameter vector [NumParams] into the parameters. Take gradients with respect to these pieces, not
// to flat, whose gradient would pad each piece to the whole length.
func Unpack(e Network, flat *Node) []*Node {
	var pieces []*Node
	at := 0
	for _, p := range e.Params() {
		pieces = append(pieces, Reshape(Slice(flat, AxisRange(at, at+p.Size())), p.Shape...))
		at += p.Size()
	}
	return pieces
}

// Fn builds an energy: x [batch, dim] → [batch].
type Fn = func(x *Node) *Node

// Preparer is an energy with computations that depend only on the weights, such as spectral normalisation. Prepare builds them once and
// returns the energy for these weights.
type Preparer interface {
	Prepare(weights []*Node) Fn
}

// At returns the energy for given weights. Call it once, and the result for every batch of states: all chain steps then share the
// computations of a [Preparer].
func At(e Energy, weights []*Node) Fn {
	if p, ok := e.(Preparer); ok {
		return p.Prepare(weights)
	}
	return func(x *Node) *Node { return e.Energy(x, weights) }
}

// EnergyAndGrad builds the energies [batch] and their gradients ∂E/∂x [batch, dim]. One reverse pass differentiates the
// sum over the batch, so an energy that couples rows gives the coupled gradient. Both results can be differentiated
// again, with respect to x and to weights. It is correct for any x, including the output of a StopGradient, for which
// GoMLX returns zeros.
func EnergyAndGrad(energy Fn, x *Node) (e, grad *Node) {
	return EnergyAndGradAt(energy, Pass(x))
}

// EnergyAndGradAt is [EnergyAndGrad] for an x that [Pass] made, for a caller that differentiates further at it.
func EnergyAndGradAt(energy Fn, x *Node) (e, grad *Node) {
	e = energy(x)
	if e.Rank() != 1 || x.Rank() < 1 || e.Shape().Dimensions[0] != x.Shape().Dimensions[0] {
		panic(fmt.Errorf("models: an energy of %s for states %s, want one number for each row, [batch]", e.Shape(), x.Shape()))
	}
	return e, autodiff.Gradient(ReduceAllSum(e), x)[0]
}

// Score builds the score s(x) = −∂E/∂x, [batch, dim].
func Score(energy Fn, x *Node) *Node {
	_, grad := EnergyAndGrad(energy, x)
	return Neg(grad)
}

// Pass returns x as a new node with respect to which a model can be differentiated. This works even if x is the output of a StopGradient,
// for which GoMLX returns zeros, and the derivative does not include the computation of x. A plain Identity has no gradient then;
// this node has one of any order.
func Pass(x *Node) *Node {
	return IdentityWithCustomGradient(x, func(_, v *Node) *Node { return v })
}

// coordinates selects columns of x [batch, dim] and returns them as rows, [len(columns), batch]. It is a Gather, which has
// gradients of every order and copies bits; a product with a 0/1 matrix would round on devices that multiply in TF32.
func coordinates(x *Node, columns ...int) *Node {
	index := make([][]int32, len(columns))
	for i, c := range columns {
		index[i] = []int32{int32(c)}
	}
	return Gather(Transpose(x, 0, 1), Const(x.Graph(), index))
}

// coordinate is one column of x [batch, dim], as [batch].
func coordinate(x *Node, column int) *Node {
	return Reshape(coordinates(x, column), x.Shape().Dimensions[0])
}

// constRow returns a vector as a constant row [1, n] with the type of x.
func constRow(x *Node, v []float64) *Node { return Reshape(ConstAs(x, v), 1, len(v)) }

// analytic is the common part of the energies without parameters.
type analytic struct {
	kind string
	dim  int
}

func (a analytic) Dim() int        { return a.dim }
func (a analytic) Params() []Param { return nil }

// check panics unless x is [batch, dim]; backend.Compile converts the panic to an error.
func (a analytic) check(x *Node) {
	if x.Rank() != 2 || x.Shape().Dimensions[1] != a.dim {
		panic(fmt.Errorf("models: %s: states %s, want [batch, %d]", a.kind, x.Shape(), a.dim))
	}
}
