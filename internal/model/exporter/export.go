package exporter

import (
	"context"
	"errors"
	"fmt"
	"reflect"

	"github.com/gomlx/compute"
	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/compute/nodes"
	"github.com/kelvin-ebm/kelvin/internal/compute/onnxwriter"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Export returns the ONNX file of the function, with the first weights of a seed. It has compared the values of the two, and the gradients
// if GoMLX has them; where these disagree, differences decide. A function that builds only in float64 is exported so. The error is a clause
// that says why there is no file.
func (f *Callable) Export(ctx context.Context, seed uint64) ([]byte, error) {
	if err := checkMethods(f.Network); err != nil {
		return nil, err
	}
	content, err := f.writeAndCompare(ctx, seed)
	if err != nil && f.dtype != dtypes.Float64 && !f.builds(ctx, false) {
		if content, failed := f.InFloat64().writeAndCompare(ctx, seed); failed == nil {
			return content, nil
		}
	}
	return content, err
}

// checkMethods returns an error if the training would use methods of a network that a file cannot have.
func checkMethods(network models.Network) error {
	switch network.(type) {
	case interface{ Fixed() []imported.Param }:
		return errors.New("it was read from a file, which model.kind and model.path can name instead")
	case models.Discrete, models.Coupling, models.Fitted, models.GradientOnly:
		return errors.New("a file cannot have the methods of a models.Discrete, Coupling, Fitted or GradientOnly")
	}
	energy, isEnergy := network.(models.Energy)
	_, isField := network.(models.Field)
	_, takesNoise := network.(models.NoiseConditional)
	switch {
	case isEnergy && models.IsCoupled(energy):
		return errors.New("it is a models.Coupled")
	case isEnergy && (isField || takesNoise), isField && takesNoise:
		return errors.New("it has more than one of the methods Energy, Field and AtNoise")
	}
	return nil
}

func (f *Callable) writeAndCompare(ctx context.Context, seed uint64) (content []byte, err error) {
	err = onBackend(ctx, goBackend, func(b *backend.Backend) error {
		var g onnxwriter.Graph
		for i, batch := range onnxwriter.BatchSizes {
			g.Inputs, g.Results[i] = f.trace(b, batch)
		}
		weights := f.splitWeights(models.InitParams(f.Network, seed))
		for i, p := range f.Network.Params() {
			g.Weights = append(g.Weights, onnxwriter.Weight{Name: p.Name, Dims: p.Shape, Values: weights[i]})
		}
		if content, err = onnxwriter.Write(g); err != nil {
			return err
		}
		read, err := f.Import(content, nil)
		if err != nil {
			return err
		}
		return f.compareWithExport(b, read, weights)
	})
	if err != nil {
		return nil, err
	}
	return content, nil
}

var goBackend = backend.Config{Kind: backend.Go, Threads: 1}

// onBackend opens a backend for use, and returns a panic of the user's graph functions as an error.
func onBackend(ctx context.Context, cfg backend.Config, use func(*backend.Backend) error) (err error) {
	b, err := backend.Open(ctx, cfg, backend.Options{NoInstall: true})
	if err != nil {
		return err
	}
	defer func() {
		if r := recover(); r != nil {
			err = imported.Recovered(r)
		}
		err = errors.Join(err, b.Close())
	}()
	return use(b)
}

// recordingBackend keeps the values of constants, in the order of their nodes. GoMLX keeps only those of small ones.
type recordingBackend struct {
	compute.Backend
	constants []any
}

type recordingBuilder struct {
	nodes.Ops
	backend *recordingBackend
}

func (b *recordingBackend) Builder(name string) compute.Builder {
	inner := b.Backend.Builder(name)
	return nodes.AsBuilder(inner, recordingBuilder{nodes.OpsOf(inner), b})
}

func (b recordingBuilder) Constant(flat any, dims ...int) (compute.Value, error) {
	values := reflect.ValueOf(flat)
	b.backend.constants = append(b.backend.constants, reflect.AppendSlice(reflect.Zero(values.Type()), values).Interface())
	return b.Ops.Constant(flat, dims...)
}

// trace builds the function for a batch size. It panics like a graph function.
func (f *Callable) trace(b *backend.Backend, batch int) (inputs []*onnxwriter.Node, result *onnxwriter.Node) {
	inputs, results := converter{}.trace(b, f.arguments(batch, batch), func(arguments []*graph.Node) []*graph.Node {
		out, kappa := f.call(arguments)
		if kappa != nil {
			panic(errors.New("a file cannot have the kappa of AtNoise"))
		}
		return []*graph.Node{out}
	})
	return inputs[:len(f.inputs)], results[0]
}

// trace builds a graph, and converts its parameters and its results.
func (c converter) trace(b *backend.Backend, parameters []backend.Input, build func([]*graph.Node) []*graph.Node) (inputs, results []*onnxwriter.Node) {
	recorder := &recordingBackend{Backend: b}
	g := graph.NewGraph(recorder, "export")
	defer g.Finalize()
	c.nodes = map[*graph.Node]*onnxwriter.Node{}
	var arguments []*graph.Node
	for i, argument := range parameters {
		n := graph.Parameter(g, fmt.Sprint(i), argument.Shape)
		c.convert(n).Name = argument.Name
		arguments = append(arguments, n)
		inputs = append(inputs, c.nodes[n])
	}
	outputs := build(arguments)
	constants := recorder.constants
	for _, n := range g.Nodes() {
		if n.Type() == graph.NodeTypeConstant {
			c.convert(n).Values = constants[0]
			constants = constants[1:]
		}
	}
	for _, out := range outputs {
		results = append(results, c.convert(out))
	}
	return inputs, results
}

// converter has the writer's node for each node of GoMLX.
type converter struct {
	nodes      map[*graph.Node]*onnxwriter.Node
	valuesOnly bool // custom gradients do not matter
}

func (c converter) convert(n *graph.Node) *onnxwriter.Node {
	switch {
	case c.nodes[n] != nil:
		return c.nodes[n]
	case c.valuesOnly && findSuppliedValue(n) != nil:
		return c.convert(findSuppliedValue(n))
	case n.CustomGradient() != nil && !c.valuesOnly:
		return c.convert(skipCustomGradient(n))
	case n.NumOutputs() != 1:
		panic(fmt.Errorf("it has the operation %s", n.Type()))
	}
	out := &onnxwriter.Node{Op: n.Type().String(), DType: n.DType().String(), Dims: n.Shape().Dimensions, Attributes: nodes.Arguments(n), Detached: n.StopGradient()}
	for _, input := range n.Inputs() {
		out.Inputs = append(out.Inputs, c.convert(input))
	}
	c.nodes[n] = out
	return out
}

// skipCustomGradient returns a node whose ordinary derivative is the custom one of n. That exists for [models.Pass], and for the layers of
// package models, which use derivatives.Set only to supply what GoMLX lacks. It panics at any other custom gradient.
func skipCustomGradient(n *graph.Node) *graph.Node {
	cotangent := graph.Neg(n)
	if n.CustomGradient()(n, []*graph.Node{cotangent}, n.Shape())[0] != cotangent {
		panic(errors.New("it has a custom gradient"))
	}
	x := n.Inputs()[0]
	if stopped := findSuppliedValue(x); stopped != nil {
		return stopped.Inputs()[0]
	}
	return x
}
