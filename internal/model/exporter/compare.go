package exporter

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/autodiff"
	"github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Runs store results at the probes of this file, so the probes must never change.
const (
	probeStates   = 8
	probeContexts = 4
)

// Tolerances are relative to the largest result.
const (
	exportTolerance = 1e-3 // for other operations in another order, in float32
	repeatTolerance = 1e-4 // for the same operations
)

// A probe is a choice of pseudo-random inputs and weights. Some networks are defined only for positive numbers.
type probe struct {
	seed     uint64
	positive bool
}

var probes = []probe{{1, false}, {2, true}}

// drawArguments returns the values of [Callable.arguments]. They do not depend on the initializers, which may be edited or use a
// generator of their own. Matrices are scaled so that activations neither explode nor saturate.
func (f *Callable) drawArguments(p probe) (values [][]float64) {
	const minPositive = 0.1
	for i, argument := range f.arguments(probeStates, probeContexts) {
		stream := rng.New(p.seed, rng.InitParams, uint64(i), 0)
		drawn := make([]float64, argument.Shape.Size())
		fan := 1.0
		if dims := argument.Shape.Dimensions; i >= len(f.inputs) && len(dims) > 1 {
			fan = float64(max(len(drawn)/dims[0], len(drawn)/dims[len(dims)-1]))
			if len(dims) > 2 { // The channels of a kernel are its first or its last axes.
				fan = float64(len(drawn) / max(dims[0], dims[len(dims)-1]))
			}
		}
		for j := range drawn {
			switch {
			case argument.Name == inputLabels:
				drawn[j] = float64(stream.IntN(f.Classes + 1))
			case p.positive || argument.Name == inputTimes || argument.Name == inputNoise:
				drawn[j] = (minPositive + (1-minPositive)*stream.Float64()) / fan
			default:
				drawn[j] = stream.Normal() / math.Sqrt(fan)
			}
		}
		values = append(values, drawn)
	}
	return values
}

// outcome has the results of a function, and the gradients of their weighted sum for the states and all weights.
type outcome struct{ results, gradients []float64 }

// evaluate compiles the function once, and runs it on each list of arguments.
func (f *Callable) evaluate(b *backend.Backend, gradients bool, lists ...[][]float64) (outcomes []outcome, err error) {
	inputs := f.arguments(probeStates, probeContexts)
	for i := range inputs {
		inputs[i].Name = fmt.Sprint("argument", i)
		inputs[i].Shape.DType = dtypes.Float32
	}
	program, err := backend.Compile(b, "network", inputs, func(in []*graph.Node) []*graph.Node {
		result, _ := f.call(f.convertArguments(in))
		if !gradients {
			return []*graph.Node{result}
		}
		sum := graph.ReduceAllSum(weighResult(result))
		return append([]*graph.Node{result}, autodiff.Gradient(sum, slices.Concat(in[:1], in[len(f.inputs):])...)...)
	})
	if err != nil {
		return nil, err
	}
	defer program.Close()
	for _, values := range lists {
		found, err := runProgram(program, inputs, values)
		if err != nil {
			return nil, err
		}
		outcomes = append(outcomes, found)
	}
	return outcomes, nil
}

// convertArguments gives nodes the types of [Callable.arguments].
func (f *Callable) convertArguments(in []*graph.Node) (converted []*graph.Node) {
	for i, wanted := range f.arguments(probeStates, probeContexts) {
		converted = append(converted, graph.ConvertDType(in[i], wanted.Shape.DType))
	}
	return converted
}

// cotangentScale keeps gradients so small that a custom gradient which clips them changes nothing.
const cotangentScale = 0x1p-10

// weighResult returns the terms of the sum that is differentiated. Unequal weights keep errors in different rows from cancelling.
func weighResult(result *graph.Node) *graph.Node {
	return graph.Mul(result, graph.MulScalar(graph.Cos(graph.IotaFull(result.Graph(), result.Shape())), cotangentScale))
}

func runProgram(program *backend.Program, inputs []backend.Input, values [][]float64) (outcome, error) {
	var given []*tensors.Tensor
	for i, input := range inputs {
		given = append(given, tensors.FromFlatDataAndDimensions(backend.To32(values[i]), input.Shape.Dimensions...))
	}
	defer backend.Release(given...)
	read, err := readResults(program, given)
	if err != nil {
		return outcome{}, err
	}
	return outcome{read[0], slices.Concat(read[1:]...)}, nil
}

func readResults(program *backend.Program, given []*tensors.Tensor) ([][]float64, error) {
	out, err := program.Run(given...)
	if err != nil {
		return nil, err
	}
	defer backend.Release(out...)
	read := make([][]float64, len(out))
	for i := range out {
		if read[i], err = backend.ReadFloats(out[i]); err != nil {
			return nil, err
		}
	}
	return read, nil
}

func (f *Callable) builds(ctx context.Context, gradients bool) bool {
	return onBackend(ctx, goBackend, func(b *backend.Backend) error {
		_, err := f.evaluate(b, gradients)
		return err
	}) == nil
}

// HasGradient reports whether GoMLX can differentiate the function.
func (f *Callable) HasGradient(ctx context.Context) bool { return f.builds(ctx, true) }

// drawPoints returns arguments for each probe, in the numbers of float32. The weights are near the first ones but not equal to them, since a
// layer that begins at 0 hides all that comes before it.
func (f *Callable) drawPoints(first [][]float64) (lists [][][]float64) {
	const perturbation = 0.1
	for _, p := range probes {
		values := f.drawArguments(p)
		for i, weight := range values[len(f.inputs):] {
			for j := range weight {
				weight[j] = first[i][j] + perturbation*weight[j]
			}
		}
		for i := range values {
			values[i] = backend.Single(values[i])
		}
		lists = append(lists, values)
	}
	return lists
}

// compareWithExport compares results and gradients near the first weights. GoMLX has some wrong gradients, so differences of the function
// decide about those of the export where the two disagree.
func (f *Callable) compareWithExport(b *backend.Backend, export *Callable, first [][]float64) error {
	lists := f.drawPoints(first)
	got, err := export.evaluate(b, true, lists...)
	if err != nil {
		return err
	}
	want, err := f.evaluate(b, true, lists...)
	if err != nil { // GoMLX lacks some derivatives.
		if want, err = f.evaluate(b, false, lists...); err != nil {
			return err
		}
	}
	disagree := false
	for i := range want {
		if distance, differ := compareNumbers(want[i].results, got[i].results, exportTolerance); differ {
			return fmt.Errorf("the results of its file differ by %.3g", distance)
		}
		for j, slope := range want[i].gradients {
			if stats.IsFinite(slope) && !stats.IsFinite(got[i].gradients[j]) {
				return errors.New("the gradients of its file are not finite")
			}
		}
		if _, differ := compareNumbers(want[i].gradients, got[i].gradients, exportTolerance); differ && want[i].gradients != nil {
			disagree = true
		}
	}
	if !disagree {
		return nil
	}
	all := Needs{States: true, Weights: true}
	err = f.InFloat64().compareWithDifferences(b, lists, got, all)
	if err != nil && !errors.Is(err, errWrongGradient) { // It may build only in float32.
		err = f.compareWithDifferences(b, lists, got, all)
	}
	if errors.Is(err, errWrongGradient) {
		return fmt.Errorf("the gradients of its file differ, with a %v", err)
	}
	return err
}

// evaluateAnywhere computes results on the Go backend, or else in float64, or else on XLA, which has more operations.
func (f *Callable) evaluateAnywhere(ctx context.Context, lists ...[][]float64) (outcomes []outcome, err error) {
	try := func(f *Callable, cfg backend.Config) error {
		return onBackend(ctx, cfg, func(b *backend.Backend) (err error) {
			outcomes, err = f.evaluate(b, false, lists...)
			return err
		})
	}
	err = try(f, goBackend)
	if err != nil && try(f.InFloat64(), goBackend) != nil && try(f, backend.Config{Kind: backend.CPU, Threads: 1}) != nil {
		return nil, err
	}
	return outcomes, nil
}

// ErrCoupledRows says that a function fails [Callable.CouplesRows].
var ErrCoupledRows = errors.New("the result of a row depends on the other rows of its batch")

// CouplesRows reports whether results change when every second row of a batch is replaced. It is false for a function that cannot be
// evaluated, whose error its caller will meet with more context.
func (f *Callable) CouplesRows(ctx context.Context) bool {
	var lists [][][]float64 // for each probe: as it is, with other even rows, and with other odd rows
	for _, p := range probes {
		values := f.drawArguments(p)
		others := f.drawArguments(probe{p.seed + uint64(len(probes)), p.positive})
		lists = append(lists, values)
		for parity := range 2 {
			mixed := slices.Clone(values)
			for i, input := range f.arguments(probeStates, probeContexts)[:len(f.inputs)] {
				mixed[i] = replaceRows(values[i], others[i], input.Shape.Dimensions[0], parity)
			}
			lists = append(lists, mixed)
		}
	}
	outcomes, err := f.evaluateAnywhere(ctx, lists...)
	if err != nil {
		return false
	}
	for found := range slices.Chunk(outcomes, 3) {
		kept := replaceRows(found[1].results, found[2].results, probeStates, 0)
		if distance, differ := compareNumbers(found[0].results, kept, repeatTolerance); differ && stats.IsFinite(distance) {
			return true
		}
	}
	return false
}

// replaceRows returns a copy of values [rows, …] whose rows of a parity are those of others.
func replaceRows(values, others []float64, rows, parity int) []float64 {
	mixed := slices.Clone(values)
	width := len(values) / rows
	for row := parity; row < rows; row += 2 {
		copy(mixed[row*width:(row+1)*width], others[row*width:])
	}
	return mixed
}

// Fingerprint identifies a network by its parameters, and by its results at fixed inputs and weights.
type Fingerprint struct {
	Parameters []string    `json:"parameters"` // each name with its shape
	Results    [][]float64 `json:"results"`    // for each probe; 0 stands for a number that is not finite
}

// Fingerprint evaluates the function at the probes.
func (f *Callable) Fingerprint(ctx context.Context) (out Fingerprint, err error) {
	for _, p := range f.Network.Params() {
		out.Parameters = append(out.Parameters, fmt.Sprintf("%s %v", p.Name, p.Shape))
	}
	var lists [][][]float64
	for _, p := range probes {
		lists = append(lists, f.drawArguments(p))
	}
	outcomes, err := f.evaluateAnywhere(ctx, lists...)
	for _, found := range outcomes {
		for i, v := range found.results {
			if !stats.IsFinite(v) {
				found.results[i] = 0
			}
		}
		out.Results = append(out.Results, found.results)
	}
	return out, err
}

// ListParams returns the names and the shapes of the parameters.
func (f Fingerprint) ListParams() (params []models.Param) {
	for _, text := range f.Parameters {
		name, shape, _ := strings.CutLast(text, " [")
		p := models.Param{Name: name}
		for _, side := range strings.Fields(strings.TrimSuffix(shape, "]")) {
			n, _ := strconv.Atoi(side) // With 0 for a damaged one, no network has this parameter.
			p.Shape = append(p.Shape, n)
		}
		params = append(params, p)
	}
	return params
}

// Compare returns an error, a clause about the other network, unless it computes the same.
func (f Fingerprint) Compare(other Fingerprint) error {
	if len(other.Parameters) != len(f.Parameters) {
		return fmt.Errorf("it has %d parameters instead of %d", len(other.Parameters), len(f.Parameters))
	}
	for i, parameter := range f.Parameters {
		if other.Parameters[i] != parameter {
			return fmt.Errorf("it has the parameter %s instead of %s", other.Parameters[i], parameter)
		}
	}
	if len(other.Results) != len(f.Results) {
		return fmt.Errorf("it has results at %d probes instead of %d", len(other.Results), len(f.Results))
	}
	for i := range f.Results {
		if distance, differ := compareNumbers(f.Results[i], other.Results[i], repeatTolerance); differ {
			return fmt.Errorf("with the same weights its results differ by %.3g", distance)
		}
	}
	return nil
}

// compareNumbers returns the largest distance, and whether it exceeds a share of the largest wanted number. It is infinite if only one of
// two numbers is finite.
func compareNumbers(want, got []float64, tolerance float64) (distance float64, differ bool) {
	if len(want) != len(got) {
		return math.Inf(1), true
	}
	magnitude := 0.0
	for i, v := range want {
		switch {
		case stats.IsFinite(v) != stats.IsFinite(got[i]):
			return math.Inf(1), true
		case stats.IsFinite(v):
			distance = max(distance, math.Abs(v-got[i]))
			magnitude = max(magnitude, math.Abs(v))
		}
	}
	return distance, distance > tolerance*magnitude
}
