package domain

import (
	"math"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
)

// The distances from the domain at which the penalty is one nat: beyond a bound in the units of the states, and beyond the tolerance of the
// subspace as a share of it.
const (
	boundPenaltyWidth    = 1e-4
	subspacePenaltyWidth = 0.1
)

// Penalty returns what the energy of a scored state [dim] gains outside of the domain, in nats, and 0 within it. It subtracts the gradient
// from score, [dim] or nil.
//
// The density is 0 there, and the network was never trained there. A steep parabola stands for the infinite energy, so that such rows are
// ranked by their distance, gradients lead back, and the results fit into JSON.
func (d *Domain) Penalty(state, score []float64) (nats float64) {
	if d == nil {
		return 0
	}
	for j, in := range d.intervals {
		walls := in.Walls()
		excess := excessOver(state[j], walls.Lo, walls.Hi) / boundPenaltyWidth
		nats += excess * excess
		if score != nil {
			score[j] -= 2 * excess / boundPenaltyWidth
		}
	}
	width := subspacePenaltyWidth * d.tolerance
	for i := 0; score != nil && i < d.ignored; i++ { // The state has been projected.
		floats.AddScaled(score, -floats.Dot(score, d.normals[i]), d.normals[i])
	}
	for _, normal := range d.normals[d.ignored:] {
		excess := excessOver(d.offset(normal, state), -d.tolerance, d.tolerance) / width
		nats += excess * excess
		if score != nil {
			floats.AddScaled(score, -2*excess/width, normal)
		}
	}
	return nats
}

// excessOver returns the signed distance of v from the interval between lo and hi.
func excessOver(v, lo, hi float64) float64 { return v - min(max(v, lo), hi) }

// BuildPenalty is [Domain.Wrap], [Domain.Penalty] and the opposite of [Domain.Contains] in a graph, for states [batch, dim]. The last two are [batch].
func (d *Domain) BuildPenalty(x *Node) (wrapped, nats, outside *Node) {
	ofAngles := func(of func(interval.Interval) float64) *Node {
		return d.each(x, func(in interval.Interval) float64 {
			if !in.Periodic {
				return 0
			}
			return of(in)
		})
	}
	turns := StopGradient(Floor(Mul(Sub(x, ofAngles(lowerEnd)), ofAngles(func(in interval.Interval) float64 { return 1 / in.Width() })))) // GoMLX has no gradient of Floor.
	x = d.buildProjection(Sub(x, Mul(turns, ofAngles(interval.Interval.Width))))
	lo := d.each(x, func(in interval.Interval) float64 { return in.Walls().Lo })
	hi := d.each(x, func(in interval.Interval) float64 { return in.Walls().Hi })
	excess := Abs(Sub(x, Min(Max(x, lo), hi)))
	size := Max(Abs(x), d.each(x, ifClosed(func(in interval.Interval) float64 { return max(math.Abs(in.Lo), math.Abs(in.Hi)) })))
	nats = ReduceSum(Square(DivScalar(excess, boundPenaltyWidth)), 1)
	farthest := ReduceMax(Sub(excess, MulScalar(size, singleRounding)), 1)
	if d.Constraints() > d.ignored {
		offsets := DotProduct(Sub(x, ConstAs(x, [][]float64{d.origin})), Transpose(ConstAs(x, d.normals[d.ignored:]), 0, 1))
		excess = MaxScalar(SubScalar(Abs(offsets), d.tolerance), 0)
		nats = Add(nats, ReduceSum(Square(DivScalar(excess, subspacePenaltyWidth*d.tolerance)), 1))
		farthest = Max(farthest, ReduceMax(excess, 1))
	}
	return x, nats, GreaterThan(farthest, ZerosLike(farthest))
}
