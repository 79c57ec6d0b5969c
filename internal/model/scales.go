package model

import (
	"context"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"

	"github.com/kelvin-ebm/kelvin/internal/compute/scales"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/imagefit"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// scalesRecipe is E(y) = f(y) − log q(y) for small images y with noise: a bounded network corrects a scale mixture q (model.kind: experts).
// It is trained and tempered as a table is. Its rows, their noise and its denoised samples are those of noiseRecipe.
type scalesRecipe struct{ noiseRecipe }

// scalesOf returns the scale mixture of a model's constants; nil if it has none.
func scalesOf(c *Constants) *scales.Mixture {
	if c == nil || c.Mixture == nil {
		return nil
	}
	return c.Mixture.Scales
}

// asNormalMixture returns a scale mixture as the base of a model.
func asNormalMixture(q *scales.Mixture) (*models.NormalMixture, error) {
	mean, covariance := q.Moments()
	var cholesky mat.Cholesky
	if !cholesky.Factorize(covariance) {
		return nil, fmt.Errorf("its covariance is singular with the noise %g, want more noise", q.Noise)
	}
	var lower mat.TriDense
	cholesky.LTo(&lower)
	return &models.NormalMixture{Scales: q, Weights: []float64{1}, Shares: []float64{1}, Widths: []float64{1},
		Means: [][]float64{backend.Single(mean)}, Factors: [][]float64{backend.Single(mat.DenseCopyOf(&lower).RawMatrix().Data)}}, nil
}

// takeScales sets the scale mixture from the numbers of a file, if it has any.
func (c *Constants) takeScales(numbers []float64) error {
	if numbers == nil {
		return nil
	}
	q, err := scales.Parse(numbers, len(c.Data.Scale))
	if err == nil {
		c.Mixture, err = asNormalMixture(q)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", scalesKey, err)
	}
	c.Base = new(c.Mixture.Moments())
	return nil
}

// scalesFormula returns the energy of a model on a scale mixture in terms of the stored constants.
func (c Constants) scalesFormula() string {
	states := scalingFormula
	if c.channels != nil {
		states = " - log |det dz/du|, z = channels(u), u = (x - data.shift) * data.scale"
	}
	return "E(x) = (f(z) - log q(z))" + states + ", q(z) = sum over k, s of w[k,s] N(U[k] (z - c[k]); m[k,s], diag(v[k,s]) + sigma^2), " +
		"base.scales = K, S, sigma, and then c, U, w, m, v for each k"
}

func (m scalesRecipe) fit(stored *Constants) (fit models.Fit, err error) {
	if scalesOf(stored) == nil {
		stored = nil
	}
	if err := m.fitLevels(stored); err != nil {
		return fit, err
	}
	if stored != nil { // a warm start keeps the mixture, whatever its noise was
		m.model.Mixture = stored.Mixture
		if q := m.model.Mixture.Scales; math.Abs(q.Noise/m.noise.Levels.SigmaMin-1) > 1e-9 {
			m.model.Mixture, err = asNormalMixture(scales.New(m.noise.Levels.SigmaMin, q.Sets))
		}
	} else {
		m.model.Mixture, err = m.fitMixture()
	}
	if err != nil {
		return fit, advice.Keyf("model.kind", "experts for %s: the scale mixture: %w", m.model.Data.Name, err)
	}
	return models.Fit{Mixture: m.model.Mixture}, nil
}

// fitMixture fits the scale mixture to the training rows, without those that validate the network.
func (m scalesRecipe) fitMixture() (*models.NormalMixture, error) {
	d := m.model.Data
	if d.Dim > imagefit.MaxDim {
		return nil, fmt.Errorf("images of %d numbers, want at most %d: use data.resize, or model.kind: unet", d.Dim, imagefit.MaxDim)
	}
	chosen, read := d.Blocks.Spread(d.N(), MaxFittedRows), m.noise.stateReader(m.model.Data)
	rows := make([]float64, len(chosen)*d.Dim)
	for k, i := range chosen {
		read(rows[k*d.Dim:][:d.Dim], i)
	}
	q, err := imagefit.FitScales(rows, imagefit.ScaleOptions{Shape: SeparableShape(m.model.Data), Noise: m.noise.Levels.SigmaMin, Sets: *m.model.Config.Model.Components, Seed: m.model.Config.Seed,
		Blocks: d.Blocks.Thinned(chosen)})
	if err != nil {
		return nil, err
	}
	return asNormalMixture(q)
}

func (m scalesRecipe) prepareRows() error {
	m.model.dropScaleNote()
	return m.plainRecipe.prepareRows()
}

func (m scalesRecipe) configure(chains *engine.TrainerConfig, stored *Constants) error {
	if m.noise.Channels != nil {
		chains.Data, chains.ReadData = nil, m.noise.stateReader(m.model.Data)
	}
	q := m.model.Mixture.Moments()
	m.setBase(&chains.Spec, q, &Constants{Base: &q})
	m.useMixture(&chains.Spec)
	chains.Spec.Loss.DataNoise = m.noise.Levels.SigmaMin
	return nil
}

func (m scalesRecipe) describe(to *ask.Model, ladder engine.SamplerConfig) {
	m.plainRecipe.describe(to, ladder)
	to.Channels, to.Mixture, to.Network, to.Levels = m.noise.Channels, m.model.Mixture, m.model.Network.(models.Energy), m.noise.Levels
}

func (m scalesRecipe) features() drawFeatures { return drawFeatures{denoising: true} }

func (m scalesRecipe) sample(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	return m.sampleDenoised(ctx, b, w, o, m)
}

func (m scalesRecipe) noisyStates(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	if !o.Quick {
		return m.sampler.sampleLadder(ctx, b, w, o)
	}
	// Each sample is chosen among its own draws of the mixture, by their importance weights.
	const candidates, samplesAtOnce, quickStream = 32, 128, 7 << 20
	var compiled engine.Programs
	defer compiled.Close()
	out, dim := &Samples{}, m.model.Data.Dim
	for first := 0; first < o.Samples; first += samplesAtOnce {
		stream := rng.New(o.Seed, rng.Sample, uint64(first), quickStream)
		draws := make([]float64, min(samplesAtOnce, o.Samples-first)*candidates*dim)
		for image := range slices.Chunk(draws, dim) {
			m.model.Mixture.Draw(stream.Float64, stream.Normal, image)
		}
		f, _, err := engine.AtPointsAgain(ctx, b, &compiled, m.model.Network.(models.Energy), w.Theta, draws, false)
		if err != nil {
			return &Samples{}, err
		}
		floats.Scale(-1, f)
		for at := 0; at < len(f); at += candidates {
			shares := importance.Normalise(f[at : at+candidates]).Shares
			out.X = append(out.X, backend.To32(draws[(at+scales.Choose(shares, stream.Float64()))*dim:][:dim])...)
		}
	}
	return out, nil
}

// denoise takes the clean images from the mixture, and shifts them by the network's part of Tweedie's formula, −σ²∇f.
func (m scalesRecipe) denoise(ctx context.Context, b *backend.Backend, compiled *engine.Programs, theta, x []float32, stream func(i int) *rng.Stream) ([]float32, error) {
	images := backend.To64(x)
	_, gradient, err := engine.AtPointsAgain(ctx, b, compiled, m.model.Network.(models.Energy), theta, images, true)
	if err != nil {
		return nil, err
	}
	if !m.sampler.DrawsLastStep() {
		stream = nil
	}
	m.model.Mixture.Scales.Denoise(images, stream)
	floats.AddScaled(images, -m.noise.Levels.SigmaMin*m.noise.Levels.SigmaMin, gradient)
	for i, v := range images {
		images[i] = min(max(v, m.noise.Levels.Low), m.noise.Levels.High)
	}
	return backend.To32(images), nil
}
