package experiment

import (
	"cmp"
	"math"
	"os"

	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has the defaults of early stopping for a network without a mixture. Given enough passes over few rows, maximum likelihood digs
// a well at each of them, whatever the learning rate is.

const (
	// Rows are few if there are at most fewRows, or fewRowsPerDim for each coordinate, and if a training of minOverfitSteps steps or more
	// sees each of them minOverfitPasses times.
	fewRows, fewRowsPerDim            = 500, 100
	minOverfitSteps, minOverfitPasses = 500, 100
	minRowsToSpare                    = 20      // of which some can be held out
	maxBytesOfFewRows                 = 1 << 26 // a larger file is not read to count its rows

	// Such a network is at its best early, so it is checked often, on a short ladder.
	checksOfFewRows, patienceOfChecks, usualCheckScans = 60, 10, 24

	// narrowReference makes the first model nearly the Gaussian of the rows. On the usual wide base, a network memorises few rows before it
	// has learnt their spread.
	narrowReference = 1.25
	// The first learning rate is at most ratePerRow times the number of rows, but not below minRateOfFewRows. Chains that mix let the rate
	// return to its schedule, and at the usual one a network passes its best weights between two checks.
	ratePerRow, minRateOfFewRows = 2.5e-5, 1e-3
	smallNetwork                 = 4096 // weights of a user's network; a larger one overfits sooner, and gets a lower limit
)

// fillFewRows lets held-out rows choose the weights if the training rows are few, or if the experiment asks for it by train.patience alone.
func (c *Config) fillFewRows() {
	c.fewRows = 0
	switch {
	case c.Data.Path == "" || c.discrete() || c.ownUnits() || c.Model.IsField():
		return
	case c.hasContext() && !c.Data.HasLabelContext():
		return
	}
	c.fewRows = c.countFewRows()
	if c.fewRows > 0 {
		c.fillRate()
		if c.Model.Base == "gaussian" {
			fill(c, "tempering.reference_scale", &c.Tempering.ReferenceScale, narrowReference)
		}
	}
	if c.fewRows > 0 || c.hasPatienceAlone() {
		c.fillFrequentChecks()
	}
}

// hasPatienceAlone reports whether the experiment asks for early stopping, and leaves its checks to Kelvin.
func (c *Config) hasPatienceAlone() bool { return c.Train.Patience != 0 && !c.isSet("evaluate.every") }

// fillFrequentChecks sets the early stopping that keeps the best weights of many checks.
func (c *Config) fillFrequentChecks() {
	const checksOfEpochs = 50 // steps between two checks if the number of steps is not known yet
	c.fillEarlyStopping(patienceOfChecks, c.stepsBetween(checksOfFewRows, checksOfEpochs), heldOut)
	if c.Train.Patience > 0 {
		fill(c, "evaluate.check_scans", &c.Evaluate.CheckScans, usualCheckScans)
	}
}

// countFewRows returns the number of rows if a network that learns only their density, on a ladder of temperatures, is likely to overfit
// them; else 0. It leaves out images, whose log Z a short ladder cannot measure.
func (c *Config) countFewRows() int {
	l, t := c.Loss, c.Tempering
	switch {
	case !c.readsFiles() || c.Train.Batch == 0 || c.Train.Epochs == 0 && c.Train.Steps < minOverfitSteps:
		return 0
	case l.Negatives() != losses.NegativesTempered || len(l.Terms) > 0 || l.Compat == "torchebm" || !c.tempered() || t.Path == tempering.PathTrajectory:
		return 0
	}
	if info, err := os.Stat(c.DataPath()); err == nil && info.Size() > maxBytesOfFewRows {
		return 0
	}
	all := c.Data
	all.ValidationFraction = nil // which follows from the answer
	s := c.sizeOf(all)
	if s.image != nil || s.rows < minRowsToSpare || !s.hasFewRows() {
		return 0
	}
	steps := c.TotalSteps(s.rows)
	seen := steps * pick(c.Train.Batch == AllRows, s.rows, c.Train.Batch)
	return pick(steps >= minOverfitSteps && seen >= minOverfitPasses*s.rows, s.rows, 0)
}

func (s dataSize) hasFewRows() bool {
	return !s.hasFewWeights && cmp.Or(s.effectiveRows, s.rows) <= max(fewRows, fewRowsPerDim*s.dim)
}

// forFewRows lowers the first learning rate of a default schedule if the rows are few.
func (c *Config) forFewRows(rate float64) float64 {
	if c.fewRows == 0 {
		return rate
	}
	const decimals = 1e4
	limit := ratePerRow * float64(c.fewRows)
	if n := c.numWeights(); n > smallNetwork {
		limit *= math.Sqrt(smallNetwork / float64(n))
	}
	return min(rate, max(minRateOfFewRows, math.Round(limit*decimals)/decimals))
}

// fillEarlyStopping holds some rows out, and keeps the weights with the best likelihood of these. Its arguments are the defaults of
// train.patience, evaluate.every and data.validation_fraction.
func (c *Config) fillEarlyStopping(patience, every int, share float64) {
	spared := c.Data.Path == "" || c.Data.ValidationFraction != nil && *c.Data.ValidationFraction == 0 // the test rows must not choose the weights
	fill(c, "train.patience", &c.Train.Patience, pick(spared || c.isSet("evaluate.every") && c.Evaluate.Every == 0, 0, patience))
	if c.Train.Patience == 0 {
		return
	}
	fill(c, "evaluate.every", &c.Evaluate.Every, every)
	fill(c, "data.validation_fraction", &c.Data.ValidationFraction, new(share))
}

// stepsBetween returns the steps between a number of checks of held-out rows, or ofEpochs if the length is in epochs.
func (c *Config) stepsBetween(checks, ofEpochs int) int {
	return pick(c.Train.Steps > 0, max(minSteps, c.Train.Steps/checks), ofEpochs)
}
