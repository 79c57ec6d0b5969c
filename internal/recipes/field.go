package recipes

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes/measure"
)

// This file is the recipe of flow matching, equilibrium matching and fields of scores. They carry standard normal noise to the rows, so the
// rows themselves are scaled, and they are validated by their loss.

// A step of a field of rows costs a third of an energy's, and no chains have to follow its rate. benchmarks/learning/losses.py measures these.
const budgetOfFields, rateFactorOfFields = 6000, 3

const ofFields = "default of fields"

func (d *draft) fillField() {
	d.fillWideFlow()
	d.fillSpread()
	d.fillSOAP()
	d.fillStructure()
	fill(d, "optimizer.ema", &d.Optimizer.EMA, d.chooseEMA())
	if d.rows.N >= minRowsToSpare {
		d.fillValidation()
	}
	d.fillEarlyStoppingByDefault()
}

// fillWideFlow spends the steps of flow matching on many wide rows at the times at which noise and rows mix, and its weights on the rows instead
// of the time. Keys of the path or the network keep the general defaults of theirs.
func (d *draft) fillWideFlow() {
	l, m := &d.Loss, &d.Model
	if l.Kind != "flow_matching" || !d.hasManyWideRows() || !d.isField || d.recipe.Name != Field {
		return
	}
	if !slices.ContainsFunc([]string{"loss.t_sampler", "loss.t_p_mean", "loss.t_p_std", "loss.interpolant"}, d.IsGiven) {
		fill(d, "loss.t_sampler", &l.TSampler, "lognormal")
		fill(d, "loss.t_p_mean", &l.TPMean, new(-0.8))
		fill(d, "loss.t_p_std", &l.TPStd, new(0.9))
	}
	if d.choosesShapeOf("time_mlp") && m.Conditioning == "" {
		fill(d, "model.mlp_ratio", &m.MLPRatio, new(2.0))
		fill(d, "model.cond_dim", &m.CondDim, new(16))
		fill(d, "model.time_frequencies", &m.TimeFrequencies, new(16))
		fill(d, "model.time_scale", &m.TimeScale, new(20.0))
		d.measureFor(Plain)
	}
}

// fillSpread brings the rows to the spread of the noise, unless a key scales them or is in their units. It replaces the general defaults,
// with which the rows had to be read. Some images get one scale for all pixels.
func (d *draft) fillSpread() {
	data, pixels := &d.Data, d.rows.Pixels
	isScaled := value(data.Standardise) || cmp.Or(value(data.Divide), 1) != 1 || value(data.Subtract) != 0
	if d.IsGiven("data.standardise") || isScaled || d.own.Rows != nil || !data.Takes("standardise") || data.Path == "" {
		return
	}
	if key := d.findKeyInUnits(); key != "" {
		d.refuseFarRows(key)
		return
	}
	// First weights keep their units. Those that differ between the numbers of a row are adopted by a standardised warm start.
	if scale, shift := d.in.Start.Scaling.Scale, d.in.Start.Scaling.Shift; len(scale) > 0 {
		pixels = measure.Scaling{}
		if slices.Min(scale) == slices.Max(scale) && slices.Min(shift) == slices.Max(shift) {
			pixels = measure.Scaling{Divide: 1 / scale[0], Subtract: shift[0] * scale[0]}
		}
	}
	switch hasImages := d.rows.Image != nil; {
	case hasImages && (d.IsGiven("data.divide") || d.IsGiven("data.subtract")):
	case hasImages && pixels.Divide > 0:
		experiment.Replace(d.Draft, "data.divide", &data.Divide, new(pixels.Divide))
		experiment.Replace(d.Draft, "data.subtract", &data.Subtract, new(pixels.Subtract))
	case d.rows.Dim == 0 && d.Model.TakesImages(), d.hasImageContext():
	default:
		experiment.Replace(d.Draft, "data.standardise", &data.Standardise, new(true))
	}
}

// refuseFarRows refuses rows that are far from the spread of the noise, and that only a key in their units keeps from being scaled.
func (d *draft) refuseFarRows(key string) {
	if j, spread := d.findFarNumber(), d.rows.Spread; j >= 0 {
		d.faults = append(d.faults, fmt.Errorf("%s: needs the rows in their own units, and a field cannot learn these, since number %d lies around %.3g ± %.2g and its noise around 0 ± 1: "+
			"use data.standardise: true and write %[1]s for standardised rows, or false to keep the units", key, j+1, spread.Centre[j], spread.Width[j]))
	}
}

// findFarNumber returns the first position in the rows that is far from the spread of the noise; −1 for none, or if a key has chosen the units.
func (d *draft) findFarNumber() int {
	const farFactor = 10
	spread := d.rows.Spread
	if spread == nil || d.rows.Image != nil || !d.HasDefault("data.standardise") {
		return -1
	}
	for j, width := range spread.Width {
		if width > farFactor || width > 0 && width < 1.0/farFactor || math.Abs(spread.Centre[j]) > farFactor {
			return j
		}
	}
	return -1
}
