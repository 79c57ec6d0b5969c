package experiment

import (
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// This file says where a fitted mixture can be the reference of a plain energy, in a training and afterwards.

const gaussianReference = "gaussian"

// hasFreeReference reports whether the model is a plain energy of real numbers, whose reference is no part of it.
func (c *Config) hasFreeReference() bool {
	return !c.ownUnits() && !c.hasContext() && !c.discrete() && !c.Model.IsField()
}

func (c *Config) hasMixtureReference() bool {
	return c.Tempering.Reference == mixtureReference && c.hasFreeReference()
}

// setSamplingReference sets the reference with which a trained model is sampled: the one that was asked for, or for "" that of the training.
// A sampler that excludes its mixture gets a ladder from the Gaussian.
func (c *Config) setSamplingReference(trained *Config, asked string) error {
	t, status := &c.Tempering, c.CheckRecipe()
	switch {
	case asked != "" && asked != mixtureReference && asked != gaussianReference:
		return advice.Keyf("tempering.reference", "%s, want mixture or gaussian for a trained model", asked)
	case asked == mixtureReference && status.Level == NoRecipe:
		return advice.Keyf("tempering.reference", "mixture does not work with %s: leave it out", status.Obstacle)
	case asked != "":
		t.Reference = asked
	case trained.hasMixtureReference() && status.Level > NoRecipe:
		t.Reference = mixtureReference
	}
	if trained.hasMixtureReference() && t.Reference == gaussianReference && c.tempered() && len(t.Betas) == 0 {
		t.Rungs = max(t.Rungs, usualRungs)
	}
	return nil
}

// dropStaleDefaults gives up the default blend and the default mixture, if a program has changed a key with which they do not work.
func (c *Config) dropStaleDefaults() {
	level := c.CheckRecipe().Level
	if c.Model.Blend && c.hasDefault("model.blend") && (level < RecipeWall || c.chooseBaseOfBlend() != studentBase) {
		c.Model.Blend = false
	}
	if !c.hasMixtureReference() || !c.hasDefault("tempering.reference") || level > NoRecipe {
		return
	}
	c.Tempering.Reference = gaussianReference
	if c.hasDefault("tempering.rungs") && len(c.Tempering.Betas) == 0 {
		c.Tempering.Rungs = usualRungs
	}
}

// ForOwnLoop returns the experiment for chains whose weights a program sets. Programs rely on the shape of their states, so a mixture does not
// shorten the ladder. It is the default reference only with mixture.
func (c *Config) ForOwnLoop(mixture bool) *Config {
	f := c.facts
	f.ownLoop = true
	f.keepsGaussian = !mixture
	own := c.Clone()
	own.update(f)
	return own
}
