package recipes

import (
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes/measure"
)

// This file has what differs for plain energies of images. Small ones are rows like any other. For larger ones no mixture is near enough
// to measure log Z in a check, so they get the parts that need none. benchmarks/learning/losses.py measures the numbers.

const (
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

// fillLargeImages takes the units of the pixels out of the training, and averages the weights.
func (d *draft) fillLargeImages() {
	fill(d, "train.whiten", &d.Train.Whiten, new(true))
	fill(d, "optimizer.ema", &d.Optimizer.EMA, ownNetworkEMA)
	d.fillTargetAccept()
	d.fillPlain()
}

// mixtureSuitsImages reports whether the images are small, and no key or earlier model rules out a mixture of them.
func (d *draft) mixtureSuitsImages() bool {
	asksForGaussian := d.IsGiven("tempering.reference") && d.Tempering.Reference != mixtureReference ||
		d.IsGiven("model.base") && d.Model.Base == gaussianBase || d.in.Start.Base == gaussianBase
	hasOtherStates := d.Data.Discrete() || d.Model.HasClasses() || len(d.Sampler.Clamp)+len(d.Model.Periodic) > 0
	return d.rows.Dim > 0 && d.rows.Dim <= measure.MaxMixturePixels && !asksForGaussian && !hasOtherStates && !d.own.Loop
}

// fillImageNetwork sets the sizes of a step of a network that shares its weights among the pixels, before those of a dense one.
func (d *draft) fillImageNetwork() {
	if !d.hasImageNetwork || d.network.TermsOfNegatives > 0 {
		return
	}
	d.fillBatch(pick(d.Loss.Takes("hessian_method"), imageBatchOfTraces, imageBatch))
	if !d.Loss.StartsAtData() && d.HasDefault("train.batch") {
		d.fillChains(d.growCount(imageChains))
	}
	if d.level == experiment.WholeRecipe {
		fill(d, "train.search_points", &d.Train.SearchPoints, imageSearchPoints)
	}
}

// isValidatedByScores reports whether score matching trains an energy of images that nothing confines, see [experiment.Recipe].
func (d *draft) isValidatedByScores() bool {
	return isUnconfined(d.Config) && d.readsImages
}
