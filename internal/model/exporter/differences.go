package exporter

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file checks gradients by differences, along a random direction of the states and of each parameter. A slope is wrong only if it lies
// far outside of the forward and backward differences of two steps, whose means are the central ones. Kinks, jumps and rounding errors set
// these apart, so they cannot make a correct slope look wrong.

const (
	slopeTolerance = 0.01 // relative to the differences
	stepRatio      = 8    // of the two steps
	roundingUnits  = 10   // the error of a result, in units of its last place
)

// errWrongGradient says that a gradient disagrees with the differences of its function.
var errWrongGradient = errors.New("wrong gradient")

// Needs says which gradients of a function are used.
type Needs struct{ States, Weights bool }

// CheckGradient returns [errWrongGradient] if differences contradict GoMLX's gradient near the first weights of a seed. They respect
// StopGradient. It is nil for a function that cannot be differentiated on a CPU, whose error its caller will meet with more context.
func (f *Callable) CheckGradient(ctx context.Context, seed uint64, needs Needs) error {
	switch f.Network.(type) {
	case models.GradientOnly, interface{ Fixed() []imported.Param }: // These have other gradients by definition, or those of a file.
		return nil
	}
	points := f.drawPoints(f.splitWeights(models.InitParams(f.Network, seed)))
	for _, cfg := range []backend.Config{goBackend, {Kind: backend.CPU, Threads: 1}} { // XLA has more operations.
		for _, typed := range []*Callable{f.InFloat64(), f} {
			err := onBackend(ctx, cfg, func(b *backend.Backend) error {
				found, err := typed.evaluate(b, true, points...)
				if err != nil {
					return err
				}
				return typed.compareWithDifferences(b, points, found, needs)
			})
			if err == nil || errors.Is(err, errWrongGradient) {
				return err
			}
		}
	}
	return nil
}

// compareWithDifferences returns [errWrongGradient] if the function contradicts the gradients that were found at some points.
func (f *Callable) compareWithDifferences(b *backend.Backend, points [][][]float64, found []outcome, needs Needs) error {
	d, err := f.compileDifferences(b)
	if err != nil {
		return err
	}
	defer d.program.Close()
	for i, point := range points {
		directions := f.drawArguments(probe{seed: uint64(2*len(probes) + 1 + i)})
		if err := d.checkPoint(point, directions, f.splitGradients(found[i].gradients), needs); err != nil {
			return err
		}
	}
	return nil
}

// splitGradients divides those of an [outcome] among the arguments. Inputs other than the states get nil.
func (f *Callable) splitGradients(gradients []float64) [][]float64 {
	states := probeStates * f.Network.Dim()
	split := make([][]float64, len(f.inputs))
	split[0] = gradients[:states]
	return append(split, f.splitWeights(gradients[states:])...)
}

// differences evaluates a function beside a point. Its program takes the arguments at the point and then the moved ones. It returns the
// terms of the weighted sum, for each way in which the gradient may be meant.
type differences struct {
	function *Callable
	program  *backend.Program
	epsilon  float64 // the distance from 1 to the next number, in the coarsest type that the function computes in
}

func (f *Callable) compileDifferences(b *backend.Backend) (d differences, err error) {
	d.function = f
	arguments := f.arguments(probeStates, probeContexts)
	inputs := slices.Concat(arguments, arguments)
	for i := range inputs {
		inputs[i].Name = fmt.Sprint("argument", i)
		inputs[i].Shape.DType = f.dtype
	}
	holder := &holdingBackend{Backend: b.Backend}
	b.Backend = holder
	defer func() { b.Backend = holder.Backend }()
	d.program, err = backend.Compile(b, "differences", inputs, func(in []*graph.Node) []*graph.Node {
		terms := func(in []*graph.Node) *graph.Node {
			result, _ := f.call(f.convertArguments(in))
			return weighResult(result)
		}
		g := in[0].Graph()
		moved := in[len(arguments):]
		terms(in[:len(arguments)])
		d.epsilon = findEpsilon(g)
		holds := holder.holdStoppedValues(g)
		out := []*graph.Node{terms(moved)}
		// With StopGradient, a custom gradient can also supply the derivative of the values that it stops.
		if holds && slices.ContainsFunc(g.Nodes(), func(n *graph.Node) bool { return n.CustomGradient() != nil }) {
			out = append(out, terms(moved))
		}
		return out
	})
	return d, err
}

var epsilons = map[dtypes.DType]float64{dtypes.Float64: 0x1p-52, dtypes.Float32: 0x1p-23, dtypes.Float16: 0x1p-10, dtypes.BFloat16: 0x1p-7}

// findEpsilon returns that of the coarsest type in which a graph computes.
func findEpsilon(g *graph.Graph) (epsilon float64) {
	for _, n := range g.Nodes() {
		if n.NumOutputs() == 1 && n.Type() != graph.NodeTypeConstant {
			epsilon = max(epsilon, epsilons[n.DType()])
		}
	}
	return epsilon
}

// checkPoint checks the gradient of each argument along its direction.
func (d differences) checkPoint(point, directions, gradients [][]float64, needs Needs) error {
	arguments := d.function.arguments(probeStates, probeContexts)
	var base []*tensors.Tensor
	slopes := make([]float64, len(arguments))
	largest := 0.0
	for i, argument := range arguments {
		base = append(base, d.newTensor(point[i], argument))
		if gradients[i] != nil {
			slopes[i] = floats.Dot(gradients[i], directions[i])
		}
		if stats.IsFinite(slopes[i]) {
			largest = max(largest, math.Abs(slopes[i]))
		}
	}
	defer backend.Release(base...)
	centre, err := d.run(base, base)
	if err != nil {
		return err
	}
	for i, argument := range arguments {
		if needed := i == 0 && needs.States || i >= len(d.function.inputs) && needs.Weights; !needed {
			continue
		}
		along := func(distance float64) ([][]float64, error) {
			moved := slices.Clone(base)
			moved[i] = d.newTensor(floats.AddScaledTo(make([]float64, len(point[i])), point[i], distance, directions[i]), argument)
			defer backend.Release(moved[i])
			return d.run(base, moved)
		}
		// The rounding errors of a gradient follow its largest parts, even where it should be 0.
		central, contradicts, err := d.contradict(slopes[i], repeatTolerance*largest, centre, along)
		if err != nil {
			return err
		}
		if contradicts {
			name := argument.Name
			if i == 0 {
				name = "the states"
			}
			return fmt.Errorf("%w for %s (a slope of %.3g where central differences give %.3g)", errWrongGradient, name, slopes[i]/cotangentScale, central/cotangentScale)
		}
	}
	return nil
}

// A line returns the results of [differences] at a distance from a point.
type line func(distance float64) ([][]float64, error)

// contradict reports whether the differences along a line exclude a slope that has an error of up to noise, however the gradient is meant.
// Numbers that are not finite exclude nothing. central is the central difference of the smaller step.
func (d differences) contradict(slope, noise float64, centre [][]float64, along line) (central float64, contradicts bool, err error) {
	quotients := make([][]float64, len(centre))
	largeStep := math.Cbrt(d.epsilon)
	for _, step := range []float64{largeStep, largeStep / stepRatio} {
		for _, distance := range []float64{-step, step} {
			terms, err := along(distance)
			if err != nil {
				return 0, false, err
			}
			for k := range terms {
				quotients[k] = append(quotients[k], (floats.Sum(terms[k])-floats.Sum(centre[k]))/distance)
			}
		}
		for k, found := range quotients {
			low := slices.Min(found)
			high := slices.Max(found)
			rounding := roundingUnits * d.epsilon * floats.Norm(centre[k], 2) / largeStep
			margin := high - low + slopeTolerance*max(high, -low) + rounding + noise
			if !stats.IsFinite(slope) || !(slope < low-margin || slope > high+margin) {
				return 0, false, nil
			}
			central = floats.Sum(found[len(found)-2:]) / 2
		}
	}
	return central, true, nil
}

func (d differences) newTensor(values []float64, argument backend.Input) *tensors.Tensor {
	if d.function.dtype == dtypes.Float64 {
		return tensors.FromFlatDataAndDimensions(values, argument.Shape.Dimensions...)
	}
	return tensors.FromFlatDataAndDimensions(backend.To32(values), argument.Shape.Dimensions...)
}

func (d differences) run(base, moved []*tensors.Tensor) ([][]float64, error) {
	return readResults(d.program, slices.Concat(base, moved))
}
