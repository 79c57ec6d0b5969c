// Package probes collects the energies and gradients that Kelvin computes for an imported model, so that the program that exported it can
// compare them with the original function. It uses the engines and the precision of training and sampling, not a more accurate substitute.
package probes

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/compute/tape"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Values are points X [n·dim] with their Energy [n] and its Gradient [n·dim].
type Values struct{ X, Energy, Gradient []float64 }

// Arrays returns the values for an npz file, as name.x, name.energy and name.gradient; nil without points.
func (v Values) Arrays(name string) []datasets.Array {
	n := len(v.Energy)
	if n == 0 {
		return nil
	}
	return []datasets.Array{
		{Name: name + ".x", Shape: []int{n, len(v.X) / n}, Data: v.X},
		{Name: name + ".energy", Shape: []int{n}, Data: v.Energy},
		{Name: name + ".gradient", Shape: []int{n, len(v.X) / n}, Data: v.Gradient},
	}
}

// Function is an imported model with weights, without the base and the scaling that a run adds. Its points are rows of Dim numbers: a
// state, followed by the noise level and by the context if the model takes these. If the model returns several numbers for a state, its energy is their sum.
type Function struct {
	Dim int

	model   *imported.Model
	weights [][]float64
	noise   bool
	context int // numbers
}

// ReadFunction reads an .onnx or .mlir file as a function of rows of dim numbers. The other two paths name safetensors files, or are "":
// the first weights of JAX, and trained weights that replace the parameters of the same name.
// context is the number of those that are a context; 0 for a model without.
func ReadFunction(path, firstPath, trainedPath string, dim, context int) (*Function, error) {
	if context < 0 || context >= dim {
		return nil, fmt.Errorf("contexts of %d numbers in points of %d, want fewer", context, dim)
	}
	m, weights, err := readModel(path, firstPath, trainedPath)
	if err != nil {
		return nil, err
	}
	roles, err := rolesOf(m, context > 0)
	if err != nil {
		return nil, err
	}
	if slices.Contains(roles, imported.Label) || m.Categories() {
		return nil, fmt.Errorf("one of its %d inputs takes whole numbers, want a function of x, or of x and sigma", len(roles))
	}
	return &Function{Dim: dim, model: m, weights: weights, noise: slices.Contains(roles, imported.Time), context: context}, nil
}

// readModel reads the three files of [ReadFunction], and returns the model and the flat values of its parameters.
func readModel(path, firstPath, trainedPath string) (m *imported.Model, weights [][]float64, err error) {
	content, modelErr := files.ReadModel(path)
	first, firstErr := weightsIn(firstPath)
	trained, trainedErr := weightsIn(trainedPath)
	if err := cmp.Or(modelErr, firstErr, trainedErr); err != nil {
		return nil, nil, err
	}
	if filepath.Ext(path) == ".mlir" {
		m, err = imported.ReadStableHLO(content, first)
	} else {
		m, err = imported.ReadONNX(content)
	}
	if err != nil {
		return nil, nil, err
	}
	for _, p := range m.Params() {
		values := p.First()
		if i := slices.IndexFunc(trained, func(a imported.Array) bool { return a.Name == p.Name }); i >= 0 {
			if len(trained[i].Data) != len(values) {
				return nil, nil, fmt.Errorf("parameter %s: trained weights of shape %v, want %v", p.Name, trained[i].Shape, p.Shape)
			}
			values = trained[i].Data
		}
		weights = append(weights, values)
	}
	return m, weights, nil
}

// rolesOf returns the roles of a model's inputs, of which the last is a context if the model is conditional.
func rolesOf(m *imported.Model, conditional bool) ([]imported.Role, error) {
	if conditional {
		return m.RolesWithContext()
	}
	return m.Roles()
}

// weightsIn reads a safetensors file; nil for "".
func weightsIn(path string) ([]imported.Array, error) {
	if path == "" {
		return nil, nil
	}
	content, err := files.ReadSafetensors(path)
	if err != nil {
		return nil, err
	}
	weights, err := imported.ReadWeights(content)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return weights, nil
}

// build returns the energies of rows [n, Dim] and their gradients, which are 0 for the noise level and the context. weight returns a flat parameter.
func (f *Function) build(rows *graph.Node, weight func(i int) *graph.Node) []*graph.Node {
	var weights []*graph.Node
	for i, p := range f.model.Params() {
		weights = append(weights, graph.Reshape(weight(i), p.Shape...))
	}
	n := rows.Shape().Dim(0)
	energy, gradient := models.EnergyAndGrad(func(rows *graph.Node) *graph.Node {
		end := f.Dim - f.context // of the state
		var further []imported.Argument
		if f.noise {
			end--
			further = append(further, imported.Argument{Node: graph.StopGradient(graph.SliceAxis(rows, 1, graph.AxisElem(end)))})
		}
		if f.context > 0 {
			further = append(further, imported.Argument{Node: graph.StopGradient(graph.SliceAxis(rows, 1, graph.AxisRange(f.Dim-f.context)))})
		}
		if further != nil {
			rows = graph.SliceAxis(rows, 1, graph.AxisRange(0, end))
		}
		in := append([]imported.Argument{{Node: rows}}, further...)
		return graph.ReduceSum(graph.Reshape(f.model.Build(in, weights), n, -1), 1)
	}, rows)
	return []*graph.Node{energy, gradient}
}

// rowsPerCall limits the memory of large networks.
const rowsPerCall = 32

// OnBackend evaluates rows x [n·Dim] in float32, as losses and chains do.
func (f *Function) OnBackend(ctx context.Context, b *backend.Backend, x []float64) (Values, error) {
	cache := &programs.Cache{}
	defer cache.Close()
	device := programs.On(b, cache)
	name := func(i int) string { return fmt.Sprint("weight", i) }
	var inputs []programs.Input
	for i, w := range f.weights {
		inputs = append(inputs, programs.Brought(name(i), backend.To32(w), len(w)))
	}
	energy, gradient, err := programs.AtPoints[float32](ctx, device, device.Of(), inputs, x, rowsPerCall, f.Dim,
		func(n programs.Nodes, rows *graph.Node) []*graph.Node {
			return f.build(rows, func(i int) *graph.Node { return n[name(i)] })
		})
	return Values{x, energy, gradient}, err
}

// OnTape evaluates rows x [n·Dim] in float64, as the sampler of posteriors does. The error is [tape.errUnsuited].
func (f *Function) OnTape(x []float64) (Values, error) {
	p, err := tape.Record(f.Dim, func(row *graph.Node) []*graph.Node {
		return f.build(row, func(i int) *graph.Node { return graph.Const(row.Graph(), f.weights[i]) })
	})
	if err != nil {
		return Values{}, err
	}
	v := Values{x, make([]float64, len(x)/f.Dim), make([]float64, len(x))}
	p.Run(x, v.Energy, v.Gradient)
	return v, nil
}
