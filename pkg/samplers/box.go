package samplers

import (
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Box is the interval [Lo, Hi] of every coordinate, finite and with Lo < Hi. [Path.within] restricts distributions to it:
// outside, the density is 0. Langevin.Clamp is different: it collects states on the bounds.
type Box struct{ Lo, Hi float64 }

// Outside returns true for each row of x [rows, dim] with a coordinate outside the box, [rows]. NaN does not count as outside.
func (b Box) Outside(x *Node) *Node {
	return LogicalAny(LogicalOr(LessThan(x, ConstAs(x, b.Lo)), GreaterThan(x, ConstAs(x, b.Hi))), -1)
}

// Reflect mirrors every coordinate of x at the walls until it is inside; coordinates inside do not change. A symmetric step
// that is reflected stays symmetric, so that its exact distribution is uniform in the box. A coordinate that is not finite
// becomes NaN.
func (b Box) Reflect(x *Node) *Node {
	lo, hi := ConstAs(x, b.Lo), ConstAs(x, b.Hi)
	width := b.Hi - b.Lo
	// The result is periodic with twice the width; within a period it rises to hi and falls again.
	way := Sub(x, lo)
	way = Sub(way, MulScalar(Floor(DivScalar(way, 2*width)), 2*width))
	mirrored := Sub(hi, Abs(AddScalar(way, -width)))
	mirrored = MinScalar(MaxScalar(mirrored, b.Lo), b.Hi) // rounding
	inside := LogicalAnd(GreaterOrEqual(x, lo), LessOrEqual(x, hi))
	return Where(inside, x, mirrored)
}

// Fold is Reflect of one number on the host.
func (b Box) Fold(x float64) float64 {
	return min(max(interval.Interval{Lo: b.Lo, Hi: b.Hi}.Fold(x), b.Lo), b.Hi) // rounding
}

// Normal turns standard normals z [rows, dim] into draws of N(mean, diag std²) restricted to the box. A coordinate inside does not change.
// mean and std are [dim] or [1, dim]. It is exact to the precision of float32's error function if the box holds more than a thousandth of
// the normal distribution.
func (b Box) Normal(z, mean, std *Node) *Node {
	row := func(v *Node) *Node { return BroadcastToDims(Reshape(v, 1, v.Shape().Size()), z.Shape().Dimensions...) }
	mean, std = row(mean), row(std)
	lo, hi := Div(AddScalar(Neg(mean), b.Lo), std), Div(AddScalar(Neg(mean), b.Hi), std)
	x := Add(mean, Mul(std, interval.TruncatedNormal(z, lo, hi)))
	return MinScalar(MaxScalar(x, b.Lo), b.Hi) // rounding
}

// LogMass returns the logarithm of the share of q in the box: log q − LogMass is normalised in the box. −Inf means that q has no mass there.
func (b Box) LogMass(q models.Gaussian) float64 {
	sum := 0.0
	for d, mean := range q.Mean {
		sum += interval.LogNormalMass(b.Lo, b.Hi, mean, q.Std[d])
	}
	return sum
}

// within restricts all distributions of the path to a box, also that of the reference: outside, V and log π_β are −∞. If Z at β = 0 should
// be 1, LogRef must be normalised in the box, see Box.LogMass, and draws from the reference must be inside, see Box.Normal.
//
// MALA, HMC and RMHMC reject a proposal that ends outside, and do not report it as non-finite; a chain that starts outside
// takes the first proposal inside. Langevin reflects its steps at the walls. Within a trajectory, and for gradients, the
// energy outside is used as if there were no walls.
func (p Path) within(b Box) Path {
	free := p.V
	return Path{LogRef: p.LogRef, box: &b, free: free, V: func(x *Node) *Node { return b.bar(x, free(x)) }}
}

// bar returns v [rows] for rows x inside the box, and −∞ outside.
func (b Box) bar(x, v *Node) *Node {
	return Where(b.Outside(x), BroadcastToDims(Infinity(v.Graph(), v.DType(), -1), v.Shape().Dimensions...), v)
}
