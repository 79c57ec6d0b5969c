package evaluation

import (
	"context"
	"errors"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/data/pixels"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has what differs for a model whose rungs are noise levels. Its distribution is that of the data with the noise of the target rung:
// likelihoods are of rows with that noise, and samples have it removed.

// noisy returns the network if the rungs are its noise levels; else nil.
func (p *Parts) noisy() *models.Noisy {
	n, _ := p.Network.(*models.Noisy)
	return n
}

// withNoise returns the parts with rows as the model describes them: with the noise of the target rung, or unchanged on other paths. Of large
// data it takes evenly spaced rows.
func (p *Parts) withNoise() *Parts {
	if p.noisy() == nil {
		return p
	}
	out := *p
	out.Data, out.Test = p.noisyRows(p.Data, max(p.Test.N(), 2000), 0), p.noisyRows(p.Test, p.Test.N(), 1)
	return &out
}

// noisyRows returns at most n evenly spaced rows with the noise of the target rung; each stream has other noise.
func (p *Parts) noisyRows(d *datasets.Dataset, n int, stream uint32) *datasets.Dataset {
	if d == nil || d.N() == 0 {
		return d
	}
	rows, z := spread(d, min(n, max(1, impressionOf/d.Dim))), rng.New(p.Config.Seed, rng.DataNoise, math.MaxUint32, stream)
	out := &datasets.Dataset{Name: d.Name, Dim: d.Dim, Shape: d.Shape, Affine: d.Affine, Rows: slices.Clone(rows)}
	pixels.Repair(p.pixelRange, out.Rows)
	for i, v := range out.Rows {
		out.Rows[i] = v + p.noisy().SigmaMin*z.Normal()
	}
	return out
}

// denoise replaces states of the target rung, [n·dim], by the mean of the clean row given each: x − σ²∇E(x, σ) (Tweedie's formula; Efron 2011).
// Pixels are kept within the range of the data.
func (p *Parts) denoise(ctx context.Context, b *backend.Backend, compiled *engine.Programs, theta, x []float32) ([]float32, error) {
	n := p.noisy()
	_, gradient, err := engine.AtPointsAgain(ctx, b, compiled, n, theta, backend.To64(x), true)
	if err != nil {
		return nil, err
	}
	_, image := imagesOf(p.Data)
	out := make([]float32, len(x))
	for i, g := range gradient {
		v := float64(x[i]) - n.SigmaMin*n.SigmaMin*g
		if image {
			v = min(max(v, n.Low), n.High)
		}
		out[i] = float32(v)
	}
	return out, nil
}

// quickLevels is the number of levels of a descent, for each rung of the ladder.
const quickLevels = 4

// denoisedAtOnce is the number of samples that are denoised and written together.
const denoisedAtOnce = 256

// drawNoise draws samples of a model of noise levels. They are denoised, and written to o.PNG, while the others are still drawn.
func (p *Parts) drawNoise(ctx context.Context, b *backend.Backend, w trainedState, o DrawOptions) (out *Samples, err error) {
	if o.Quick && o.Trajectory {
		return nil, errors.New("trajectory: a quick descent draws every sample separately, leave one of the two out")
	}
	write, err := p.pngWriter(o.PNG)
	if err != nil {
		return nil, err
	}
	if o.Label != nil {
		w.theta = p.noisy().NoiseConditional.(spectral.Labelled).ForLabel(w.theta, *o.Label)
	}
	var compiled engine.Programs
	defer compiled.Close()
	denoise := func(x []float32) ([]float32, error) {
		if o.Raw {
			return x, nil
		}
		return p.denoise(context.WithoutCancel(ctx), b, &compiled, w.theta, x) // an interrupted ladder returns the samples so far
	}
	var done []float32
	dim, block := p.Data.Dim, denoisedAtOnce*p.Data.Dim
	finish := func(states []float32) error {
		for some := range slices.Chunk(states[len(done):], block) {
			rows, err := denoise(some)
			if err == nil {
				err = write(len(done)/dim, rows)
			}
			if err != nil {
				return err
			}
			done = append(done, rows...)
		}
		return nil
	}
	o.streamed = func(states []float32) error { return finish(states[:min(len(states), o.Samples*dim)/block*block]) }

	if out, err = p.noisyStates(ctx, b, w, o); err != nil || len(out.X) == 0 {
		return out, err
	}
	if err := finish(out.X); err != nil {
		return nil, err
	}
	if o.Label != nil {
		out.Labels = slices.Repeat([]int32{int32(*o.Label)}, len(done)/dim)
	}
	if !o.Raw {
		out.noisy, out.X = out.X, done
	}
	if out.Trajectory != nil {
		out.Trajectory, err = denoise(out.Trajectory)
	}
	return out, err
}

// noisyStates draws states of the target rung, by the ladder or by a descent.
func (p *Parts) noisyStates(ctx context.Context, b *backend.Backend, w trainedState, o DrawOptions) (*Samples, error) {
	if !o.Quick {
		return p.exploreLadder(ctx, b, w, o)
	}
	spec := p.chains.Spec
	spec.Seed = o.Seed
	x, err := engine.DescendEach(ctx, b, spec, w.theta, quickLevels*spec.Rungs, o.Samples, o.streamed)
	if err == nil {
		err = sampling.FirstNonFinite(x, p.Data.Dim)
	}
	return &Samples{X: x}, err
}

// takesLabels reports whether the model is an energy with the label as an input.
func (p *Parts) takesLabels() bool {
	if p.noisy() == nil || p.Classes == 0 {
		return false
	}
	_, ok := p.noisy().NoiseConditional.(spectral.Labelled)
	return ok
}

// tunesRungs reports whether a ladder that samples the model takes its number of rungs from the barrier that it measures. With a covariance,
// the barrier depends on what the network has learnt, so that the training's number is only a forecast.
func (p *Parts) tunesRungs() bool {
	return p.covariance() != nil && p.Config.Tempering.Ladder == "adaptive"
}

// UsualDraw returns the default burn-in and gap for n samples. On noise levels, the samples of a ladder are about as many scans apart
// as it has rungs, which is of the order of the time between two restarts. Few samples are spread over enough scans for a verdict.
func (p *Parts) UsualDraw(n int) DrawOptions {
	e, t := p.Config.Evaluate, p.Config.Tempering
	o := DrawOptions{Samples: n, Burn: e.Scans, Gap: max(1, e.Scans/10)}
	if p.noisy() != nil {
		each := (n + t.Chains - 1) / t.Chains
		o.Gap = max(min(t.Rungs, e.Scans/10), (e.Measure+each-1)/each, 1)
	}
	return o
}
