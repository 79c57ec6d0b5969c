package experiment

import (
	"math"
	"slices"
)

// This file lets the defaults grow with the job and with its GPUs. benchmarks/learning/scaling.py measures what that buys.

// growLength returns the default steps of a network on real numbers. Those of a small job grow with the square root of the rows, and
// with the fourth root of the weights, which makes up for [rateOfWeights]. Rows count only as far as the weights can use them, and the reverse.
func growLength(steps, rows, weights int) int {
	const (
		smallRows, smallWeights      = 50_000, 15_000
		rowsPerWeight, weightsPerRow = 1000, 10
	)
	ofRows := max(1, float64(min(rows, rowsPerWeight*weights))/smallRows)
	ofWeights := max(1, float64(min(weights, weightsPerRow*rows))/smallWeights)
	return int(twoDigits(float64(steps) * math.Sqrt(ofRows*math.Sqrt(ofWeights))))
}

// Growth has the factors on the defaults of a run with a larger batch, and its validation on several GPUs. The zero value changes nothing.
type Growth struct {
	Batch       int // on train.batch, which tempering.chains follows
	Steps, Rate float64
	// CheckEvery and Patience replace the defaults of evaluate.every and train.patience, if the run has validation.
	CheckEvery, Patience int
}

// CanGrow reports whether a new run leaves its batch and its chains to Kelvin. A given rate or schedule needs a given length too, since
// it could not follow a shorter one.
func (c *Config) CanGrow() bool {
	keys := []string{"train.batch", "train.epochs", "tempering.chains"}
	if !c.leavesShardsOpen() || slices.ContainsFunc(keys, c.isGiven) || c.Train.Batch == AllRows || c.Optimizer.Kind == "sgd" || c.likeTorchEBM() {
		return false
	}
	return !c.hasGivenSchedule() || c.hasGivenLength() || c.Train.MaxTime > 0
}

func (c *Config) hasGivenSchedule() bool {
	for path, s := range c.schedules() {
		if c.isGiven(path) && s.Kind != "constant" {
			return true
		}
	}
	return c.isGiven("optimizer.lr") || c.isGiven("loss.contrast_from")
}

// MaxBatchFactor returns the largest [Growth.Batch] of a new run on one card: as much as the default length of a plain energy has grown, so
// that small jobs are the same on every device. It is 1 if the user has set a key that would have to follow.
func (c *Config) MaxBatchFactor() int {
	if !c.CanGrow() || c.hasGivenSchedule() || c.isGiven("buffer.size") || !c.followsPlainRecipe() || c.hasDomain() {
		return 1
	}
	return max(1, c.usualLength()/c.chooseBudget())
}

// fillBatch sets the default of train.batch, which is n on one card.
func (c *Config) fillBatch(n int) { fill(c, "train.batch", &c.Train.Batch, c.growCount(n)) }

// growCount returns a default number of rows or chains in a step under the run's [Growth].
func (c *Config) growCount(n int) int { return n * max(1, c.facts.growth.Batch) }

// shrinkLength returns a default number of steps under the run's [Growth].
func (c *Config) shrinkLength(steps int) int {
	return int(scaleDefault(float64(steps), c.facts.growth.Steps))
}

// Grow gives a new run a larger batch, if it [Config.CanGrow]. It must precede [Config.ChooseShards]. A given length or rate stays.
func (c *Config) Grow(g Growth) {
	f := c.facts
	f.growth = g
	c.update(f)
}

// scaleDefault returns a default times a factor of [Growth].
func scaleDefault(value, factor float64) float64 {
	return pick(factor == 0, value, twoDigits(value*factor))
}

// MeasuringChains returns the number of ladders, or of chains without a ladder, with which the model is validated, evaluated and sampled.
func (c *Config) MeasuringChains() int {
	return pick(c.Evaluate.Ladders > 0, c.Evaluate.Ladders, c.Tempering.Chains)
}

// fillMeasuringLadders gives measurements the ladders of all groups together, up to the usual number, for which their lengths are meant.
// From a mixture a quarter of them is enough: R̂ needs a length whatever their number, and log Z is still more precise than the test rows.
func (c *Config) fillMeasuringLadders() {
	const laddersFromMixture = 32
	usual := pick(c.CheckRecipe().Level >= RecipeMixture, laddersFromMixture, usualBatch)
	ladders := min(usual, c.Tempering.Chains*max(1, c.Averaging.Groups))
	if ladders > 0 && ladders != c.Tempering.Chains && !c.facts.ownLoop && c.unread("evaluate.ladders") == "" {
		fill(c, "evaluate.ladders", &c.Evaluate.Ladders, ladders)
	}
}
