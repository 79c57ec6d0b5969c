package experiment

import (
	"cmp"
	"math"
)

// This file has the defaults for a user's energy of x alone on noise levels, see [models.Fit.AroundGaussian].
// internal/experiment/DESIGN.md gives the reasons for the numbers.

// hasEnergyOfStates reports whether the user's network is an energy of x alone.
func (c *Config) hasEnergyOfStates() bool {
	return cmp.Or(c.Model.Energy, "own") == "own" && !c.conditional() && c.energy().ofStates
}

// aroundGaussian reports whether such an energy corrects the Gaussian of the data at every noise level.
func (c *Config) aroundGaussian() bool {
	return c.onNoise() && c.Model.Base == "gaussian" && (c.Model.FromFile() || c.energy().ofStates)
}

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
func (c *Config) fillAroundGaussian(s dataSize) {
	t := &c.Tempering
	full := s.image == nil || s.dim <= maxOwnFullDim && s.rows >= ownRowsPerAxis*s.dim
	fill(c, "tempering.covariance", &t.Covariance, pick(full, "full", "separable"))
	fill(c, "tempering.last_step", &t.LastStep, pick(s.image != nil && s.photographs == nil, "mean", "draw"))
	if c.Loss.Kind == denoisingCD {
		fill(c, "loss.work_weight", &c.Loss.WorkWeight, new(0.0)) // its gradients would drown those of the score matching
		fill(c, "loss.contrast_weight", &c.Loss.ContrastWeight, new(ownContrastWeight))
	}
	c.fillBatch(64)
	fill(c, "tempering.scans", &t.Scans, 1)
	c.fillChains(c.growCount(16))
	c.fillSteps(min(maxOwnSteps, max(2400, s.rows/1200*1200))) // a few thousand rows overfit in a longer training
	if s.image == nil || s.photographs != nil {
		return
	}
	fill(c, "tempering.sigma_min", &t.SigmaMin, ownSigmaMin)
	if barrier := usualBarrier(s.dim, t.SigmaMin); len(t.Betas) == 0 && barrier < 1e6 {
		fill(c, "tempering.rungs", &t.Rungs, max(9, 2*int(barrier)+1))
	}
}

// firstRate is the learning rate with which the path noise begins.
func (c *Config) firstRate() float64 {
	if !c.aroundGaussian() {
		return 3e-3
	}
	return c.forNetworkSize(ownRate)
}

// forNetworkSize lowers a learning rate for a user's network of more than usualOwnWeights: like the fourth root of their number, which is
// about the root of a layer's width.
func (c *Config) forNetworkSize(rate float64) float64 {
	const usualOwnWeights = 30_000
	return twoDigits(rate / math.Pow(max(1, float64(c.energy().weights)/usualOwnWeights), 0.25))
}
