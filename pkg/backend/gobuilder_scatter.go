package backend

import (
	"slices"

	"github.com/gomlx/gomlx/backends"
	"github.com/gomlx/gomlx/pkg/core/dtypes"
	"github.com/gomlx/gomlx/pkg/core/shapes"
)

// ScatterSum implements [backends.Builder]. The wrapped builder walks along whole axes of the table, however small the windows are, which
// makes the gradients of GatherSlices and Interpolate wrong. So smaller windows are added number by number. As on XLA, a window that
// leaves the table has no effect.
func (b *goBuilder) ScatterSum(table, places, updates backends.Op, vectorAxis int, windows, inserted, placed []int, sorted, unique bool) (backends.Op, error) {
	g := &steps{Builder: b.Builder}
	s := scatter{table, places, updates, g.shape(table), g.shape(places), g.shape(updates), vectorAxis, windows, inserted, placed, sorted}
	if g.err != nil || s.hasWholeWindows() {
		return b.Builder.ScatterSum(table, places, updates, vectorAxis, windows, inserted, placed, sorted, unique)
	}
	positions, inside := g.locateUpdates(s)
	keep := func(x backends.Op, dims ...int) backends.Op {
		zeros := g.filled(0, g.shape(x).DType, s.terms)
		return g.reshaped(g.do(func() (backends.Op, error) { return g.Where(inside, x, zeros) }), dims...)
	}
	positions = keep(positions, s.terms.Size(), 1)
	updates = keep(updates, s.terms.Size())
	table = g.reshaped(table, s.whole.Size())
	sum := g.do(func() (backends.Op, error) {
		return b.Builder.ScatterSum(table, positions, updates, 1, nil, []int{0}, []int{0}, false, false)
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
func (g *steps) locateUpdates(s scatter) (positions, inside backends.Op) {
	shape := shapes.Make(dtypes.Int64, s.terms.Dimensions...)
	filled := func(n int) backends.Op { return g.filled(float64(n), shape.DType, shape) }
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
			positions = g.binary(g.Add, positions, g.do(func() (backends.Op, error) { return g.Iota(shape, windows[0]) }))
			windows = windows[1:]
		}
		component := slices.Index(s.placed, axis)
		if component < 0 {
			continue
		}
		starts := g.converted(s.places, shape.DType)
		if s.vectorAxis < s.at.Rank() {
			starts = g.do(func() (backends.Op, error) {
				return part(g.Builder, starts, s.at.Dimensions, s.vectorAxis, component, component+1)
			})
		}
		starts = g.reshaped(starts, dimsOf(shape, batchAxes)...)
		starts = g.do(func() (backends.Op, error) { return g.BroadcastInDim(starts, shape, batchAxes) })
		positions = g.binary(g.Add, positions, starts)
		inside = g.binary(g.LogicalAnd, inside, g.binary(g.GreaterOrEqual, starts, filled(0)))
		inside = g.binary(g.LogicalAnd, inside, g.binary(g.LessOrEqual, starts, filled(s.whole.Dimensions[axis]-side)))
	}
	return positions, inside
}
