package recipes

import (
	"math"

	"github.com/kelvin-ebm/kelvin/internal/recipes/measure"
)

// This file has the defaults for a user's energy of x alone on noise levels, see [models.Fit.AroundGaussian]. DESIGN.md gives the reasons.

const (
	// A full covariance is the default up to maxOwnFullDim numbers, with ownRowsPerAxis rows for each. Unlike a built-in network, the user's
	// has no part that sees all pixels at once.
	maxOwnFullDim, ownRowsPerAxis = 1024, 5
	// ownRate is the first learning rate of a small network, and ownRateDrop its factor from one phase to the next.
	ownRate, ownRateDrop = 8e-3, 0.1
	// ownSigmaMin is the noise of objects on a plain ground. With less, the coldest rungs keep atypical states for thousands of scans.
	ownSigmaMin = 0.2
	// maxOwnSteps takes a small network some minutes on one core.
	maxOwnSteps = 12_000
	// ownContrastWeight is above that of built-in networks: score matching biases the modes of a small network more.
	ownContrastWeight = 2.0
)

// fillAroundGaussian sets the defaults of an energy of x alone, before the other ones of the path noise.
func (d *draft) fillAroundGaussian(s measure.Rows) {
	t := &d.Tempering
	full := s.Image == nil || s.Dim <= maxOwnFullDim && s.N >= ownRowsPerAxis*s.Dim
	fill(d, "tempering.covariance", &t.Covariance, pick(full, "full", "separable"))
	fill(d, "tempering.last_step", &t.LastStep, pick(s.Image != nil && s.Photographs == nil, "mean", "draw"))
	if d.Loss.Kind == denoisingCD {
		fill(d, "loss.work_weight", &d.Loss.WorkWeight, new(0.0)) // its gradients would drown those of the score matching
		fill(d, "loss.contrast_weight", &d.Loss.ContrastWeight, new(ownContrastWeight))
	}
	d.fillBatch(64)
	fill(d, "tempering.scans", &t.Scans, 1)
	d.fillChains(d.growCount(16))
	d.fillSteps(min(maxOwnSteps, max(2400, s.N/1200*1200))) // a few thousand rows overfit in a longer training
	if s.Image == nil || s.Photographs != nil {
		return
	}
	fill(d, "tempering.sigma_min", &t.SigmaMin, ownSigmaMin)
	if barrier := usualBarrier(s.Dim, t.SigmaMin); len(t.Betas) == 0 && barrier < 1e6 {
		fill(d, "tempering.rungs", &t.Rungs, max(9, 2*int(barrier)+1))
	}
}

// firstRate is the learning rate with which the path noise begins.
func (d *draft) firstRate() float64 {
	if !d.IsAroundGaussian() {
		return 3e-3
	}
	return d.forNetworkSize(ownRate)
}

// forNetworkSize lowers a learning rate for a user's network of more than usualOwnWeights: like the fourth root of their number, which is
// about the root of a layer's width.
func (d *draft) forNetworkSize(rate float64) float64 {
	const usualOwnWeights = 30_000
	return twoDigits(rate / math.Pow(max(1, float64(d.network.Weights)/usualOwnWeights), 0.25))
}
