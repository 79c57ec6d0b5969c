package evaluation

import (
	"context"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/data/pixels"
	"github.com/kelvin-ebm/kelvin/internal/fit/decoder"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
)

// dequantised records the bits per dimension of all test images with uniform noise of one step and no other (Theis et al. 2016), for a model
// on the path noise with a log Z. It records nothing unless the numbers of the file are whole.
func (p *Parts) dequantised(ctx context.Context, b *backend.Backend, theta []float32, ev *Evaluation) error {
	if p.pixelRange == nil || ev.LogZ == nil {
		return nil
	}
	const noiseStream = 2 // after those of withNoise
	network, dim := p.noisy(), p.Data.Dim
	steps := p.Constants().Data.Scale
	bound := decoder.Bound{Network: network, Floor: p.decoderFloor()}
	stream := rng.New(p.Config.Seed, rng.DataNoise, math.MaxUint32, noiseStream)
	var compiled [2]engine.Programs
	defer compiled[0].Close()
	defer compiled[1].Close()

	var energies, bounds []float64
	block := max(1, atOnce/(2*dim))
	for from := 0; from < p.Test.N(); from += block {
		rows := slices.Clone(p.Test.Block(from, min(from+block, p.Test.N())))
		if p.Config.Data.Dequantise != "uniform" {
			if slices.ContainsFunc(p.Test.Raw(rows), isFraction) {
				return nil
			}
			for i := range rows {
				rows[i] += (stream.Float64() - 0.5) * steps[i%dim]
			}
		}
		pixels.Repair(p.pixelRange, rows)
		some, _, err := engine.AtPointsAgain(ctx, b, &compiled[0], network, theta, rows, false)
		energies = append(energies, some...)
		if err == nil && p.covariance() != nil {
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
		mean := p.bitsPer(stat.Mean(energies, nil) + *ev.LogZ)
		if math.IsNaN(mean) || math.IsInf(mean, 0) { // also without energies
			return nil
		}
		return &mean
	}
	ev.DequantisedBits, ev.DequantisedBitsBound = bits(energies), bits(bounds)
	return nil
}

// decoderFloor is the variance of the uniform noise if the training has not seen it, in the units of the states.
func (p *Parts) decoderFloor() float64 {
	if p.Config.Data.Dequantise == "uniform" {
		return 0
	}
	return math.Pow(slices.Max(p.Constants().Data.Scale), 2) / 12
}

// isFraction reports whether a number is farther from a whole one than scaling it and back explains.
func isFraction(v float64) bool { return math.Abs(v-math.Round(v)) > 1e-6 }
