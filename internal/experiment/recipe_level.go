package experiment

import (
	"cmp"

	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has the rule for how much of the recipe of dense networks the keys of an experiment allow.

// A Level has the parts of that recipe of all lower ones.
type Level int

const (
	// NoRecipe is for states or paths on which no mixture can be the reference.
	NoRecipe Level = iota
	// RecipeAllowsMixture is for a ladder that starts from another reference.
	RecipeAllowsMixture
	// RecipeMixture has a mixture as the reference of the ladder.
	RecipeMixture
	// RecipeWall has a base that confines the states, and allows the score prior, the search for spurious minima and the blend.
	RecipeWall
	// WholeRecipe adds the whitening, and has the prior, the search and SOAP as its defaults.
	WholeRecipe
)

// FindLevel returns the level that the keys allow, and the setting that rules out the next one. It serves the defaults and the validation;
// all others read the result in the [Recipe].
func FindLevel(c *Config) (level Level, obstacle string) {
	t, m, l := c.Tempering, c.Model, c.Loss
	isPlain, hasMixture := c.Train.Whiten != nil, t.Reference == mixtureReference
	hasKnownUnits := l.Units() == losses.Nats || l.Units() == losses.Gradients && !l.LearnsOnlyFlow() && c.inputs.Own.Loss == nil
	switch {
	case c.Data.Discrete():
		return NoRecipe, "data.states: " + c.Data.StateKind()
	case cmp.Or(t.Path, "linear") != "linear":
		return NoRecipe, "tempering.path: " + t.Path
	case len(m.Periodic) > 0:
		return NoRecipe, "model.periodic"
	case len(c.Sampler.Clamp) > 0:
		return NoRecipe, "sampler.clamp"
	case !c.HasFreeReference() || m.Transform == "auto":
		return RecipeAllowsMixture, "model.kind: " + m.Kind
	case !hasMixture && l.Kind != temperedCD && !isPlain:
		return RecipeAllowsMixture, c.nameBareMethod()
	case !hasMixture && l.Kind == temperedCD && t.Rungs == 1:
		return RecipeAllowsMixture, "tempering.rungs: 1"
	case !hasMixture:
		return RecipeAllowsMixture, "tempering.reference: " + t.Reference
	case !l.Chains() && !isPlain:
		return RecipeMixture, "loss.kind: " + l.Kind
	case !models.HasWall(m.Base):
		return RecipeMixture, "model.base: " + m.Base
	case !hasKnownUnits:
		return RecipeWall, "loss.kind: " + l.Kind
	case !value(c.Train.Whiten) && c.Optimizer.Kind == "sgd":
		return RecipeWall, "optimizer.kind: sgd"
	case !value(c.Train.Whiten):
		return RecipeWall, "train.whiten: false"
	}
	return WholeRecipe, ""
}

// nameBareMethod returns the setting with which a loss without a ladder has no recipe.
func (c *Config) nameBareMethod() string {
	switch {
	case c.Loss.Kind == shortRun || c.Loss.Transports():
	case c.Loss.Chains() && !c.Sampler.Adjusted() || c.Sampler.Settles():
		return "sampler.kind: " + c.Sampler.Kind
	case c.IsGiven("model.base") && c.Model.Base == "none":
		return "model.base: none"
	}
	return "loss.kind: " + c.Loss.Kind
}

// validateStudent checks what the bases of Student distributions depend on, and the loss that needs one.
func (c *Config) validateStudent() (errs clashes) {
	isPlain := c.HasFreeReference() && (c.Loss.Chains() || c.Train.Whiten != nil) && len(c.Model.Periodic) == 0 && c.Model.Transform != "auto"
	base := c.Model.Base
	errs.when((base == studentBase || base == largeBase) && !isPlain, "model.base: %s needs a plain energy of real numbers without periods, and a loss that fits its density: use flat or gaussian", base)
	errs.when(c.Loss.DrawsBase() && base != largeBase && !c.Model.IsField() && !c.Data.Discrete(), "loss.kind: %s needs a dense network of real numbers on model.base: %s, and the base is %s: use %s, or that base",
		c.Loss.Kind, largeBase, cmp.Or(base, "none"), temperedCD)
	return errs
}

// UsualRungs lead from one Gaussian to a model.
const UsualRungs = 6

// DropStaleDefaults gives up the default blend and the default mixture, if a program has changed a key with which they do not work.
func (c *Config) DropStaleDefaults() {
	level, _ := FindLevel(c)
	if c.HasDefault("model.blend") && level < RecipeWall {
		c.Model.Blend = false
	}
	if c.Tempering.Reference != mixtureReference || !c.HasFreeReference() || !c.HasDefault("tempering.reference") || level > NoRecipe {
		return
	}
	c.Tempering.Reference = "gaussian"
	if c.HasDefault("tempering.rungs") && len(c.Tempering.Betas) == 0 {
		c.Tempering.Rungs = UsualRungs
	}
}
