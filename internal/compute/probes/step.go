package probes

import (
	"fmt"
	"slices"

	"github.com/gomlx/gomlx/pkg/core/dtypes"
	"github.com/gomlx/gomlx/pkg/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/terms"
	"github.com/kelvin-ebm/kelvin/internal/support/wholefile"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/imported"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/programs"
)

// The arrays of a batch of n rows. All are float64, and those that neither the network nor a term reads may be left out.
const (
	arrayStates     = "x"           // [n, …] in the shape that the network takes; categories are one-hot, [n, sites, values]
	arrayTimes      = "times"       // [n], times or noise levels
	arrayLabels     = "labels"      // [n], for the network, which also knows the null label
	arrayContexts   = "contexts"    // [n, …]
	arrayCotangent  = "cotangent"   // [n, outputs], the factors of the network's outputs
	arrayDirection  = "direction"   // like x, the factors of the gradient for x
	arrayTermLabels = "term_labels" // [n]
	arrayNegatives  = "negatives"   // like x
)

// arrayOfRole names the array that an input of the network gets.
var arrayOfRole = map[imported.Role]string{
	imported.State:   arrayStates,
	imported.Time:    arrayTimes,
	imported.Label:   arrayLabels,
	imported.Context: arrayContexts,
}

// Step is an imported network with its loss terms, at one batch. The gradient of a training step is a weighted sum of the gradients that
// it computes, so these show whether the step is the one that PyTorch or JAX would make, whatever the loss is.
type Step struct {
	model   *imported.Model
	weights [][]float64
	roles   []imported.Role
	terms   []*terms.Term
	batch   []programs.Input
	rows    int
	dim     int
	classes int
	// secondOrder is set if the batch has a direction.
	secondOrder bool
}

// ReadStep reads a network as [ReadFunction] does, and the files of its loss terms. classes is the number of labels without the null
// label. The error names an array of the batch that is missing or has another number of rows.
func ReadStep(path, firstPath, trainedPath string, termPaths []string, batch []datasets.Array, classes int) (*Step, error) {
	m, weights, err := readModel(path, firstPath, trainedPath)
	if err != nil {
		return nil, err
	}
	has := func(name string) bool {
		return slices.ContainsFunc(batch, func(a datasets.Array) bool { return a.Name == name })
	}
	s := &Step{model: m, weights: weights, classes: classes, secondOrder: has(arrayDirection)}
	if s.roles, err = rolesOf(m, has(arrayContexts)); err != nil {
		return nil, err
	}
	needed := []string{arrayCotangent}
	for _, role := range s.roles {
		needed = append(needed, arrayOfRole[role])
	}
	if len(termPaths) > 0 {
		needed = append(needed, arrayTermLabels, arrayNegatives)
	}
	for _, name := range needed {
		if !has(name) {
			return nil, fmt.Errorf("the batch has no array %s", name)
		}
	}
	if err := s.setBatch(batch); err != nil {
		return nil, err
	}
	for _, path := range termPaths {
		content, err := wholefile.ReadModel(path)
		if err != nil {
			return nil, err
		}
		term, err := terms.Read(content, s, m.Fixed(), classes, s.rows)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		s.terms = append(s.terms, term)
	}
	return s, nil
}

// setBatch turns the arrays of a batch into inputs of float32.
func (s *Step) setBatch(batch []datasets.Array) error {
	for _, a := range batch {
		values, _ := a.Data.([]float64)
		if len(values) == 0 || len(a.Shape) == 0 || s.rows > 0 && a.Shape[0] != s.rows {
			return fmt.Errorf("array %s of the batch has the shape %v, want float64 with as many rows as the others", a.Name, a.Shape)
		}
		s.rows = a.Shape[0]
		if a.Name == arrayStates {
			s.dim = len(values) / s.rows
		}
		s.batch = append(s.batch, programs.Brought(a.Name, backend.To32(values), a.Shape...))
	}
	return nil
}

// Dim implements [models.Network].
func (s *Step) Dim() int { return s.dim }

// Params implements [models.Network].
func (s *Step) Params() []models.Param {
	var params []models.Param
	for _, p := range s.model.Params() {
		params = append(params, models.Param{Name: p.Name, Shape: p.Shape})
	}
	return params
}

// An objective builds some values [any], and the scalar whose gradient for the weights is wanted.
type objective func(n programs.Nodes, weights []*graph.Node) (values, scalar *graph.Node)

// Gradients computes these objectives in float32, and returns the arrays NAME.value and NAME.gradient.PARAMETER of each:
//
//	network   the value is f(x), and the gradient that of Σ cotangent·f(x)
//	score     only with a direction: the value is g = ∂(Σ cotangent·f)/∂x, and the gradient that of Σ direction·g
//	term0, …  the value of a loss term, and its gradient
func (s *Step) Gradients(b *backend.Backend) ([]datasets.Array, error) {
	cache := &programs.Cache{}
	defer cache.Close()
	device := programs.On(b, cache)
	theta := backend.To32(slices.Concat(s.weights...))
	inputs := append(slices.Clone(s.batch), programs.Brought("theta", theta, len(theta)))

	names := []string{"network"}
	objectives := []objective{s.network}
	if s.secondOrder {
		names = append(names, "score")
		objectives = append(objectives, s.score)
	}
	for i, term := range s.terms {
		names = append(names, fmt.Sprint("term", i))
		objectives = append(objectives, s.ofTerm(term))
	}

	var results []datasets.Array
	for i, name := range names {
		numbers, err := device.Read(programs.New(name, device.Of(), inputs, func(n programs.Nodes) []*graph.Node {
			weights := models.Unpack(s, n["theta"])
			values, scalar := objectives[i](n, weights)
			parts := append(graph.Gradient(scalar, weights...), values)
			for k, part := range parts {
				parts[k] = graph.Reshape(part, part.Shape().Size())
			}
			return []*graph.Node{graph.Concatenate(parts, 0)}
		}))
		if err != nil {
			return nil, err
		}
		for _, p := range s.Params() {
			results = append(results, datasets.Array{Name: name + ".gradient." + p.Name, Shape: []int{p.Size()}, Data: numbers[:p.Size()]})
			numbers = numbers[p.Size():]
		}
		results = append(results, datasets.Array{Name: name + ".value", Shape: []int{len(numbers)}, Data: numbers})
	}
	return results, nil
}

// network is the objective of the losses that compute with the network's outputs.
func (s *Step) network(n programs.Nodes, weights []*graph.Node) (values, scalar *graph.Node) {
	values = s.outputs(n, n[arrayStates], weights)
	return values, graph.ReduceAllSum(graph.Mul(values, n[arrayCotangent]))
}

// score is the objective of the losses that compute with the gradient for x, such as score matching.
func (s *Step) score(n programs.Nodes, weights []*graph.Node) (values, scalar *graph.Node) {
	_, values = models.EnergyAndGrad(func(x *graph.Node) *graph.Node {
		return graph.ReduceSum(graph.Mul(s.outputs(n, x, weights), n[arrayCotangent]), 1)
	}, n[arrayStates])
	return values, graph.ReduceAllSum(graph.Mul(values, n[arrayDirection]))
}

// ofTerm returns the objective of a loss term.
func (s *Step) ofTerm(term *terms.Term) objective {
	return func(n programs.Nodes, weights []*graph.Node) (values, scalar *graph.Node) {
		labels := graph.ConvertDType(n[arrayTermLabels], dtypes.Int32)
		value := term.Build(n[arrayStates], labels, n[arrayNegatives], weights)
		return value, value
	}
}

// outputs builds the network's outputs [n, outputs] for the states x, with the other inputs of the batch.
func (s *Step) outputs(n programs.Nodes, x *graph.Node, weights []*graph.Node) *graph.Node {
	in := make([]imported.Argument, len(s.roles))
	for i, role := range s.roles {
		switch role {
		case imported.State:
			in[i].Node = x
		case imported.Label:
			in[i] = imported.Argument{Node: graph.ConvertDType(n[arrayLabels], dtypes.Int32), Labels: s.classes + 1}
		default:
			in[i].Node = n[arrayOfRole[role]]
		}
	}
	return graph.Reshape(s.model.Build(in, weights), s.rows, -1)
}
