package models

import (
	"fmt"
	"slices"
	"strings"

	. "github.com/gomlx/gomlx/core/graph"
)

// Network is the common part of all models with parameters, both [Energy] and [Field].
type Network interface {
	// Dim is the number of coordinates of a state. Images are states too, [batch, channels·height·width] row by row.
	Dim() int
	// Params lists the parameters in the order of the flat parameter vector.
	Params() []Param
}

// Field is a network that maps a state, a time and a label to a vector of the state's size: a velocity, a score, a noise, or the gradient
// of an energy. Implement it to train your own field.
type Field interface {
	Network
	// Classes is the number of labels that the field knows, 0 for none. Labels are 0 to Classes−1; the label Classes is the
	// null label, "no label".
	Classes() int
	// Field builds f(x, t, y): x [batch, dim], t [batch] in [0, 1] of x's type, y [batch] int32; the result is [batch, dim].
	// nil for t is time 0, nil for y the null label. It must depend only on its arguments.
	Field(x, t, y *Node, weights []*Node) *Node
}

// CheckField returns an error if the output of a network does not have the size of a state, as for a [DiT] with different numbers of input
// and output channels. It can then not be a velocity, a score or a gradient.
func CheckField(n Network) error {
	if f, ok := n.(interface{ OutDim() int }); ok && f.OutDim() != n.Dim() {
		return fmt.Errorf("models: the network gives %d numbers for a state of %d, want as many: a field has a number for each coordinate", f.OutDim(), n.Dim())
	}
	return nil
}

// FieldFn builds a field: x [batch, dim], t [batch] or nil, y [batch] int32 or nil → [batch, dim].
type FieldFn = func(x, t, y *Node) *Node

// FieldAt returns the field for given weights.
func FieldAt(f Field, weights []*Node) FieldFn {
	return func(x, t, y *Node) *Node { return f.Field(x, t, y, weights) }
}

// Hidden is a field that gives access to the activations of its last hidden layer, [batch, width], for losses that use them.
type Hidden interface {
	Hidden(x, t, y *Node, weights []*Node) *Node
}

// FieldMLP is the simplest [Field]: a perceptron with the input [x, t] and an output for each coordinate. It has no labels. Parameters are
// named as those of an [MLP].
type FieldMLP struct{ net *MLP }

// NewFieldMLP makes the field of a state of dim numbers.
func NewFieldMLP(dim int, config MLPConfig) (*FieldMLP, error) {
	net, err := newPerceptron("field_mlp", dim, dim+1, dim, config)
	if err != nil {
		return nil, err
	}
	return &FieldMLP{net}, nil
}

// Dim is the number of coordinates of a state.
func (m *FieldMLP) Dim() int { return m.net.Dim() }

// Classes is 0.
func (m *FieldMLP) Classes() int { return 0 }

// Params lists the weights and biases, layer by layer.
func (m *FieldMLP) Params() []Param { return m.net.Params() }

// Field builds f(x, t).
func (m *FieldMLP) Field(x, t, y *Node, weights []*Node) *Node {
	out, _ := m.forward(x, t, y, weights)
	return out
}

// Hidden builds the activations of the last hidden layer, [batch, width].
func (m *FieldMLP) Hidden(x, t, y *Node, weights []*Node) *Node {
	_, hidden := m.forward(x, t, y, weights)
	return hidden
}

func (m *FieldMLP) forward(x, t, y *Node, weights []*Node) (out, hidden *Node) {
	if y != nil {
		panic(fmt.Errorf("models: field_mlp: labels for a field that knows none, want none"))
	}
	analytic{"field_mlp", m.Dim()}.check(x)
	weights = m.net.ready(weights)
	if t == nil {
		t = ConstAs(x, []float64{0}) // one row for the whole batch
	}
	return perceptron(x, Reshape(t, -1, 1), weights, m.net.activation)
}

// FieldEnergies lists the ways to compute an energy from a field f at time 0 and without a label: dot (or its synonym mean) is E = x·f(x),
// l2 is E = −½|f(x)|².
func FieldEnergies() []string { return []string{"dot", "mean", "l2"} }

// EqMEnergy is the energy of a field, as equilibrium matching trains it (Wang and Du 2025): its gradient is that of the formula, computed
// by differentiating through the field. See [FieldEnergies].
type EqMEnergy struct {
	field Field
	kind  string
}

// NewEqMEnergy makes the energy of a field.
func NewEqMEnergy(field Field, kind string) (*EqMEnergy, error) {
	if !slices.Contains(FieldEnergies(), kind) {
		return nil, fmt.Errorf("energy: %q, want one of %s", kind, strings.Join(FieldEnergies(), ", "))
	}
	if err := CheckField(field); err != nil {
		return nil, err
	}
	return &EqMEnergy{field, kind}, nil
}

// Dim is the number of coordinates of a state.
func (e *EqMEnergy) Dim() int { return e.field.Dim() }

// Params lists the parameters of the field. At f = 0 the energy −½|f|² has zero gradient for all weights and would never learn. So for l2,
// a last layer that starts at 0 gets Xavier's initial values instead.
func (e *EqMEnergy) Params() []Param {
	params := slices.Clone(e.field.Params())
	if e.kind != "l2" {
		return params
	}
	for i, p := range slices.Backward(params) {
		if len(p.Shape) == 2 { // [out, in], the last matrix
			params[i].Init = notZero(p.Init)
			break
		}
	}
	return params
}

// notZero returns a rule for initial weights [out, in] that uses Xavier's if the given rule gives zeros.
func notZero(rule Init) Init {
	return func(shape []int, stream *Stream) []float64 {
		values := rule(shape, stream)
		if slices.ContainsFunc(values, func(v float64) bool { return v != 0 }) {
			return values
		}
		return xavierInit(shape[1], shape[0])(shape, stream)
	}
}

// Field returns the field from which the energy is computed.
func (e *EqMEnergy) Field() Field { return e.field }

// Energy builds E(x), [batch].
func (e *EqMEnergy) Energy(x *Node, weights []*Node) *Node {
	return FieldEnergy(e.kind, x, e.field.Field(x, nil, nil, weights))
}

// FieldEnergy builds the energy [batch] of a kind of [FieldEnergies], of states x and a field's values f at them, both
// [batch, dim], for losses that already have the field.
func FieldEnergy(kind string, x, f *Node) *Node {
	switch kind {
	case "dot", "mean":
		return ReduceSum(Mul(x, f), -1)
	case "l2":
		return MulScalar(ReduceSum(Square(f), -1), -0.5)
	}
	panic(fmt.Errorf("models: energy of a field: %q, want one of %s", kind, strings.Join(FieldEnergies(), ", ")))
}

// GradientOnly marks an energy whose value is not the potential of its gradient. Kernels that only use the gradient work with it. Kernels
// with an accept test must refuse it, since they would compare wrong numbers.
type GradientOnly interface {
	Energy
	// GradientOnly describes what the value is instead.
	GradientOnly() string
}

// ImplicitEqM treats a field f as the gradient of an unknown energy: ∂E/∂x is f(x) at time 0 and without a label, with derivatives of any
// order. The value x·f(x) is only for display.
type ImplicitEqM struct{ field Field }

// NewImplicitEqM makes the gradient-only energy of a field.
func NewImplicitEqM(field Field) *ImplicitEqM { return &ImplicitEqM{field} }

// Dim is the number of coordinates of a state.
func (e *ImplicitEqM) Dim() int { return e.field.Dim() }

// Params lists the parameters of the field.
func (e *ImplicitEqM) Params() []Param { return e.field.Params() }

// GradientOnly implements [GradientOnly].
func (e *ImplicitEqM) GradientOnly() string { return "x·f(x) of a field f" }

// Energy builds the value x·f(x), [batch], with f(x) as its gradient and none in the weights.
func (e *ImplicitEqM) Energy(x *Node, weights []*Node) *Node {
	f := e.field.Field(x, nil, nil, weights)
	carrier := IdentityWithCustomGradient(x, func(_, v *Node) *Node { return Mul(v, f) })
	sum := ReduceSum(carrier, -1) // its gradient is f
	return Add(sum, StopGradient(Sub(FieldEnergy("dot", x, f), sum)))
}
