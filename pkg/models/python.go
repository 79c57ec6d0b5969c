package models

import (
	stdcontext "context"
	"errors"
	"fmt"
	"slices"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/fixed"
	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// python is the common part of energies and fields from a file, see [FromPython].
type python struct {
	model  *imported.Model
	dim    int
	roles  []imported.Role
	state  []int // shape of one state; for categories including the one-hot axis
	params []Param

	context []int // shape of one context, if the model takes one
}

// PythonEnergy is an energy that was written in Python.
type PythonEnergy struct{ python }

// pythonNoisy is a [NoiseConditional] that was written in Python.
type pythonNoisy struct{ python }

// pythonField is a field that was written in Python.
type pythonField struct {
	python
	classes int
}

// FromPython makes an energy or a field from a model's file, see [imported.ReadONNX]. States have dim numbers, which the model gets in its
// own shape, for example [batch, 28, 28]; classes is the number of labels of a field. The weights start at the values in the file, for any
// seed.
//
// An energy gives one number for each state, [batch] or [batch, 1]; with a noise level [batch] as its second input it is a
// [NoiseConditional]. A field gives a value of the state's shape, from x and perhaps a time t [batch] and a label y [batch].
// The model is built once here, so that errors in the file are found early.
func FromPython(m *imported.Model, dim, classes int) (Network, error) {
	roles, err := m.Roles()
	if err != nil {
		return nil, err
	}
	p, err := newPython(m, dim, roles)
	if err != nil {
		return nil, err
	}
	results, err := p.resultsOfRow(classes)
	if err != nil {
		return nil, err
	}
	if results == 1 && (dim > 1 || len(roles) == 1) {
		if slices.Equal(roles, []imported.Role{imported.State, imported.Time}) {
			return &pythonNoisy{p}, nil
		}
		if len(roles) > 1 {
			return nil, errors.New("an energy of more than the state: want a function of x alone or of x and a noise level, or a field, which gives as many numbers as a state has; for an energy of x and its class, use data.context: labels")
		}
		return &PythonEnergy{p}, nil
	}
	return &pythonField{p, classes}, nil
}

// newPython takes the shape of a state and the parameters from a file.
func newPython(m *imported.Model, dim int, roles []imported.Role) (p python, err error) {
	p = python{model: m, dim: dim, roles: roles, params: paramsOfFile(m)}
	p.state, err = stateShape(m.StateShape(), dim, m.Categories())
	return p, err
}

// paramsOfFile returns parameters that start at their values in the file.
func paramsOfFile(m *imported.Model) (params []Param) {
	for _, w := range m.Params() {
		params = append(params, Param{Name: w.Name, Shape: w.Shape, Init: func([]int, *Stream) []float64 { return w.First() }})
	}
	return params
}

// resultsOfRow builds the model for two batch sizes, and returns how many numbers it gives for a state: 1 or dim.
func (p *python) resultsOfRow(classes int) (_ int, err error) {
	m, dim := p.model, p.dim
	var out []int
	for _, batch := range []int{2, 3} {
		if out, err = p.probe(batch, classes); err != nil {
			if n := m.Batch(); n > 0 {
				err = fmt.Errorf("%w; it was exported for batches of %d alone: use torch.onnx.export(…, dynamic_shapes=[{0: \"batch\"}])", err, n)
			}
			return 0, err
		}
		switch {
		case len(out) > 0 && out[0] == batch && numbers(out) == batch: // one number a state
		case len(out) > 0 && out[0] == batch && numbers(out) == batch*dim:
		default:
			err := fmt.Errorf("it gives %v for %d states of %v, want one number a state, [batch], of an energy, or as many as a state has, of a field", out, batch, p.state)
			if n := m.Batch(); n > 0 {
				err = fmt.Errorf("%w; it was exported for batches of %d alone", err, n)
			}
			return 0, err
		}
	}
	return numbers(out[1:]), nil
}

func numbers(dims []int) int { return Param{Shape: dims}.Size() }

// stateShape returns the shape in the file for states of dim numbers. A size that the file does not fix is computed from the others.
//
// States of categories have more numbers than the file says: one for each value of a site.
func stateShape(shape []int, dim int, categories bool) ([]int, error) {
	if sites := numbers(shape); categories && sites > 0 && dim%sites == 0 && dim > sites {
		return append(shape, dim/sites), nil
	} else if categories {
		return nil, fmt.Errorf("it takes whole numbers, categories of %v sites, the data have %d numbers a state: use data.states: categorical", shape, dim)
	}
	known, open := 1, -1
	for i, d := range shape {
		if d < 0 && open < 0 {
			open = i
		} else {
			known *= d
		}
	}
	if open >= 0 && known > 0 && dim%known == 0 {
		shape[open] = dim / known
		known = dim
	}
	if known != dim || known < 1 {
		return nil, fmt.Errorf("it takes states of %v, the data have %d numbers each: want the same", shape, dim)
	}
	return shape, nil
}

// probe builds the model in a graph that is never run, and returns the dimensions of its result.
func (p *python) probe(batch, classes int) (dims []int, err error) {
	b, err := backend.Open(stdcontext.Background(), backend.Config{Kind: backend.Go, Threads: 1}, backend.Options{})
	if err != nil {
		return nil, err
	}
	g := NewGraph(b, "probe")
	defer fixed.Collect(g).Close()
	defer func() {
		if r := recover(); r != nil {
			err = imported.Recovered(r)
		}
		g.Finalize()
		err = errors.Join(err, b.Close())
	}()
	x := Zeros(g, shapes.Make(dtypes.Float32, batch, p.dim))
	weights := make([]*Node, len(p.params))
	for i, w := range p.params {
		weights[i] = Parameter(g, fmt.Sprint(i), shapes.Make(dtypes.Float32, w.Shape...))
	}
	t, y := Zeros(g, shapes.Make(dtypes.Float32, batch)), Zeros(g, shapes.Make(dtypes.Int32, batch))
	context := Zeros(g, shapes.Make(dtypes.Float32, batch, numbers(p.context)))
	return slices.Clone(p.model.Build(p.arguments(x, t, y, context, classes), weights).Shape().Dimensions), nil
}

func (p *python) build(x, t, y *Node, classes int, weights []*Node) *Node {
	return p.model.Build(p.arguments(x, t, y, nil, classes), weights)
}

// arguments returns those of the states, times, labels and contexts that the file takes, in its order and shapes.
func (p *python) arguments(x, t, y, context *Node, classes int) []imported.Argument {
	in := make([]imported.Argument, len(p.roles))
	for i, role := range p.roles {
		switch role {
		case imported.State:
			in[i].Node = Reshape(x, append([]int{x.Shape().Dimensions[0]}, p.state...)...)
		case imported.Time:
			in[i].Node = t
		case imported.Label:
			in[i] = imported.Argument{Node: y, Labels: classes + 1}
		case imported.Context:
			in[i].Node = Reshape(context, append([]int{context.Shape().Dimensions[0]}, p.context...)...)
		}
	}
	return in
}

// columnsInBlocks is the size of factorised matrices above which a program contains only one gradient of the energy. XLA needs seconds to
// compile each gradient, and additional calls cost little in comparison.
const columnsInBlocks = 16

// FactorsMatrices reports whether a network factorises such large matrices, so that its gradients should not be unrolled into one program.
func FactorsMatrices(n Network) bool {
	e, ok := n.(*PythonEnergy)
	return ok && e.model.Columns() > columnsInBlocks
}

// WrittenInFloat32 reports whether a network was exported in float32, to which its constants are then rounded, whatever type it is computed in.
func WrittenInFloat32(n Network) bool {
	e, ok := n.(*PythonEnergy)
	return ok && !e.model.Float64()
}

// SingleMatrices reports whether a network factorises matrices in float32, which fails if they are nearly singular.
func SingleMatrices(n Network) bool {
	e, ok := n.(*PythonEnergy)
	return ok && e.model.SingleMatrices()
}

// Dim is the number of coordinates of a state.
func (p *python) Dim() int { return p.dim }

// Params lists the parameters under their names in Python.
func (p *python) Params() []Param { return slices.Clone(p.params) }

// Notes tells what was changed or assumed when the file was read, one line each.
func (p *python) Notes() []string { return p.model.Notes() }

// Fixed returns the arrays of the file that are not trained: buffers and frozen parameters. A state dict of PyTorch has them too.
func (p *python) Fixed() []imported.Param { return p.model.Fixed() }

// Energy builds E(x), [batch].
func (e *PythonEnergy) Energy(x *Node, weights []*Node) *Node {
	analytic{e.model.Format, e.dim}.check(x)
	checkWeights(e.model.Format, e.params, weights)
	return Reshape(e.build(x, nil, nil, 0, weights), x.Shape().Dimensions[0])
}

func (e *pythonNoisy) AtNoise(x, sigma *Node, weights []*Node) (energy, kappa *Node) {
	analytic{e.model.Format, e.dim}.check(x)
	checkWeights(e.model.Format, e.params, weights)
	return Reshape(e.build(x, sigma, nil, 0, weights), x.Shape().Dimensions[0]), nil
}

// Classes is the number of labels that the field knows.
func (f *pythonField) Classes() int { return f.classes }

// Field builds f(x, t, y), [batch, dim].
func (f *pythonField) Field(x, t, y *Node, weights []*Node) *Node {
	analytic{f.model.Format, f.dim}.check(x)
	checkWeights(f.model.Format, f.params, weights)
	batch := x.Shape().Dimensions[0]
	if t == nil {
		t = Zeros(x.Graph(), shapes.Make(x.DType(), batch))
	}
	if y == nil {
		y = BroadcastToDims(Const(x.Graph(), int32(f.classes)), batch)
	}
	return Reshape(f.build(x, t, y, f.classes, weights), batch, f.dim)
}
