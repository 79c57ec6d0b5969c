package domain

import (
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"

	"github.com/kelvin-ebm/kelvin/pkg/models"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
)

// This file builds the maps of a domain. States are [batch, dim].

// farAway stands for an infinite end in a graph.
const farAway = 1e30

// each builds a number of every interval, in the shape of x.
func (d *Domain) each(x *Node, of func(interval.Interval) float64) *Node {
	values := make([]float64, len(d.intervals))
	for j, in := range d.intervals {
		values[j] = min(max(of(in), -farAway), farAway)
	}
	return BroadcastToShape(Reshape(ConstAs(x, values), 1, len(values)), x.Shape())
}

// ifClosed returns of for closed intervals, and 0 for others.
func ifClosed(of func(interval.Interval) float64) func(interval.Interval) float64 {
	return func(in interval.Interval) float64 {
		if !in.Closed() {
			return 0
		}
		return of(in)
	}
}

func lowerEnd(in interval.Interval) float64 { return in.Lo }
func upperEnd(in interval.Interval) float64 { return in.Hi }

// period is that of the folded density along a closed interval.
func period(in interval.Interval) float64 {
	if in.Periodic {
		return in.Width()
	}
	return 2 * in.Width()
}

// BuildExcess builds how far each number of the states lies beyond its bounds.
func (d *Domain) BuildExcess(x *Node) *Node {
	return Abs(Sub(x, Min(Max(x, d.each(x, lowerEnd)), d.each(x, upperEnd))))
}

// Folded builds the states of the domain that points stand for. Points within it do not change.
func (d *Domain) Folded(x *Node) *Node {
	folded, _ := d.fold(x)
	return folded
}

// fold also builds which coordinates were mirrored, in the shape of x; nil if none can be.
func (d *Domain) fold(x *Node) (folded, mirrored *Node) {
	if d.count(interval.Interval.Closed) > 0 {
		frequency := d.each(x, ifClosed(func(in interval.Interval) float64 { return 1 / period(in) }))
		turns := Floor(Mul(Sub(x, d.each(x, ifClosed(lowerEnd))), frequency))
		x = Sub(x, Mul(StopGradient(turns), d.each(x, ifClosed(period))))
	}
	if d.HasWalls() {
		lo := d.each(x, func(in interval.Interval) float64 { return in.Walls().Lo })
		hi := d.each(x, func(in interval.Interval) float64 { return in.Walls().Hi })
		below, above := LessThan(x, lo), GreaterThan(x, hi)
		x = Where(below, Add(lo, Sub(lo, x)), Where(above, Sub(hi, Sub(x, hi)), x))
		mirrored = LogicalOr(below, above)
	}
	if d.Constraints() > 0 {
		x = Sub(x, d.Shift(x, d.normalNodes(x)))
	}
	return x, mirrored
}

func (d *Domain) normalNodes(like *Node) *Node {
	return Reshape(ConstAs(like, slices.Concat(d.normals...)), len(d.normals), len(d.origin))
}

// Shift builds what a [Correction] subtracts from states. gain is [constraints, dim], or [batch, constraints, dim] with one for each state.
// It has no matrix products, which tensor cores would round.
func (d *Domain) Shift(x, gain *Node) *Node {
	if gain.Rank() == 2 {
		gain = ExpandAxes(gain, 0)
	}
	centred := Sub(x, Reshape(ConstAs(x, d.origin), 1, len(d.origin)))
	offsets := ReduceAndKeep(Mul(ExpandAxes(centred, 1), ExpandAxes(d.normalNodes(x), 0)), ReduceSum, -1)
	return ReduceSum(Mul(offsets, gain), 1)
}

// Settle is [Domain.Folded] for the end of a walk: no rounding leaves a state outside of its bounds, and the gradient at x becomes that at the
// folded states. gradient may be nil.
func (d *Domain) Settle(x, gradient *Node) (states, gradientThere *Node) {
	x, mirrored := d.fold(x)
	if mirrored != nil && gradient != nil {
		gradient = Where(mirrored, Neg(gradient), gradient)
	}
	if d.HasBounds() {
		lo := d.each(x, func(in interval.Interval) float64 { return singleTowards(in.Lo, in.Hi) })
		hi := d.each(x, func(in interval.Interval) float64 { return singleTowards(in.Hi, in.Lo) })
		x = Where(LessThan(x, lo), lo, Where(GreaterThan(x, hi), hi, x)) // NaN stays.
	}
	return x, gradient
}

// singleTowards rounds an end to float32, in the direction of the other one.
func singleTowards(end, other float64) float64 {
	single := float32(end)
	if end < other && float64(single) < end || end > other && float64(single) > end {
		single = math.Nextafter32(single, float32(other))
	}
	return float64(single)
}

// Within returns a network as a function of orthonormal coordinates of the subspace; without one, the network itself. The network reads
// the distances from a point of the subspace, in units [dim].
func (d *Domain) Within(network models.Energy, units []float64) models.Energy {
	if d.Constraints() == 0 {
		return network
	}
	scaled := &Domain{origin: make([]float64, len(units))}
	for _, normal := range d.normals {
		scaled.normals = appendOrthonormal(scaled.normals, floats.MulTo(make([]float64, len(units)), normal, units))
	}
	return within{network, scaled}
}

type within struct {
	network models.Energy
	domain  *Domain
}

func (w within) Dim() int               { return w.network.Dim() - w.domain.Constraints() }
func (w within) Params() []models.Param { return w.network.Params() }

func (w within) Energy(u *Node, weights []*Node) *Node {
	dim := w.network.Dim()
	directions := Reshape(ConstAs(u, mat.DenseCopyOf(w.domain.basis().T()).RawMatrix().Data), w.Dim(), dim)
	return w.network.Energy(DotProduct(u, directions), weights)
}

// Barred is the log density of a state beyond a bound, since −Inf would give NaN in differences.
const Barred = -1e20

// Bar builds log densities [n] that are [Barred] where the states [n, dim] lie beyond a bound.
func (d *Domain) Bar(x, logDensities *Node) *Node {
	if !d.HasBounds() {
		return logDensities
	}
	farthest := StopGradient(ReduceMax(d.BuildExcess(x), 1))
	return Where(GreaterThan(farthest, ZerosLike(farthest)), MulScalar(OnesLike(farthest), Barred), logDensities)
}
