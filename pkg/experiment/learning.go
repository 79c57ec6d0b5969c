package experiment

import (
	"math"

	"github.com/kelvin-ebm/kelvin/pkg/losses"
)

// This file has the defaults with which a plain energy is trained to the end: many cheap steps, until validation rows stop improving.
// benchmarks/learning measures them.

const (
	// A training without a given length makes at most so many steps.
	budgetOfReals, budgetOfSites = 6600, 9000
	// fewChainSteps keep up with most models. Chains that lag get up to so many scans of them in a step.
	fewChainSteps                    = 2
	maxScansOfReals, maxScansOfSites = 3, 4

	// The rate has fallen to about a third when patienceOfBudget of the checksOfBudget have passed.
	checksOfBudget, patienceOfBudget = 12, 7
	// checkChainSteps are made to adapt the ladder of a check, and again to measure its log Z.
	checkChainSteps = 64
	// Small data overfit within a few passes, so there are at most so many between two checks.
	passesPerCheck, passesOfFewRows = 24, 5
	// maxValidationRows measure a likelihood more precisely than a check does its log Z.
	maxValidationRows = 3000
)

// learnsOnTemperatures reports whether a user's network, or the built-in MLP of discrete data, learns only a density, on a ladder from a reference, and
// without a mixture. It leaves out images and alignments, whose log Z a short ladder cannot measure.
func (c *Config) learnsOnTemperatures() bool {
	l, t := c.Loss, c.Tempering.WithDefaults()
	switch {
	case c.recipe != plainRecipe || c.Data.Aligned() || c.facts.text.isStored() || c.facts.earlier != nil:
		return false
	case !c.hasOwnNetwork() && (c.Model.Kind != "mlp" || c.Data.Path == "" || !c.discrete()):
		return false
	case l.Negatives() != losses.NegativesTempered || len(l.Terms) > 0 || c.likeTorchEBM() || !c.tempered():
		return false
	case c.Model.Base == "gaussian" && c.sizeOf(c.Data).heavyTails: // No chain reaches them, so a long training would dig wells there.
		return false
	}
	return t.Path == "linear" && c.Model.Base != "mixture" && c.Optimizer.Kind != "sgd" && c.sizeOf(c.Data).image == nil
}

func (c *Config) hasGivenLength() bool { return c.isGiven("train.steps") || c.isGiven("train.epochs") }

// trainsToTheEnd reports whether validation rows decide the length. Few rows of real numbers have their own rule, see [Config.fillFewRows].
func (c *Config) trainsToTheEnd() bool {
	if c.hasGivenLength() || c.Data.Path == "" || !c.learnsOnTemperatures() || c.isSystem() {
		return false
	}
	s := c.sizeOf(c.Data)
	return s.rows >= minRowsToSpare && (c.discrete() || !s.hasFewRows())
}

// usualLength is the default of train.steps for data in a file. The budget is one of work, so only cheap steps get more of them.
func (c *Config) usualLength() int {
	if !c.trainsToTheEnd() || !c.followsLag() {
		return usualSteps
	}
	return pick(c.discrete(), budgetOfSites, budgetOfReals)
}

func (c *Config) makesGradientSteps() bool {
	return c.Sampler.Kind == "mala" || c.Sampler.Kind == "dmala"
}

// followsLag reports whether the number of chain steps is left to Kelvin, and can follow the lag of the chains.
func (c *Config) followsLag() bool {
	unmeasured := !c.measuresDrift() || c.isSet("optimizer.min_drift_ess") && c.Optimizer.MinDriftESS == 0
	return c.makesGradientSteps() && !c.isGiven("sampler.steps") && c.Tempering.Scans <= 1 && !unmeasured && c.Averaging.Groups <= 1
}

// fillLearning sets the chain steps, the optimizer and the early stopping of such a training.
func (c *Config) fillLearning() {
	if c.fewRows > 0 || !c.learnsOnTemperatures() {
		return
	}
	if c.followsLag() {
		fill(c, "train.chain_steps", &c.Train.ChainSteps, fewChainSteps)
		fill(c, "train.max_scans", &c.Train.MaxScans, pick(c.discrete(), maxScansOfSites, maxScansOfReals))
	}
	fill(c, "optimizer.ema", &c.Optimizer.EMA, ownNetworkEMA)
	if c.discrete() { // At 0.5 a network may dig narrow wells around single chains, and at 0.9 it oscillates on real data.
		fill(c, "optimizer.beta1", &c.Optimizer.Beta1, 0.7)
	}
	if c.trainsToTheEnd() && !c.isWellDetermined() {
		c.fillValidation(c.sizeOf(c.Data))
	} else if c.discrete() && c.Data.Path != "" && c.hasPatienceAlone() { // fillFewRows does this for real numbers.
		c.fillFrequentChecks()
	}
}

// keepChangedSteps drops the default scans of a training if a program has set sampler.steps since, which they would hide.
func (c *Config) keepChangedSteps() {
	if !c.hasDefault("train.chain_steps") || c.hasDefault("sampler.steps") || c.facts.earlier != nil {
		return
	}
	c.Train.ChainSteps = 0
	if c.hasDefault("train.max_scans") {
		c.Train.MaxScans = 0
	}
}

// fillValidation sets the early stopping of a training without a given length.
func (c *Config) fillValidation(s dataSize) {
	const roundedTo = 10 // steps, the usual distance of two records
	passes := passesPerCheck
	if s.hasFewRows() {
		passes, c.fewRows = passesOfFewRows, s.rows
	}
	batch := pick(c.Train.Batch > 0, c.Train.Batch, s.rows)
	every := min(c.Train.Steps/checksOfBudget, (passes*s.rows/batch/roundedTo+1)*roundedTo)
	patience := patienceOfBudget
	if asked := c.Evaluate.Every; asked > 0 { // More frequent checks must not end the training sooner.
		patience = max(patience, patience*every/asked)
	}
	c.fillEarlyStopping(patience, every, min(heldOut, twoDigits(maxValidationRows/float64(s.rows))))
	if c.Train.Patience > 0 {
		fill(c, "train.keep_latest", &c.Train.KeepLatest, true)
		fill(c, "evaluate.check_scans", &c.Evaluate.CheckScans, pick(c.followsLag(), checkChainSteps/fewChainSteps, usualCheckScans))
	}
}

// fillImageValidation sets the early stopping of a training on noise levels without a given length, if it sees its rows often enough to
// overfit. Only the contrastive phase is checked, since score matching leaves the weights of the modes open.
func (c *Config) fillImageValidation() {
	const (
		minPasses, minRows, validationRows = 50, 200, 500
		checks, patience                   = 5, 2
		stepsPerScan, maxShare             = 50, 0.1 // The checks take about a tenth of that phase's time.
	)
	if c.hasGivenLength() || !c.hasPhases() || c.Data.Path == "" {
		return
	}
	rows, contrast := c.sizeOf(c.Data).rows, c.Train.Steps-value(c.Loss.ContrastFrom)
	if rows < minRows || c.Train.Steps*c.Train.Batch < minPasses*rows || contrast < checks*stepsPerScan {
		return
	}
	c.fillEarlyStopping(patience, contrast/checks, min(maxShare, twoDigits(validationRows/float64(rows))))
	if c.Train.Patience > 0 {
		fill(c, "train.keep_latest", &c.Train.KeepLatest, true)
		fill(c, "evaluate.check_scans", &c.Evaluate.CheckScans, max(usualCheckScans, contrast/stepsPerScan))
	}
}

// rateOfWeights returns the first learning rate of a user's network with n parameters. Adam moves each by about the rate in a step. So
// many must move slowly, while the few of a physical energy may be far from their optimum.
func rateOfWeights(n int) float64 {
	const rateOfOne = 0.08
	return twoDigits(rateOfOne / math.Sqrt(math.Sqrt(float64(n))))
}
