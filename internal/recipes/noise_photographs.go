package recipes

import (
	"math"

	"github.com/kelvin-ebm/kelvin/internal/recipes/measure"
)

// This file has the defaults of noise levels with tempering.covariance. DESIGN.md gives the reasons for the numbers.

const (
	// A full covariance is the default up to maxFullDim numbers, with rowsPerAxis rows for each.
	maxFullDim, rowsPerAxis = 256, 50
	// smallestStage is the side from which a U-Net does not halve its images.
	smallestStage = 4
	// lostVariance is the share of the variance that the default sigma_min hides from a linear denoiser.
	lostVariance = 0.04
	// barrierPerSensitivity was measured on CIFAR-10, see [spectral.Covariance.Sensitivity].
	barrierPerSensitivity = 0.7
	// The loss on the work trades likelihood and sample quality for a barrier that falls about like the fourth root of its weight. That
	// weight is noiselessWorkWeight times the cube of the share of the axes above sigma_min, within these limits; larger images have at least 1.
	noiselessWorkWeight, minWorkWeight, maxWorkWeight = 6, 0.35, 3.5
	// usualWorkJitter is the default of loss.work_jitter.
	usualWorkJitter = 0.05
	// The default of loss.contrast_weight is that of the work divided by workPerContrast, and at least minContrastWeight. With more, the network
	// lowers the energy of rare images until chains get stuck in them. Under Adam, the head of model.correction learns as fast with any weight.
	workPerContrast, minContrastWeight = 14, 0.1
	// maxCorrectedShare is the share of the axes above sigma_min up to which model.correction is the default. With less noise, its head gives
	// too much mass to images with sharp local contrast.
	maxCorrectedShare = 0.55
	// minCorrectedAxes is their number from which it is. Its penalty cuts off the most extreme 3 % of the images, which along a single axis,
	// such as the level of a smooth field, have a fifth of the variance.
	minCorrectedAxes = 2
)

// fillPhotographs sets the defaults for images with a spectrum, before the other ones of the path noise.
func (d *draft) fillPhotographs(s measure.Rows) {
	t, m := &d.Tempering, &d.Model
	fill(d, "tempering.covariance", &t.Covariance, pick(s.Dim <= maxFullDim && s.N >= rowsPerAxis*s.Dim, "full", "separable"))
	if !d.Tempering.AlongCovariance() {
		return
	}
	scale := pick(s.Dim > maxFullDim, 2, 1) // of the MLP and the number of steps
	fill(d, "model.kind", &m.Kind, "unet")
	if m.Kind == "unet" {
		fill(d, "model.hidden", &m.Hidden, []int{128 * scale, 128 * scale})
		d.fillUNet(s.Image, smallestStage, 32, 32, 64)
	}
	d.fillBatch(64)
	fill(d, "tempering.sigma_min", &t.SigmaMin, twoDigits(s.Photographs.Spectrum.NoiseLosing(lostVariance)))
	fill(d, "tempering.sigma_max", &t.SigmaMax, usualSigmaMax(s.Dim))
	barrier := barrierPerSensitivity * s.Photographs.Spectrum.Sensitivity(t.SigmaMin, t.SigmaMax)
	if !(barrier > 0 && barrier < 1e6) { // the levels are wrong, which Validate reports
		return
	}
	if d.Loss.Kind == denoisingCD && m.TakesNoise() {
		d.fillPhotographLoss(s)
		if chosen := value(d.Loss.WorkWeight); chosen > 1 {
			barrier /= math.Pow(min(chosen, maxWorkWeight), 0.25)
		}
	}
	if len(t.Betas) == 0 {
		fill(d, "tempering.rungs", &t.Rungs, 2*int(math.Round(barrier))+3)
	}
	fill(d, "optimizer.kind", &d.Optimizer.Kind, "adamw")
	if d.Optimizer.Kind == "adamw" { // without decay, the noise of the gradients lets the weights grow until the training diverges
		fill(d, "optimizer.weight_decay", &d.Optimizer.WeightDecay, 0.05)
	}
	d.fillChains(d.growCount(8))
	d.fillBudget(1) // the training runs few chains, so a share of its work would not suffice for a verdict
	d.fillSteps(min(9000*scale, max(2700, s.N/4500*900*scale)))
}

// fillPhotographLoss sets the weights of the loss of a built-in network, and its correction.
func (d *draft) fillPhotographLoss(s measure.Rows) {
	l := &d.Loss
	axes := s.Photographs.Spectrum.AxesAbove(d.Tempering.SigmaMin)
	share := axes / float64(s.Dim)
	minWeight := pick(s.Dim > maxFullDim, 1, minWorkWeight) // with less, CIFAR-10 at 16×16 does not mix
	weight := min(max(minWeight, noiselessWorkWeight*math.Pow(share, 3)), maxWorkWeight)
	fill(d, "loss.work_weight", &l.WorkWeight, new(twoDigits(weight)))
	if work := value(l.WorkWeight); work > 0 { // without the work, contrastive divergence alone weights the modes
		fill(d, "loss.work_jitter", &l.WorkJitter, new(usualWorkJitter))
		fill(d, "loss.contrast_weight", &l.ContrastWeight, new(twoDigits(max(minContrastWeight, work/workPerContrast))))
	}
	fill(d, "model.correction", &d.Model.Correction, new(share <= maxCorrectedShare && axes >= minCorrectedAxes))
}
