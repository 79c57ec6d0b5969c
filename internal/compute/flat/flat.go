// Package flat is model.base: flat for real numbers. It is 0 within the smallest ellipsoid along the coordinates that has the widths of the
// training rows and holds them all, so the network alone is the model there. Beyond it, a wall keeps the integral finite:
//
//	−log q(x) = 2 max(0, ‖(x − mean)/std‖ − radius)²
//
// python/kelvin/_exporter has the same formula, and stored runs depend on it.
package flat

import (
	"fmt"
	"math"
	"slices"

	. "github.com/gomlx/gomlx/pkg/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/domain"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// stiffness makes the wall that of a normal distribution with half the width of the rows, so it needs no shorter steps than they do.
const stiffness = 2

// Base has the means [dim], the standard deviations [dim] and the radius, one after another. Unlike other bases it is not normalised.
type Base []float64

// Fit returns the base for n rows with the moments q, to which the training adds noise with a standard deviation. read writes row i, [dim].
func Fit(q models.Gaussian, noise float64, n int, read func(out []float64, i int)) Base {
	largest, row := 1.0, make([]float64, q.Dim())
	for i := range n {
		read(row, i)
		square := 0.0
		for j, v := range row {
			z := (v - q.Mean[j]) / q.Std[j]
			square += float64(z * z)
		}
		largest = max(largest, square)
	}
	std := slices.Clone(q.Std)
	for j := range std {
		std[j] += 2 * noise // Rows with noise reach further in their own units than bounded ones.
	}
	return slices.Concat(q.Mean, std, []float64{math.Sqrt(largest)})
}

// Without returns moments for [Fit] with which the wall ignores the coordinates that have two bounds.
func Without(q models.Gaussian, bounds *domain.Domain) models.Gaussian {
	const widths = 1e12 // Its square does not underflow in float32.
	q.Std = slices.Clone(q.Std)
	for j := range q.Std {
		if in := bounds.Interval(j); in.Closed() {
			q.Std[j] = widths * in.Width()
		}
	}
	return q
}

// Radius is that of the ellipsoid, in standard deviations.
func (b Base) Radius() float64 { return b[len(b)-1] }

// CountBeyond returns how many of the states [n·dim] lie outside of the ellipsoid; 0 for a nil base.
func (b Base) CountBeyond(states []float64) (n int) {
	if b == nil {
		return 0
	}
	dim := len(b) / 2
	for state := range slices.Chunk(states, dim) {
		square := 0.0
		for j, v := range state {
			z := (v - b[j]) / b[dim+j]
			square += float64(z * z)
		}
		if math.Sqrt(square) > b.Radius() {
			n++
		}
	}
	return n
}

// Cover returns Gaussians whose draws fill the space between the rows and the wall: those of the first lie at the wall, and each further one
// has half the width. A nil base has none.
func (b Base) Cover() (gaussians []models.Gaussian) {
	const narrowest = 1.5 // in standard deviations of the rows, whose own Gaussian covers the rest
	if b == nil {
		return nil
	}
	dim := len(b) / 2
	for width := b.Radius() / math.Sqrt(float64(dim)); gaussians == nil || width > narrowest; width /= 2 {
		std := slices.Clone(b[dim : 2*dim])
		for j := range std {
			std[j] *= width
		}
		gaussians = append(gaussians, models.Gaussian{Mean: b[:dim], Std: std})
	}
	return gaussians
}

// Validate returns an error unless the numbers are those of a base in dim dimensions.
func (b Base) Validate(dim int) error {
	if len(b) != 2*dim+1 {
		return fmt.Errorf("%d numbers, want %d: the means, the standard deviations and the radius", len(b), 2*dim+1)
	}
	if radius := b.Radius(); !(radius > 0) || math.IsInf(radius, 1) {
		return fmt.Errorf("radius: %g, want a positive number", radius)
	}
	return models.Gaussian{Mean: b[:dim], Std: b[dim : 2*dim]}.Validate()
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
	dim := x.Shape().Dim(1)
	row := func(i int) *Node { return Reshape(Slice(b.numbers, AxisRange(i*dim, (i+1)*dim)), 1, dim) }
	square := ReduceSum(Square(Div(Sub(x, row(0)), row(1))), -1)
	radius := BroadcastToShape(Reshape(Slice(b.numbers, AxisElem(2*dim))), square.Shape())
	beyond := Sub(Sqrt(Max(square, Square(radius))), radius) // The root has no slope at 0.
	return MulScalar(Square(beyond), -stiffness)
}
