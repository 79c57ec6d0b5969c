package recipes

import (
	"cmp"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes/measure"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has the default length of a training, its learning rate, and the average of its weights.

const (
	// A small training without a given length makes at most so many steps, see [growLength]. Under the score prior a step has a larger batch.
	budgetOfReals, budgetOfSites, budgetWithPrior = 6600, 9000, 3800
	smallWeights                                  = 15_000
	// Beyond usefulWeightsPerRow, the budget falls with the square root of the weights, down to shortestBudget.
	usefulWeightsPerRow, shortestBudget = 1.15, 1000
)

// chooseLength returns the default of train.steps.
func (d *draft) chooseLength() int {
	if !d.isStandard && !d.isField || d.rows.N == 0 { // Nothing would validate a longer training on rows that are not known.
		return usualSteps
	}
	if d.Data.Discrete() {
		return budgetOfSites
	}
	rows, weights := d.rows.Effective, d.network.Weights
	if d.recipe.Name == Correction {
		return chooseLengthOfCorrection(rows, weights)
	}
	runsLongChains := d.Loss.MatchesEnergy() && !d.Loss.LearnsOnlyFlow() // one for each row
	if d.hasImageNetwork {
		ofPasses := max(shortestImageBudget, int(twoDigits(float64(imagePasses*rows)/imageBatch)))
		return min(ofPasses, pick(runsLongChains, shortestBudget, growLength(d.chooseBudget(), rows, weights)))
	}
	if runsLongChains {
		return shortestBudget
	}
	// With more weights than rows, a network under the prior memorises them sooner than the checks notice.
	// A field gets a target for each number of a row.
	useful := usefulWeightsPerRow * float64(pick(d.isField, d.rows.Dim, 1))
	if excess := d.countWeightsPerRow() / useful; d.hasLargerSteps() && excess > 1 {
		longest := growLength(d.chooseBudget(), rows, int(useful*float64(rows)))
		return max(shortestBudget, int(twoDigits(float64(longest)/math.Sqrt(excess))))
	}
	return growLength(d.chooseBudget(), rows, weights)
}

// chooseBudget returns the steps of a small training on real numbers.
func (d *draft) chooseBudget() int {
	if d.recipe.Name == Correction {
		return stepsOfCorrection
	}
	if d.hasLargerSteps() && d.isMolecule {
		return moleculeSteps
	}
	if d.isField && d.hasLargerSteps() {
		return budgetOfFields
	}
	return pick(d.hasLargerSteps(), budgetWithPrior, pick(d.Loss.Transports() || d.readsImages, usualSteps, budgetOfReals))
}

func (d *draft) countWeightsPerRow() float64 {
	return float64(max(1, d.network.Weights)) / float64(max(1, d.rows.Effective))
}

// growLength returns the default steps of a network on real numbers. Those of a small job grow with the square root of the rows, and
// with the fourth root of the weights, which makes up for [rateOfWeights]. Rows count only as far as the weights can use them, and the reverse.
func growLength(steps, rows, weights int) int {
	const smallRows, rowsPerWeight, weightsPerRow = 50_000, 1000, 10
	ofRows := max(1, float64(min(rows, rowsPerWeight*weights))/smallRows)
	ofWeights := max(1, float64(min(weights, weightsPerRow*rows))/smallWeights)
	return int(twoDigits(float64(steps) * math.Sqrt(ofRows*math.Sqrt(ofWeights))))
}

// fillSteps sets the default of train.steps, unless the length is in epochs or a time. The phases of noise levels need steps.
func (d *draft) fillSteps(n int) {
	if !d.IsSet("train.epochs") && (d.Train.MaxTime == 0 || d.recipe.Name == Noise) {
		fill(d, "train.steps", &d.Train.Steps, d.shrinkLength(n))
	}
}

func (d *draft) fillRate() {
	if !d.IsSet("optimizer.lr") {
		fill(d, "optimizer.lr", &d.Optimizer.LR, d.chooseRate())
	}
}

// chooseRate returns the default learning rate: half a cosine over the whole run, so that it ends with small steps.
func (d *draft) chooseRate() schedules.Config {
	start := 2e-3
	switch {
	case d.Tempering.OnNoise():
		return d.usualTrapezoid()
	case d.Model.CorrectsScales():
		start = scalesRate
	case d.Loss.Kind == shortRun:
		start = d.forNetworkSize(shortRunRate)
	case d.Optimizer.Centre:
		return d.familyRates()
	case d.Loss.LikeTorchEBM() || d.Optimizer.Kind == "sgd":
		return schedules.Constant(1e-3)
	case !d.hasTunedChains() && !d.HasDomain() && !d.isStandard && (d.Train.Whiten == nil || d.lacksMixture) && !d.isField:
	case d.recipe.Name == Correction:
		start = rateOfCorrection(d.network.Weights)
	case d.network.Weights > 0:
		start = rateOfWeights(d.network.Weights) * pick(d.classifyPhysical() == manyBodies, systemRateFactor, d.chooseRateFactor())
	case d.Model.Kind == "mlp" || d.Model.Kind == "mixture":
		start = 1e-2
	}
	start = d.limitRate(start)
	start = scaleDefault(start, d.in.Layout.Growth.Rate)
	return schedules.Config{Kind: "cosine", Start: start, End: start / 100, Steps: schedules.WholeRun}
}

// chooseRateFactor lets the rate grow with the square root of the larger batch under the score prior, and for a field of small images.
func (d *draft) chooseRateFactor() float64 {
	if d.isField && d.hasLargerSteps() {
		return rateFactorOfFields
	}
	if d.isField && d.readsImages && d.rows.Dim <= measure.MaxMixturePixels {
		return imageFieldRateFactor
	}
	return pick(d.hasLargerSteps() && d.network.TermsOfNegatives == 0, math.Sqrt(rowsPerChain), 1)
}

// rateOfWeights returns the first learning rate of a network with n parameters. Adam moves each by about the rate in a step. So
// many must move slowly, while the few of a physical energy may be far from their optimum.
func rateOfWeights(n int) float64 {
	const rateOfOne = 0.08
	return twoDigits(rateOfOne / math.Sqrt(math.Sqrt(float64(n))))
}

// limitRate lowers the first learning rate in proportion to the rows. A network would otherwise pass its best weights between two checks,
// and a large one does so sooner.
func (d *draft) limitRate(rate float64) float64 {
	const (
		ratePerRow   = 2.5e-5
		usualWeights = 4096
		lowestLimit  = 1e-3
		decimals     = 1e4
	)
	if d.limitingRows == 0 {
		return rate
	}
	limit := ratePerRow * float64(d.limitingRows) * math.Sqrt(usualWeights/float64(max(usualWeights, d.network.Weights)))
	return min(rate, max(lowestLimit, math.Round(limit*decimals)/decimals))
}

// chooseEMA returns the default of optimizer.ema. The average steadies the weights of separate modes, so networks from files also get it
// on the ladders of temperatures that are outside of this recipe.
func (d *draft) chooseEMA() float64 {
	onTemperatures := d.Loss.Tempered() && !d.Loss.LikeTorchEBM() && !d.Tempering.OnNoise() && d.Tempering.Path != tempering.PathTrajectory
	isSimilar := onTemperatures && d.Model.FromFile() && (d.Model.Base == gaussianBase || d.Model.Base == flatBase)
	return pick((d.isStandard && !d.HasOwnUnits() || isSimilar || d.isField) && d.Optimizer.Kind != "sgd", ownNetworkEMA, 0)
}

// ownNetworkEMA averages the weights over the last few hundred steps. Chains cross between modes slowly, so the weights of the modes swing
// around those of the data until the last step.
const ownNetworkEMA = 0.998

// hasLargerSteps reports whether the run has a larger batch by default, and with it fewer steps at a higher rate. That would cost a field
// more than it gains where the pixels of an image average the gradient already, and where rows are paired, which takes longer than in
// proportion to their number.
func (d *draft) hasLargerSteps() bool {
	takesFewRows := d.readsImages || d.hasImageContext() || cmp.Or(d.Loss.Coupling.Kind, "independent") != "independent"
	return d.level == experiment.WholeRecipe && !d.hasImageNetwork || d.isField && !takesFewRows
}

// hasGivenLength reports whether the user has set the steps or the epochs.
func hasGivenLength(c *experiment.Config) bool {
	return c.IsGiven("train.steps") || c.IsGiven("train.epochs")
}

func twoDigits(v float64) float64 { return measure.RoundToTwoDigits(v) }
