package evaluation

import (
	"context"
	"errors"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/data/fitrows"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has what differs for a model whose rungs are noise levels. Its distribution is that of the data with the noise of the target rung:
// likelihoods are of rows with that noise, and samples have it removed.

// noisy returns the network if the rungs are its noise levels; else nil.
func (p *Parts) noisy() *models.Noisy {
	n, _ := p.Network.(*models.Noisy)
	return n
}

// noiseLevels returns the levels in the units of the rows; nil unless the rungs are noise levels. given has the range of the data of a trained
// model; nil takes it from the rows.
func (p *Parts) noiseLevels(given *Constants) (*models.NoiseLevels, error) {
	t := p.Config.Tempering
	if t.Path != tempering.PathNoise {
		return nil, nil
	}
	var l models.NoiseLevels
	if given != nil && len(given.Fitted) == 2 {
		l.Low, l.High = given.Fitted[0], given.Fitted[1]
	} else {
		of := impression(p.Data)
		if fitrows.Sampled(len(of), p.Data.Dim) { // few rows, but long ones
			of = fitrows.Of(p.Data.N(), p.Data.Dim, p.fitAll)
		}
		l.Low, l.High = boundsAmong(p.Data, of, func(rows []float64) []float64 { return rows })
	}
	if !(l.High > l.Low) {
		return nil, fmt.Errorf("data: every number of %s is %g, want data with a range for tempering.path: noise", p.Data.Name, l.Low)
	}
	l.SigmaMin, l.SigmaMax = t.SigmaMin*(l.High-l.Low), t.SigmaMax*(l.High-l.Low)
	return &l, nil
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
	out := &datasets.Dataset{Name: d.Name, Dim: d.Dim, Shape: d.Shape, Affine: d.Affine, Rows: make([]float64, len(rows))}
	for i, v := range rows {
		out.Rows[i] = v + p.noisy().SigmaMin*z.Normal()
	}
	return out
}

// denoise replaces states of the target rung, [n·dim], by the mean of the clean row given each: x − σ²∇E(x, σ) (Tweedie's formula; Efron 2011).
// Pixels are kept within the range of the data.
func (p *Parts) denoise(ctx context.Context, b *backend.Backend, theta, x []float32) ([]float32, error) {
	n := p.noisy()
	_, gradient, err := engine.AtPointsAgain(ctx, b, nil, n, theta, backend.To64(x), true)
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

// drawNoise draws samples of a model of noise levels.
func (p *Parts) drawNoise(ctx context.Context, b *backend.Backend, w trainedState, o DrawOptions) (out *Samples, err error) {
	switch {
	case o.Quick && o.Trajectory:
		return nil, errors.New("trajectory: a quick descent draws every sample separately, leave one of the two out")
	case o.Quick:
		spec := p.chains.Spec
		spec.Seed, out = o.Seed, &Samples{}
		if out.X, err = engine.Descend(ctx, b, spec, w.theta, quickLevels*spec.Rungs, o.Samples); err == nil {
			err = sampling.FirstNonFinite(out.X, p.Data.Dim)
		}
	default:
		out, err = p.exploreLadder(ctx, b, w, o)
	}
	if err != nil || o.Raw || len(out.X) == 0 {
		return out, err
	}
	ctx = context.WithoutCancel(ctx) // an interrupted ladder returns the samples so far
	out.noisy = out.X
	if out.X, err = p.denoise(ctx, b, w.theta, out.X); err == nil && out.Trajectory != nil {
		out.Trajectory, err = p.denoise(ctx, b, w.theta, out.Trajectory)
	}
	return out, err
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
