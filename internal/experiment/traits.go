package experiment

import (
	"github.com/kelvin-ebm/kelvin/pkg/losses"
)

// This file has the properties of an experiment that its defaults and its rules ask for.

const (
	temperedCD = "parallel_tempering_cd"
	plainPCD   = "persistent_cd"
	plainCD    = "contrastive_divergence"
	customLoss = "custom"
)

// tempered reports whether the experiment has a ladder of more than one rung.
func (c *Config) tempered() bool { return c.Tempering.Rungs > 1 }

// conditional reports whether the model gets labels.
func (c *Config) conditional() bool { return c.Model.NumClasses != nil && *c.Model.NumClasses > 0 }

// transport reports whether the loss learns to transport noise to data. Such losses learn a vector field; equilibrium matching can also
// learn an energy.
func (c *Config) transport() bool {
	return c.Loss.Teaches() == losses.Velocity || c.Loss.Teaches() == losses.Descent
}

// hasBuffer reports whether the loss keeps chains in a replay buffer.
func (c *Config) hasBuffer() bool { return c.Loss.Chains() && !c.startsAtData() }

// takesBound reports whether a step can be bounded by how much it changes the model: one shard must have both the gradient and the negatives.
func (c *Config) takesBound() bool {
	return c.Loss.Chains() && !c.onNoise() && c.Tempering.GradientOn != "all" && c.Averaging.Outer != "sync"
}

// measuresDrift reports whether a step shows how far it has moved the distributions of the chains: these are on a ladder, and all of them
// move in every scan.
func (c *Config) measuresDrift() bool {
	return c.hasBuffer() && c.tempered() && !c.onNoise() && c.Buffer.Reinit == 0 && c.Buffer.Size <= c.Tempering.Chains && !c.hasContext()
}

// startsAtData reports whether a chain starts at every row of the batch.
func (c *Config) startsAtData() bool { return c.Loss.Negatives() == losses.NegativesFromData }

// negated reports whether the learned field points from data to noise, and whether it depends on time.
func (c *Config) negated() (is, timed bool) {
	l := c.Loss
	switch {
	case l.Teaches() == losses.Descent && (l.Prediction == "" || l.Prediction == "velocity"):
		return true, l.TimeInvariant != nil && !*l.TimeInvariant
	case c.followsGradient():
		return true, false
	case l.NegateVelocity != nil && *l.NegateVelocity:
		return true, true
	}
	return false, false
}

// gradient reports whether the learned field is the gradient of an energy.
func (c *Config) gradient() bool {
	negated, timed := c.negated()
	return negated && !timed || c.scores()
}

// scores reports whether the loss matches scores. A learned field is then the gradient of an energy and not a velocity.
func (c *Config) scores() bool {
	return c.Loss.Teaches() == losses.Score
}

// discrete reports whether the data are bits or categories, not real numbers.
func (c *Config) discrete() bool { return c.Data.StateKind() != "real" }

// independentStart reports whether the model has a field for each site, which starts at the frequencies in the data.
func (c *Config) independentStart() bool { return c.Model.HasSites() }

// hasReference reports whether chains can be drawn from a reference: rung 0 of a linear path, or the base.
func (c *Config) hasReference() bool {
	return c.Tempering.Fresh() || c.Model.Base == "gaussian" || c.discrete() || c.FitsContextMixture()
}

// ownUnits reports whether the chains move in units that their recipe chooses: those of a table's mixture, or of the noise levels.
func (c *Config) ownUnits() bool {
	return c.Model.Base == mixtureBase && c.Train.Whiten == nil || c.FitsContextMixture() || c.onNoise() || c.onScales()
}

// likeTorchEBM reports whether the experiment asks for the behaviour of that library.
func (c *Config) likeTorchEBM() bool { return c.Loss.Compat == "torchebm" }

// pairsAcrossClasses reports whether a coupling would pair the noise with labelled rows whatever their classes, since no key says otherwise.
func (c *Config) pairsAcrossClasses() bool {
	pairs := c.Loss.Coupling
	return c.conditional() && c.Loss.Paired() && pairs.WithinClasses == nil && pairs.Kind != "independent" && pairs.Kind != "reflow"
}

func (c *Config) hasGivenLength() bool { return c.isGiven("train.steps") || c.isGiven("train.epochs") }

func (c *Config) makesGradientSteps() bool {
	return c.Sampler.Kind == "mala" || c.Sampler.Kind == "dmala"
}
