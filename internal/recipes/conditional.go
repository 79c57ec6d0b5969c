package recipes

import (
	"cmp"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file is the recipe of conditional models; internal/model/DESIGN.md has the reasons.

const (
	// usualLadders is the default number of rows that keep a ladder.
	usualLadders = 1 << 16
	contextEMA   = 0.99

	ofConditional = "default of conditional models"
)

func (d *draft) fillConditional() {
	d.fillContext()
	if d.isField {
		d.fillAs(ofFields, d.fillField)
		return
	}
	d.fillStructure()
	d.fillContextTraining()
	d.fillEarlyStoppingByDefault()
}

// hasImageContext reports whether the rows have a context of several axes.
func (d *draft) hasImageContext() bool {
	own := d.in.Own.Rows
	isOfProgram := own != nil && own.Context != nil && slices.Equal(d.Data.Context, []string{datasets.OwnContext}) && len(own.Context.Shape) > 1
	return isOfProgram || d.Data.HasContext() && !d.Data.IsTable() && d.rows.ContextAxes > 1
}

// fillContext sets the base, the reference and the buffer.
func (d *draft) fillContext() {
	d.fillLossKind()
	m, t := &d.Model, &d.Tempering
	fill(d, "train.frames", &d.Train.Frames, 0)
	if len(m.Bounds) > 0 {
		fill(d, "model.transform", &m.Transform, "auto")
	}
	if d.Loss.Transports() || m.IsField() {
		return
	}
	walled := len(d.Sampler.Box) > 0 || len(d.Sampler.Clamp) > 0
	if d.Data.HasLabelContext() && !d.FitsContextMixture() {
		// Each class keeps its ladders from step to step, so the defaults of a plain energy suit them.
		fill(d, "model.base", &m.Base, "gaussian")
		if m.Base == "gaussian" && d.Data.Path != "" && !d.Data.IsTable() && d.rows.Image != nil {
			fill(d, "tempering.reference_scale", &t.ReferenceScale, 1) // among so many pixels, a wider base is far from all images
		}
		return
	}
	fitted := !walled && !d.hasImageContext() && cmp.Or(t.Reference, mixtureReference) == mixtureReference
	fill(d, "model.base", &m.Base, pick(fitted, experiment.AutoBase, "gaussian"))
	builtIn := cmp.Or(m.Kind, "mlp") == "mlp"
	if builtIn || m.FromFile() {
		fill(d, "model.normalise", &m.Normalise, new(m.Base != "none" && !d.Data.HasLabelContext()))
	}
	// The user's own noise and network expect y as it is.
	asItIs := d.Loss.DataNoise != 0 || d.Data.Dequantise == "uniform" || len(d.Data.DequantiseColumns) > 0
	if builtIn && (fitted || d.FitsContextMixture()) && !walled && !d.hasProgramNetwork {
		fill(d, "model.transform", &m.Transform, pick(asItIs, "none", "auto"))
	}
	if builtIn {
		d.fillMinCount()
	}
	if builtIn && !value(m.SpectralNorm) {
		fill(d, "model.squares", &m.Squares, new(experiment.Auto))
		fill(d, "model.zero_last", &m.ZeroLast, new(true))
	}
	if d.Loss.Tempered() && t.Rungs != 1 && cmp.Or(t.Path, "linear") == "linear" && (fitted || d.FitsContextMixture()) {
		fill(d, "tempering.reference", &t.Reference, mixtureReference)
	}
	if t.Reference == mixtureReference {
		d.fillNearReference()
	}
	if d.Loss.KeepsBuffer() {
		split := max(1, t.Split)
		fill(d, "buffer.size", &d.Buffer.Size, max(usualLadders, d.Train.Batch)/split*split)
	}
	if d.Optimizer.Kind != "sgd" {
		fill(d, "optimizer.ema", &d.Optimizer.EMA, contextEMA)
	}
}

// fillContextTraining gives the average of the weights and the validation to a conditional energy that learns without a ladder, where it has no
// mixture that brings them.
func (d *draft) fillContextTraining() {
	if !d.learnsWithoutLadder() || d.Model.Base == "none" || d.HasOwnUnits() || d.Data.Discrete() || !d.followsRows {
		return
	}
	s := d.rows
	if s.N < minRowsToSpare || s.Image != nil {
		return
	}
	fill(d, "optimizer.ema", &d.Optimizer.EMA, pick(d.Optimizer.Kind == "sgd", 0, contextEMA))
	d.fillEarlyStopping(patienceOfBudget, d.stepsBetween(checksOfBudget, stepsBetweenLooks), heldOut)
	if d.Train.Patience > 0 {
		d.fillCheckScans(usualCheckScans)
	}
}

// fillNearReference sets the defaults for a mixture density network as the reference. It is so near the model that a short ladder does, and
// that its draws are good proposals, with which chains follow the parameters at once.
func (d *draft) fillNearReference() {
	const rungs, steps, proposals, momentum = 3, 2, 2, 0.9
	if t := &d.Tempering; len(t.Betas) == 0 {
		fill(d, "tempering.rungs", &t.Rungs, rungs)
	}
	if fill(d, "sampler.kind", &d.Sampler.Kind, "mala"); d.Sampler.Kind == "mala" {
		fill(d, "sampler.steps", &d.Sampler.Steps, steps)
		fill(d, "sampler.independent", &d.Sampler.Independent, proposals)
	}
	if d.Optimizer.Kind != "sgd" {
		fill(d, "optimizer.beta1", &d.Optimizer.Beta1, momentum)
	}
}
