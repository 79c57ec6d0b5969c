package recipes

import (
	"math"

	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// This file is the recipe of Du and Mordatch 2019. The numbers are those of tutorial 8 of the UvA deep learning course, with shorter chains,
// smaller batches and a higher rate, which learn more in the same time.

// Settings for data from −1 to 1. For other data they are scaled so that the chains are the same.
const shortRunStep, shortRunClip, shortRunNoise = 10, 0.03, 0.005

const (
	shortRunRate = 1e-3
	// batchesInBuffer is the size of the replay buffer. A training of usualSteps renews it about twice.
	batchesInBuffer = 64
)

// fillShortRun scales the chains to the range of the rows.
func (d *draft) fillShortRun() {
	size, s, o := d.guessRows(), &d.Sampler, &d.Optimizer
	if size.Image != nil && !d.Data.HasContext() {
		fill(d, "model.kind", &d.Model.Kind, "conv")
	}
	if fill(d, "sampler.kind", &s.Kind, "langevin"); s.Kind == "langevin" && len(s.Box) == 0 && size.Low < size.High {
		fill(d, "sampler.clamp", &s.Clamp, []float64{size.Low, size.High})
	}
	bounds := d.startRange()
	half := (bounds[1] - bounds[0]) / 2
	if !(half > 0) || math.IsInf(half, 0) { // Validate reports wrong bounds
		half = 1
	}
	if s.Kind == "langevin" {
		fill(d, "sampler.steps", &s.Steps, 20)
		fill(d, "sampler.step_size", &s.StepSize, schedules.Constant(twoDigits(shortRunStep*half*half)))
		fill(d, "sampler.clip_value", &s.ClipValue, new(twoDigits(shortRunClip/half)))
		fill(d, "sampler.noise_std", &s.NoiseStd, new(twoDigits(shortRunNoise*half)))
	}
	fill(d, "loss.data_noise", &d.Loss.DataNoise, twoDigits(shortRunNoise*half))
	fill(d, "loss.energy_penalty", &d.Loss.EnergyPenalty, 0.1)
	d.fillBatch(32)
	if d.Train.Batch > 0 {
		fill(d, "buffer.size", &d.Buffer.Size, batchesInBuffer*max(d.Train.Batch, d.Tempering.Chains))
	}
	fill(d, "buffer.init", &d.Buffer.Init, "uniform")
	d.fillRate()
	fill(d, "optimizer.beta1", &o.Beta1, 0)
	fill(d, "optimizer.clip_norm", &o.ClipNorm, 0.1)
	if d.Data.HasContext() {
		d.fillAs(ofConditional, d.fillContext)
	}
	d.fillStructure()
	d.fillEarlyStoppingByDefault()
}
