package recipes

import (
	"cmp"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

// This file has the defaults of the validation and of early stopping.

const (
	// minRowsToSpare is the number of rows of which some can be held out.
	minRowsToSpare = 20
	// drawnForValidation is the share of its training rows that a toy set draws in addition. They cost no training rows.
	drawnForValidation = 0.5
	// maxValidationRows measure a likelihood more precisely than a check does its log Z.
	maxValidationRows = 3000

	// The rate has fallen to about a third when patienceOfBudget of the checksOfBudget have passed. Small data overfit within a few
	// passes, so there are at most passesPerCheck between two checks. With minStepsPerCheck, the patience outlasts the first plateau.
	minStepsPerCheck = 50
	checksOfBudget   = 12
	patienceOfBudget = 7
	passesPerCheck   = 8
	checksOfShort    = 4
	// checkScans are made to adapt the ladder of a check, and again to measure its log Z.
	checkScans = 32

	// A network on few rows is at its best early, so it is checked often, on a short ladder.
	frequentChecks   = 60
	patienceOfChecks = 10
	usualCheckScans  = 24
)

// fillEarlyStoppingByDefault ends the recipes on temperatures. It validates the models that these have not.
func (d *draft) fillEarlyStoppingByDefault() {
	d.fillAs("default on a mixture", d.fillMixture)
	d.fillAs(ofEarlyStopping, d.fillFrequentChecks)
}

const ofEarlyStopping = "default of early stopping"

// fillValidation holds rows out, which choose the weights. They also end the training, unless its length is given or the energy is
// structured: coefficients only settle once the rate has fallen.
func (d *draft) fillValidation() {
	s := d.rows
	const roundedTo = 10 // steps, the usual distance of two records
	isStructured := d.recipe.Name == Structured
	if !isStructured {
		d.limitingRows = s.Effective
	}
	batch := pick(d.Train.Batch > 0, d.Train.Batch, s.N)
	if d.hasLargerSteps() { // Its larger batch makes the gradient more precise, but the steps no longer.
		batch = countChainsOfBatch(batch)
	}
	ofPasses := max(minStepsPerCheck, passesPerCheck*s.Effective/batch)
	every := min(max(d.Train.Steps, d.shrinkLength(d.usualSteps))/checksOfBudget, (ofPasses/roundedTo+1)*roundedTo)
	if d.isField { // A check of the loss is cheap, so a short training has several too.
		every = min(every, max(roundedTo, d.stepsBetween(checksOfShort, every)))
	}
	if d.hasImageNetwork {
		every = max(every, minImageStepsPerCheck)
	}
	patience := patienceOfBudget
	if asked := d.Evaluate.Every; asked > 0 { // More frequent checks must not end the training sooner.
		patience = max(patience, patience*every/asked)
	}
	d.fillEarlyStopping(patience, every, d.chooseValidationShare())
	if d.Train.Patience > 0 {
		fill(d, "train.keep_latest", &d.Train.KeepLatest, true)
		fill(d, "train.all_steps", &d.Train.AllSteps, hasGivenLength(d.Config) && d.HasDefault("train.patience") || isStructured && d.Train.Patience == patience)
		d.fillCheckScans(checkScans)
	}
}

// chooseValidationShare returns the usual default of data.validation_fraction.
func (d *draft) chooseValidationShare() float64 {
	return min(pick(d.Data.Path == "", drawnForValidation, heldOut), twoDigits(maxValidationRows/float64(d.rows.N)))
}

// fillEarlyStopping holds some rows out, and keeps the weights with the best likelihood of these. Its arguments are the defaults of
// train.patience, evaluate.every and data.validation_fraction.
func (d *draft) fillEarlyStopping(patience, every int, share float64) {
	spared := !d.followsRows || d.Data.ValidationFraction != nil && *d.Data.ValidationFraction == 0 // the test rows must not choose the weights
	own := d.own.Rows
	if own != nil { // A program that brings its rows also divides them.
		spared = own.Validation == nil
	}
	fill(d, "train.patience", &d.Train.Patience, pick(spared || d.IsSet("evaluate.every") && d.Evaluate.Every == 0, 0, cmp.Or(d.in.Layout.Growth.Patience, patience)))
	if d.Train.Patience == 0 {
		return
	}
	fill(d, "evaluate.every", &d.Evaluate.Every, cmp.Or(d.in.Layout.Growth.CheckEvery, every))
	if own == nil && d.followsRows {
		fill(d, "data.validation_fraction", &d.Data.ValidationFraction, new(share))
	}
}

// fillCheckScans sets the length of the ladders of a check, unless that measures the loss.
func (d *draft) fillCheckScans(n int) {
	if !d.Model.IsField() && !d.Loss.Transports() && !d.isValidatedByScores() {
		fill(d, "evaluate.check_scans", &d.Evaluate.CheckScans, n)
	}
}

// stepsBetween returns the steps between a number of checks of held-out rows, or ofEpochs if the length is in epochs.
func (d *draft) stepsBetween(checks, ofEpochs int) int {
	return pick(d.Train.Steps > 0, max(minSteps, d.Train.Steps/checks), ofEpochs)
}

// fillImageValidation sets the early stopping of a training on noise levels, if it sees its rows often enough to overfit. Only the
// contrastive phase is checked, since score matching leaves the weights of the modes open. With a given length it only chooses the weights.
func (d *draft) fillImageValidation() {
	const (
		minPasses, minRows, validationRows = 50, 200, 500
		checks, patience                   = 5, 2
		stepsPerScan, maxShare             = 50, 0.1 // The checks take about a tenth of that phase's time.
	)
	if !d.Tempering.OnNoise() || d.Loss.Kind != denoisingCD || d.Data.Path == "" || d.Train.OnlyTimed() {
		return
	}
	// The rows must be held out before they are read, so epochs are converted with those of the file.
	rows := d.rows.N
	if rows < minRows || d.Train.Batch == 0 {
		return
	}
	steps := d.PlannedSteps(rows)
	contrast := steps - pick(d.IsGiven("loss.contrast_from"), value(d.Loss.ContrastFrom), d.usualContrastFrom(steps))
	if steps*pick(d.Train.Batch == experiment.AllRows, rows, d.Train.Batch) < minPasses*rows || contrast <= 0 {
		return
	}
	d.fillEarlyStopping(patience, max(1, contrast/checks), min(maxShare, twoDigits(validationRows/float64(rows))))
	if d.Train.Patience > 0 {
		fill(d, "train.keep_latest", &d.Train.KeepLatest, true)
		fill(d, "train.all_steps", &d.Train.AllSteps, hasGivenLength(d.Config) && d.HasDefault("train.patience"))
		fill(d, "evaluate.check_scans", &d.Evaluate.CheckScans, max(usualCheckScans, contrast/stepsPerScan))
	}
}

// fillFrequentChecks keeps the best weights of many checks, if the experiment asks for train.patience alone, or if an energy of classes has few rows.
func (d *draft) fillFrequentChecks() {
	const (
		checksOfEpochs = 50 // steps between two checks if the number of steps is not known yet
		// On the usual wide base, a network memorises few rows before it has learnt their spread.
		scaleOfFewRows = 1.25
	)
	if d.Data.Path == "" || d.Data.Discrete() || d.HasOwnUnits() || d.Data.HasContext() && !d.Data.HasLabelContext() {
		return
	}
	if rows := d.countFewClassRows(); rows > 0 {
		d.limitingRows = rows
		if d.Model.Base == gaussianBase {
			fill(d, "tempering.reference_scale", &d.Tempering.ReferenceScale, scaleOfFewRows)
		}
	} else if d.Train.Patience == 0 || d.IsSet("evaluate.every") {
		return
	}
	d.fillEarlyStopping(patienceOfChecks, d.stepsBetween(frequentChecks, checksOfEpochs), heldOut)
	if d.Train.Patience > 0 {
		d.fillCheckScans(usualCheckScans)
	}
}

// countFewClassRows returns the number of rows if an energy of classes is likely to overfit them; else 0.
func (d *draft) countFewClassRows() int {
	const minOverfitSteps = 500
	if !d.Data.HasContext() || !d.learnsOnTemperatures() || len(d.Loss.Terms) > 0 || d.Train.Batch == 0 {
		return 0
	}
	s := d.rows
	hasFew := s.N >= minRowsToSpare && s.AreFew()
	return pick(s.Image == nil && hasFew && d.TotalSteps(s.N) >= minOverfitSteps, s.N, 0)
}
