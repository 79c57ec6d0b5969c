package probes

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file compares two exports by what they compute. Their bytes say nothing: they contain the initial weights, and every version of an
// exporter writes others.

// Export is a network from Python with the terms of its loss.
type Export struct {
	Section models.Config
	Terms   map[string]string // the paths by the names
	Read    func(path string) ([]byte, error)
}

// Examples are the inputs at which two exports are compared.
type Examples struct {
	Dim      int
	X        []float64 // [n·Dim], in the scaling of the model
	Contexts []float64 // [n·numbers]; nil for none
	Labels   []float64 // [n], all 0 for rows without
	Classes  int       // of the rows
}

// batch returns the arrays of a [Step]. Unless the network is conditional on labels, it gets the null label, which is then 0.
func (at Examples) batch(conditional bool) []datasets.Array {
	n := len(at.Labels)
	times, labels := make([]float64, n), make([]float64, n)
	for i := range times {
		times[i] = (float64(i) + 0.5) / float64(n)
	}
	if conditional {
		labels = at.Labels
	}
	others := slices.Concat(at.X[n/2*at.Dim:], at.X[:n/2*at.Dim])
	batch := []datasets.Array{
		{Name: arrayStates, Shape: []int{n, at.Dim}, Data: at.X},
		{Name: arrayNegatives, Shape: []int{n, at.Dim}, Data: others},
		{Name: arraySource, Shape: []int{n, at.Dim}, Data: others},
		{Name: arrayCotangent, Shape: []int{n, 1}, Data: slices.Repeat([]float64{1}, n)},
		{Name: arrayTimes, Shape: []int{n}, Data: times},
		{Name: arrayLabels, Shape: []int{n}, Data: labels},
		{Name: arrayTermLabels, Shape: []int{n}, Data: at.Labels},
	}
	if at.Contexts != nil {
		batch = append(batch, datasets.Array{Name: arrayContexts, Shape: []int{n, len(at.Contexts) / n}, Data: at.Contexts})
	}
	return batch
}

// Difference is a part of an export that computes something else than it did.
type Difference struct {
	Part string // "the model", or "the loss term" with its name
	How  string // a clause
}

// ErrOtherNetwork says that an export is not of the network of the earlier one.
var ErrOtherNetwork = errors.New("another network")

const wholeModel = "the model"

// powerIterationMark is in the file of a network whose spectral norms, written by hand, are iterated to convergence; see kelvin_model.py.
const powerIterationMark = "kelvin.power_iteration"

const (
	roundingTolerance = 1e-3 // relative to the largest number, for long sums in float32
	// Earlier exports have spectral norms that are a few per cent off in each layer, and are still of the same network.
	sameNetworkTolerance = 0.1
	// The weights are moved by this share of their size, since a layer that begins at 0 hides all that comes before it.
	perturbation  = 0.1
	minWeightSize = 0.1
)

// CompareExports describes how an export differs from an earlier one, if both get the earlier one's weights. The error is
// [ErrOtherNetwork] if their parameters differ in name or shape, or their results by more than a tenth.
func CompareExports(ctx context.Context, was, now Export, at Examples) (differences []Difference, err error) {
	earlier, err := readExport(was, at)
	if err != nil {
		return nil, err
	}
	later, err := readExport(now, at)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrOtherNetwork, err)
	}
	if err := sameParameters(earlier, later); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrOtherNetwork, err)
	}
	if name := otherFixedArray(earlier, later); name != "" { // every result would differ
		return []Difference{{wholeModel, fmt.Sprintf("the buffer or frozen parameter %s has other values", name)}}, nil
	}
	b, err := backend.Open(ctx, backend.Config{Kind: backend.Go, Threads: 1}, backend.Options{})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	c := comparison{backend: b, at: at, networks: [2]*exported{earlier, later}}
	c.initial, c.perturbed = sharedWeights(earlier, later)
	if was.Section.Opaque {
		return c.ofOpaque(was, now)
	}
	if differences, err = c.ofNetworks(); err != nil || differences != nil {
		return differences, err
	}
	return c.ofTerms(was, now)
}

// exported is a network that was read.
type exported struct {
	*Step
	// iterates says that the file has the powerIterationMark.
	iterates bool
}

func readExport(e Export, at Examples) (_ *exported, err error) {
	content, err := e.Read(e.Section.Path)
	if err != nil {
		return nil, err
	}
	var m *imported.Model
	if e.Section.Kind == "jax" {
		m, err = readJAX(e, content)
	} else {
		m, err = imported.ReadONNX(content)
	}
	if err != nil {
		return nil, err
	}
	if err := m.Freeze(e.Section.Frozen); err != nil {
		return nil, err
	}
	classes := 0
	if e.Section.NumClasses != nil {
		classes = *e.Section.NumClasses
	}
	if e.Section.Opaque {
		step := &Step{model: m, classes: classes}
		return &exported{Step: step}, step.setBatch(at.batch(false))
	}
	step, err := newStep(m, at.batch(classes > 0), classes)
	return &exported{step, bytes.Contains(content, []byte(powerIterationMark))}, err
}

func readJAX(e Export, content []byte) (*imported.Model, error) {
	weights, err := e.Read(e.Section.Params)
	if err != nil {
		return nil, err
	}
	first, err := imported.ReadWeights(weights)
	if err != nil {
		return nil, err
	}
	return imported.ReadStableHLO(content, first)
}

// arrayNamed returns an array of the file, whether it is trained or not.
func (e *exported) arrayNamed(name string) (imported.Param, bool) {
	for _, p := range slices.Concat(e.model.Params(), e.model.Fixed()) {
		if p.Name == name {
			return p, true
		}
	}
	return imported.Param{}, false
}

// sameParameters returns an error unless each network has the arrays that the other one trains.
func sameParameters(earlier, later *exported) error {
	for _, p := range earlier.model.Params() {
		switch other, found := later.arrayNamed(p.Name); {
		case !found:
			return fmt.Errorf("it lacks the parameter %s", p.Name)
		case !slices.Equal(other.Shape, p.Shape):
			return fmt.Errorf("its parameter %s has the shape %v instead of %v", p.Name, other.Shape, p.Shape)
		}
	}
	for _, p := range later.model.Params() {
		if other, found := earlier.arrayNamed(p.Name); !found || !slices.Equal(other.Shape, p.Shape) {
			return fmt.Errorf("its parameter %s is new", p.Name)
		}
	}
	return nil
}

// otherFixedArray names an array that the later network does not train, and that has other values than in the earlier one; "" for none.
func otherFixedArray(earlier, later *exported) string {
	for _, p := range later.model.Fixed() {
		if other, found := earlier.arrayNamed(p.Name); found && !slices.Equal(other.First(), p.First()) {
			return p.Name
		}
	}
	return ""
}

// sharedWeights returns the earlier network's initial weights by their names, and a copy in which those that both networks train are moved.
func sharedWeights(earlier, later *exported) (initial, perturbed weightsByName) {
	initial, perturbed = weightsByName{}, weightsByName{}
	for i, p := range slices.Concat(earlier.model.Params(), earlier.model.Fixed()) {
		values := p.First()
		initial[p.Name] = backend.To32(values)
		if earlier.trains(p.Name) && later.trains(p.Name) {
			noise := rng.New(0, rng.InitParams, uint64(i), 0)
			for j, v := range values {
				values[j] = v + perturbation*max(math.Abs(v), minWeightSize)*(noise.Float64()-0.5)
			}
		}
		perturbed[p.Name] = backend.To32(values)
	}
	return initial, perturbed
}

func (e *exported) trains(name string) bool {
	return slices.ContainsFunc(e.Params(), func(p models.Param) bool { return p.Name == name })
}

// comparison evaluates the earlier and the later network.
type comparison struct {
	backend            *backend.Backend
	at                 Examples
	networks           [2]*exported
	initial, perturbed weightsByName
}

// both evaluates an objective of each network. If only the later one fails, the error is [ErrOtherNetwork].
func (c comparison) both(objectives [2]objective, weights weightsByName) (out [2]outcome, err error) {
	if out[0], err = c.networks[0].evaluate(c.backend, objectives[0], weights); err != nil {
		return out, err
	}
	if out[1], err = c.networks[1].evaluate(c.backend, objectives[1], weights); err != nil {
		return out, fmt.Errorf("%w: %w", ErrOtherNetwork, err)
	}
	return out, nil
}

func (c comparison) ofNetworks() ([]Difference, error) {
	objectives := [2]objective{{build: c.networks[0].network}, {build: c.networks[1].network}}
	moved, err := c.both(objectives, c.perturbed)
	if err != nil {
		return nil, err
	}
	text := c.difference(moved)
	if text == "" {
		return nil, nil
	}
	if c.networks[1].iterates && !c.networks[0].iterates { // one iteration from a random vector can be off by any factor
		return []Difference{{wholeModel, "its spectral norms have fixed vectors in the earlier export, and " + text}}, nil
	}
	first, err := c.both(objectives, c.initial)
	if err != nil {
		return nil, err
	}
	if len(first[0].values) != len(first[1].values) {
		return nil, fmt.Errorf("%w: it gives %d numbers instead of %d", ErrOtherNetwork, len(first[1].values), len(first[0].values))
	}
	var distances, sizes []float64
	for i, v := range first[1].values {
		distances, sizes = append(distances, math.Abs(float64(v-first[0].values[i]))), append(sizes, math.Abs(float64(v)))
	}
	if distance, size := stats.Median(distances), stats.Median(sizes); distance > sameNetworkTolerance*size {
		return nil, fmt.Errorf("%w: with the same weights its results differ by %.3g, where %.3g is typical", ErrOtherNetwork, distance, size)
	}
	return []Difference{{wholeModel, text}}, nil
}

// ofOpaque compares the terms and the generators of networks that are not called themselves.
func (c comparison) ofOpaque(was, now Export) ([]Difference, error) {
	differences, err := c.ofTerms(was, now)
	if err != nil || was.Section.Generator == "" || now.Section.Generator == "" {
		return differences, err
	}
	var objectives [2]objective
	for i, e := range []Export{was, now} {
		content, err := e.Read(e.Section.Generator)
		if err == nil {
			objectives[i], err = c.networks[i].readGenerator(content)
		}
		if err != nil {
			return nil, err
		}
	}
	found, err := c.both(objectives, c.perturbed)
	if err != nil {
		return nil, err
	}
	if text := c.difference(found); text != "" {
		differences = append(differences, Difference{"the generator", text})
	}
	return differences, nil
}

// ofTerms compares the terms that both exports have.
func (c comparison) ofTerms(was, now Export) (differences []Difference, err error) {
	for _, name := range slices.Sorted(maps.Keys(was.Terms)) {
		if now.Terms[name] == "" {
			continue
		}
		var objectives [2]objective
		if objectives[0], err = c.term(was, was.Terms[name], c.networks[0]); err != nil {
			return nil, err
		}
		if objectives[1], err = c.term(now, now.Terms[name], c.networks[1]); err != nil {
			differences = append(differences, Difference{"the loss term " + name, err.Error()})
			continue
		}
		found, err := c.both(objectives, c.perturbed)
		if err != nil {
			return nil, err
		}
		if text := c.difference(found); text != "" {
			differences = append(differences, Difference{"the loss term " + name, text})
		}
	}
	return differences, nil
}

// term reads a term of a network.
func (c comparison) term(e Export, path string, of *exported) (objective, error) {
	content, err := e.Read(path)
	if err != nil {
		return objective{}, err
	}
	return of.readTerm(path, content, c.at.Classes)
}

// difference says how the outcomes of the two networks differ beyond rounding; "" if they do not.
func (c comparison) difference(found [2]outcome) string {
	if distance := maxDistance(found[0].values, found[1].values); distance > roundingTolerance*maxMagnitude(found[0].values) {
		return fmt.Sprintf("the results differ by up to %.3g with the same weights", distance)
	}
	scale := 0.0
	for _, gradient := range found[0].gradients {
		scale = max(scale, maxMagnitude(gradient))
	}
	for _, p := range slices.Concat(c.networks[0].Params(), c.networks[1].Params()) {
		earlier, later := found[0].gradients[p.Name], found[1].gradients[p.Name]
		if earlier == nil { // a parameter that is not trained counts like one without a gradient
			earlier = make([]float32, p.Size())
		}
		if later == nil {
			later = make([]float32, p.Size())
		}
		if maxDistance(earlier, later) > roundingTolerance*scale {
			return fmt.Sprintf("the gradient for %s differs with the same weights", p.Name)
		}
	}
	return ""
}

// maxDistance returns the largest difference of two lists, which is infinite if only one of two numbers is finite.
func maxDistance(a, b []float32) (distance float64) {
	if len(a) != len(b) {
		return math.Inf(1)
	}
	for i := range a {
		switch x, y := float64(a[i]), float64(b[i]); {
		case stats.IsFinite(x) != stats.IsFinite(y):
			return math.Inf(1)
		case stats.IsFinite(x):
			distance = max(distance, math.Abs(x-y))
		}
	}
	return distance
}

// maxMagnitude returns the largest absolute value of the finite numbers.
func maxMagnitude(values []float32) (magnitude float64) {
	for _, v := range values {
		if stats.IsFinite(float64(v)) {
			magnitude = max(magnitude, math.Abs(float64(v)))
		}
	}
	return magnitude
}
