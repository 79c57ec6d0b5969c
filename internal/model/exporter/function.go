// Package exporter turns a network that was written in Go into an ONNX file, and compares networks by what they compute.
//
//	f, err := exporter.NewFunction(network, false)
//	content, err := f.Export(ctx, seed)
//	same, err := f.Import(content, nil) // its network has derivatives of every order
package exporter

import (
	"errors"
	"fmt"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// The names of the inputs in a file. Their prefix keeps them apart from the names of parameters.
const (
	inputStates   = "input.x"
	inputTimes    = "input.t"
	inputNoise    = "input.sigma"
	inputLabels   = "input.y"
	inputContexts = "input.context"
)

// Callable is any kind of network as a function of its inputs and weights.
type Callable struct {
	Network models.Network
	IsField bool
	Classes int // of the labels that it takes; 0 for none

	inputs []string
	dtype  dtypes.DType // of its floating-point inputs and weights
	// build returns the result, and the kappa of a [models.NoiseConditional].
	build func(in map[string]*graph.Node, weights []*graph.Node) (result, kappa *graph.Node)
}

// NewCallable checks the parameters of a network and finds its inputs. A field gets labels only if labelled is set.
func NewCallable(network models.Network, labelled bool) (*Callable, error) {
	for _, p := range network.Params() {
		if p.Init == nil {
			return nil, fmt.Errorf("the parameter %q of %T has no Init, want a function that draws its first values", p.Name, network)
		}
	}
	f := &Callable{Network: network, inputs: []string{inputStates}, dtype: dtypes.Float32}
	type node = *graph.Node
	switch n := network.(type) {
	case models.ContextEnergy:
		f.inputs = append(f.inputs, inputContexts)
		f.build = func(in map[string]node, weights []node) (_, _ node) {
			return n.Given(in[inputContexts], weights)(in[inputStates]), nil
		}
	case models.ContextField:
		f.IsField = true
		f.inputs = append(f.inputs, inputTimes, inputContexts)
		f.build = func(in map[string]node, weights []node) (_, _ node) {
			return n.FieldGiven(in[inputContexts], weights)(in[inputStates], in[inputTimes], nil), nil
		}
	case models.NoiseConditional:
		f.inputs = append(f.inputs, inputNoise)
		f.build = func(in map[string]node, weights []node) (_, _ node) {
			return n.AtNoise(in[inputStates], in[inputNoise], weights)
		}
	case models.Energy:
		f.build = func(in map[string]node, weights []node) (_, _ node) {
			return models.At(n, weights)(in[inputStates]), nil
		}
	case models.Field:
		f.IsField = true
		f.inputs = append(f.inputs, inputTimes)
		if labelled && n.Classes() > 0 {
			f.Classes = n.Classes()
			f.inputs = append(f.inputs, inputLabels)
		}
		f.build = func(in map[string]node, weights []node) (_, _ node) {
			return n.Field(in[inputStates], in[inputTimes], in[inputLabels], weights), nil
		}
	default:
		return nil, fmt.Errorf("%T is neither an energy nor a field, want a type such as models.Energy or models.Field", network)
	}
	return f, nil
}

// InFloat64 returns the function with inputs and weights in float64.
func (f Callable) InFloat64() *Callable {
	f.dtype = dtypes.Float64
	return &f
}

// arguments lists the inputs for some numbers of states and contexts, followed by the weights.
func (f *Callable) arguments(states, contexts int) (all []backend.Input) {
	for _, name := range f.inputs {
		shape := shapes.Make(f.dtype, states)
		switch name {
		case inputStates:
			shape = shapes.Make(f.dtype, states, f.Network.Dim())
		case inputContexts:
			shape = shapes.Make(f.dtype, contexts, models.ContextDim(f.Network))
		case inputLabels:
			shape = shapes.Make(dtypes.Int32, states)
		}
		all = append(all, backend.Input{Name: name, Shape: shape})
	}
	for _, p := range f.Network.Params() {
		all = append(all, backend.Input{Name: p.Name, Shape: shapes.Make(f.dtype, p.Shape...)})
	}
	return all
}

// splitWeights divides a vector with a number for each weight among the parameters, which share its memory.
func (f *Callable) splitWeights(vector []float64) (params [][]float64) {
	for _, p := range f.Network.Params() {
		params = append(params, vector[:p.Size()])
		vector = vector[p.Size():]
	}
	return params
}

// call builds the network on nodes in the order of [Callable.arguments].
func (f *Callable) call(arguments []*graph.Node) (result, kappa *graph.Node) {
	in := map[string]*graph.Node{}
	for i, name := range f.inputs {
		in[name] = arguments[i]
	}
	result, kappa = f.build(in, arguments[len(f.inputs):])
	if states := in[inputStates].Shape(); result.Rank() == 0 || result.Shape().Dimensions[0] != states.Dimensions[0] {
		panic(fmt.Errorf("it gives %s for states %s, want a result for each row", result.Shape(), states))
	}
	return result, kappa
}

// Section returns the keys that a model section needs for the function's file.
func (f *Callable) Section() models.Config {
	section := models.Config{Kind: "onnx", Path: "network.onnx", Energy: "own"}
	if f.IsField {
		section.Energy = "none"
	}
	return section
}

// Import reads the file of a function with the inputs of f. frozen names parameters that keep their values, as model.frozen does.
func (f *Callable) Import(content []byte, frozen []string) (*Callable, error) {
	network, err := f.readNetwork(content, frozen)
	if err != nil {
		return nil, err
	}
	read, err := NewCallable(network, f.Classes > 0)
	if err == nil && (read.IsField != f.IsField || len(read.inputs) != len(f.inputs)) {
		return nil, errors.New("the file is read as another kind of network")
	}
	return read, err
}

func (f *Callable) readNetwork(content []byte, frozen []string) (models.Network, error) {
	if contextDim := models.ContextDim(f.Network); contextDim > 0 {
		section := f.Section()
		section.Frozen = frozen
		return section.BuildFitted(func(string) ([]byte, error) { return content, nil }, f.Network.Dim(), 0, models.Fit{Context: contextDim})
	}
	file, err := imported.ReadONNX(content)
	if err != nil {
		return nil, err
	}
	if err := file.Freeze(frozen); err != nil {
		return nil, err
	}
	return models.FromPython(file, f.Network.Dim(), f.Classes)
}
