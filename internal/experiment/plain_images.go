package experiment

import (
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has what differs in the recipe of plain.go and dense.go for images. Small ones are rows like any other. For larger ones no mixture
// is near enough to measure log Z in a check, so they get the parts that need none. benchmarks/learning/losses.py measures the numbers.

const (
	// maxMixturePixels is the most numbers of an image to which a mixture with full covariances is fitted.
	maxMixturePixels = 256

	// A network that shares its weights among the pixels takes ten times the work of a dense one for each row, and averages its gradient
	// over them. Exact score matching takes a pass for each pixel, and averages over these too.
	imageBatch, imageBatchOfTraces = 64, 8
	imageChains, imageSearchPoints = 32, 16
	// It has learnt what few images show after imagePasses over them.
	imagePasses, shortestImageBudget = 25, 300
	// Each of its checks takes as long as dozens of steps.
	minImageStepsPerCheck = 100

	// The gradient of a field is averaged over the pixels too, and no chains have to follow it.
	imageFieldRateFactor = 3
)

// readsImages reports whether the rows are images, or a built-in network takes them for such.
func (c *Config) readsImages() bool { return c.Model.TakesImages() || c.sizeOf(c.Data).image != nil }

// mixtureSuitsImages reports whether the images are small, and no key or earlier model rules out a mixture of them.
func (c *Config) mixtureSuitsImages() bool {
	dim, start := c.sizeOf(c.Data).dim, c.facts.startBase
	asksForGaussian := c.isGiven("tempering.reference") && c.Tempering.Reference != mixtureReference ||
		c.isGiven("model.base") && c.Model.Base == gaussianBase || start == gaussianBase || start == "none"
	hasOtherStates := c.discrete() || c.conditional() || len(c.Sampler.Clamp)+len(c.Model.Periodic) > 0
	return dim > 0 && dim <= maxMixturePixels && !asksForGaussian && !hasOtherStates && !c.facts.ownLoop
}

// isFormulaOfImages reports whether the user's energy is known to be a formula. One that shares its layers among pixels is no potential.
func (c *Config) isFormulaOfImages(s dataSize) bool {
	return !c.Model.TakesImages() && probed(c, s, func(energy models.Energy) (bool, error) { return flat.IsFormula(energy, s.spread) }, "formula")
}

// hasImageNetwork reports whether the recipe trains a network that shares its weights among the pixels, such as a CNN or a transformer.
func (c *Config) hasImageNetwork() bool {
	return c.classifyNetwork() == denseNetwork && c.readsImages() && (c.Model.TakesImages() || c.probeStructure(c.sizeOf(c.Data)))
}

// fillImageNetwork sets the sizes of a step of such a network, before those of a dense one.
func (c *Config) fillImageNetwork() {
	if !c.hasImageNetwork() || c.countTermsOfNegatives() > 0 {
		return
	}
	c.fillBatch(pick(c.Loss.Kind == "score_matching", imageBatchOfTraces, imageBatch))
	if !c.startsAtData() && c.hasDefault("train.batch") {
		c.fillChains(c.growCount(imageChains))
	}
	if c.CheckRecipe().Level == WholeRecipe {
		fill(c, "train.search_points", &c.Train.SearchPoints, imageSearchPoints)
	}
}

// limitImageLength shortens the default steps of such a network on few images.
func (c *Config) limitImageLength(steps int) int {
	ofPasses := twoDigits(float64(imagePasses*c.sizeOf(c.Data).countEffectiveRows()) / imageBatch)
	return min(steps, max(shortestImageBudget, int(ofPasses)))
}

// fillImagesWithoutMixture takes the units of the pixels out of the training of other images, and averages the weights.
func (c *Config) fillImagesWithoutMixture() {
	anyBase := *c // Without a ladder they have none by default, so here that does not ask for the bare method.
	anyBase.Model.Base = ""
	isOpen := c.recipe == plainRecipe && c.facts.earlier == nil && !c.facts.ownLoop && c.Optimizer.Kind != "sgd" && !c.discrete() && !c.conditional()
	if !isOpen || !anyBase.suitsRecipe() || !c.readsImages() || c.mixtureSuitsImages() || c.sizeOf(c.Data).dim == 0 {
		return
	}
	fill(c, "train.whiten", &c.Train.Whiten, new(true))
	fill(c, "optimizer.ema", &c.Optimizer.EMA, ownNetworkEMA)
	c.fillTargetAccept()
}

// lacksMixtureOfImages reports whether the run has the defaults of [Config.fillImagesWithoutMixture].
func (c *Config) lacksMixtureOfImages() bool {
	return c.CheckRecipe().IsPlain && c.Tempering.Reference != mixtureReference && c.readsImages() && !c.followsPlainRecipe()
}

// MatchesScoresWithoutBase reports whether a score matching of the recipe trains an energy that nothing confines. On images its loss then
// validates it.
func MatchesScoresWithoutBase(c *Config) bool {
	return c.scores() && c.CheckRecipe().IsPlain && c.Model.Base == "none"
}

// fillImageValidationByLoss holds some of those images out.
func (c *Config) fillImageValidationByLoss() {
	if !MatchesScoresWithoutBase(c) || !c.readsImages() {
		return
	}
	if s := c.sizeOf(c.Data); s.rows >= minRowsToSpare {
		c.fillValidation(s)
	}
}
