// Package gomlxexport exports a network of GoMLX v0.28 as a file that Kelvin trains. It is a module of its own, since Kelvin uses GoMLX
// v0.26 and a program can have only one of the two.
//
//	content, err := gomlxexport.Export(backend, model.NewStore(), func(s *model.Scope, in []*graph.Node) *graph.Node {
//		h := activation.Swish(layers.DenseWithBias(s.In("hidden"), in[0], 64))
//		return layers.DenseWithBias(s.In("out"), h, 1)
//	}, shapes.Make(dtypes.Float32, 2))
package gomlxexport

import (
	"errors"
	"fmt"
	"math"
	"os"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/gomlx/compute"
	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"
	"github.com/gomlx/gomlx/ml/model"

	"github.com/kelvin-ebm/kelvin/internal/compute/onnxwriter"
)

// Export returns the ONNX file of a network, with the variables of store as its first weights. It initializes those that have no value;
// those that are not trainable stay frozen. The network runs twice on backend, which must be that of the store's values.
//
// inputs has the shape of one row of each input, without the batch. The first is the state. A noise level or a time is a floating-point
// scalar, a label an int32 scalar, and a context comes last. The result is [batch] or [batch, 1] for an energy, and like the states for a
// field.
//
// The error names what a file cannot hold, or says that the network couples the rows of a batch. While Export runs, the environment variable
// GOMLX_FUSION is false, which is the only way to make GoMLX build plain operations.
func Export(backend compute.Backend, store *model.Store, network func(s *model.Scope, inputs []*graph.Node) *graph.Node, inputs ...shapes.Shape) (content []byte, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("%v", r)
		}
		if err != nil {
			err = fmt.Errorf("gomlxexport: %w", err)
		}
	}()
	if backend == nil || store == nil || network == nil || len(inputs) == 0 {
		return nil, errors.New("want a backend, a store, a network and the shape of a state")
	}
	defer disableFusion()()
	var last *trace
	exec, err := model.NewExec(backend, store, func(s *model.Scope, in []*graph.Node) []*graph.Node {
		result := network(s, in)
		last = newTrace(store, in, result)
		// GoMLX keeps only the values of small constants, so all of them become results.
		return append([]*graph.Node{graph.ConvertDType(result, dtypes.Float64)}, last.constants...)
	})
	if err != nil {
		return nil, err
	}
	defer exec.Finalize()
	var g onnxwriter.Graph
	var results [2][]float64
	for i, batch := range onnxwriter.BatchSizes {
		out, err := exec.Exec(makeInputs(inputs, batch)...)
		if err != nil {
			return nil, err
		}
		for k, constant := range last.constants {
			last.nodes[constant].Values = copyValues(out[1+k])
		}
		g.Inputs = last.inputs
		g.Results[i] = last.result
		results[i] = copyValues(out[0]).([]float64)
	}
	if !haveEqualOddRows(results) {
		return nil, errors.New("the result of a row depends on the other rows of its batch: remove sums, means and normalisations over axis 0")
	}
	for _, v := range last.variables {
		g.Weights = append(g.Weights, onnxwriter.Weight{Name: nameOf(v), Dims: v.Shape().Dimensions, Values: copyValues(v.MustValue()), Frozen: !v.Trainable})
	}
	return onnxwriter.Write(g)
}

var fusionMu sync.Mutex

func disableFusion() (restore func()) {
	fusionMu.Lock()
	earlier, wasSet := os.LookupEnv(graph.FusionEnv)
	os.Setenv(graph.FusionEnv, "false")
	return func() {
		defer fusionMu.Unlock()
		if wasSet {
			os.Setenv(graph.FusionEnv, earlier)
		} else {
			os.Unsetenv(graph.FusionEnv)
		}
	}
}

// makeInputs returns numbers between 0 and 1, and the label 0. Only the odd rows are the same for every batch size.
func makeInputs(rows []shapes.Shape, batch int) (inputs []any) {
	for _, row := range rows {
		input := tensors.FromShape(shapes.Make(row.DType, append([]int{batch}, row.Dimensions...)...))
		input.MustMutableFlatData(func(flat any) {
			for i, v := range reflect.ValueOf(flat).Seq2() {
				phase := float64(1 + i.Int()*i.Int())
				if int(i.Int())/row.Size()%2 == 0 {
					phase *= float64(batch)
				}
				if v.CanFloat() {
					v.SetFloat(math.Abs(math.Sin(phase)))
				}
			}
		})
		inputs = append(inputs, input)
	}
	return inputs
}

// haveEqualOddRows compares the results for the two batches of makeInputs.
func haveEqualOddRows(results [2][]float64) bool {
	const roundingTolerance = 1e-4
	magnitude := max(slices.Max(results[0]), -slices.Min(results[0]))
	width := len(results[0]) / onnxwriter.BatchSizes[0]
	for i, v := range results[0] {
		if i/width%2 == 1 && math.Abs(v-results[1][i]) > roundingTolerance*magnitude {
			return false
		}
	}
	return true
}

func copyValues(t *tensors.Tensor) (values any) {
	t.MustConstFlatData(func(flat any) {
		values = reflect.AppendSlice(reflect.Zero(reflect.TypeOf(flat)), reflect.ValueOf(flat)).Interface()
	})
	return values
}

func nameOf(v *model.Variable) string { return strings.TrimPrefix(v.Path(), "/") }

// trace is a graph of the network in the nodes of the writer.
type trace struct {
	nodes     map[*graph.Node]*onnxwriter.Node
	inputs    []*onnxwriter.Node
	result    *onnxwriter.Node
	constants []*graph.Node
	variables []*model.Variable
}

// newTrace panics like a graph function.
func newTrace(store *model.Store, inputs []*graph.Node, result *graph.Node) *trace {
	if result.Rank() == 0 || result.Shape().Dimensions[0] != inputs[0].Shape().Dimensions[0] {
		panic(fmt.Errorf("it gives %s for states %s, want a result for each row", result.Shape(), inputs[0].Shape()))
	}
	t := &trace{nodes: map[*graph.Node]*onnxwriter.Node{}}
	for i, input := range inputs {
		t.convert(input).Name = fmt.Sprint("input.", i)
		t.inputs = append(t.inputs, t.nodes[input])
	}
	for v := range store.IterVariables() {
		if v.ChangedInGraph(result.Graph()) {
			panic(fmt.Errorf("it updates %s, as random numbers and statistics over batches do: want a function of its inputs alone", v.Path()))
		}
		if v.InUseByGraph(result.Graph()) {
			t.convert(v.NodeValue(result)).Name = nameOf(v)
			t.variables = append(t.variables, v)
		}
	}
	slices.SortFunc(t.variables, func(a, b *model.Variable) int { return int(a.NodeValue(result).Id() - b.NodeValue(result).Id()) })
	t.result = t.convert(result)
	return t
}

func (t *trace) convert(n *graph.Node) *onnxwriter.Node {
	switch {
	case t.nodes[n] != nil:
		return t.nodes[n]
	case n.CustomGradient() != nil:
		panic(errors.New("it has a custom gradient"))
	case n.NumOutputs() != 1:
		panic(fmt.Errorf("it has the operation %s", n.Type()))
	}
	// GoMLX keeps the arguments of an operation in a private field.
	arguments := reflect.ValueOf(n).Elem().FieldByName("impl").Elem().FieldByName("inputs").Elem().Elem()
	out := &onnxwriter.Node{Op: n.Type().String(), DType: n.DType().String(), Dims: n.Shape().Dimensions, Attributes: arguments, Detached: n.StopGradient()}
	if out.Op == "Constant" {
		t.constants = append(t.constants, n)
	}
	for _, input := range n.Inputs() {
		out.Inputs = append(out.Inputs, t.convert(input))
	}
	t.nodes[n] = out
	return out
}
