package domain

import (
	"math"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file shows a domain to a loss that assumes all of space, as score matching does when it integrates by parts or adds noise.

// A Loss is another loss of an energy in coordinates y without walls. With a = (lo − y)/w and b = (y − hi)/w, a state is
//
//	x = y + w·softplus(a) − w·softplus(b)
//
// projected onto the subspace. So y is x far from the walls, and the logarithm of the distance near one. The energy of y has the term
// −log dx/dy. For score matching this is the weighted loss of Hyvärinen 2007, whose weight vanishes at the walls. Periods are left to the energy.
type Loss struct {
	losses.Loss
	On     *Domain
	Widths []float64 // w, [dim], positive
}

// HasWalls reports whether some coordinate has a bound that is no end of a period.
func (d *Domain) HasWalls() bool {
	return d.count(func(in interval.Interval) bool { return in.Walls() != interval.Free() }) > 0
}

// Coupled implements [losses.Coupled].
func (l *Loss) Coupled() string {
	if c, ok := l.Loss.(losses.Coupled); ok {
		return c.Coupled()
	}
	return ""
}

// Build implements [losses.Loss].
func (l *Loss) Build(m losses.Model, in losses.Batch) losses.Result {
	m.Energy, m.Network, m.Base = l.show(m.Energy, 1), l.show(m.Network, 0), l.show(m.Base, -1)
	in.X = l.buildCoordinates(in.X)
	if in.Data != nil {
		in.Data = l.buildCoordinates(in.Data)
	}
	return l.Loss.Build(m, in)
}

// show returns a function of x as one of y, plus a multiple of −log |det dx/dy| up to a constant; nil for nil.
func (l *Loss) show(ofStates models.Fn, multiple float64) models.Fn {
	if ofStates == nil {
		return nil
	}
	return func(y *Node) *Node {
		x, compression := l.buildStates(y)
		if multiple == 0 || compression == nil {
			return ofStates(x)
		}
		return Add(ofStates(x), MulScalar(ReduceSum(compression, -1), multiple))
	}
}

// A wall has the numbers of the lower or the upper walls of all coordinates, in the shape of the states.
type wall struct {
	at      *Node // 0 where there is none, like the following
	outward *Node // w in the direction that leaves the domain
	slope   *Node // 1/outward
	nearest *Node // the smallest distance of a row, in units of w
}

// buildWalls returns the sides that some coordinate has, for states like x.
func (l *Loss) buildWalls(x *Node) (walls []wall) {
	// Nearer rows, and their noise, would reach the wall in float32, where an energy may be infinite.
	const minDistance, minRelativeDistance = 1e-5, 32 * singleRounding
	dim := len(l.Widths)
	build := func(v []float64) *Node { return BroadcastToShape(Reshape(ConstAs(x, v), 1, dim), x.Shape()) }
	for side, end := range []func(interval.Interval) float64{lowerEnd, upperEnd} {
		at, outward, slope, nearest, exists := make([]float64, dim), make([]float64, dim), make([]float64, dim), make([]float64, dim), false
		for j, w := range l.Widths {
			nearest[j] = 1
			if v := end(l.On.intervals[j].Walls()); !math.IsInf(v, 0) {
				at[j], outward[j], exists = v, float64(2*side-1)*w, true
				slope[j], nearest[j] = 1/outward[j], max(minDistance, minRelativeDistance*math.Abs(v)/w)
			}
		}
		if exists {
			walls = append(walls, wall{build(at), build(outward), build(slope), build(nearest)})
		}
	}
	return walls
}

// buildStates builds x and −log dx/dy, both [batch, dim]; the latter is nil without walls. Each side of a wall has its own form of the
// softplus, so no digits are lost near the wall or far from it.
func (l *Loss) buildStates(y *Node) (x, compression *Node) {
	x, shift := y, ZerosLike(y)
	for _, w := range l.buildWalls(y) {
		beyond := Mul(Sub(y, w.at), w.slope)
		isBeyond := GreaterThan(beyond, ZerosLike(y))
		rest := Log1p(Exp(Where(isBeyond, Neg(beyond), beyond)))
		x, shift = Where(isBeyond, w.at, x), Add(shift, Mul(rest, w.outward))
		if softplus := Where(isBeyond, Add(beyond, rest), rest); compression == nil {
			compression = softplus
		} else {
			compression = Add(compression, softplus)
		}
	}
	x = Sub(x, shift)
	if l.On.Constraints() > 0 {
		x = Sub(x, l.On.Shift(x, l.On.normalNodes(x)))
	}
	return x, compression
}

// buildCoordinates builds y for rows [batch, dim]. Those that rounding or noise has carried beyond a wall are mirrored first.
func (l *Loss) buildCoordinates(x *Node) *Node {
	x = l.On.Folded(x)
	y := x
	for _, w := range l.buildWalls(x) {
		distance := Max(Mul(Sub(w.at, x), w.slope), w.nearest)
		y = Sub(y, Mul(w.outward, Log(Neg(Expm1(Neg(distance))))))
	}
	return y
}
