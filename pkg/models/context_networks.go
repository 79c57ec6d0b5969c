package models

import (
	"fmt"
	"slices"
	"strings"

	. "github.com/gomlx/gomlx/core/graph"
)

// CheckContext returns an error, which begins with its key, unless the section describes a model that can take a context.
func (c Config) CheckContext() error {
	switch {
	case !c.traits().Context:
		return fmt.Errorf("kind: %s takes no context, want one of %s", c.Kind, strings.Join(allKinds().Names(func(k Kind) bool { return k.Context }), ", "))
	case slices.Contains(FieldEnergies(), c.Energy):
		return fmt.Errorf("energy: %s with a context, want a network that is the energy itself, such as kind: mlp", c.Energy)
	case or(c.NumClasses, 0) > 0:
		return fmt.Errorf("num_classes: %d with a context, want none: make the class a part of the context", *c.NumClasses)
	}
	return nil
}

// contextMLP is an [MLP] on the state, its waves and the context, in this order. The context's part of the first layer is computed once.
type contextMLP struct {
	net        *MLP
	contextDim int
}

func newContextMLP(dim, contextDim int, config MLPConfig) (Network, error) {
	net, err := newMLP(dim, contextDim, config)
	if err != nil {
		return nil, err
	}
	return Contextual(contextMLP{net, contextDim}), nil
}

func (m contextMLP) Dim() int        { return m.net.Dim() }
func (m contextMLP) ContextDim() int { return m.contextDim }
func (m contextMLP) Params() []Param { return m.net.Params() }

func (m contextMLP) Given(x *Node, weights []*Node) Fn {
	sines, layers, squares := m.net.split(m.net.ready(weights))
	encoded, layers := encodeContext(x, layers)
	return func(y *Node) *Node { return m.net.energy(y, Tile(encoded, y), sines, layers, squares) }
}

// encodeContext applies the last columns of a perceptron's first weight to the contexts x [B, numbers]. It returns the result, [B, width], and
// the layers without these columns.
func encodeContext(x *Node, layers []*Node) (encoded *Node, rest []*Node) {
	inputs := layers[0].Shape().Dimensions[1]
	others := inputs - x.Shape().Dimensions[1]
	rest = slices.Clone(layers)
	rest[0] = columns(layers[0], 0, others)
	return times(x, columns(layers[0], others, inputs)), rest
}

// contextFieldMLP is a [FieldMLP] on the state, the time and the context, in this order.
type contextFieldMLP struct {
	net        *MLP
	contextDim int
}

func newContextFieldMLP(dim, contextDim int, config MLPConfig) (Field, error) {
	net, err := newPerceptron("field_mlp", dim, dim+1+contextDim, dim, config)
	if err != nil {
		return nil, err
	}
	return contextualField{contextFieldMLP{net, contextDim}}, nil
}

func (m contextFieldMLP) Dim() int        { return m.net.Dim() }
func (m contextFieldMLP) ContextDim() int { return m.contextDim }
func (m contextFieldMLP) Params() []Param { return m.net.Params() }

func (m contextFieldMLP) FieldGiven(x *Node, weights []*Node) FieldFn {
	encoded, layers := encodeContext(x, m.net.ready(weights))
	return func(y, t, _ *Node) *Node {
		analytic{"field_mlp", m.Dim()}.check(y)
		if t == nil {
			t = ConstAs(y, []float64{0}) // one row for the whole batch
		}
		out, _ := shiftedPerceptron(y, Reshape(t, -1, 1), Tile(encoded, y), layers, m.net.activation)
		return out
	}
}

// contextTimeMLP is a [TimeConditionedMLP] whose vector of the time is added to an embedding of the context, an MLP with one hidden layer.
type contextTimeMLP struct {
	net        *TimeConditionedMLP
	contextDim int
}

func newContextTimeMLP(dim, contextDim int, config TimeMLPConfig) (Field, error) {
	if config.CondDim == 0 {
		return nil, fmt.Errorf("cond_dim: 0 with a context of %d numbers, want at least 1", contextDim)
	}
	net, err := NewTimeConditionedMLP(dim, config)
	if err != nil {
		return nil, err
	}
	return contextualField{contextTimeMLP{net, contextDim}}, nil
}

func (m contextTimeMLP) Dim() int        { return m.net.Dim() }
func (m contextTimeMLP) ContextDim() int { return m.contextDim }

// Params lists those of the network, followed by context_embedder.net.0 and context_embedder.net.2.
func (m contextTimeMLP) Params() []Param {
	params, width := m.net.Params(), m.net.config.CondDim
	for _, l := range perceptronLayers(m.contextDim, []int{width}, width, torchLinear) {
		params = append(params, under("context_embedder", l)...)
	}
	return params
}

func (m contextTimeMLP) FieldGiven(x *Node, weights []*Node) FieldFn {
	own := len(m.net.Params())
	embedded, _ := perceptron(x, nil, weights[own:], silu)
	return func(y, t, _ *Node) *Node {
		return m.net.Apply(y, Add(Tile(embedded, y), m.net.condition(y, t, nil, weights[:own])), weights[:own])
	}
}
