package evaluate

import (
	"context"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/imagefit"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// dequantisedBits records the bits per dimension of all test images with uniform noise of one step and no other (Theis et al. 2016), for a model
// of rows with noise that has a log Z. It records nothing unless the numbers of the file are whole.
func (e noiseRecipe) dequantisedBits(ctx context.Context, b *backend.Backend, theta []float32, ev *Evaluation) error {
	if e.model.Noise.PixelRange == nil || ev.LogZ == nil {
		return nil
	}
	const noiseStream = 2 // after those of the training and the test rows
	energy, dim := e.model.Spec().Energy(), e.model.Data.Dim
	steps := e.model.Constants().Data.Scale
	bound := imagefit.DecoderBound{Network: e.model.Noise.Network, Floor: e.decoderFloor()}
	stream := rng.New(e.model.Config.Seed, rng.DataNoise, math.MaxUint32, noiseStream)
	var compiled [2]engine.Programs
	defer compiled[0].Close()
	defer compiled[1].Close()

	var energies, bounds []float64
	logDet := 0.0 // of all rows
	block := max(1, subset.MaxBlock/(2*dim))
	for from := 0; from < e.model.Test.N(); from += block {
		rows := slices.Clone(e.model.Test.Block(from, min(from+block, e.model.Test.N())))
		if e.model.Config.Data.Dequantise != "uniform" {
			if slices.ContainsFunc(e.model.Test.Raw(rows), isFraction) {
				return nil
			}
			for i := range rows {
				rows[i] += (stream.Float64() - 0.5) * steps[i%dim]
			}
		}
		imagefit.RepairPixels(e.model.Noise.PixelRange, rows)
		logDet += imagefit.MapChannels(e.model.Noise.Channels, rows)
		some, _, err := engine.AtPointsAgain(ctx, b, &compiled[0], energy, theta, rows, false)
		energies = append(energies, some...)
		if err == nil && e.model.Noise.Covariance() != nil && e.model.Noise.Channels == nil { // the floor of the bound needs equal steps
			var pairs []float64
			for row := range slices.Chunk(rows, dim) {
				pairs = append(append(pairs, row...), stream.Normals(dim)...)
			}
			some, _, err = engine.AtPointsAgain(ctx, b, &compiled[1], bound, theta, pairs, false)
			bounds = append(bounds, some...)
		}
		if err != nil {
			return fmt.Errorf("bits per dimension: %w", err)
		}
	}
	bits := func(energies []float64) *float64 {
		mean := e.evaluator.bitsPer(stat.Mean(energies, nil) + *StateLogZ(ev) - logDet/float64(e.model.Test.N()))
		if math.IsNaN(mean) || math.IsInf(mean, 0) { // also without energies
			return nil
		}
		return &mean
	}
	ev.DequantisedBits, ev.DequantisedBitsBound = bits(energies), bits(bounds)
	return nil
}

// decoderFloor is the variance of the uniform noise if the training has not seen it, in the units of the states.
func (e noiseRecipe) decoderFloor() float64 {
	if e.model.Config.Data.Dequantise == "uniform" {
		return 0
	}
	return math.Pow(slices.Max(e.model.Constants().Data.Scale), 2) / 12
}

// isFraction reports whether a number is farther from a whole one than scaling it and back explains.
func isFraction(v float64) bool { return math.Abs(v-math.Round(v)) > 1e-6 }
