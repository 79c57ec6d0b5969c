package flat

import (
	"crypto/sha256"
	"fmt"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Blend is the energy β·E − (1 − β)·log q, where E is a network with its wall and q a mixture. Its density is the weighted geometric mean of
// theirs, also called a logarithmic pool. python/kelvin/_exporter has the same formula.
type Blend struct {
	Network  models.Energy
	Wall     Base
	Mixture  models.Density // with the LogFactors
	Blending Blending
}

// Blending is what a blend has besides its network and the fitted mixture. It is chosen for the weights of the network.
type Blending struct {
	Beta float64 // from 0, the mixture, to 1, the network
	// LogFactors are added to the log weights of the mixture's components, so that each keeps its share in the blend, [K]; nil for none.
	LogFactors []float32
}

// String names the blending in the identity of stored ladders.
func (b Blending) String() string {
	if b.LogFactors == nil {
		return fmt.Sprintf("β = %g", b.Beta)
	}
	return fmt.Sprintf("β = %g, with the factors %.8x", b.Beta, sha256.Sum256(fmt.Append(nil, b.LogFactors)))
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
		return Sub(MulScalar(alone(x), b.Blending.Beta), MulScalar(b.Mixture.LogDensity(x), 1-b.Blending.Beta))
	}
}
