// Package spectral gives the path noise the covariance of the data: orthogonal axes, and the variance along each.
//
// Gaussian noise is the same along any orthogonal axes. So chains and losses rotate their states once, and then treat the coefficients as they
// would treat pixels. For Gaussian data these are independent, and every swap is accepted.
//
//	cov, err := spectral.Fit(n, spectral.Separable(3, 32, 32), readRow)
//	c := cov.Coefficients(x) // in a graph
//	x = cov.States(c)
package spectral

import (
	"fmt"
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

// Shape arranges the numbers of a state as a matrix X. The coefficients are R·Xᵀ·Lᵀ for two orthogonal matrices, which takes Rows + Columns
// multiplications for each number.
type Shape struct{ Rows, Columns int }

// Full is the shape for the principal axes of whole states.
func Full(dim int) Shape { return Shape{1, dim} }

// Separable is the shape for axes of images that are products of a function of channel and row, and one of the column.
func Separable(channels, height, width int) Shape { return Shape{channels * height, width} }

// Dim is the number of coordinates of a state.
func (s Shape) Dim() int { return s.Rows * s.Columns }

// Covariance is a Gaussian in the units of the states. Coefficients and States accept nil, for which the axes are the coordinates themselves.
type Covariance struct {
	Shape
	Mean      []float64 // [dim]
	Variances []float64 // of the coefficients, [dim]; positive
	Left      []float64 // L, [Rows, Rows], with an axis in each row
	Right     []float64 // R, [Columns, Columns], likewise
}

// Numbers returns the stored form: Rows, Columns, Mean, Variances, Left and Right. It is nil for nil.
func (c *Covariance) Numbers() []float64 {
	if c == nil {
		return nil
	}
	return slices.Concat([]float64{float64(c.Rows), float64(c.Columns)}, c.Mean, c.Variances, c.Left, c.Right)
}

// Parse is the inverse of [Covariance.Numbers], for states of dim numbers. The result shares their memory.
func Parse(numbers []float64, dim int) (*Covariance, error) {
	if !stats.AllFinite(numbers) {
		return nil, fmt.Errorf("a covariance of %d numbers of which some are not finite", len(numbers))
	}
	if len(numbers) < 2 || min(numbers[0], numbers[1]) < 1 || numbers[0]*numbers[1] != float64(dim) {
		return nil, fmt.Errorf("a covariance of shape %v, want one for states of %d numbers", numbers[:min(2, len(numbers))], dim)
	}
	c := &Covariance{Shape: Shape{int(numbers[0]), int(numbers[1])}}
	left := c.Rows * c.Rows
	if want := 2 + 2*dim + left + c.Columns*c.Columns; len(numbers) != want || c.Dim() != dim {
		return nil, fmt.Errorf("a covariance of %d numbers, want %d", len(numbers), want)
	}
	moments, axes := numbers[2:2+2*dim], numbers[2+2*dim:]
	c.Mean, c.Variances = moments[:dim], moments[dim:]
	c.Left, c.Right = axes[:left], axes[left:]
	if minVariance := slices.Min(c.Variances); minVariance <= 0 {
		return nil, fmt.Errorf("a covariance with the variance %g, want positive ones", minVariance)
	}
	return c, nil
}

// Coefficients builds the coefficients of states, [batch, dim] both.
func (c *Covariance) Coefficients(x *Node) *Node {
	if c == nil {
		return x
	}
	x = times(Sub(x, row(x, c.Mean)), c.Right, c.Columns)
	if c.Rows == 1 {
		return x
	}
	return times(swapSides(x, c.Rows, c.Columns), c.Left, c.Rows)
}

// States is the inverse of [Covariance.Coefficients].
func (c *Covariance) States(coefficients *Node) *Node {
	if c == nil {
		return coefficients
	}
	return Add(c.Combine(coefficients), row(coefficients, c.Mean))
}

// Combine builds the sum of the axes times their coefficients, [batch, dim] both: the states without the mean.
func (c *Covariance) Combine(coefficients *Node) *Node {
	if c.Rows > 1 {
		coefficients = swapSides(times(coefficients, dense.Transposed(c.Left, c.Rows), c.Rows), c.Columns, c.Rows)
	}
	return times(coefficients, dense.Transposed(c.Right, c.Columns), c.Columns)
}

// Deviations builds the standard deviation along each axis, as a constant [1, dim] in the graph and with the type of like.
func (c *Covariance) Deviations(like *Node) *Node {
	values := make([]float64, len(c.Variances))
	for i, v := range c.Variances {
		values[i] = math.Sqrt(v)
	}
	return row(like, values)
}

// Spectrum builds the variances, as [Covariance.Deviations] does.
func (c *Covariance) Spectrum(like *Node) *Node { return row(like, c.Variances) }

// Kappa builds κ of the Gaussian itself, λ/(λ + σ²), [batch, dim], for sigma [batch].
func (c *Covariance) Kappa(sigma *Node) *Node {
	spectrum := c.Spectrum(sigma)
	return Div(spectrum, Add(spectrum, ExpandAxes(Square(sigma), -1)))
}

func row(like *Node, values []float64) *Node {
	return Reshape(ConstAsDType(like.Graph(), like.DType(), values), 1, len(values))
}

// times multiplies each run of n numbers of x [batch, dim] by a matrix [n, n].
func times(x *Node, matrix []float64, n int) *Node {
	product := DotGeneral(Reshape(x, -1, n), []int{1}, nil, Reshape(row(x, matrix), n, n), []int{1}, nil)
	return Reshape(product, x.Shape().Dimensions...)
}

// swapSides transposes the matrix that each row of x [batch, rows·columns] is.
func swapSides(x *Node, rows, columns int) *Node {
	return Reshape(Transpose(Reshape(x, -1, rows, columns), 1, 2), x.Shape().Dimensions...)
}
