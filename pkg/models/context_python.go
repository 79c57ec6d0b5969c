package models

import (
	"errors"
	"fmt"
	"slices"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
)

// contextPython is the common part of conditional energies and fields from a file.
type contextPython struct {
	python
	contextDim int
}

type contextPythonEnergy struct{ contextPython }

type contextPythonField struct{ contextPython }

// contextFromPython is [FromPython] for a model whose last input is a context of contextDim numbers. It returns a [ContextEnergy] for a function
// of the state and the context with one result for each row, and a [ContextField] for one with a result of the state's size, which may also
// take a time. classes is 0 unless the contexts are one-hot classes, which a model may also take as whole numbers.
func contextFromPython(m *imported.Model, dim, contextDim, classes int) (Network, error) {
	roles, err := m.RolesWithContext()
	if err != nil {
		return nil, err
	}
	p := contextPython{contextDim: contextDim}
	if p.python, err = newPython(m, dim, roles); err != nil {
		return nil, err
	}
	labelled := slices.Contains(roles, imported.Label)
	if labelled && classes == 0 {
		return nil, fmt.Errorf("its input %s holds whole numbers, want floating-point ones with a context: convert them inside the model, or use data.context: labels for a class", m.Inputs()[1])
	}
	if p.context, err = stateShape(m.ContextShape(), contextDim, false); err != nil && !labelled {
		return nil, fmt.Errorf("it takes contexts of %v, those of the data have %d numbers each: want the same", m.ContextShape(), contextDim)
	}
	results, err := p.resultsOfRow(contextDim - 1) // there is no null label
	switch {
	case err != nil:
		return nil, err
	case results == 1 && !slices.Contains(roles, imported.Time):
		return &contextPythonEnergy{p}, nil
	case results != dim:
		return nil, errors.New("an energy of a state, a noise level and a context: want a function of the state and the context alone, or a field")
	}
	return &contextPythonField{p}, nil
}

// ContextDim is the number of values in a context.
func (p *contextPython) ContextDim() int { return p.contextDim }

// given returns the result of the file for states y [k·B, dim] and times t [k·B], nil for 0, at the contexts x [B, contextDim].
func (p *contextPython) given(x *Node, weights []*Node) func(y, t *Node) *Node {
	checkWeights(p.model.Format, p.params, weights)
	contexts := x.Shape().Dimensions[0]
	zeros := func(dims ...int) *Node { return Zeros(x.Graph(), shapes.Make(x.DType(), dims...)) }
	labels := func(x *Node) *Node {
		if !slices.Contains(p.roles, imported.Label) {
			return nil
		}
		return ConvertDType(ReduceSum(Mul(x, Iota(x.Graph(), x.Shape(), 1)), 1), dtypes.Int32)
	}
	encoded := p.model.Encode(p.arguments(zeros(contexts, p.dim), zeros(contexts), labels(x), x, p.contextDim-1), weights)
	return func(y, t *Node) *Node {
		analytic{p.model.Format, p.dim}.check(y)
		if t == nil {
			t = zeros(y.Shape().Dimensions[0])
		}
		tiled := Tile(x, y)
		return encoded.Build(p.arguments(y, t, labels(tiled), tiled, p.contextDim-1), func(h *Node) *Node { return Tile(h, y) })
	}
}

// Given implements [ContextEnergy].
func (e *contextPythonEnergy) Given(x *Node, weights []*Node) Fn {
	at := e.given(x, weights)
	return func(y *Node) *Node { return Reshape(at(y, nil), y.Shape().Dimensions[0]) }
}

// FieldGiven implements [ContextField].
func (f *contextPythonField) FieldGiven(x *Node, weights []*Node) FieldFn {
	at := f.given(x, weights)
	return func(y, t, _ *Node) *Node { return Reshape(at(y, t), y.Shape().Dimensions...) }
}
