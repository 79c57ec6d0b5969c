package model

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/whiten"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// This file takes the units of the rows out of the losses that compare gradients; internal/energy/DESIGN.md has the reasons.

// noiseOfModes limits the default σ of denoising, in widths of the modes, so that it does not blur narrow ones.
const noiseOfModes = 0.2

// whitenLoss shows the rows and the energy to the loss of the section in whitened coordinates, if the experiment asks for that. Noise of a
// stated width stays in the units of the rows, and its loss only gets a factor. Its errors include those of [plainRecipe.checkLoss].
func (wh whitener) whitenLoss() error {
	m, cfg := wh.model, wh.model.Config
	if err := newPlainRecipe(m).checkLoss(); err != nil || !cfg.Recipe().WhitensLoss || m.Kind() != Plain {
		return err
	}
	columns, err := m.gaussian(1)
	if err != nil {
		return advice.Keyf("data", "%w", err)
	}
	q, in := m.fittedMixture(), m.coordinates
	if q == nil {
		if wh.readsImages() { // A pixel that hardly varies would otherwise get no noise.
			columns.Std = slices.Repeat([]float64{whiten.PoolPixels(columns).Std}, len(columns.Std))
		}
		q, in = toMixture(&columns), domain.Coordinates{}
	}
	loss := &whiten.Loss{Loss: m.data.Loss, Frame: whiten.NewFrame(q, in, cmp.Or(findTemperature(m.data.Loss), 1))}
	width := 1.0 // of the rows, in the units of the loss
	switch l := loss.Loss.(type) {
	case losses.EnergyMatching:
		if cfg.Loss.StatesNoise() {
			loss.StatedNoise = "smoothing"
		}
	case losses.DenoisingScoreMatching:
		sigma := findLargestNoise(cfg.Loss.WithDefaults())
		if cfg.Loss.StatesNoise() {
			loss.Frame = nil
			loss.Antithetic = sigma < smallNoise*measureModeWidth(q)
			width = float64(float32(stat.GeometricMean(columns.Std, nil)))
		} else {
			recipe := cfg.Recipe()
			if m.facts == nil || recipe.Sigma == 0 { // A trained model has stored it, unless an earlier version or a cluster has trained it.
				recipe.Sigma = min(sigma, float64(float32(noiseOfModes*measureModeWidth(q)/loss.Frame.Width())))
				cfg.SetRecipe(recipe)
			}
			sigma = recipe.Sigma
			l.Sigma, err = schedules.Constant(sigma).Build()
			loss.Loss = l
		}
		if l.Weighted {
			width /= sigma
		}
	}
	loss.Factor = width * width
	m.data.Loss, m.data.Frame = loss, loss.Frame
	return err
}

// findTemperature returns the τ for which a loss fits exp(−E/τ) to the rows; 0 if it has none.
func findTemperature(loss losses.Loss) (tau float64) {
	if l, ok := loss.(losses.Tempered); ok {
		tau, _ = l.Temperature()
	}
	return tau
}

// findLargestNoise returns the largest σ of a loss.
func findLargestNoise(l losses.Config) float64 {
	if l.SigmaMax != nil {
		return *l.SigmaMax
	}
	return math.Max(l.Sigma.Start, l.Sigma.End)
}
