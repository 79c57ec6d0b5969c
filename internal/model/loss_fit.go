package model

import (
	"math"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file refuses a new training whose loss cannot learn with its network or its rows.

// checkLoss returns an error if the loss of the section cannot teach a plain energy.
func (m plainRecipe) checkLoss() error {
	cfg := m.model.Config
	if m.model.Kind() != Plain || m.model.facts != nil || m.model.Data.N() == 0 || cfg.Loss.LikeTorchEBM() {
		return nil
	}
	switch m.model.data.Loss.(type) {
	case losses.ScoreMatching, losses.SlicedScoreMatching:
		// A network that Go cannot evaluate is tried.
		if lacks, _ := flat.LacksCurvature(flat.Unwrap(m.model.Network).(models.Energy), m.model.measureSpread()); lacks {
			return advice.Keyf("loss.kind", "%s learns from second derivatives, and the slope of %s changes only by jumps, as with ReLU: "+
				"use a smooth activation such as SiLU, or loss.kind: denoising_score_matching", cfg.Loss.Kind, m.model.ModelName())
		}
	case losses.DenoisingScoreMatching:
		return m.checkNoise()
	}
	return nil
}

// The noise in the gradient of denoising score matching grows like 1/σ. Below smallNoise widths of the modes each row is used twice, which
// cancels most of it, and below minNoise the training is refused.
const smallNoise, minNoise = 0.1, 0.01

// checkNoise returns an error if a stated σ is far too small for the rows. Only their mixture tells how narrow their modes are.
func (m plainRecipe) checkNoise() error {
	cfg, q := m.model.Config, m.model.fittedMixture()
	if q == nil || !cfg.Loss.StatesNoise() {
		return nil
	}
	key := "loss.sigma"
	if cfg.Loss.SigmaMax != nil {
		key = "loss.sigma_max"
	}
	if sigma, width := findLargestNoise(cfg.Loss), measureModeWidth(q); sigma < minNoise*width {
		return advice.Keyf(key, "%g in the units of the rows, whose modes are about %.2g wide, so the noise of the gradient would drown it: "+
			"want at least %.2g, or leave the noise out for a default that follows the rows", sigma, width, 2*minNoise*width)
	}
	return nil
}

// measureModeWidth returns the geometric mean of the standard deviations along the axes of a mixture's components.
func measureModeWidth(q *models.NormalMixture) float64 {
	dim, logs := q.Dim(), make([]float64, len(q.Weights))
	for k, factor := range q.Factors {
		stride := 1
		if len(factor) > dim {
			stride = dim + 1
		}
		for j := range dim {
			logs[k] += math.Log(factor[j*stride]) / float64(dim)
		}
	}
	return math.Exp(stat.Mean(logs, q.Weights)) * stat.GeometricMean(q.Widths, q.Shares)
}
