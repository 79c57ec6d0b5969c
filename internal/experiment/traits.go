package experiment

import (
	"github.com/kelvin-ebm/kelvin/pkg/losses"
)

// This file has the properties of an experiment that its defaults and its rules ask for. Those of one section are answered by that section.

const (
	temperedCD  = "parallel_tempering_cd"
	plainPCD    = "persistent_cd"
	plainCD     = "contrastive_divergence"
	denoisingCD = "denoising_cd"
	shortRun    = "short_run"
	customLoss  = "custom"

	flatBase, studentBase, largeBase = "flat", "student", "student_mixture"
	mixtureReference                 = "mixture"
)

// TakesBound reports whether a step can be bounded by how much it changes the model: one shard must have both the gradient and the negatives.
func (c *Config) TakesBound() bool {
	return c.Loss.Chains() && !c.Tempering.OnNoise() && c.Tempering.GradientOn != "all" && c.Averaging.Outer != "sync"
}

// MeasuresDrift reports whether a step shows how far it has moved the distributions of the chains: these are on a ladder, and all of them
// move in every scan.
func (c *Config) MeasuresDrift() bool {
	return c.Loss.KeepsBuffer() && c.Tempering.HasLadder() && !c.Tempering.OnNoise() && c.Buffer.Reinit == 0 && c.Buffer.Size <= c.Tempering.Chains && !c.Data.HasContext()
}

// FindFieldDirection reports whether the learned field points from data to noise, and whether it depends on time.
func (c *Config) FindFieldDirection() (is, timed bool) {
	l := c.Loss
	switch {
	case l.Teaches() == losses.Descent && (l.Prediction == "" || l.Prediction == "velocity"):
		return true, l.TimeInvariant != nil && !*l.TimeInvariant
	case c.FollowsGradient():
		return true, false
	case l.NegateVelocity != nil && *l.NegateVelocity:
		return true, true
	}
	return false, false
}

// gradient reports whether the learned field is the gradient of an energy.
func (c *Config) gradient() bool {
	negated, timed := c.FindFieldDirection()
	return negated && !timed || c.Loss.MatchesScores()
}

// HasReference reports whether chains can be drawn from a reference: rung 0 of a linear path, or the base.
func (c *Config) HasReference() bool {
	return c.Tempering.Fresh() || c.Model.Base == "gaussian" || c.Data.Discrete() || c.FitsContextMixture()
}

// HasOwnUnits reports whether the chains move in units that their recipe chooses: those of a table's mixture, or of the noise levels.
func (c *Config) HasOwnUnits() bool {
	return c.Model.Base == "mixture" && c.Train.Whiten == nil || c.FitsContextMixture() || c.Tempering.OnNoise() || c.Model.CorrectsScales()
}

// HasFreeReference reports whether the model is a plain energy of real numbers, whose reference is no part of it.
func (c *Config) HasFreeReference() bool {
	return !c.HasOwnUnits() && !c.Data.HasContext() && !c.Data.Discrete() && !c.Model.IsField()
}

// FollowsGradient reports whether the loss trains −∇E to carry noise to data, so that a flow can sample the energy.
func (c *Config) FollowsGradient() bool {
	return (c.Loss.MatchesEnergy() || c.Loss.Teaches() == losses.Descent) && !c.Model.IsField()
}

// IsPotts reports whether the model is a pairwise one of aligned sequences.
func (c *Config) IsPotts() bool { return c.Data.Aligned() && c.Model.Kind == "pairwise" }

// CanCorrectShares reports whether train.correct_shares is read.
func (c *Config) CanCorrectShares() bool {
	return c.IsPotts() && c.Loss.Chains() && c.Optimizer.EMA > 0 && c.Averaging.Groups <= 1
}

// IsAroundGaussian reports whether a user's energy of x alone corrects the Gaussian of the data at every noise level.
func (c *Config) IsAroundGaussian() bool {
	return c.Tempering.OnNoise() && c.Model.Base == "gaussian" && (c.Model.FromFile() || c.inputs.Own.Energy != nil)
}
