package recipes

import (
	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

// This file classifies the runs that earlier versions have stored without their recipe.

// inferRecipe adds to r, which has what follows from the keys, what a run stores today. Its usual rate stays unknown.
func inferRecipe(c *experiment.Config, r experiment.Recipe) experiment.Recipe {
	r.SecondPhase = findMilestone(c.Optimizer.LR) // These versions gave a second phase to every such schedule.
	switch {
	case r.Kind == experiment.Noise:
		r.Name = Noise
	case r.Kind == experiment.Scales:
		r.Name = Scales
	case c.IsPotts():
		r.Name = Potts
	case c.Loss.Kind == shortRun:
		r.Name = ShortRun
	case r.Kind == experiment.Conditional:
		r.Name = Conditional
	case r.Kind == experiment.Table:
		r.Name = Table
	case r.Kind == experiment.Flow || c.Loss.Transports():
		r.Name = Field
	case value(c.Train.Whiten) && r.Level >= experiment.RecipeMixture:
		r.Name = Dense
	default:
		r.Name = Plain
	}
	return r
}
