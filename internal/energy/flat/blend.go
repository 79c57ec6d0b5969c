package flat

import (
	"crypto/sha256"
	"fmt"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Blend is the energy β·E − γ·log q, where E is a network with its wall and q a mixture. python/kelvin/_exporter has the same formula.
//
// A network that was trained as a whole density has γ = 1 − β: the model is then the weighted geometric mean of the two, also called a
// logarithmic pool. One that was trained as a correction of q has γ = 1.
type Blend struct {
	Network models.Energy
	Wall    Base
	Mixture models.Density // with the LogFactors
	// Corrected is q without these if the network corrects it; else nil.
	Corrected models.Density
	Blending  Blending
}

// Blending is what a blend has besides its network and the fitted mixture. It is chosen for the weights of the network.
type Blending struct {
	Beta float64 // from 0, the mixture, to 1, the network as it was trained; a correction may have more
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

// MixturePower returns γ of a [Blend].
func (b Blending) MixturePower(isCorrection bool) float64 {
	if isCorrection {
		return 1
	}
	return 1 - b.Beta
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
		return Sub(MulScalar(alone(x), b.Blending.Beta), MulScalar(b.Mixture.LogDensity(x), b.Blending.MixturePower(b.Corrected != nil)))
	}
}
