package imagefit

import (
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// DecoderDraw gives a draw of B(x | y) in one pass through the network. It is an energy of points that are a state y followed by as many standard
// normal numbers. Its gradient is ∇E(y), followed by noise with the variances κ(y) along the axes, so that x = y − σ²∇E + σ·noise.
type DecoderDraw struct {
	Network *models.Noisy // with a covariance
}

// Dim is twice that of the network.
func (d DecoderDraw) Dim() int { return 2 * d.Network.Dim() }

// Params are those of the network.
func (d DecoderDraw) Params() []models.Param { return d.Network.Params() }

// Energy builds the function of points [batch, 2·dim] that has this gradient, [batch].
func (d DecoderDraw) Energy(points *Node, weights []*Node) *Node {
	network, dim := spectral.Of(d.Network.NoiseConditional), d.Network.Dim()
	y, normals := SliceAxis(points, 1, AxisRange(0, dim)), SliceAxis(points, 1, AxisRange(dim))
	levels := BroadcastToDims(Scalar(y.Graph(), y.DType(), d.Network.SigmaMin), y.Shape().Dimensions[0])
	energy, kappa := network.AlongAxes(spectral.Input{Coefficients: network.Covariance().Coefficients(y), Sigma: levels}, weights)
	noise := StopGradient(network.Covariance().Combine(Mul(Sqrt(kappa), normals)))
	return Add(energy, ReduceSum(Mul(noise, normals), -1))
}
