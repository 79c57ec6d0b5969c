package flat

import (
	"math"
	"slices"

	"github.com/gomlx/gomlx/core/autodiff"
	"github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file finds energies whose second derivatives say nothing about their shape.

// A view is probed on probedLines short lines, each with lineLength points that are lineStep apart.
const probedLines, lineLength, lineStep = 8, 16, 0.02

// LacksCurvature reports whether the slope of a network changes by jumps, as with ReLU, or not at all. It looks at standard normal states,
// and at those with the spread of the rows unless that is nil. An error says that Go cannot evaluate the network.
func LacksCurvature(network models.Energy, rows *Spread) (lacks bool, _ error) {
	for _, v := range listViews(network, rows) {
		slopes, curvatures, err := v.measureLines()
		if err != nil {
			return false, err
		}
		finite, curved := 0, 0
		for at := 0; at < len(slopes); at += lineLength {
			change, unexplained := 0.0, 0.0
			for i := at + 1; i < at+lineLength; i++ {
				step := slopes[i] - slopes[i-1]
				change += math.Abs(step)
				unexplained += math.Abs(step - lineStep*(curvatures[i]+curvatures[i-1])/2)
			}
			if sum := change + unexplained; !math.IsNaN(sum) && !math.IsInf(sum, 0) {
				finite++
			}
			if unexplained < change/2 {
				curved++
			}
		}
		if 4*curved > finite { // A smooth network in other units than its own can look kinked, but not the reverse.
			return false, nil
		}
		lacks = lacks || finite > 0
	}
	return lacks, nil
}

// measureLines returns the first and the second derivative of the energy along random lines, [probedLines·lineLength].
func (v view) measureLines() (slopes, curvatures []float64, err error) {
	const n = probedLines * lineLength
	random := rng.New(0, rng.InitParams, 0, 2)
	theta := v.drawWeights(random)
	var points, directions []float64
	for range probedLines {
		start, direction := random.Normals(v.Dim()), random.Normals(v.Dim())
		floats.Scale(1/floats.Norm(direction, 2), direction)
		for i := range lineLength {
			points = append(points, floats.AddScaledTo(make([]float64, v.Dim()), start, lineStep*float64(i), direction)...)
		}
		directions = append(directions, slices.Repeat(direction, lineLength)...)
	}
	differentiate := func(in programs.Nodes) []*graph.Node {
		along := func(y *graph.Node) *graph.Node {
			return graph.ReduceSum(graph.Mul(autodiff.Gradient(graph.ReduceAllSum(y), in["z"])[0], in["directions"]), 1)
		}
		slope := along(v.Energy(in["z"], models.Unpack(v, in["theta"])))
		return []*graph.Node{graph.Concatenate([]*graph.Node{slope, along(slope)}, 0)}
	}
	err = onGo(v, theta, func(_ Evaluator, b *backend.Backend) error {
		cache := &programs.Cache{}
		defer cache.Close()
		device := programs.On(b, cache)
		in := []programs.Input{programs.Brought("theta", backend.To32(theta), len(theta)), programs.Brought("z", backend.To32(points), n, v.Dim()),
			programs.Brought("directions", backend.To32(directions), n, v.Dim())}
		both, err := device.Read(programs.New("lines", device.Of(), in, differentiate))
		if err == nil {
			slopes, curvatures = backend.To64(both[:n]), backend.To64(both[n:])
		}
		return err
	})
	return slopes, curvatures, err
}
