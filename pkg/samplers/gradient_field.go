package samplers

import (
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// gradientField is the field ∇E of an energy, which has no time and no labels.
type gradientField struct {
	models.Network
	energy models.Energy
}

func (gradientField) Classes() int { return 0 }

func (f gradientField) Field(x, _, _ *Node, weights []*Node) *Node {
	_, grad := models.EnergyAndGrad(models.At(f.energy, weights), StopGradient(x))
	return StopGradient(grad)
}

// withField returns the options with the gradient in place of an energy, if a flow with negate_velocity is to follow it: dx/dt = −∇E.
func (o RunOptions) withField() RunOptions {
	if e, ok := o.Network.(models.Energy); ok && o.Sampler.IsFlow() && o.Sampler.NegateVelocity != nil && *o.Sampler.NegateVelocity {
		o.Network = gradientField{e, e}
	}
	return o
}
