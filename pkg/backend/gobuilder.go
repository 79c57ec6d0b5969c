package backend

import (
	"fmt"
	"slices"

	"github.com/gomlx/compute"
	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"

	"github.com/kelvin-ebm/kelvin/internal/compute/nodes"
)

// goBuilder corrects GoMLX's Go backend.
type goBuilder struct{ nodes.Ops }

// ScatterSum implements [nodes.Ops]. The wrapped builder walks along whole axes of the table, however small the windows are, which
// makes the gradients of GatherSlices and Interpolate wrong. So smaller windows are added number by number. As on XLA, a window that
// leaves the table has no effect.
func (b *goBuilder) ScatterSum(table, places, updates compute.Value, vectorAxis int, windows, inserted, placed []int, sorted, unique bool) (compute.Value, error) {
	g := &steps{Ops: b.Ops}
	s := scatter{table, places, updates, g.shape(table), g.shape(places), g.shape(updates), vectorAxis, windows, inserted, placed, sorted}
	if g.err != nil || s.hasWholeWindows() {
		return b.Ops.ScatterSum(table, places, updates, vectorAxis, windows, inserted, placed, sorted, unique)
	}
	positions, inside := g.locateUpdates(s)
	keep := func(x compute.Value, dims ...int) compute.Value {
		zeros := g.filled(0, g.shape(x).DType, s.terms)
		return g.reshaped(g.do(func() (compute.Value, error) { return g.Where(inside, x, zeros) }), dims...)
	}
	positions = keep(positions, s.terms.Size(), 1)
	updates = keep(updates, s.terms.Size())
	table = g.reshaped(table, s.whole.Size())
	sum := g.do(func() (compute.Value, error) {
		return b.Ops.ScatterSum(table, positions, updates, 1, nil, []int{0}, []int{0}, false, false)
	})
	return g.reshaped(sum, s.whole.Dimensions...), g.err
}

// hasWholeWindows reports whether a window spans all axes of the table that it has.
func (s scatter) hasWholeWindows() bool {
	for axis, n := range s.windowSizes() {
		if n != s.whole.Dimensions[axis] && !slices.Contains(s.inserted, axis) {
			return false
		}
	}
	return true
}

// locateUpdates returns, in the shape of the updates, the position of each in the flattened table, and whether its window is inside.
func (g *steps) locateUpdates(s scatter) (positions, inside compute.Value) {
	shape := shapes.Make(dtypes.Int64, s.terms.Dimensions...)
	filled := func(n int) compute.Value { return g.filled(float64(n), shape.DType, shape) }
	var batchAxes []int
	for axis := range shape.Rank() {
		if !slices.Contains(s.windows, axis) {
			batchAxes = append(batchAxes, axis)
		}
	}
	positions = filled(0)
	inside = g.binary(g.Equal, positions, positions)
	windows := s.windows
	for axis, side := range s.windowSizes() {
		positions = g.binary(g.Mul, positions, filled(s.whole.Dimensions[axis]))
		if !slices.Contains(s.inserted, axis) {
			positions = g.binary(g.Add, positions, g.do(func() (compute.Value, error) { return g.Iota(shape, windows[0]) }))
			windows = windows[1:]
		}
		component := slices.Index(s.placed, axis)
		if component < 0 {
			continue
		}
		starts := g.converted(s.places, shape.DType)
		if s.vectorAxis < s.at.Rank() {
			starts = g.do(func() (compute.Value, error) {
				return part(g.Ops, starts, s.at.Dimensions, s.vectorAxis, component, component+1)
			})
		}
		starts = g.reshaped(starts, dimsOf(shape, batchAxes)...)
		starts = g.do(func() (compute.Value, error) { return g.BroadcastInDim(starts, shape, batchAxes) })
		positions = g.binary(g.Add, positions, starts)
		inside = g.binary(g.LogicalAnd, inside, g.binary(g.GreaterOrEqual, starts, filled(0)))
		inside = g.binary(g.LogicalAnd, inside, g.binary(g.LessOrEqual, starts, filled(s.whole.Dimensions[axis]-side)))
	}
	return positions, inside
}

// ConvGeneral implements [nodes.Ops]. Missing strides and dilations are 1, as on XLA.
func (b *goBuilder) ConvGeneral(input, kernel compute.Value, axes compute.ConvolveAxesConfig, strides []int, paddings [][2]int,
	inputDilations, kernelDilations []int, channelGroupCount, batchGroupCount int) (compute.Value, error) {
	n := len(axes.InputSpatial)
	for _, v := range []*[]int{&strides, &inputDilations, &kernelDilations} {
		if len(*v) == 0 {
			*v = slices.Repeat([]int{1}, n)
		}
	}
	if len(paddings) == 0 {
		paddings = make([][2]int, n)
	}
	return b.Ops.ConvGeneral(input, kernel, axes, strides, paddings, inputDilations, kernelDilations, channelGroupCount, batchGroupCount)
}

// Pad implements [nodes.Ops]. The wrapped builder does not check the type of the fill value.
func (b *goBuilder) Pad(x, fill compute.Value, axes ...compute.PadAxis) (compute.Value, error) {
	g := &steps{Ops: b.Ops}
	if want, got := g.shape(x).DType, g.shape(fill); g.err == nil && (got.Rank() != 0 || got.DType != want) {
		return nil, fmt.Errorf("pad: fill value %s, want a scalar of type %s", got, want)
	}
	return b.Ops.Pad(x, fill, axes...)
}

// Reverse implements [nodes.Ops]. Unlike XLA, the wrapped builder accepts an axis twice.
func (b *goBuilder) Reverse(x compute.Value, axes ...int) (compute.Value, error) {
	if len(slices.Compact(slices.Sorted(slices.Values(axes)))) < len(axes) {
		return nil, fmt.Errorf("reverse: axes %v, want different ones", axes)
	}
	return b.Ops.Reverse(x, axes...)
}
