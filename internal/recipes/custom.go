package recipes

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/recipes/measure"
)

// This file is the recipe of a field or an opaque network whose whole loss the user has written. It is that of fields, except that the rows
// keep their units, which the terms may rely on.

const ofCustom = "default of custom losses"

// learnsByTermsAlone reports whether the experiment has such a network and such a loss.
func (d *draft) learnsByTermsAlone() bool {
	return d.Loss.Kind == customLoss && !d.Loss.Chains() && d.Model.FromFile() && d.Model.IsField()
}

func (d *draft) fillCustom() {
	d.noteFarRows()
	d.fillSOAP()
	d.fillStructure()
	fill(d, "optimizer.ema", &d.Optimizer.EMA, d.chooseEMA())
	if d.rows.N < minRowsToSpare {
		return
	}
	// With a stopped gradient, as in a target that the network computes itself, the steps do not descend the value of the loss. It may rise
	// while the model improves, so it is recorded and chooses no weights.
	if !d.IsSet("train.patience") && measure.StopsGradients(d.Config) {
		fill(d, "train.patience", &d.Train.Patience, 0)
		fill(d, "evaluate.every", &d.Evaluate.Every, d.stepsBetween(checksOfBudget, minStepsPerCheck))
		if d.own.Rows == nil && d.followsRows && d.Evaluate.Every > 0 {
			fill(d, "data.validation_fraction", &d.Data.ValidationFraction, new(d.chooseValidationShare()))
		}
	}
	d.fillValidation()
}

// noteFarRows says that the rows are far from the spread of standard normal noise, where a built-in loss would have scaled them.
func (d *draft) noteFarRows() {
	if j := d.findFarNumber(); j >= 0 && !slices.ContainsFunc([]string{"data.divide", "data.subtract"}, d.IsGiven) {
		d.Note(fmt.Sprintf("loss.terms get the rows in their own units, where number %d lies around %.3g ± %.2g: if they carry standard normal noise to these, "+
			"use data.standardise: true, or false to confirm", j+1, d.rows.Spread.Centre[j], d.rows.Spread.Width[j]))
	}
}
