package experiment

import (
	"cmp"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// This file has all that the recipe of plain.go and dense.go asks about the loss. The recipe belongs to the network and the rows, and the
// loss chooses the gradient.

// suitsRecipe reports whether held-out rows can judge what the loss learns, by their likelihood on a ladder of temperatures.
func (c *Config) suitsRecipe() bool { return c.learnsOnTemperatures() || c.learnsWithoutLadder() }

// learnsWithoutLadder reports whether the loss fits exp(−E) to the rows in another way than by tempering. model.base: none, and chains
// that do not aim at exp(−E), ask for the bare method.
func (c *Config) learnsWithoutLadder() bool {
	l, s := c.Loss, c.Sampler
	switch {
	case l.Negatives() == losses.NegativesTempered || l.Kind == shortRun || c.likeTorchEBM() || c.facts.ownLoop:
		return false
	case c.transport() || c.Model.IsField() || c.Model.Base == "none" || cmp.Or(c.Tempering.Path, "linear") != "linear":
		return false
	case l.Chains():
		return s.Kind == "" || samplers.Config{Kind: s.Kind, Test: s.Test}.WithDefaults().Adjusted()
	case s.Settles():
		return false
	case c.facts.ownLoss != nil:
		return !hasTemperature(c.facts.ownLoss)
	case l.Kind == energyMatching: // At a temperature of 0 it has no distribution.
		return l.EpsilonMax == nil || *l.EpsilonMax > 0
	case c.comparesGradients() || l.Kind == customLoss:
		return true
	}
	added, err := l.Over(1).Build() // a kind of a program
	return err == nil && !hasTemperature(added)
}

func hasTemperature(l losses.Loss) bool {
	_, has := l.(losses.Tempered)
	return has
}

// ForOwnLoss returns the experiment for a program whose loss replaces that of the section. Without chains it gets the defaults of the kind
// custom.
func (c *Config) ForOwnLoss(l losses.Loss) *Config {
	if c.Loss.Chains() {
		return c
	}
	own, f := c.Clone(), c.facts
	f.ownLoss = l
	own.update(f)
	return own
}

// learnsOnlyFlow reports whether the loss is energy matching without its contrastive part, whose energy is no log density yet.
func (c *Config) learnsOnlyFlow() bool {
	return c.Loss.Kind == energyMatching && c.Loss.LambdaCD.IsConstant(0)
}

// runsLongChains reports whether each step of the loss runs a long chain for every row.
func (c *Config) runsLongChains() bool { return c.Loss.Kind == energyMatching && !c.learnsOnlyFlow() }

// fillForLoss sets what a loss needs otherwise than the rest of the recipe has it.
func (c *Config) fillForLoss() {
	if !c.followsPlainRecipe() {
		return
	}
	if c.flowsByDefault() && (c.learnsOnlyFlow() || c.hasKeysOfFlow()) {
		fill(c, "sampler.kind", &c.Sampler.Kind, "flow")
	}
	if c.Sampler.IsFlow() { // It could not sample a blend.
		fill(c, "model.base", &c.Model.Base, flatBase)
	}
	if c.learnsOnlyFlow() {
		fill(c, "train.patience", &c.Train.Patience, 0)
	}
	if c.Loss.Kind == energyMatching { // Its coupling takes the cube of the rows.
		c.fillBatch(usualBatch)
	}
}

// fillTargetAccept lets the step size of chains adapt without a ladder too.
func (c *Config) fillTargetAccept() {
	s := samplers.Config{Kind: cmp.Or(c.Sampler.Kind, "mala")}
	isOneRung := c.Tempering.Rungs == 1 || c.Loss.Negatives() != losses.NegativesTempered
	if c.Loss.Chains() && isOneRung && c.CheckRecipe().IsPlain && (s.Kind == "mala" || s.Kind == "hmc") {
		fill(c, "sampler.target_accept", &c.Sampler.AcceptTarget, new(s.WithDefaults().TargetAccept()))
	}
}

// hasKeysOfFlow reports whether the section sampler has keys that chains do not read.
func (c *Config) hasKeysOfFlow() bool {
	chains := c.Sampler
	chains.Kind = "mala"
	return chains.WithDefaults().Validate() != nil
}

// comparesGradients reports whether the loss is one of those whose value has the units of the rows.
func (c *Config) comparesGradients() bool {
	return slices.Contains([]string{"score_matching", "sliced_score_matching", "denoising_score_matching", energyMatching}, c.Loss.Kind)
}

// hasKnownScale reports whether the loss is about as large as a log-likelihood, so that the prior and the search can be weighed against it.
func (c *Config) hasKnownScale() bool {
	return slices.Contains([]string{temperedCD, plainPCD, plainCD}, c.Loss.Kind) || c.comparesGradients() && !c.learnsOnlyFlow() && c.facts.ownLoss == nil
}

// WhitensLoss reports whether the loss of the section sees the rows and the energy in whitened coordinates. That of SGD is left as it
// is, since its rate has units.
func (c *Config) WhitensLoss() bool {
	return c.comparesGradients() && c.CheckRecipe().IsPlain && c.Optimizer.Kind != "sgd"
}

// StatesNoise reports whether the loss has a σ in the units of the rows. Without one, a whitened loss has the default of its kind in its
// own coordinates.
func (c *Config) StatesNoise() bool { return c.Loss.Sigma.Kind != "" || c.Loss.SigmaMax != nil }

// fillLoss sets the keys of the loss's kind.
func (c *Config) fillLoss() {
	full := c.Loss.WithDefaults()
	if c.WhitensLoss() {
		full.Sigma = schedules.Config{}
	}
	c.fillSection("loss", full)
}

// nameBareMethod returns the key and the value with which a loss without a ladder has no recipe.
func (c *Config) nameBareMethod() (key, setting string) {
	switch {
	case c.Loss.Kind == shortRun || c.transport():
	case c.Loss.Chains() && !c.Sampler.Adjusted() || c.Sampler.Settles():
		return "sampler.kind", c.Sampler.Kind
	case c.isGiven("model.base") && c.Model.Base == "none":
		return "model.base", c.Model.Base
	}
	return "loss.kind", c.Loss.Kind
}
