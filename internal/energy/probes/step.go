package probes

import (
	"fmt"
	"slices"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/autodiff"
	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/energy/terms"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file computes the parts of a training step of an imported network at a given batch, so that they can be compared with those of
// PyTorch or JAX. A term is a summand that the user has added to the loss, and a cotangent weighs the outputs whose gradient is taken.

// The arrays of a batch of n rows. All are float64, and those that neither the network nor a term reads may be left out. The random
// arrays of a term have the names of its inputs.
const (
	arrayStates     = "x"           // [n, …]; categories are one-hot
	arrayTimes      = "times"       // [n], times or noise levels
	arrayLabels     = "labels"      // [n], for the network, which also knows the null label
	arrayContexts   = "contexts"    // [n, …]
	arrayCotangent  = "cotangent"   // [n, outputs] or [n, 1], the factors of the network's outputs
	arrayDirection  = "direction"   // like x, the factors of the gradient for x
	arrayTermLabels = "term_labels" // [n]
	arrayNegatives  = "negatives"   // like x
	arraySource     = "source"      // like x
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
	model *imported.Model
	roles []imported.Role
	// classes is the number of labels that the network knows, without the null label.
	classes int
	// batch has the arrays, with these names. x has so many rows of dim numbers, and a context has contextDim.
	batch                 []programs.Input
	names                 []string
	rows, dim, contextDim int
	// weights and objectives are what [Step.Gradients] computes.
	weights    weightsByName
	objectives []objective
}

// weightsByName has flat parameters, or their gradients.
type weightsByName map[string][]float32

// An objective is a part of a step. build returns its values, and the scalar whose gradient for the weights is wanted.
type objective struct {
	name  string
	build func(n programs.Nodes, weights []*graph.Node) (values, scalar *graph.Node)
}

// An outcome has the flat values of an objective, and its gradients.
type outcome struct {
	values    []float32
	gradients weightsByName
}

// ReadStep reads a network as [ReadFunction] does, and the files of its loss terms. classes is the number of labels without the null
// label. The error names an array of the batch that is missing or has another number of rows.
func ReadStep(path, firstPath, trainedPath string, termPaths []string, batch []datasets.Array, classes int) (*Step, error) {
	m, weights, err := readModel(path, firstPath, trainedPath)
	if err != nil {
		return nil, err
	}
	s, err := newStep(m, batch, classes)
	if err != nil {
		return nil, err
	}
	s.weights = weightsByName{}
	for i, p := range m.Params() {
		s.weights[p.Name] = backend.To32(weights[i])
	}
	if hasArray(batch, arrayCotangent) {
		s.objectives = []objective{{"network", s.network}}
	}
	if hasArray(batch, arrayDirection) {
		s.objectives = append(s.objectives, objective{"score", s.score})
	}
	for i, path := range termPaths {
		content, err := files.ReadModel(path)
		if err != nil {
			return nil, err
		}
		term, err := s.readTerm(fmt.Sprint("term", i), content, classes)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		s.objectives = append(s.objectives, term)
	}
	return s, nil
}

// newStep returns a step without weights and objectives.
func newStep(m *imported.Model, batch []datasets.Array, classes int) (*Step, error) {
	roles, err := rolesOf(m, hasArray(batch, arrayContexts))
	if err != nil {
		return nil, err
	}
	var needed []string
	if hasArray(batch, arrayDirection) {
		needed = []string{arrayCotangent}
	}
	for _, role := range roles {
		needed = append(needed, arrayOfRole[role])
	}
	for _, name := range needed {
		if !hasArray(batch, name) {
			return nil, fmt.Errorf("the batch has no array %s", name)
		}
	}
	s := &Step{model: m, roles: roles, classes: classes}
	return s, s.setBatch(batch)
}

func hasArray(batch []datasets.Array, name string) bool {
	return slices.ContainsFunc(batch, func(a datasets.Array) bool { return a.Name == name })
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
		if a.Name == arrayContexts {
			s.contextDim = len(values) / s.rows
		}
		s.names = append(s.names, a.Name)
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

// Gradients computes these objectives in float32, and returns the arrays NAME.value and NAME.gradient.PARAMETER of each:
//
//	network   only with a cotangent: the value is f(x), and the gradient that of Σ cotangent·f(x)
//	score     only with a direction: the value is g = ∂(Σ cotangent·f)/∂x, and the gradient that of Σ direction·g
//	term0, …  the value of a loss term, and its gradient
func (s *Step) Gradients(b *backend.Backend) ([]datasets.Array, error) {
	var results []datasets.Array
	for _, o := range s.objectives {
		found, err := s.evaluate(b, o, s.weights)
		if err != nil {
			return nil, err
		}
		add := func(name string, numbers []float32) {
			results = append(results, datasets.Array{Name: o.name + "." + name, Shape: []int{len(numbers)}, Data: numbers})
		}
		add("value", found.values)
		for _, p := range s.Params() {
			add("gradient."+p.Name, found.gradients[p.Name])
		}
	}
	return results, nil
}

// evaluate computes an objective with weights, which must include those of the step's parameters.
func (s *Step) evaluate(b *backend.Backend, o objective, weights weightsByName) (outcome, error) {
	var theta []float32
	for _, p := range s.Params() {
		theta = append(theta, weights[p.Name]...)
	}
	cache := &programs.Cache{}
	defer cache.Close()
	device := programs.On(b, cache)
	inputs := append(slices.Clone(s.batch), programs.Brought("theta", theta, len(theta)))
	numbers, err := device.Read(programs.New("gradients", device.Of(), inputs, func(n programs.Nodes) []*graph.Node {
		pieces := models.Unpack(s, n["theta"])
		values, scalar := o.build(n, pieces)
		parts := append(autodiff.Gradient(scalar, pieces...), values)
		for i, part := range parts {
			parts[i] = graph.Reshape(part, part.Shape().Size())
		}
		return []*graph.Node{graph.Concatenate(parts, 0)}
	}))
	if err != nil {
		return outcome{}, err
	}
	gradients := weightsByName{}
	for _, p := range s.Params() {
		gradients[p.Name] = numbers[:p.Size()]
		numbers = numbers[p.Size():]
	}
	return outcome{numbers, gradients}, nil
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

// readTerm returns the objective of a loss term, whose labels are below classes.
func (s *Step) readTerm(name string, content []byte, classes int) (objective, error) {
	term, err := terms.Read(content, s, s.model.Fixed(), classes, s.contextDim, s.rows)
	if err != nil {
		return objective{}, err
	}
	return s.objectiveOf(name, term), nil
}

// AddGenerator adds the objective generator for the file of one. Its values are the rows that it makes of x.
func (s *Step) AddGenerator(path string) error {
	content, err := files.ReadModel(path)
	if err != nil {
		return err
	}
	generator, err := s.readGenerator(content)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	s.objectives = append(s.objectives, generator)
	return nil
}

func (s *Step) readGenerator(content []byte) (objective, error) {
	generator, err := terms.ReadGenerator(content, s, s.model.Fixed(), s.classes, s.rows)
	if err != nil {
		return objective{}, err
	}
	rows := s.objectiveOf("generator", generator.Term)
	return objective{rows.name, func(n programs.Nodes, weights []*graph.Node) (values, scalar *graph.Node) {
		values, _ = rows.build(n, weights)
		return values, graph.MulScalar(graph.ReduceAllSum(weights[0]), 0) // Its gradient is never needed.
	}}, nil
}

// objectiveOf returns the objective of a term or a generator, and adds its random arrays to the batch.
func (s *Step) objectiveOf(name string, term *terms.Term) objective {
	for _, d := range term.Draws(s.rows) {
		s.addDraw(d)
	}
	return objective{name, func(n programs.Nodes, weights []*graph.Node) (values, scalar *graph.Node) {
		in := losses.Batch{X: n[arrayStates], Labels: graph.ConvertDType(n[arrayTermLabels], dtypes.Int32), Negatives: n[arrayNegatives], Source: n[arraySource], Contexts: n[arrayContexts]}
		for _, d := range term.Draws(s.rows) {
			in.Draws = append(in.Draws, n[d.Name])
		}
		value := term.Build(in, weights)
		return value, graph.ReduceAllSum(value)
	}}
}

// addDraw adds a random array of a term to the batch, unless that has one of its name. Its numbers are always the same.
func (s *Step) addDraw(d losses.Draw) {
	if slices.Contains(s.names, d.Name) {
		return
	}
	values := terms.DrawOnHost(d, rng.New(0, rng.LossDraws, 0, 0))
	s.batch, s.names = append(s.batch, programs.Brought(d.Name, values, d.Dims...)), append(s.names, d.Name)
}

// outputs builds the network's outputs [n, outputs] for the states x, with the other inputs of the batch.
func (s *Step) outputs(n programs.Nodes, x *graph.Node, weights []*graph.Node) *graph.Node {
	in := make([]imported.Argument, len(s.roles))
	for i, role := range s.roles {
		switch role {
		case imported.State:
			in[i].Node = x
			if s.model.Categories() {
				in[i].Node = graph.Reshape(x, slices.Concat([]int{s.rows}, s.model.StateShape(), []int{-1})...)
			}
		case imported.Label:
			in[i] = imported.Argument{Node: graph.ConvertDType(n[arrayLabels], dtypes.Int32), Labels: s.classes + 1}
		default:
			in[i].Node = n[arrayOfRole[role]]
		}
	}
	return graph.Reshape(s.model.Build(in, weights), s.rows, -1)
}
