package domain

import (
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
)

// This file has what becomes of a Gaussian base or reference on a domain.

// Gaussian is constant along closed intervals, and has the density of Q in the other coordinates. It is not normalised within the domain,
// see [Gaussian.LogMass].
type Gaussian struct {
	Q  models.Gaussian
	On *Domain
}

// Restrict returns q on the domain; for all of space, q itself.
func (d *Domain) Restrict(q *models.Gaussian) models.Packed {
	if d == nil {
		return q
	}
	return Gaussian{*q, d}
}

// precisions returns 1/std of every coordinate, 0 for closed ones, and the logarithm of the normaliser of the others.
func (g Gaussian) precisions() (inverse []float64, logNormaliser float64) {
	inverse = make([]float64, g.Q.Dim())
	for j, std := range g.Q.Std {
		if !g.On.intervals[j].Closed() {
			inverse[j] = 1 / std
			logNormaliser += math.Log(std * math.Sqrt(2*math.Pi))
		}
	}
	return inverse, logNormaliser
}

// LogDensities returns log q at states [n·dim] of the domain, [n].
func (g Gaussian) LogDensities(states []float32) (out []float64) {
	inverse, logNormaliser := g.precisions()
	for state := range slices.Chunk(states, len(inverse)) {
		sum := -logNormaliser
		for j, v := range state {
			z := (float64(v) - g.Q.Mean[j]) * inverse[j]
			sum -= float64(z*z) / 2
		}
		out = append(out, sum)
	}
	return out
}

// LogMass is the logarithm of the integral of q over the domain; within a subspace, by its own volume. −Inf means that q has no mass there.
func (g Gaussian) LogMass() (sum float64) {
	for j, in := range g.On.intervals {
		if in.Closed() {
			sum += math.Log(in.Width())
		} else {
			sum += interval.LogNormalMass(in.Lo, in.Hi, g.Q.Mean[j], g.Q.Std[j])
		}
	}
	if g.On.Constraints() == 0 {
		return sum
	}
	// That integral is the density with which the offsets along all normals are 0.
	c, nearest := g.On.CorrectionIn(g.Q.Std), slices.Clone(g.Q.Mean)
	g.On.Correct(nearest, c)
	for j, v := range nearest {
		z := (v - g.Q.Mean[j]) / g.Q.Std[j]
		sum -= float64(z*z) / 2
	}
	return sum - c.LogDet - float64(c.Rank)*math.Log(2*math.Pi)/2
}

// LogDensity builds log q(x): x [batch, dim] → [batch].
func (g Gaussian) LogDensity(x *Node) *Node { return g.Unpacked(ConstAs(x, g.numbers())).LogDensity(x) }

// numbers returns the means, the deviations, their inverses, the gain of the subspace, and the logarithm of the normaliser.
func (g Gaussian) numbers() []float64 {
	inverse, logNormaliser := g.precisions()
	return slices.Concat(g.Q.Mean, g.Q.Std, inverse, g.On.CorrectionIn(g.Q.Std).Gain, []float64{logNormaliser})
}

// Packed implements [models.Packed].
func (g Gaussian) Packed() []float32 { return backend.To32(g.numbers()) }

// Kind implements [models.Packed].
func (g Gaussian) Kind() models.Density { return Gaussian{On: g.On} }

// Unpacked returns a [GaussianNodes].
func (g Gaussian) Unpacked(packed *Node) models.Density { return GaussianNodes{packed, g.On} }

// GaussianNodes is a [Gaussian] in a graph.
type GaussianNodes struct {
	numbers *Node
	on      *Domain
}

// The rows of the numbers of a Gaussian.
const (
	meanRow = iota
	stdRow
	inverseRow
	gainRow
)

// rows builds n rows of the numbers, [n, dim].
func (g GaussianNodes) rows(first, n int) *Node {
	dim := len(g.on.intervals)
	return Reshape(Slice(g.numbers, AxisRange(first*dim, (first+n)*dim)), n, dim)
}

// LogDensity builds log q(x): x [batch, dim] → [batch].
func (g GaussianNodes) LogDensity(x *Node) *Node {
	squares := ReduceSum(Square(Mul(Sub(x, g.rows(meanRow, 1)), g.rows(inverseRow, 1))), -1)
	return Sub(MulScalar(squares, -0.5), Reshape(Slice(g.numbers, AxisElem(g.numbers.Shape().Size()-1))))
}

// FromNormal turns standard normals z [batch, dim] into draws of q within the domain.
func (g GaussianNodes) FromNormal(z *Node) *Node {
	d, mean, std := g.on, g.rows(meanRow, 1), g.rows(stdRow, 1)
	inside := z
	if d.count(func(in interval.Interval) bool { return !in.Closed() && in != interval.Free() }) > 0 {
		inside = interval.TruncatedNormal(z, Div(Sub(d.each(z, lowerEnd), mean), std), Div(Sub(d.each(z, upperEnd), mean), std))
	}
	x := Add(mean, Mul(std, inside))
	if d.count(interval.Interval.Closed) > 0 {
		width := d.each(z, ifClosed(interval.Interval.Width))
		x = Where(GreaterThan(width, ZerosLike(z)), Add(d.each(z, ifClosed(lowerEnd)), Mul(width, interval.NormalCDF(z))), x)
	}
	if d.Constraints() > 0 { // Matheron's rule gives a draw of the conditional distribution.
		x = Sub(x, d.Shift(x, g.rows(gainRow, d.Constraints())))
	}
	x, _ = d.Settle(x, nil)
	return x
}
