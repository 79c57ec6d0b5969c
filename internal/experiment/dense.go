package experiment

import (
	"cmp"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/energy/regularise"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has what the recipe of plain energies adds for a dense network, at any width and on any domain without periods.
// internal/energy/DESIGN.md has the reasons, and benchmarks/learning measures the numbers.

const (
	// Under the score prior, a step has rowsPerChain rows for each chain, and fewer steps take as long.
	rowsPerChain    = 4
	budgetWithPrior = 3800
	// Beyond usefulWeightsPerRow, the budget falls with the square root of the weights, down to shortestBudget.
	usefulWeightsPerRow, shortestBudget = 1.15, 1000
	// The prior's strength is the error of maximum likelihood in nats, half a weight for each row, and at most maxScorePrior.
	maxScorePrior = 0.5
)

// CheckRecipe says how much of the recipe of dense networks the keys of a run allow, and which setting rules out the rest. It does not
// look at the network. The type of its result is not part of the API.
func (c *Config) CheckRecipe() RecipeStatus {
	t, m := c.Tempering, c.Model
	at := func(level RecipeLevel, key, setting string) RecipeStatus {
		if setting != "" {
			key += ": " + setting
		}
		return RecipeStatus{Level: level, Obstacle: key, IsPlain: c.Train.Whiten != nil}
	}
	switch {
	case c.discrete():
		return at(NoRecipe, "data.states", c.Data.StateKind())
	case cmp.Or(t.Path, "linear") != "linear":
		return at(NoRecipe, "tempering.path", t.Path)
	case len(m.Periodic) > 0:
		return at(NoRecipe, "model.periodic", "")
	case len(c.Sampler.Clamp) > 0:
		return at(NoRecipe, "sampler.clamp", "")
	case !c.hasFreeReference() || m.Transform == "auto":
		return at(RecipeAllowsMixture, "model.kind", m.Kind)
	case t.Reference != mixtureReference && c.Loss.Kind != temperedCD && c.Train.Whiten == nil:
		key, setting := c.nameBareMethod()
		return at(RecipeAllowsMixture, key, setting)
	case t.Reference != mixtureReference && t.Rungs == 1 && c.Loss.Kind == temperedCD:
		return at(RecipeAllowsMixture, "tempering.rungs", "1")
	case t.Reference != mixtureReference:
		return at(RecipeAllowsMixture, "tempering.reference", t.Reference)
	case !c.Loss.Chains() && c.Train.Whiten == nil:
		return at(RecipeMixture, "loss.kind", c.Loss.Kind)
	case m.Base != flatBase && m.Base != studentBase:
		return at(RecipeMixture, "model.base", m.Base)
	case !c.hasKnownScale():
		return at(RecipeWall, "loss.kind", c.Loss.Kind)
	case !value(c.Train.Whiten) && c.Optimizer.Kind == "sgd":
		return at(RecipeWall, "optimizer.kind", "sgd")
	case !value(c.Train.Whiten):
		return at(RecipeWall, "train.whiten", "false")
	}
	return at(WholeRecipe, "", "")
}

// describeLostRecipe warns if a setting keeps a new run of a dense network from its recipe; else it returns "". Some losses have no use
// for it, and a program's own loop has its own optimizer.
func (c *Config) describeLostRecipe() string {
	status := c.CheckRecipe()
	if status.Level == WholeRecipe || c.recipe != plainRecipe || !c.Loss.Chains() && !c.comparesGradients() || c.learnsOnlyFlow() || c.facts.ownLoss != nil || c.Model.IsField() || c.discrete() || len(c.Model.Periodic) > 0 ||
		c.facts.ownLoop || c.likeTorchEBM() || (c.Data.IsTable() || c.Data.Path == "") && !c.hasOwnNetwork() {
		return ""
	}
	// The network is judged under the usual settings.
	usual := *c
	usual.Loss.Kind, usual.Tempering = temperedCD, tempering.Config{}
	if usual.classifyNetwork() != denseNetwork || usual.isOtherPotential() {
		return ""
	}
	lost := status.Level.describeLoss()
	if !status.IsPlain {
		lost = "the validation, " + lost
	}
	return fmt.Sprintf("%s turns off these defaults of a dense network, so that the model may be worse: %s", status.Obstacle, lost)
}

// fillDense gives a dense network the prior, the search for spurious minima, and SOAP with its larger batch. Without the first it
// would overfit with SOAP, and without the second it would dig such minima faster.
func (c *Config) fillDense() {
	fill(c, "train.score_prior", &c.Train.ScorePrior, min(maxScorePrior, twoDigits(c.countWeightsPerRow()/2)))
	fill(c, "train.search_points", &c.Train.SearchPoints, regularise.UsualSearchPoints)
	c.fillSOAP()
	if c.Train.Batch > 0 && !c.startsAtData() {
		c.fillChains(countChainsOfBatch(c.Train.Batch))
	}
}

// fillSOAP sets the optimizer and its batch. A decay without a kind is that of Adam, as for every other model.
func (c *Config) fillSOAP() {
	o := &c.Optimizer
	fill(c, "optimizer.kind", &o.Kind, pick(o.WeightDecay == 0, "soap", "adam"))
	fill(c, "optimizer.weight_decay", &o.WeightDecay, 0)
	keepsBatch := c.Train.Epochs > 0 || c.countTermsOfNegatives() > 0 || c.startsAtData() || !c.hasLargerSteps() // A number of epochs keeps its steps.
	c.fillBatch(pick(keepsBatch, 1, rowsPerChain) * usualBatch)
}

// hasLargerSteps reports whether the run has the larger batch of the whole recipe by default, and with it fewer steps at a higher rate.
func (c *Config) hasLargerSteps() bool {
	return c.CheckRecipe().Level == WholeRecipe && !c.hasImageNetwork() || c.followsFieldRecipe() && !c.takesFewRows()
}

// countChainsOfBatch returns the chains under the score prior: one for each row of a batch up to the usual number, then one for rowsPerChain.
func countChainsOfBatch(batch int) int { return min(batch, max(usualBatch, batch/rowsPerChain)) }

func (c *Config) countWeightsPerRow() float64 {
	return float64(max(1, c.numWeights())) / float64(max(1, c.sizeOf(c.Data).countEffectiveRows()))
}

// chooseBudget returns the steps of a small training on real numbers.
func (c *Config) chooseBudget() int {
	if c.hasLargerSteps() && c.isMolecule() {
		return moleculeSteps
	}
	if c.followsFieldRecipe() && c.hasLargerSteps() {
		return budgetOfFields
	}
	return pick(c.hasLargerSteps(), budgetWithPrior, pick(c.transport() || c.readsImages(), usualSteps, budgetOfReals))
}

// chooseRateFactor lets the rate grow with the square root of the larger batch under the score prior, and for a field of small images.
func (c *Config) chooseRateFactor() float64 {
	if c.followsFieldRecipe() && c.hasLargerSteps() {
		return rateFactorOfFields
	}
	if c.followsFieldRecipe() && c.readsImages() && c.sizeOf(c.Data).dim <= maxMixturePixels {
		return imageFieldRateFactor
	}
	return pick(c.hasLargerSteps() && c.countTermsOfNegatives() == 0, math.Sqrt(rowsPerChain), 1)
}

// chooseBaseOfBlend returns the base of a dense network that is not the model by itself: the Student energy, whose model is a blend.
// A run that cannot have a blend corrects a fitted base instead.
func (c *Config) chooseBaseOfBlend() string {
	d := c.Data
	holdsOut := d.TestPath != "" || value(d.TestFraction) > 0 || value(d.ValidationFraction) > 0
	if own := c.facts.ownRows; own != nil {
		holdsOut = own.Validation != nil
	}
	if c.CheckRecipe().Level >= RecipeMixture && holdsOut && !c.facts.ownLoop {
		return studentBase
	}
	return pick(c.hasDomain(), "", mixtureBase) // That base covers all of space.
}

// validateStudent checks what model.base: student depends on.
func (c *Config) validateStudent() (errs clashes) {
	isPlain := c.hasFreeReference() && (c.Loss.Chains() || c.CheckRecipe().IsPlain) && len(c.Model.Periodic) == 0 && c.Model.Transform != "auto"
	errs.when(c.Model.Base == studentBase && !isPlain, "model.base: student needs a plain energy of real numbers without periods, and a loss that fits its density: use flat or gaussian")
	return errs
}
