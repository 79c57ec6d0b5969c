package experiment

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/fit/imagefit"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has the defaults and the rules of model.kind: experts, which corrects a scale mixture of small images with noise.
// internal/fit/DESIGN.md gives the reasons.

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

// onScales reports whether the model is a scale mixture with a network.
func (c *Config) onScales() bool { return c.Model.Kind == expertsKind }

// suitsScales reports whether the rows are small photographs or fields whose held-out ones prefer a scale mixture.
func (c *Config) suitsScales() bool {
	if c.Data.Path == "" || c.Data.IsTable() || c.hasContext() || c.discrete() || c.Model.Kind != "" {
		return false
	}
	s := c.sizeOf(c.Data)
	sample := s.photographs
	if s.needsMaps && c.Tempering.Transform != "none" {
		sample = s.mappedPhotographs
	}
	noise := pick(c.Tempering.SigmaMin > 0, c.Tempering.SigmaMin, scalesNoise)
	return sample != nil && s.dim <= imagefit.UsualDim && !math.IsInf(noise, 0) && sample.preferScales(noise)
}

// wantsScales reports whether an experiment gets a scale mixture: if it names that model, or if the rows suit it and no key belongs to
// another recipe. If the experiment asks for noise levels instead, a note says so.
func (c *Config) wantsScales() bool {
	if c.onScales() {
		return !c.wantsNoise() // Validate reports both together.
	}
	if c.onNoise() && !c.hasDefault("tempering.path") && c.suitsScales() {
		c.note("for images of this size a scale mixture is the default, which trains faster and usually gives better samples than noise levels: " +
			"leave out tempering.path and the keys of its loss, or set model.kind: unet to confirm")
	}
	// Alone, model.base and model.bound ask for a plain energy.
	if c.isSet("tempering.path") || c.Loss.Kind != "" || c.Model.Base != "" || c.Model.Kind != "" {
		return false
	}
	return !value(c.Data.Standardise) && c.suitsScales() && len(c.faultsUnder(scalesRecipe)) == 0
}

// fillScales sets the defaults of a scale mixture, before the general ones.
func (c *Config) fillScales() {
	m, t, o := &c.Model, &c.Tempering, &c.Optimizer
	fill(c, "model.kind", &m.Kind, expertsKind)
	if c.Loss.Kind != "" && c.Loss.Kind != temperedCD || c.isSet("model.base") && m.Base != "mixture" { // Validate reports these
		return
	}
	s := c.size()
	if s.needsMaps && !c.facts.ownNetwork {
		fill(c, "tempering.transform", &t.Transform, "auto")
	}
	fill(c, "model.base", &m.Base, "mixture")
	fill(c, "model.components", &m.Components, new(imagefit.UsualSets))
	fill(c, "tempering.sigma_min", &t.SigmaMin, scalesNoise)
	fill(c, "tempering.last_step", &t.LastStep, "draw")
	fill(c, "loss.energy_penalty", &c.Loss.EnergyPenalty, 0.003)
	c.fillChains(c.growCount(32))
	if len(t.Betas) == 0 && (t.Placement == "" || t.Placement == "ladder") { // other placements give rungs to replicas
		fill(c, "tempering.rungs", &t.Rungs, 2)
	}
	if fill(c, "sampler.kind", &c.Sampler.Kind, "mala"); c.Sampler.Kind == "mala" {
		fill(c, "sampler.steps", &c.Sampler.Steps, 1)
		fill(c, "sampler.step_size", &c.Sampler.StepSize, schedules.Constant(0.03))
		fill(c, "sampler.independent", &c.Sampler.Independent, 4)
	}
	if fill(c, "optimizer.kind", &o.Kind, "adamw"); o.Kind == "adamw" {
		fill(c, "optimizer.weight_decay", &o.WeightDecay, 0.05)
		fill(c, "optimizer.beta1", &o.Beta1, 0.9)
	}
	fill(c, "optimizer.min_drift_ess", &o.MinDriftESS, 0) // independent proposals keep up with a bounded network
	c.fillSteps(400)
	fill(c, "train.frames", &c.Train.Frames, 0)
	c.fillRate()
	fill(c, "evaluate.samples", &c.Evaluate.Samples, 1000)
	fill(c, "evaluate.scans", &c.Evaluate.Scans, 40)
	fill(c, "evaluate.measure", &c.Evaluate.Measure, 480)
	share := min(heldOut, twoDigits(scalesValidationRows/float64(max(1, s.rows))))
	c.fillEarlyStopping(patienceOfLook, c.stepsBetween(looksAtScales, stepsBetweenLooks), share)
}

// scalesClash returns the first setting that does not go with model.kind: experts; nil if there is none.
func (c *Config) scalesClash() error {
	const under = "under model.kind: experts"
	m, t := c.Model, c.Tempering
	switch {
	case !c.onScales() || c.onNoise(): // see noiseClash
		return nil
	case c.discrete() || c.hasContext():
		return advice.Keyf("model.kind", "experts takes images, of real numbers and without data.context: want mlp or conv")
	case len(c.validateGenerated()) > 0:
		return c.validateGenerated()[0]
	case c.Loss.Kind != temperedCD:
		return advice.Keyf("loss.kind", "%s %s, want %s", c.Loss.Kind, under, temperedCD)
	case t.ReferenceScale != (tempering.Config{}).WithDefaults().ReferenceScale:
		return advice.Keyf("tempering.reference_scale", "%g %s, whose mixture has its own widths: leave it out", t.ReferenceScale, under)
	case m.Base != "mixture":
		return advice.Keyf("model.base", "%s %s, which corrects a scale mixture: want mixture, or leave it out", m.Base, under)
	case c.mixtureFault() != "":
		return advice.Keyf("model.kind", "experts corrects a scale mixture, which cannot be combined with %s, or another model.kind", c.mixtureFault())
	case t.Path != "linear":
		return advice.Keyf("tempering.path", "%s %s, whose ladder begins at its mixture: want linear", t.Path, under)
	case value(m.Components) < 1 || value(m.Components) > imagefit.MaxSets:
		return advice.Keyf("model.components", "%d %s, want 1 to %d sets of axes", value(m.Components), under, imagefit.MaxSets)
	case c.Loss.DataNoise != 0:
		return advice.Keyf("loss.data_noise", "%g %s, whose noise is tempering.sigma_min: leave it out", c.Loss.DataNoise, under)
	case len(c.Loss.Terms) > 0:
		return advice.Keyf("loss.terms", "not %s: use another model.kind", under)
	case !(t.SigmaMin > 0) || math.IsInf(t.SigmaMin, 1):
		return advice.Keyf("tempering.sigma_min", "%g, want a positive share of the range of the data, such as %g", t.SigmaMin, scalesNoise)
	case !slices.Contains([]string{"", "auto", "none"}, t.Transform):
		return advice.Keyf("tempering.transform", "%q, want auto or none", t.Transform)
	case t.LastStep != "draw" && t.LastStep != "mean":
		return advice.Keyf("tempering.last_step", "%q, want draw or mean", t.LastStep)
	}
	return nil
}
