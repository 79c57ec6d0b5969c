package experiment

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// This file has the rules of tempering.path: noise.

// noiseClash returns the first kind of data, model, loss or sampler that does not go with the path; nil if there is none. Other faults mostly follow from
// it, so they are not reported with it.
func (c *Config) noiseClash() error {
	var errs clashes
	loss, model, states := c.Loss.Kind, c.Model.Kind, c.Data.StateKind()
	named := func(key string) bool { return !c.HasDefault(key) }
	switch {
	case !c.Tempering.OnNoise():
		errs.when(loss == denoisingCD, "tempering.path: %s under loss.kind: %s, want noise", c.Tempering.Path, denoisingCD)
		errs.when(c.Model.TakesNoise(), "tempering.path: %s under model.kind: %s, which takes a noise level: want noise, or model.kind: mlp or conv", c.Tempering.Path, model)
	case c.Data.Discrete():
		errs.when(named("tempering.path"), "tempering.path: noise adds Gaussian noise to real numbers, want linear under data.states: %s", states)
		errs.when(named("loss.kind") && loss == denoisingCD, "loss.kind: %s adds Gaussian noise to real numbers, want %s under data.states: %s", loss, temperedCD, states)
		errs.when(true, "model.kind: %s takes real numbers with noise, and data.states: %s has bits and categories, want mlp", model, states)
	case slices.Contains(namesOf("model"), model) && slices.Contains(namesOf("loss"), loss):
		if model == "unet" {
			errs = c.validateGenerated()
		}
		errs.when(loss != denoisingCD, "loss.kind: %s does not train noise levels, want %s under tempering.path: noise, or leave it out", loss, denoisingCD)
		errs.when(!c.Model.TakesNoise() && !c.Model.FromFile(), "model.kind: %s takes no noise level, want noise_mlp, unet, onnx or jax under tempering.path: noise, or leave it out", model)
		kind := samplers.Config{Kind: c.Sampler.Kind}
		errs.when(slices.Contains(namesOf("sampler"), kind.Kind) && !kind.OnNoiseLevels(), "sampler.kind: %s under tempering.path: noise, want mala, hmc or langevin", kind.Kind)
	}
	if len(errs) == 0 {
		return nil
	}
	return errs[0]
}

// validateNoise checks the other sections against the path noise.
func (c *Config) validateNoise() (errs clashes) {
	if c.Model.CorrectsScales() { // see scalesClash
		return nil
	}
	if t := c.Tempering; !c.Tempering.OnNoise() {
		errs.when(t.Transform != "" && !c.HasDefault("tempering.transform"), "tempering.transform: %s needs tempering.path: noise; leave it out", t.Transform)
		errs.when(t.LastStep != "" && !c.HasDefault("tempering.last_step"), "tempering.last_step: %s needs tempering.path: noise; leave it out", t.LastStep)
		return errs
	}
	const under = "under tempering.path: noise"
	s := c.Sampler
	errs.when(c.Model.FromFile() && c.Model.Base != "none" && !c.IsAroundGaussian(), "model.base: %s %s, want gaussian for an energy of x alone, or none for an E(x, sigma)", c.Model.Base, under)
	errs.when(c.IsAroundGaussian() && !c.Tempering.AlongCovariance(), "tempering.covariance: none %s, want full or separable: with model.base: gaussian the network corrects that Gaussian", under)
	errs.when(!s.OnNoiseLevels(), "sampler.kind: %s %s, want mala, hmc or langevin, without box, clamp, slices and mass: adapt", s.Kind, under)
	errs.when(c.Buffer.Size > c.Tempering.Chains, "buffer.size: %d, want tempering.chains, %d, %s, which learns from all chains in every step", c.Buffer.Size, c.Tempering.Chains, under)
	errs.when(c.Model.HasClasses() && c.Model.TakesNoise() && (c.Loss.LabelDropout == 0 || c.Loss.LabelDropout == 1),
		"loss.label_dropout: %g, want a share between 0 and 1 %s, whose chains use the energy without a label", c.Loss.LabelDropout, under)
	errs.when(value(c.Loss.WorkJitter) > 0 && !(c.Tempering.AlongCovariance() && value(c.Loss.WorkWeight) > 0),
		"loss.work_jitter: %g needs a loss.work_weight above 0 and tempering.covariance: full or separable; set them, or leave it out", value(c.Loss.WorkJitter))
	errs.when(value(c.Model.Correction) && !c.Tempering.AlongCovariance(), "model.correction: true needs tempering.covariance: full or separable; set it, or leave the correction out")
	errs.when(c.Tempering.LastStep == "draw" && !c.Tempering.AlongCovariance() && !c.HasDefault("tempering.last_step"), "tempering.last_step: draw needs tempering.covariance: full or separable; set it, or use mean")
	errs.when(c.Tempering.Transform == "auto" && c.Model.FromFile(), "tempering.transform: auto needs a built-in network, and that of a file takes the units of the rows: use none")
	errs.when(c.Buffer.Reinit > 0, "buffer.reinit: %g, want 0 %s: new chains come from the reference", c.Buffer.Reinit, under)
	errs.when(value(c.Data.Standardise) && slices.Contains([]string{"idx", "images", "cifar10"}, c.Data.Dataset),
		"data.standardise: true gives every pixel a scale of its own, want false %s, whose levels follow the range of the data", under)
	return errs
}

// SlowerFrom returns the first step of the contrastive phase on the path noise, and how many times as long as a step of score matching its
// steps take, by a count of passes through the network. Both are 0 on other paths.
func (c *Config) SlowerFrom() (step int, times float64) {
	if !c.Tempering.OnNoise() {
		return 0, 0
	}
	const gradient, learning, matching = 2, 3, 6 // in forward passes: ∇ₓE, ∇_θ E, and ∇_θ of a function of ∇ₓE
	t := c.Tempering
	rows, gradients := t.Rungs*t.Chains, c.Sampler.Steps*max(1, c.Sampler.LeapfrogSteps)+pick(t.NoSwaps, 0, 1)
	contrast := 2*learning*(rows-t.Chains) + gradient*rows*(1+t.Scans*gradients)
	passes := matching + pick(value(c.Loss.WorkWeight) > 0, learning, 0)
	return value(c.Loss.ContrastFrom), 1 + float64(contrast)/float64(passes*c.Train.Batch)
}
