package experiment

import (
	"math"

	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// This file has the defaults of loss.kind: short_run, the recipe of Du and Mordatch 2019. The numbers are those of tutorial 8 of the UvA deep
// learning course, with shorter chains, smaller batches and a higher rate, which learn more in the same time.

const shortRun = "short_run"

// Settings for data from −1 to 1. For other data they are scaled so that the chains are the same.
const shortRunStep, shortRunClip, shortRunNoise = 10, 0.03, 0.005

const (
	shortRunRate = 1e-3
	// batchesInBuffer is the size of the replay buffer. A training of usualSteps renews it about twice.
	batchesInBuffer = 64
)

// fillShortRun sets the defaults of the recipe, before the general ones.
func (c *Config) fillShortRun() {
	size, s, o := c.size(), &c.Sampler, &c.Optimizer
	if size.image != nil && !c.hasContext() {
		fill(c, "model.kind", &c.Model.Kind, "conv")
	}
	if fill(c, "sampler.kind", &s.Kind, "langevin"); s.Kind == "langevin" && len(s.Box) == 0 && size.low < size.high {
		fill(c, "sampler.clamp", &s.Clamp, []float64{size.low, size.high})
	}
	bounds := c.startRange()
	half := (bounds[1] - bounds[0]) / 2
	if !(half > 0) || math.IsInf(half, 0) { // Validate reports wrong bounds
		half = 1
	}
	if s.Kind == "langevin" {
		fill(c, "sampler.steps", &s.Steps, 20)
		fill(c, "sampler.step_size", &s.StepSize, schedules.Constant(twoDigits(shortRunStep*half*half)))
		fill(c, "sampler.clip_value", &s.ClipValue, new(twoDigits(shortRunClip/half)))
		fill(c, "sampler.noise_std", &s.NoiseStd, new(twoDigits(shortRunNoise*half)))
	}
	fill(c, "loss.data_noise", &c.Loss.DataNoise, twoDigits(shortRunNoise*half))
	fill(c, "loss.energy_penalty", &c.Loss.EnergyPenalty, 0.1)
	c.fillBatch(32)
	if c.Train.Batch > 0 {
		fill(c, "buffer.size", &c.Buffer.Size, batchesInBuffer*max(c.Train.Batch, c.Tempering.Chains))
	}
	fill(c, "buffer.init", &c.Buffer.Init, "uniform")
	c.fillRate()
	fill(c, "optimizer.beta1", &o.Beta1, 0)
	fill(c, "optimizer.clip_norm", &o.ClipNorm, 0.1)
}
