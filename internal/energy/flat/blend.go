package flat

import (
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Blend is the energy β·E − (1 − β)·log q, where E is a network with its wall and q a mixture. Its density is the weighted geometric mean of
// theirs, also called a logarithmic pool. python/kelvin/_exporter has the same formula.
type Blend struct {
	Network models.Energy
	Wall    Base
	Mixture models.Density
	Beta    float64 // from 0, the mixture, to 1, the network
}

// Dim implements [models.Energy].
func (b Blend) Dim() int { return b.Network.Dim() }

// Params implements [models.Energy]. They are those of the network.
func (b Blend) Params() []models.Param { return b.Network.Params() }

// Energy implements [models.Energy].
func (b Blend) Energy(x *Node, weights []*Node) *Node { return b.Prepare(weights)(x) }

// Prepare implements [models.Preparer].
func (b Blend) Prepare(weights []*Node) models.Fn {
	alone := models.Over(models.At(b.Network, weights), b.Wall)
	return func(x *Node) *Node {
		return Sub(MulScalar(alone(x), b.Beta), MulScalar(b.Mixture.LogDensity(x), 1-b.Beta))
	}
}
