// Package terms adds terms that were written in Python to a loss.
//
// A term is an exported function that gives one number. Its parameters are those of the model, matched by name: in StableHLO under the same
// names, and in ONNX after "model.", since PyTorch exports a module that contains the model. Its inputs are matched by name too:
//
//	x          the rows of a step as the network gets them, [batch, …]; always the first input
//	labels     their classes, [batch]
//	negatives  the model's samples in that step, in the shape of x
//	context    the contexts of the rows, and of their negatives, as a conditional network gets them
//	source     as many random rows of loss.source, in the shape of x
//	normal_N   new standard normal numbers at every step, [batch, N]
//	uniform_N  the same, uniform in (0, 1)
package terms

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/fixed"
	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// The names of a term's inputs.
const (
	inputRows      = "x"
	inputLabels    = "labels"
	inputNegatives = "negatives"
	inputContext   = "context"
	inputSource    = "source"
)

// randomInput matches the name of an input with random numbers.
var randomInput = lazyregexp.New(`^(normal|uniform)_([1-9][0-9]{0,8})$`)

// modulePrefix is what the names of a model's parameters begin with in a term from PyTorch.
const modulePrefix = "model."

// Term is a function that was read for a network.
type Term struct {
	graph   *imported.Model
	inputs  []string
	state   []int // shape of one row of x; for categories with the one-hot axis
	weights []int // for each parameter of graph, its index among those of the network
	classes int

	givesRows bool // it is a [Generator]
}

// Fixed has the arrays of a network that are not trained: buffers and frozen parameters.
type Fixed []imported.Param

// FixedOf returns those of a network from a file; nil for other networks.
func FixedOf(network models.Network) Fixed {
	if n, ok := network.(interface{ Fixed() []imported.Param }); ok {
		return n.Fixed()
	}
	return nil
}

// Read reads the file of a term for a network. Labels are below classes, which is 0 without labels, and a context has
// contextDim numbers, 0 without contexts. The term is built once for a batch of the given size, so that errors in the file are
// found before a training starts.
func Read(content []byte, network models.Network, fixed Fixed, classes, contextDim, batch int) (*Term, error) {
	t, err := bound(content, network, fixed, classes, contextDim)
	if err != nil {
		return nil, err
	}
	return t, t.probe(network, contextDim, batch)
}

// bound is [Read] without the trial.
func bound(content []byte, network models.Network, fixed Fixed, classes, contextDim int) (*Term, error) {
	m, prefix, err := parse(content, network, fixed)
	if err != nil {
		return nil, err
	}
	t := &Term{graph: m, inputs: m.Inputs(), classes: classes}
	if err := t.checkInputs(network.Dim()); err != nil {
		return nil, err
	}
	if contextDim == 0 && slices.Contains(t.inputs, inputContext) {
		return nil, errors.New("it takes a context, and the data have none: give data.context, or context= in Python")
	}
	return t, t.bind(network.Params(), fixed, prefix)
}

// TakesNegatives reports whether the negatives are an input of the file of a term for a network. The error is one of [Read].
func TakesNegatives(content []byte, network models.Network) (bool, error) {
	m, _, err := parse(content, network, FixedOf(network))
	return err == nil && slices.Contains(m.Inputs(), inputNegatives), err
}

// readsLabels reports whether the labels are an input of the term.
func (t *Term) readsLabels() bool { return slices.Contains(t.inputs, inputLabels) }

// ReadsNegatives reports whether the negatives are an input of the term.
func (t *Term) ReadsNegatives() bool { return slices.Contains(t.inputs, inputNegatives) }

// ReadsSource reports whether rows of loss.source are an input of the term.
func (t *Term) ReadsSource() bool { return slices.Contains(t.inputs, inputSource) }

// Draws returns the random arrays of the term for a batch, in the order of its inputs and under their names.
func (t *Term) Draws(batch int) (draws []losses.Draw) {
	for _, name := range t.inputs {
		if !randomInput.MatchString(name) {
			continue
		}
		kind, number, _ := strings.Cut(name, "_")
		width, _ := strconv.Atoi(number) // it has at most nine digits
		draws = append(draws, losses.Draw{Name: name, Uniform: kind == "uniform", Dims: []int{batch, width}})
	}
	return draws
}

// parse reads either format, and returns what the file puts before the names of the network's parameters.
func parse(content []byte, network models.Network, fixed Fixed) (m *imported.Model, prefix string, err error) {
	if !bytes.HasPrefix(content, []byte("module ")) && !bytes.HasPrefix(content, []byte("#loc")) {
		m, err = imported.ReadONNX(content)
		return m, modulePrefix, err
	}
	var arrays []imported.Array
	for _, p := range network.Params() { // their values are inputs of a step
		arrays = append(arrays, imported.Array{Name: p.Name, Shape: p.Shape})
	}
	for _, p := range fixed {
		arrays = append(arrays, imported.Array{Name: p.Name, Shape: p.Shape, Data: p.First()})
	}
	if m, err = imported.ReadStableHLO(content, arrays); err != nil {
		return nil, "", fmt.Errorf("want a function of the same params as the model: %w", err)
	}
	return m, "", nil
}

// checkInputs checks the names of the inputs, and finds the shape in which the term takes states of dim numbers.
func (t *Term) checkInputs(dim int) error {
	unknown := func(name string) bool {
		return name != inputLabels && name != inputNegatives && name != inputContext && name != inputSource && !randomInput.MatchString(name)
	}
	if len(t.inputs) == 0 || t.inputs[0] != inputRows || slices.ContainsFunc(t.inputs[1:], unknown) {
		return fmt.Errorf("its inputs are [%s], want x, and after it any of labels, negatives, context, source, normal_N and uniform_N", strings.Join(t.inputs, ", "))
	}
	t.state = t.graph.StateShape()
	size := models.Param{Shape: t.state}.Size()
	switch {
	case t.graph.Categories() && size > 0 && dim > size && dim%size == 0:
		t.state = append(t.state, dim/size)
	case t.graph.Categories() || size != dim:
		return fmt.Errorf("it takes states of %v, the data have %d numbers each: export it with the same example as the model", t.state, dim)
	}
	return nil
}

// bind finds the term's parameters among those of the network. Those that the network has frozen become constants.
func (t *Term) bind(trained []models.Param, fixed Fixed, prefix string) error {
	var frozen []string
	for _, p := range t.graph.Params() {
		at := slices.IndexFunc(trained, func(q models.Param) bool { return prefix+q.Name == p.Name })
		switch {
		case at >= 0 && slices.Equal(trained[at].Shape, p.Shape):
			t.weights = append(t.weights, at)
		case at >= 0:
			return fmt.Errorf("parameter %s has the shape %v, and %v in the model: export both from the same model", p.Name, p.Shape, trained[at].Shape)
		case slices.ContainsFunc(fixed, func(q imported.Param) bool { return prefix+q.Name == p.Name }):
			frozen = append(frozen, p.Name)
		default:
			return fmt.Errorf("parameter %s is not one of the model, whose names follow %q here: export both from the same model, with kelvin.export_term", p.Name, prefix)
		}
	}
	if len(t.weights) == 0 {
		return errors.New("it depends on no trained parameter of the model, and so has no gradient: compute it from the model that it gets")
	}
	return t.graph.Freeze(frozen)
}

// probe builds the term in a graph that is never run.
func (t *Term) probe(network models.Network, contextDim, batch int) (err error) {
	b, err := backend.Open(context.Background(), backend.Config{Kind: backend.Go, Threads: 1}, backend.Options{})
	if err != nil {
		return err
	}
	g := graph.NewGraph(b, "probe")
	defer fixed.Collect(g).Close()
	defer func() {
		if r := recover(); r != nil {
			err = imported.Recovered(r)
		}
		g.Finalize()
		err = errors.Join(err, b.Close())
	}()
	x := graph.Parameter(g, inputRows, shapes.Make(dtypes.Float32, batch, network.Dim()))
	labels := graph.Parameter(g, inputLabels, shapes.Make(dtypes.Int32, batch))
	theta := graph.Parameter(g, "theta", shapes.Make(dtypes.Float32, models.NumParams(network)))
	contexts := graph.Parameter(g, inputContext, shapes.Make(dtypes.Float32, batch, max(1, contextDim)))
	in := losses.Batch{X: x, Labels: labels, Negatives: x, Source: x, Contexts: contexts}
	for _, d := range t.Draws(batch) {
		in.Draws = append(in.Draws, graph.Parameter(g, d.Name, shapes.Make(dtypes.Float32, d.Dims...)))
	}
	t.Build(in, models.Unpack(network, theta))
	return nil
}

// Build builds the term, a scalar, or the rows of a generator, from the weights of the network and a batch whose Draws are those of [Term.Draws]. Inputs that it does
// not read may be nil. Like graph functions, it panics on errors.
func (t *Term) Build(batch losses.Batch, weights []*graph.Node) *graph.Node {
	states := func(rows *graph.Node) imported.Argument {
		dims := append([]int{rows.Shape().Dimensions[0]}, t.state...)
		return imported.Argument{Node: graph.Reshape(graph.StopGradient(rows), dims...)}
	}
	in := make([]imported.Argument, len(t.inputs))
	for i, name := range t.inputs {
		switch name {
		case inputRows:
			in[i] = states(batch.X)
		case inputLabels:
			in[i] = imported.Argument{Node: batch.Labels, Labels: t.classes}
		case inputNegatives:
			in[i] = states(batch.Negatives)
		case inputSource:
			in[i] = states(batch.Source)
		case inputContext:
			in[i].Node = batch.Contexts
		default:
			in[i].Node, batch.Draws = batch.Draws[0], batch.Draws[1:]
		}
	}
	own := make([]*graph.Node, len(t.weights))
	for i, at := range t.weights {
		own[i] = weights[at]
	}
	value := t.graph.Build(in, own)
	if want := batch.X.Shape().Dimensions; t.givesRows {
		if got := value.Shape(); got.Size() != want[0]*want[1] || got.Rank() == 0 || got.Dimensions[0] != want[0] {
			panic(fmt.Errorf("it gives %v numbers, want %v: a row for each row of its input", got.Dimensions, want))
		}
		return graph.Reshape(value, want...)
	}
	if value.Shape().Size() != 1 {
		panic(fmt.Errorf("it gives %v numbers, want one: take the mean over the rows", value.Shape().Dimensions))
	}
	return graph.Reshape(value)
}
