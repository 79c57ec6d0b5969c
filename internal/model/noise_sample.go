package model

import (
	"context"
	"errors"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/imagefit"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// denoise returns clean states for those of the target rung, [n·dim]: the mean given each, x − σ²∇E(x, σ) (Tweedie's formula; Efron 2011), or
// under tempering.last_step: draw a draw around it, with the variances that the network has learnt for its swaps. The mean lacks all
// structure that the noise hides. stream returns the random numbers for a state. Pixels are kept within the range of the data.
func (m noiseRecipe) denoise(ctx context.Context, b *backend.Backend, compiled *engine.Programs, theta, x []float32, stream func(i int) *rng.Stream) ([]float32, error) {
	n, dim := m.noise.Network, m.model.Data.Dim
	var energy models.Energy = n
	points, draws := backend.To64(x), m.sampler.DrawsLastStep()
	if draws {
		energy, points = imagefit.DecoderDraw{Network: n}, nil
		for i := range len(x) / dim {
			points = append(append(points, backend.To64(x[i*dim:][:dim])...), stream(i).Normals(dim)...)
		}
	}
	_, gradient, err := engine.AtPointsAgain(ctx, b, compiled, energy, theta, points, true)
	if err != nil {
		return nil, err
	}
	image := m.model.HasImages()
	out := make([]float32, len(x))
	for i := range out {
		at := i/dim*energy.Dim() + i%dim
		v := float64(x[i]) - n.SigmaMin*n.SigmaMin*gradient[at]
		if draws {
			v += n.SigmaMin * gradient[at+dim]
		}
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

// A denoiser is a model of rows with noise.
type denoiser interface {
	// noisyStates draws states with their noise.
	noisyStates(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error)
	// denoise returns clean states for such ones, [n·dim]. stream returns the random numbers for a state.
	denoise(ctx context.Context, b *backend.Backend, compiled *engine.Programs, theta, x []float32, stream func(i int) *rng.Stream) ([]float32, error)
}

func (m noiseRecipe) sample(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	return m.sampleDenoised(ctx, b, w, o, m)
}

// sampleDenoised draws states of a model. They are denoised, and written to o.PNG, while the others are still drawn.
func (m noiseRecipe) sampleDenoised(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions, of denoiser) (out *Samples, err error) {
	if o.Quick && o.Trajectory {
		return nil, errors.New("trajectory: a quick descent draws every sample separately, leave one of the two out")
	}
	write, err := m.pngWriter(o.PNG)
	if err != nil {
		return nil, err
	}
	if o.Label != nil {
		w.Theta = m.noise.Network.NoiseConditional.(spectral.Labelled).ForLabel(w.Theta, *o.Label)
	}
	var compiled engine.Programs
	defer compiled.Close()
	denoise := func(x []float32, sample func(i int) int) ([]float32, error) {
		if o.Raw {
			return x, nil
		}
		stream := func(i int) *rng.Stream { return rng.New(o.Seed, rng.Sample, uint64(sample(i)), lastStepStream) }
		return of.denoise(context.WithoutCancel(ctx), b, &compiled, w.Theta, x, stream) // an interrupted ladder returns the samples so far
	}
	var done []float32
	dim, block := m.model.Data.Dim, denoisedAtOnce*m.model.Data.Dim
	finish := func(states []float32) error {
		for some := range slices.Chunk(states[len(done):], block) {
			rows, err := denoise(some, func(i int) int { return len(done)/dim + i })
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

	if out, err = of.noisyStates(ctx, b, w, o); err != nil || len(out.X) == 0 {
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
		draws := len(out.Trajectory) / dim / out.Chains
		out.Trajectory, err = denoise(out.Trajectory, func(i int) int { return i%draws*out.Chains + i/draws })
	}
	return out, err
}

// noisyStates draws states of the target rung, by the ladder or by a descent.
func (m noiseRecipe) noisyStates(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	if !o.Quick {
		return m.sampler.sampleLadder(ctx, b, w, o)
	}
	out, err := m.sampler.sampleInParts(ctx, b, w, o, engine.DescentRows)
	if err != nil {
		return &Samples{}, err
	}
	return out, sampling.FirstNonFinite(out.X, m.model.Data.Dim)
}

// tunesRungs reports whether a ladder that samples the model takes its number of rungs from the barrier that it measures. With a covariance,
// the barrier depends on what the network has learnt, so that the training's number is only a forecast.
func (sm Sampler) tunesRungs() bool {
	return sm.model.Noise.Covariance() != nil && sm.model.Config.Tempering.Ladder == "adaptive"
}

func (m noiseRecipe) features() drawFeatures {
	return drawFeatures{label: m.takesLabels(), denoising: true, fixedPath: true}
}

// defaultGap spaces the samples of a ladder by about as many scans as it has rungs, which is of the order of the time between two
// restarts. Few samples are spread over enough scans for a verdict.
func (m noiseRecipe) defaultGap(n int) int {
	e, t := m.model.Config.Evaluate, m.model.Config.Tempering
	perLadder := (n + t.Chains - 1) / t.Chains
	return max(min(t.Rungs, e.Scans/gapsPerBurnIn), (e.Measure+perLadder-1)/perLadder, 1)
}

func (m noiseRecipe) startingStates(rows *datasets.Dataset) *datasets.Dataset {
	return m.noisyRows(rows, maxStartingRows, 0)
}

// NoisyStates returns samples of the path noise before they were denoised, [n·dim]; nil if they were not.
func NoisyStates(s *Samples) []float32 { return s.noisy }

// DrawsLastStep reports whether denoised samples are draws of the clean rows, and not their means.
func (sm Sampler) DrawsLastStep() bool {
	return sm.model.Config.Tempering.LastStep == "draw" && (sm.model.Noise.Covariance() != nil || sm.model.Kind() == Scales)
}

// lastStepStream is the stream of rng.Sample for these draws, by the index of a sample.
const lastStepStream = 6 << 20
