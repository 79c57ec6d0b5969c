// Package flat is model.base: flat for real numbers. It is 0 within the smallest ellipsoid that has the shape of the training rows and holds
// them all, so the network alone is the model there. Beyond it, a wall confines the chains (package tails has what a run delivers there):
//
//	−log q(x) = 2 max(0, ‖W(x − mean)‖ − radius)²
//
// W whitens the rows, or only divides by their standard deviations. python/kelvin/_exporter has the same formula, and stored runs depend on it.
package flat

import (
	"errors"
	"fmt"
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// stiffness makes the wall that of a normal distribution with half the width of the rows, so it needs no shorter steps than they do.
const stiffness = 2

// Base has the means [dim], the shape and the radius, one after another. The shape is the standard deviations [dim], or in two dimensions
// and more a lower triangular W [dim·dim]. Unlike other bases it is not normalised.
type Base []float64

// Fit returns the base along the coordinates for n rows with the moments q, to which the training adds noise with a standard deviation. read
// writes row i, [dim].
func Fit(q models.Gaussian, noise float64, n int, read func(out []float64, i int)) Base {
	b := enclose(q.Mean, q.Std, n, read)
	floats.AddConst(2*noise, b.shape(q.Dim())) // Rows with noise reach further in their own units than bounded ones.
	return b
}

// FitWhitened returns the base with the mean and the covariance of a mixture for n rows. read writes row i, [dim].
func FitWhitened(q *models.NormalMixture, n int, read func(out []float64, i int)) Base {
	mean, shape := q.Whitening()
	if len(shape) == len(mean) {
		for j, w := range shape {
			shape[j] = 1 / w
		}
	}
	return backend.Single(enclose(mean, shape, n, read))
}

// enclose returns the base of a shape whose radius is that of the farthest row, and at least 1.
func enclose(mean, shape []float64, n int, read func(out []float64, i int)) Base {
	b := Base(slices.Concat(mean, shape, []float64{1}))
	row := make([]float64, len(mean))
	for i := range n {
		read(row, i)
		b[len(b)-1] = max(b.Radius(), b.RadiusOf(row))
	}
	return b
}

// IgnoredWidth is the standard deviation, relative to any other width, of a column that is to be ignored. The square of its inverse does
// not underflow in float32.
const IgnoredWidth = 1e12

// Expand returns the base for whole states of one for the coordinates of a subspace. It ignores the other columns.
func (b Base) Expand(in domain.Coordinates, rank int) Base {
	shape, filler := b.shape(rank), 1/IgnoredWidth
	switch {
	case in.Constraints() == 0:
		return b
	case rank == 1:
		shape = []float64{1 / shape[0]}
	case len(shape) == rank:
		filler = IgnoredWidth
	}
	return backend.Single(slices.Concat(in.Embed(b[:rank]), in.Expand(shape, filler), b[len(b)-1:]))
}

// Reduce is the inverse of [Base.Expand], for states of a dimension.
func (b Base) Reduce(in domain.Coordinates, dim int) Base {
	if b == nil || in.Constraints() == 0 {
		return b
	}
	shape := in.Reduce(b.shape(dim))
	if len(shape) == 1 && len(b.shape(dim)) > dim {
		shape[0] = 1 / shape[0]
	}
	return slices.Concat(in.Select(b[:dim]), shape, b[len(b)-1:])
}

// Without returns moments for [Fit] with which the wall ignores the coordinates that have two bounds.
func Without(q models.Gaussian, bounds *domain.Domain) models.Gaussian {
	q.Std = slices.Clone(q.Std)
	for j := range q.Std {
		if in := bounds.Interval(j); in.Closed() {
			q.Std[j] = IgnoredWidth * in.Width()
		}
	}
	return q
}

// Radius is that of the ellipsoid, in standard deviations.
func (b Base) Radius() float64 { return b[len(b)-1] }

// EnergyAt returns −log q on the sphere of a radius.
func (b Base) EnergyAt(radius float64) float64 {
	beyond := max(0, radius-b.Radius())
	return stiffness * beyond * beyond
}

// Widen returns the ellipsoid on which the wall has a height in nats.
func (b Base) Widen(nats float64) Base {
	return append(slices.Clone(b[:len(b)-1]), b.Radius()+math.Sqrt(nats/stiffness))
}

func (b Base) shape(dim int) []float64 { return b[dim : len(b)-1] }

// Whiten returns z = W(x − mean) for states x [n·dim].
func (b Base) Whiten(x []float64, dim int) []float64 {
	shape := b.shape(dim)
	z := slices.Clone(x)
	for row := range slices.Chunk(z, dim) {
		floats.Sub(row, b[:dim])
		if len(shape) == dim {
			floats.Div(row, shape)
			continue
		}
		for i := dim - 1; i >= 0; i-- {
			row[i] = floats.Dot(shape[i*dim:][:i+1], row[:i+1])
		}
	}
	return z
}

// Unwhiten is the inverse of [Base.Whiten].
func (b Base) Unwhiten(z []float64, dim int) []float64 {
	shape := b.shape(dim)
	x := slices.Clone(z)
	for row := range slices.Chunk(x, dim) {
		for i := range row {
			if len(shape) == dim {
				row[i] *= shape[i]
			} else {
				row[i] = (row[i] - floats.Dot(shape[i*dim:][:i], row[:i])) / shape[i*dim+i]
			}
		}
		floats.Add(row, b[:dim])
	}
	return x
}

// LogVolume returns log |det ∂x/∂z| of [Base.Unwhiten].
func (b Base) LogVolume(dim int) (sum float64) {
	shape := b.shape(dim)
	for i := range dim {
		if len(shape) == dim {
			sum += math.Log(shape[i])
		} else {
			sum -= math.Log(shape[i*dim+i])
		}
	}
	return sum
}

// Factor returns W⁻¹, as a component of a [models.NormalMixture] has it: lower triangular [dim·dim], or its diagonal [dim].
func (b Base) Factor(dim int) []float64 {
	w := b.shape(dim)
	if len(w) == dim {
		return slices.Clone(w)
	}
	factor := make([]float64, dim*dim)
	for i := range dim {
		row := factor[i*dim:][:dim]
		row[i] = 1
		for k := range i {
			floats.AddScaled(row, -w[i*dim+k], factor[k*dim:][:dim])
		}
		floats.Scale(1/w[i*dim+i], row)
	}
	return factor
}

// RadiusOf returns ‖W(x − mean)‖ of a state [dim].
func (b Base) RadiusOf(x []float64) float64 {
	square := 0.0
	for _, z := range b.Whiten(x, len(x)) {
		square += float64(z * z)
	}
	return math.Sqrt(square)
}

// CountBeyond returns how many of the states [n·dim] lie outside of the ellipsoid; 0 for a nil base.
func (b Base) CountBeyond(states []float64, dim int) (n int) {
	for state := range slices.Chunk(states, dim) {
		if b != nil && b.RadiusOf(state) > b.Radius() {
			n++
		}
	}
	return n
}

// Cover returns the widths of Gaussians whose draws fill the space between the rows and the wall, as multiples of [Base.Factor]. The draws of
// the first lie at the wall, and each further one has half the width. A nil base has none.
func (b Base) Cover(dim int) (widths []float64) {
	const narrowest = 1.5 // in standard deviations of the rows, whose own Gaussian covers the rest
	if b == nil {
		return nil
	}
	for width := b.Radius() / math.Sqrt(float64(dim)); widths == nil || width > narrowest; width /= 2 {
		widths = append(widths, width)
	}
	return widths
}

// Validate returns an error unless the numbers are those of a base in dim dimensions.
func (b Base) Validate(dim int) error {
	if len(b) != 2*dim+1 && len(b) != dim*dim+dim+1 {
		return fmt.Errorf("%d numbers, want %d: the means, the standard deviations and the radius; or %d with a matrix", len(b), 2*dim+1, dim*dim+dim+1)
	}
	if radius := b.Radius(); !(radius > 0) || math.IsInf(radius, 1) {
		return fmt.Errorf("radius: %g, want a positive number", radius)
	}
	shape := b.shape(dim)
	if len(shape) == dim {
		return models.Gaussian{Mean: b[:dim], Std: shape}.Validate()
	}
	if sum := floats.Sum(b) + floats.Sum(b.Factor(dim)); math.IsNaN(sum) || math.IsInf(sum, 0) {
		return errors.New("want finite numbers, and a matrix that has an inverse")
	}
	return nil
}

// LogDensity builds log q(x): x [batch, dim] → [batch].
func (b Base) LogDensity(x *Node) *Node { return nodes{ConstAs(x, []float64(b))}.LogDensity(x) }

// Packed implements [models.Packed].
func (b Base) Packed() []float32 { return backend.To32(b) }

// Unpacked implements [models.Packed].
func (Base) Unpacked(packed *Node) models.Density { return nodes{packed} }

// Kind implements [models.Packed].
func (Base) Kind() models.Density { return Base{} }

// nodes is a Base in a graph.
type nodes struct{ numbers *Node }

func (b nodes) LogDensity(x *Node) *Node {
	_, outer, radius := b.measure(x)
	return MulScalar(Square(Sub(outer, radius)), -stiffness)
}

// measure builds x − mean, [batch, dim], then the larger of the radii of x and of the ellipsoid, and that of the ellipsoid, both [batch].
func (b nodes) measure(x *Node) (centred, outer, radius *Node) {
	dim := x.Shape().Dim(1)
	last := b.numbers.Shape().Size() - 1
	centred = Sub(x, Reshape(Slice(b.numbers, AxisRange(0, dim)), 1, dim))
	shape := Reshape(Slice(b.numbers, AxisRange(dim, last)), last/dim-1, dim)
	var z *Node
	if last == 2*dim {
		z = Div(centred, shape)
	} else {
		z = derivatives.TimesLower(centred, shape)
	}
	square := ReduceSum(Square(z), -1)
	radius = BroadcastToShape(Reshape(Slice(b.numbers, AxisElem(last))), square.Shape())
	return centred, Sqrt(Max(square, Square(radius))), radius // The root has no slope at 0.
}
