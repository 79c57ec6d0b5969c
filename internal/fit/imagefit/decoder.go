package imagefit

import (
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file bounds the likelihood of clean rows under a model of noisy ones, as papers on diffusion models do (Kingma et al. 2021).
//
// A state y of the target rung, followed by one Gaussian step B(x | y) = N(y − σ²∇E(y), σ²κ(y)), is a model of rows without noise. With
// F(y | x) = N(x, σ²), its evidence lower bound (ELBO) is
//
//	−log p(x) ≤ mean over y ~ F of [E(y) + log F(y | x) − log B(x | y)] + log Z

// DecoderBound is the term in brackets as an energy of points that are a row x followed by as many standard normal numbers.
type DecoderBound struct {
	Network *models.Noisy // with a covariance
	Floor   float64       // is added to the variances of B, in the units of the states
}

// Dim is twice that of the network.
func (b DecoderBound) Dim() int { return 2 * b.Network.Dim() }

// Params are those of the network.
func (b DecoderBound) Params() []models.Param { return b.Network.Params() }

// Energy builds the term of points [batch, 2·dim], [batch].
func (b DecoderBound) Energy(points *Node, weights []*Node) *Node {
	network := spectral.Of(b.Network.NoiseConditional)
	dim, sigma := b.Network.Dim(), b.Network.SigmaMin
	clean := network.Covariance().Coefficients(SliceAxis(points, 1, AxisRange(0, dim)))
	z := SliceAxis(points, 1, AxisRange(dim))
	levels := BroadcastToDims(Scalar(z.Graph(), z.DType(), sigma), z.Shape().Dimensions[0])
	var kappa *Node
	energy, slope := models.EnergyAndGrad(func(y *Node) (e *Node) {
		e, kappa = network.AlongAxes(spectral.Input{Coefficients: y, Sigma: levels}, weights)
		return e
	}, StopGradient(Add(clean, MulScalar(z, sigma))))
	kappa = AddScalar(kappa, b.Floor/(sigma*sigma))
	backward := Add(Div(Square(Sub(MulScalar(slope, sigma), z)), kappa), Log(kappa))
	return Add(energy, MulScalar(ReduceSum(Sub(backward, Square(z)), -1), 0.5))
}
