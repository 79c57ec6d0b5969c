package experiment

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has what the sections loss, model and sampler of a vector field say together.

// FollowsEquilibria reports whether the sampler follows a field of equilibrium matching for a duration.
func (c *Config) FollowsEquilibria() bool {
	return value(c.Loss.CTMultiplier) > 0 && c.Sampler.IsFlow() && c.Sampler.WithDefaults().Duration != nil
}

// ChoosesDuration reports whether sampler.duration is left to the validation rows, which choose it for the trained weights.
func ChoosesDuration(c *Config) bool { return c.Sampler.Duration == nil && c.FollowsEquilibria() }

// ImpliedDuration returns the time in which a field of equilibrium matching covers a path but for 7 %: its speed is ct_multiplier, and falls
// in proportion to the rest of the path from ct_threshold on. That is 1/ct_multiplier for the default shape, and never less.
func ImpliedDuration(l losses.Config) float64 {
	const rest, thousandths = 0.2 / math.E, 1000
	slowed := map[string]float64{"linear": 1, "truncated": 1 - value(l.CTThreshold)}[l.CT]
	time := 1.0
	if slowed > rest {
		time = max(1, math.Round(thousandths*(1-slowed+float64(slowed*math.Log(slowed/rest))))/thousandths)
	}
	return time / *l.CTMultiplier
}

// LossOfNetwork returns the section loss as the network needs it: if model.energy makes the energy of loss.energy_type, the loss does not.
func LossOfNetwork(c *Config) losses.Config {
	l := c.Loss
	formula := func(kind string) string { return pick(kind == "mean", "dot", kind) }
	if slices.Contains(models.FieldEnergies(), l.EnergyType) && formula(l.EnergyType) == formula(c.Model.Energy) {
		l.EnergyType = "none"
	}
	return l
}
