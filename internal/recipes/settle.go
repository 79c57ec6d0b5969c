package recipes

import (
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file keeps the recipe of an experiment true to keys that have changed.

// settleRecipe gives the recipe of an experiment what follows from its keys as they are now.
func settleRecipe(c *experiment.Config) {
	r := c.Recipe()
	r.Level, r.Obstacle = experiment.FindLevel(c)
	r.IsPlain = c.Train.Whiten != nil
	r.WhitensLoss, r.IsUnconfined = whitensLoss(c), isUnconfined(c)

	built := c.Inputs().Built
	_, isField := built.Network.(models.Field)
	switch {
	case c.Data.HasContext():
		r.Kind = experiment.Conditional
	case pick(built.Rows > 0, built.Space.Discrete(), c.Data.Discrete()):
		r.Kind = experiment.Discrete
	case c.Tempering.OnNoise():
		r.Kind = experiment.Noise
	case c.Model.Opaque:
		r.Kind = experiment.Opaque
	case isField || built.Network == nil && c.Model.IsField():
		r.Kind = experiment.Flow
	case built.Network != nil || !c.Loss.Chains():
		r.Kind = experiment.Plain
	case c.Model.CorrectsScales():
		r.Kind = experiment.Scales
	default:
		r.Kind = pick(c.Model.Base == mixtureBase && !r.IsPlain, experiment.Table, experiment.Plain)
	}
	if r.IsInferred && r.Name == "" {
		r = inferRecipe(c, r)
	}
	if r.SecondPhase != findMilestone(c.Optimizer.LR) || r.Level != experiment.WholeRecipe { // A key has replaced the schedule of the phases.
		r.SecondPhase = 0
	}
	c.SetRecipe(r)
}

// whitensLoss is [experiment.Recipe.WhitensLoss]. The loss of SGD is left as it is, since its rate has units.
func whitensLoss(c *experiment.Config) bool {
	return c.Train.Whiten != nil && c.Loss.Units() == losses.Gradients && c.Optimizer.Kind != "sgd"
}

// isUnconfined is [experiment.Recipe.IsUnconfined].
func isUnconfined(c *experiment.Config) bool {
	return c.Train.Whiten != nil && c.Loss.MatchesScores() && c.Model.Base == "none"
}
