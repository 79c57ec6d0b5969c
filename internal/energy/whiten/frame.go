package whiten

import (
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file shows an energy to a loss in whitened coordinates. Maximum likelihood is the same in all coordinates, but a loss that compares
// gradients, or adds noise, weighs the columns by their units.

// A Frame maps between states x and z = W(x − μ). In a subspace, z is 0 in the derived columns and x ignores these. A nil Frame changes
// nothing.
type Frame struct {
	mean []float64 // [dim]
	// W and its inverse: [dim·dim], or their diagonals, [dim].
	forward, back []float64
	temperature   float64
	width         float64
}

// NewFrame returns the frame that whitens a mixture of some coordinates. An energy E appears in it as temperature·E, for a loss that fits
// exp(−E/temperature) to the rows.
func NewFrame(q *models.NormalMixture, in domain.Coordinates, temperature float64) *Frame {
	rank := q.Dim()
	mean, matrix := q.Whitening()
	shape := flat.FitWhitened(q, 0, nil)
	root := shape.Factor(rank)
	f := &Frame{mean: backend.Single(in.Embed(mean)), forward: in.Expand(matrix, 0), back: backend.Single(root), temperature: temperature}
	f.width = math.Exp(shape.LogVolume(rank) / float64(rank))
	if in.Constraints() == 0 {
		return f
	}
	dim, origin := len(f.mean), in.Embed(make([]float64, rank))
	f.back = make([]float64, dim*dim)
	for k, column := range in.Columns(dim) {
		unit := make([]float64, rank)
		unit[k] = 1
		for j, v := range in.Embed(multiply(root, unit)) {
			f.back[j*dim+column] = float64(float32(v - origin[j]))
		}
	}
	return f
}

// Width returns the geometric mean of the lengths that the unit vectors of z have in the coordinates of the mixture.
func (f *Frame) Width() float64 { return f.width }

// multiply returns the product of a matrix, [dim·dim] or its diagonal, with a vector [dim].
func multiply(matrix, v []float64) []float64 {
	out := make([]float64, len(v))
	if len(matrix) == len(v) {
		return floats.MulTo(out, matrix, v)
	}
	for i := range out {
		for j, factor := range matrix[i*len(v):][:len(v)] {
			out[i] += float64(factor * v[j])
		}
	}
	return out
}

// Whiten returns z for states x [n·dim].
func (f *Frame) Whiten(x []float64) (z []float64) {
	if f == nil {
		return x
	}
	for row := range slices.Chunk(slices.Clone(x), len(f.mean)) {
		floats.Sub(row, f.mean)
		z = append(z, multiply(f.forward, row)...)
	}
	return z
}

// Restore is the inverse of [Frame.Whiten].
func (f *Frame) Restore(z []float64) (x []float64) {
	if f == nil {
		return z
	}
	for row := range slices.Chunk(z, len(f.mean)) {
		row = multiply(f.back, row)
		floats.Add(row, f.mean)
		x = append(x, row...)
	}
	return x
}

// buildProduct is multiply for each row of x [batch, dim].
func buildProduct(matrix []float64, x *Node) *Node {
	dim := x.Shape().Dimensions[1]
	if len(matrix) == dim {
		return Mul(x, Reshape(ConstAs(x, matrix), 1, dim))
	}
	return DotGeneral(x, []int{1}, nil, Reshape(ConstAs(x, matrix), dim, dim), []int{1}, nil)
}

func (f *Frame) buildMean(like *Node) *Node { return Reshape(ConstAs(like, f.mean), 1, len(f.mean)) }

// Show returns a function of x as one of z, times the temperature; nil for nil.
func (f *Frame) Show(ofStates models.Fn) models.Fn {
	if f == nil || ofStates == nil {
		return ofStates
	}
	return func(z *Node) *Node {
		return MulScalar(ofStates(Add(buildProduct(f.back, z), f.buildMean(z))), f.temperature)
	}
}

// Energy returns an energy as [Frame.Show] shows it.
func (f *Frame) Energy(e models.Energy) models.Energy { return framedEnergy{e, f} }

type framedEnergy struct {
	models.Network
	frame *Frame
}

func (e framedEnergy) Energy(z *Node, weights []*Node) *Node {
	return e.frame.Show(models.At(e.Network.(models.Energy), weights))(z)
}

// A Loss is another loss of an energy, without its units.
type Loss struct {
	losses.Loss
	// Frame has the coordinates in which that loss sees the rows and the energy. Its noise and its chains are in these already.
	Frame *Frame
	// StatedNoise is the name of a draw that is noise in the units of the rows instead; "" for none.
	StatedNoise string
	// Antithetic averages the loss over its first draw and the negative of that. For denoising this cancels the noise that grows like 1/σ.
	Antithetic bool
	// Factor multiplies the loss.
	Factor float64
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
	if f := l.Frame; f != nil {
		m.Energy, m.Network, m.Base = f.Show(m.Energy), f.Show(m.Network), f.Show(m.Base)
		for _, rows := range []**Node{&in.X, &in.Data} {
			if x := *rows; x != nil {
				*rows = buildProduct(f.forward, Sub(x, f.buildMean(x)))
			}
		}
		in.Draws = slices.Clone(in.Draws)
		for i, draw := range l.Needs(in.X.Shape().Dimensions[0], len(f.mean)).Draws {
			if draw.Name == l.StatedNoise {
				in.Draws[i] = buildProduct(f.forward, in.Draws[i])
			}
		}
	}
	result := l.Loss.Build(m, in)
	if l.Antithetic {
		in.Draws = slices.Concat([]*Node{Neg(in.Draws[0])}, in.Draws[1:])
		result.Loss = DivScalar(Add(result.Loss, l.Loss.Build(m, in).Loss), 2)
	}
	result.Loss = MulScalar(result.Loss, l.Factor)
	return result
}
