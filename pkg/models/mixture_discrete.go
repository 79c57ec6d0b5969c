package models

import (
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file has the parts of a [NormalMixture] for discrete columns.

// normals returns the mixture of the real coordinates alone.
func (q *NormalMixture) normals() *NormalMixture {
	out := *q
	out.Discrete = nil
	return &out
}

// Uniforms is the number of uniform numbers for each row of [NormalMixtureNodes.FromNormal].
func (q *NormalMixture) Uniforms() int {
	if q.Discrete == nil {
		return 2
	}
	return 2 + len(q.Discrete.Columns)
}

func (q *NormalMixture) mixedMoments() Gaussian {
	real := q.normals().Moments()
	out := Gaussian{Mean: make([]float64, q.Dim()), Std: make([]float64, q.Dim())}
	for i, j := range q.Discrete.Real() {
		out.Mean[j], out.Std[j] = real.Mean[i], real.Std[i]
	}
	for i, shares := range q.Discrete.Marginals(q.Weights) {
		c := &q.Discrete.Columns[i]
		for j := range c.Width() {
			mean, square := 0.0, categorical.Noise*categorical.Noise
			for v, p := range shares {
				mean += float64(p * c.Centre(v, j))
				square += float64(p * c.Centre(v, j) * c.Centre(v, j))
			}
			out.Mean[c.At+j], out.Std[c.At+j] = mean, math.Sqrt(square-float64(mean*mean))
		}
	}
	return out
}

// mixedWhitening standardises the numbers. Indicators keep their size, so that the weights of a rare value learn no faster than others.
func (q *NormalMixture) mixedWhitening() (centre, w []float64) {
	moments := q.Moments()
	for _, std := range moments.Std {
		w = append(w, 1/std)
	}
	for _, c := range q.Discrete.Columns {
		for j := range c.Width() {
			w[c.At+j] = min(w[c.At+j], 1)
		}
	}
	return backend.Single(moments.Mean), backend.Single(w)
}

// realMask is 1 for the real coordinates and 0 for the discrete ones, [Dim].
func realMask(m *categorical.Model) []float64 {
	mask := make([]float64, m.Dim)
	for _, j := range m.Real() {
		mask[j] = 1
	}
	return mask
}

// withoutNoise rounds the coordinates of x [batch, dim] at which the mask is 0.
func withoutNoise(x *Node, mask []float64) *Node {
	real := constRow(x, mask)
	return Add(Mul(x, real), Mul(StopGradient(Floor(AddScalar(x, 0.5))), OneMinus(real)))
}

// discreteNodes builds the graphs of discrete columns. Their tables are constants, since they never change after the fit.
type discreteNodes struct{ *categorical.Model }

// matrixLike returns a constant [rows, columns] of the type of x.
func matrixLike(x *Node, rows, columns int, at func(i, j int) float64) *Node {
	values := make([]float64, rows*columns)
	for i := range values {
		values[i] = at(i/columns, i%columns)
	}
	return Reshape(ConstAs(x, values), rows, columns)
}

func oneIf(condition bool) float64 {
	if condition {
		return 1
	}
	return 0
}

// selects is 1 if real coordinate i is coordinate j of a state.
func (d discreteNodes) selects(i, j int) float64 { return oneIf(i < len(d.Real()) && d.Real()[i] == j) }

// realPart is [categorical.Model.RealPart] of x [batch, Dim].
func (d discreteNodes) realPart(x *Node) *Node {
	return times(x, matrixLike(x, max(1, len(d.Real())), d.Dim, d.selects))
}

// joined returns states [batch, Dim] with the coordinates real, and with scale times the discrete coordinates of x.
func (d discreteNodes) joined(real, x *Node, scale float64) *Node {
	placed := times(real, matrixLike(x, d.Dim, max(1, len(d.Real())), func(j, i int) float64 { return d.selects(i, j) }))
	return Add(placed, Mul(x, MulScalar(OneMinus(constRow(x, realMask(d.Model))), scale)))
}

// centres returns the states [batch, Dim] of one-hot values [columns][batch, Size], without noise and with 0 for real coordinates.
func (d discreteNodes) centres(values []*Node) *Node {
	zero := ZerosLike(Slice(values[0], AxisRange(), AxisElem(0)))
	parts := make([]*Node, d.Dim)
	for _, j := range d.Real() {
		parts[j] = zero
	}
	for i, c := range d.Columns {
		if c.Indexed {
			parts[c.At] = times(values[i], matrixLike(zero, 1, c.Size(), func(_, v int) float64 { return float64(v) }))
		} else {
			parts[c.At] = Slice(values[i], AxisRange(), AxisRange(0, c.Values))
		}
	}
	return Concatenate(slices.DeleteFunc(parts, func(n *Node) bool { return n == nil }), 1)
}

// firstNotBelow returns one-hot rows [batch, n+1] from below [batch, n], which is 1 up to some place and 0 from there on.
func firstNotBelow(below *Node) *Node {
	first := Slice(below, AxisRange(), AxisElem(0))
	return Sub(Concatenate([]*Node{OnesLike(first), below}, 1), Concatenate([]*Node{below, ZerosLike(first)}, 1))
}

// exceeds is 1 where x [batch, 1] is above edges [batch or 1, n], else 0.
func exceeds(x, edges *Node) *Node {
	difference := Sub(x, edges)
	return ConvertDType(GreaterThan(difference, ZerosLike(difference)), x.DType())
}

func cumulative(x *Node) *Node {
	n := x.Shape().Dimensions[1]
	return times(x, matrixLike(x, n, n, func(i, j int) float64 { return oneIf(j <= i) }))
}

// oneHot is [categorical.Column.Value] of states x [batch, Dim], as [batch, Size].
func oneHot(c categorical.Column, x *Node) *Node {
	own := Slice(x, AxisRange(), AxisRange(c.At, c.At+c.Width()))
	if c.Indexed {
		return firstNotBelow(exceeds(own, matrixLike(x, 1, c.Values, func(_, v int) float64 { return float64(v) + 0.5 })))
	}
	half := Scalar(x.Graph(), x.DType(), 0.5)
	return firstNotBelow(exceeds(half, cumulative(exceeds(own, half))))
}

// byParent returns f of the couplings of a column, [batch or 1, Size], for the one-hot values of its parent.
func byParent(c categorical.Column, values []*Node, like *Node, f func(float64) float64) *Node {
	at := func(v, u int) float64 { return f(c.Couplings[u*c.Size()+v]) }
	if c.Parent == categorical.Root {
		return matrixLike(like, 1, c.Size(), func(_, v int) float64 { return at(v, 0) })
	}
	return times(values[c.Parent], matrixLike(like, c.Size(), len(c.Couplings)/c.Size(), at))
}

// logDensities is [categorical.Model.LogDensities] of x [batch, Dim], as a part for each component [batch, K] and a common one [batch].
func (d discreteNodes) logDensities(x *Node) (each, common *Node) {
	values, pairs := make([]*Node, len(d.Columns)), make([]*Node, len(d.Columns))
	var unary []float64
	for i, c := range d.Columns {
		values[i] = StopGradient(oneHot(c, x))
		unary = append(unary, d.Unary(i)...)
	}
	for i, c := range d.Columns {
		pairs[i] = Mul(values[i], byParent(c, values, x, math.Log))
	}
	k := d.Components()
	each = times(Concatenate(values, 1), matrixLike(x, k, len(unary)/k, func(c, v int) float64 { return unary[v*k+c] }))
	noise := Mul(Sub(x, StopGradient(d.centres(values))), OneMinus(constRow(x, realMask(d.Model))))
	common = MulScalar(ReduceSum(Square(noise), 1), -0.5/(categorical.Noise*categorical.Noise))
	common = AddScalar(common, float64(d.Dim-len(d.Real()))*categorical.LogNoise(0))
	return StopGradient(each), Add(common, StopGradient(ReduceSum(Concatenate(pairs, 1), 1)))
}

// draw returns the centres [batch, Dim] of values that are drawn for one-hot components [batch, K], with uniform u [batch, columns].
func (d discreteNodes) draw(component, u *Node) *Node {
	values := make([]*Node, len(d.Columns))
	for _, i := range d.Order {
		c := d.Columns[i]
		fields := times(component, matrixLike(u, c.Size(), d.Components(), func(v, k int) float64 { return c.Fields[k*c.Size()+v] }))
		sums := cumulative(Mul(fields, byParent(c, values, u, func(v float64) float64 { return v })))
		place := Mul(Slice(u, AxisRange(), AxisElem(i)), Slice(sums, AxisRange(), AxisElem(c.Values)))
		values[i] = firstNotBelow(exceeds(place, Slice(sums, AxisRange(), AxisRange(0, c.Values))))
	}
	return d.centres(values)
}
