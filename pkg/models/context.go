package models

import (
	"errors"
	"fmt"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
)

// ContextEnergy is a conditional energy E(y | x) of a state y and a context x: p(y | x) ∝ exp(−E(y | x)). Implement it to train your own on
// data with a context.
type ContextEnergy interface {
	Network
	// ContextDim is the number of values in a context. Images are contexts too, flat like states.
	ContextDim() int
	// Given builds what depends only on the contexts x [B, ContextDim] and the weights, and returns the energy of states y [k·B, dim] for
	// any k. Row i of y has context i mod B, see [Tile]. All rungs and chain steps of a program share one call of Given.
	Given(x *Node, weights []*Node) Fn
}

// ContextField is a vector field that depends on a context, as [ContextEnergy] is an energy. It has no labels.
type ContextField interface {
	Network
	// ContextDim is the number of values in a context.
	ContextDim() int
	// FieldGiven is [ContextEnergy.Given] for a field. The labels of its result are always nil, and the times may be.
	FieldGiven(x *Node, weights []*Node) FieldFn
}

// ContextDim returns the number of values in a context of the network; 0 if it takes none.
func ContextDim(n Network) int {
	if c, ok := n.(interface{ ContextDim() int }); ok {
		return c.ContextDim()
	}
	return 0
}

// Tile repeats h [B, …], which has a row for each context, for the states y [k·B, …].
func Tile(h, y *Node) *Node {
	contexts, rows := h.Shape().Dimensions[0], y.Shape().Dimensions[0]
	if rows%contexts != 0 {
		panic(fmt.Errorf("models: %d states for %d contexts, want the same number of states for each context", rows, contexts))
	}
	if rows == contexts {
		return h
	}
	return Concatenate(slices.Repeat([]*Node{h}, rows/contexts), 0)
}

// Contextual returns a [ContextEnergy] as an [Energy], or a [ContextField] as a [Field], that takes the contexts [B, ContextDim] as a further
// weight after its parameters. Losses and samplers use it like any other. Other networks are returned as they are.
func Contextual(n Network) Network {
	switch n := n.(type) {
	case contextualEnergy, contextualField:
		return n
	case ContextEnergy:
		return contextualEnergy{n}
	case ContextField:
		return contextualField{n}
	}
	return n
}

// splitContexts separates the weights of a [Contextual] network into its parameters and the contexts.
func splitContexts(n Network, weights []*Node) (params []*Node, x *Node) {
	last := len(n.Params())
	if len(weights) != last+1 {
		panic(errors.New("models: the model is conditional, and no contexts are given: want one for each state"))
	}
	if x = weights[last]; x.Rank() != 2 || x.Shape().Dimensions[1] != ContextDim(n) {
		panic(fmt.Errorf("models: contexts %s, want [batch, %d]", x.Shape(), ContextDim(n)))
	}
	return weights[:last:last], x
}

type contextualEnergy struct{ ContextEnergy }

func (e contextualEnergy) Energy(y *Node, weights []*Node) *Node { return e.Prepare(weights)(y) }

func (e contextualEnergy) Prepare(weights []*Node) Fn {
	params, x := splitContexts(e, weights)
	return e.Given(x, params)
}

// Notes passes on those of a network from a file.
func (e contextualEnergy) Notes() []string { return notesOf(e.ContextEnergy) }

type contextualField struct{ ContextField }

func (contextualField) Classes() int { return 0 }

func (f contextualField) Field(y, t, _ *Node, weights []*Node) *Node {
	params, x := splitContexts(f, weights)
	return f.FieldGiven(x, params)(y, t, nil)
}

// Notes passes on those of a network from a file.
func (f contextualField) Notes() []string { return notesOf(f.ContextField) }

func notesOf(n Network) []string {
	if m, ok := n.(interface{ Notes() []string }); ok {
		return m.Notes()
	}
	return nil
}
