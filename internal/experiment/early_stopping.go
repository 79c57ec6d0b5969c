package experiment

import "cmp"

// This file has the keys of early stopping, and their defaults for the models that neither plain.go nor table.go validates.

const (
	// minRowsToSpare is the number of rows of which some can be held out.
	minRowsToSpare = 20
	// A network on few rows is at its best early, so it is checked often, on a short ladder.
	frequentChecks   = 60
	patienceOfChecks = 10
	usualCheckScans  = 24
)

// fillEarlyStopping holds some rows out, and keeps the weights with the best likelihood of these. Its arguments are the defaults of
// train.patience, evaluate.every and data.validation_fraction.
func (c *Config) fillEarlyStopping(patience, every int, share float64) {
	spared := !c.followsRows() || c.Data.ValidationFraction != nil && *c.Data.ValidationFraction == 0 // the test rows must not choose the weights
	own := c.facts.ownRows
	if own != nil { // A program that brings its rows also divides them.
		spared = own.Validation == nil
	}
	fill(c, "train.patience", &c.Train.Patience, pick(spared || c.isSet("evaluate.every") && c.Evaluate.Every == 0, 0, cmp.Or(c.facts.growth.Patience, patience)))
	if c.Train.Patience == 0 {
		return
	}
	fill(c, "evaluate.every", &c.Evaluate.Every, cmp.Or(c.facts.growth.CheckEvery, every))
	if own == nil && c.followsRows() {
		fill(c, "data.validation_fraction", &c.Data.ValidationFraction, new(share))
	}
}

// fillCheckScans sets the length of the ladders of a check, unless that measures the loss.
func (c *Config) fillCheckScans(n int) {
	if !c.Model.IsField() && !c.transport() && !(MatchesScoresWithoutBase(c) && c.readsImages()) {
		fill(c, "evaluate.check_scans", &c.Evaluate.CheckScans, n)
	}
}

// stepsBetween returns the steps between a number of checks of held-out rows, or ofEpochs if the length is in epochs.
func (c *Config) stepsBetween(checks, ofEpochs int) int {
	return pick(c.Train.Steps > 0, max(minSteps, c.Train.Steps/checks), ofEpochs)
}

// fillImageValidation sets the early stopping of a training on noise levels, if it sees its rows often enough to overfit. Only the
// contrastive phase is checked, since score matching leaves the weights of the modes open. With a given length it only chooses the weights.
func (c *Config) fillImageValidation() {
	const (
		minPasses, minRows, validationRows = 50, 200, 500
		checks, patience                   = 5, 2
		stepsPerScan, maxShare             = 50, 0.1 // The checks take about a tenth of that phase's time.
	)
	if !c.onNoise() || c.Loss.Kind != denoisingCD || c.Data.Path == "" || c.Train.OnlyTimed() {
		return
	}
	// The rows must be held out before they are read, so epochs are converted with those of the file.
	rows := c.sizeOf(c.Data).rows
	if rows < minRows || c.Train.Batch == 0 {
		return
	}
	steps := c.PlannedSteps(rows)
	contrast := steps - pick(c.isGiven("loss.contrast_from"), value(c.Loss.ContrastFrom), c.usualContrastFrom(steps))
	if steps*pick(c.Train.Batch == AllRows, rows, c.Train.Batch) < minPasses*rows || contrast <= 0 {
		return
	}
	c.fillEarlyStopping(patience, max(1, contrast/checks), min(maxShare, twoDigits(validationRows/float64(rows))))
	if c.Train.Patience > 0 {
		fill(c, "train.keep_latest", &c.Train.KeepLatest, true)
		fill(c, "train.all_steps", &c.Train.AllSteps, c.hasGivenLength() && c.hasDefault("train.patience"))
		fill(c, "evaluate.check_scans", &c.Evaluate.CheckScans, max(usualCheckScans, contrast/stepsPerScan))
	}
}

// fillFrequentChecks keeps the best weights of many checks, if the experiment asks for train.patience alone, or if an energy of classes has few rows.
func (c *Config) fillFrequentChecks() {
	const (
		checksOfEpochs = 50 // steps between two checks if the number of steps is not known yet
		// On the usual wide base, a network memorises few rows before it has learnt their spread.
		scaleOfFewRows = 1.25
	)
	if c.Data.Path == "" || c.discrete() || c.ownUnits() || c.hasContext() && !c.Data.HasLabelContext() {
		return
	}
	if rows := c.countFewClassRows(); rows > 0 {
		c.limitingRows = rows
		if c.Model.Base == gaussianBase {
			fill(c, "tempering.reference_scale", &c.Tempering.ReferenceScale, scaleOfFewRows)
		}
	} else if c.Train.Patience == 0 || c.isSet("evaluate.every") {
		return
	}
	c.fillEarlyStopping(patienceOfChecks, c.stepsBetween(frequentChecks, checksOfEpochs), heldOut)
	if c.Train.Patience > 0 {
		c.fillCheckScans(usualCheckScans)
	}
}

// countFewClassRows returns the number of rows if an energy of classes is likely to overfit them; else 0.
func (c *Config) countFewClassRows() int {
	const minOverfitSteps = 500
	if !c.hasContext() || !c.learnsOnTemperatures() || len(c.Loss.Terms) > 0 || c.Train.Batch == 0 {
		return 0
	}
	s := c.sizeOf(c.Data)
	hasFew := s.rows >= minRowsToSpare && s.hasFewRows()
	return pick(s.image == nil && hasFew && c.TotalSteps(s.rows) >= minOverfitSteps, s.rows, 0)
}
