package imported

import (
	"fmt"
	"slices"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/fixed"
)

// RolesWithContext is [Model.Roles] for a conditional model: its inputs are a state, for a field perhaps a time, and last a context. An
// energy may instead take a label, for contexts that are classes.
func (m *Model) RolesWithContext() ([]Role, error) {
	n := len(m.inputs)
	if n < 2 || n > 3 {
		return nil, fmt.Errorf("its inputs are %s, and the data have a context: want a state y and a context x, or for a field y, a time t and x", inputNames(m.inputs))
	}
	if n == 2 && m.inputs[0].kind == float && m.inputs[1].kind == integer {
		return []Role{State, Label}, nil
	}
	if i := slices.IndexFunc(m.inputs, func(in input) bool { return in.kind != float }); i >= 0 {
		return nil, fmt.Errorf("its input %s holds %s, want floating-point ones with a context: convert them inside the model", m.inputs[i].name, m.inputs[i].kind)
	}
	if n == 2 {
		return []Role{State, Context}, nil
	}
	return []Role{State, Time, Context}, nil
}

// ContextShape is [Model.StateShape] for the context of a conditional model.
func (m *Model) ContextShape() []int {
	if len(m.inputs) == 0 || len(m.inputs[len(m.inputs)-1].dims) == 0 {
		return nil
	}
	return slices.Clone(m.inputs[len(m.inputs)-1].dims[1:])
}

// Encoded is a conditional model in a graph, with everything that depends only on its contexts and weights already built.
type Encoded struct {
	model    *Model
	weights  []*Node
	contexts int
	steps    []encodedStep // every operation of the model, in the order in which it was built

	division *division // nil unless a program gets the features of a frozen encoder as an input
	features *Node     // that input, [contexts, width]
}

// encodedStep has the results of an operation that depend on the context and on no other argument; nil for its other results.
type encodedStep struct {
	operation string
	results   []*Node
}

// Encode builds the part of a conditional model that depends only on the context, such as an encoder of images. in has the arguments of
// [Model.Build] with one row for each context, the contexts last; the values of the others do not matter. In Kelvin's own programs, an
// encoder with large fixed arrays and no trained ones is not built at all: its results are an input.
func (m *Model) Encode(in []Argument, weights []*Node) *Encoded {
	e := &Encoded{model: m, weights: weights, contexts: in[0].Node.Shape().Dimensions[0]}
	if contexts := in[len(in)-1].Node; fixed.IsOffered(contexts) && in[0].Node.DType() == dtypes.Float32 && !m.Float64() {
		if e.division = m.findDivision(in); e.division != nil {
			e.features = e.division.encoder.In(contexts)
		}
	}
	e.build(in, func(n *Node) *Node { return n }, func(operation string, out []value, of dependence) {
		step := encodedStep{operation, make([]*Node, len(out))}
		for i, v := range out {
			if of.contextAlone(v) {
				step.results[i] = v.node
			}
		}
		e.steps = append(e.steps, step)
	})
	return e
}

// Build is [Model.Build] for a whole number of states for each context. tile repeats an array with a row for each context for the rows of the
// states, and the contexts among the arguments must be repeated in that way.
//
// A file has one batch size for all inputs, so the whole model is built for all states. But each result that depends only on the context is
// replaced by the repeated result of [Model.Encode], and compilers drop the operations that are no longer needed.
func (e *Encoded) Build(in []Argument, tile func(*Node) *Node) *Node {
	rows, steps := in[0].Node.Shape().Dimensions[0], e.steps
	return e.build(in, tile, func(operation string, out []value, of dependence) {
		if len(steps) == 0 || steps[0].operation != operation || len(steps[0].results) != len(out) {
			steps = nil // the model takes another branch for this batch size
			return
		}
		for i, once := range steps[0].results {
			if once != nil && of.contextAlone(out[i]) && repeats(out[i].node, rows, once, e.contexts) {
				out[i].node = tile(once)
				of[out[i].node] = onContext
			}
		}
		steps = steps[1:]
	})
}

// build builds the head if there is one, and else the whole model.
func (e *Encoded) build(in []Argument, tile func(*Node) *Node, observe observer) *Node {
	if e.division != nil {
		if result := e.tryHead(in, tile(e.features), observe); result != nil {
			return result
		}
	}
	return e.model.build(in, e.weights, observe, nil)
}

// tryHead returns nil if the model takes another branch for this batch size. The whole model then reports any other error again.
func (e *Encoded) tryHead(in []Argument, features *Node, observe observer) *Node {
	defer func() { _ = recover() }()
	return e.model.build(in, e.weights, observe, e.division.makeHead(features))
}

// repeats reports whether two results of an operation differ only in their first axis, which has the rows of each one's batch.
func repeats(all *Node, rows int, once *Node, contexts int) bool {
	a, b := all.Shape().Dimensions, once.Shape().Dimensions
	return len(a) > 0 && len(b) > 0 && a[0] == rows && b[0] == contexts && slices.Equal(a[1:], b[1:])
}

// An observer is called after each operation, and may replace its results.
type observer func(operation string, out []value, of dependence)

// dependence says for nodes of a graph on which arguments of a model they depend, as a set of the flags below.
type dependence map[*Node]uint8

const (
	onContext uint8 = 1 << iota
	onOthers
)

// newDependence marks the inputs of a model, so that no search goes beyond them. The last argument is the context.
func newDependence(in []Argument, weights []*Node) dependence {
	d := dependence{}
	for _, w := range weights {
		d[w] = 0
	}
	d[in[len(in)-1].Node] = onContext
	for _, a := range in[:len(in)-1] {
		d[a.Node] = onOthers
	}
	return d
}

func (d dependence) flags(n *Node) uint8 {
	flags, known := d[n]
	if !known {
		for _, in := range n.Inputs() {
			flags |= d.flags(in)
		}
		d[n] = flags
	}
	return flags
}

// contextAlone reports whether a value is a plain array of floating-point numbers that depends on the context, and on no other argument.
func (d dependence) contextAlone(v value) bool {
	return v.node != nil && v.kind == float && v.order == nil && d.flags(v.node) == onContext
}
