package recipes

import (
	"github.com/kelvin-ebm/kelvin/internal/fit/imagefit"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// This file is the recipe of model.kind: experts, which corrects a scale mixture of small images with noise. internal/fit/DESIGN.md gives
// the reasons.

const (
	expertsKind = "experts"
	// scalesNoise is the default of tempering.sigma_min. No ladder has to reach it, so it only needs to hide the rounding of bytes.
	scalesNoise = 0.01
	// scalesValidationRows are enough to choose the weights. Each further one is missing from the fit of the mixture.
	scalesValidationRows = 1500
	// looksAtScales is the number of measurements on held-out rows in a training.
	looksAtScales = 4
	// scalesRate is the first learning rate.
	scalesRate = 4e-3
)

// fillScales sets the mixture, its short ladder and the validation.
func (d *draft) fillScales() {
	defer d.fillStructure()
	m, t, o := &d.Model, &d.Tempering, &d.Optimizer
	fill(d, "model.kind", &m.Kind, expertsKind)
	if d.Loss.Kind != "" && d.Loss.Kind != temperedCD || d.IsSet("model.base") && m.Base != "mixture" { // Validate reports these
		return
	}
	s := d.guessRows()
	if s.NeedsMaps && !d.hasProgramNetwork {
		fill(d, "tempering.transform", &t.Transform, "auto")
	}
	fill(d, "model.base", &m.Base, "mixture")
	fill(d, "model.components", &m.Components, new(imagefit.UsualSets))
	fill(d, "tempering.sigma_min", &t.SigmaMin, scalesNoise)
	fill(d, "tempering.last_step", &t.LastStep, "draw")
	fill(d, "loss.energy_penalty", &d.Loss.EnergyPenalty, 0.003)
	d.fillChains(d.growCount(32))
	if len(t.Betas) == 0 && (t.Placement == "" || t.Placement == "ladder") { // other placements give rungs to replicas
		fill(d, "tempering.rungs", &t.Rungs, 2)
	}
	if fill(d, "sampler.kind", &d.Sampler.Kind, "mala"); d.Sampler.Kind == "mala" {
		fill(d, "sampler.steps", &d.Sampler.Steps, 1)
		fill(d, "sampler.step_size", &d.Sampler.StepSize, schedules.Constant(0.03))
		fill(d, "sampler.independent", &d.Sampler.Independent, 4)
	}
	if fill(d, "optimizer.kind", &o.Kind, "adamw"); o.Kind == "adamw" {
		fill(d, "optimizer.weight_decay", &o.WeightDecay, 0.05)
		fill(d, "optimizer.beta1", &o.Beta1, 0.9)
	}
	fill(d, "optimizer.min_drift_ess", &o.MinDriftESS, 0) // independent proposals keep up with a bounded network
	d.fillSteps(400)
	fill(d, "train.frames", &d.Train.Frames, 0)
	d.fillRate()
	fill(d, "evaluate.samples", &d.Evaluate.Samples, 1000)
	fill(d, "evaluate.scans", &d.Evaluate.Scans, 40)
	fill(d, "evaluate.measure", &d.Evaluate.Measure, 480)
	share := min(heldOut, twoDigits(scalesValidationRows/float64(max(1, s.N))))
	d.fillEarlyStopping(patienceOfLook, d.stepsBetween(looksAtScales, stepsBetweenLooks), share)
}
