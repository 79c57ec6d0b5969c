package terms

import (
	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has the fields that samplers follow where equilibrium matching has not trained the network's output to be the velocity.

// EnergyGradient is the gradient of a field's energy of one of [models.FieldEnergies], at the same time and label. It has no derivatives.
type EnergyGradient struct {
	models.Network
	Of   models.Field
	Kind string
}

// Classes implements [models.Field].
func (g EnergyGradient) Classes() int { return g.Of.Classes() }

// Field implements [models.Field].
func (g EnergyGradient) Field(x, t, y *graph.Node, weights []*graph.Node) *graph.Node {
	energy := func(x *graph.Node) *graph.Node { return models.FieldEnergy(g.Kind, x, g.Of.Field(x, t, y, weights)) }
	_, gradient := models.EnergyAndGrad(energy, graph.StopGradient(x))
	return graph.StopGradient(gradient)
}

// UnitSpeed divides a field that has learnt −c(t)uₜ and sees the time by c(t), so that it arrives at the data at t = 1.
type UnitSpeed struct {
	models.Network
	Of   models.Field
	Loss losses.EquilibriumMatching
}

// Classes implements [models.Field].
func (u UnitSpeed) Classes() int { return u.Of.Classes() }

// Field implements [models.Field].
func (u UnitSpeed) Field(x, t, y *graph.Node, weights []*graph.Node) *graph.Node {
	const lowestSpeed = 0.02 // of c(0). The errors of the field do not vanish with c.
	f := graph.DivScalar(u.Of.Field(x, t, y, weights), u.Loss.CTMultiplier)
	if t == nil || u.Loss.CT == "constant" {
		return f
	}
	speed := graph.DivScalar(graph.OneMinus(t), 1-u.Loss.CTThreshold) // The threshold of a linear c is 0.
	return graph.Div(f, graph.Reshape(graph.ClipScalar(speed, lowestSpeed, 1), -1, 1))
}
