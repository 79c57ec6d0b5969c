package experiment

import (
	"cmp"

	"github.com/kelvin-ebm/kelvin/internal/support/fault"
)

// This file says where a fitted mixture can be the reference of a plain energy, in a training and afterwards.

const gaussianReference = "gaussian"

// referenceFault returns the setting with which a model without a context cannot have a mixture as its reference; "" if there is none.
func (c *Config) referenceFault() string {
	switch path := cmp.Or(c.Tempering.Path, "linear"); {
	case c.discrete():
		return "data.states: " + c.Data.StateKind()
	case path != "linear":
		return "tempering.path: " + path
	case c.hasDomain():
		return "model.bounds, periodic or subspace"
	case len(c.Sampler.Box) > 0 || len(c.Sampler.Clamp) > 0:
		return "sampler.box or sampler.clamp"
	}
	return ""
}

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
	t := &c.Tempering
	switch {
	case asked != "" && asked != mixtureReference && asked != gaussianReference:
		return fault.Keyf("tempering.reference", "%s, want mixture or gaussian for a trained model", asked)
	case asked == mixtureReference && c.referenceFault() != "":
		return fault.Keyf("tempering.reference", "mixture does not work with %s: leave it out", c.referenceFault())
	case asked != "":
		t.Reference = asked
	case trained.hasMixtureReference() && c.referenceFault() == "":
		t.Reference = mixtureReference
	}
	if trained.hasMixtureReference() && t.Reference == gaussianReference && c.tempered() && len(t.Betas) == 0 {
		t.Rungs = max(t.Rungs, usualRungs)
	}
	return nil
}

// dropStaleReference gives an experiment the ladder from a Gaussian, if a program has changed a key with which the default mixture does not work.
func (c *Config) dropStaleReference() {
	if !c.hasMixtureReference() || !c.hasDefault("tempering.reference") || c.referenceFault() == "" {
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
