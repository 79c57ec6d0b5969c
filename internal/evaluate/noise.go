package evaluate

import (
	"context"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/fit/baseline"
	"github.com/kelvin-ebm/kelvin/internal/fit/detection"
	"github.com/kelvin-ebm/kelvin/internal/fit/imagefit"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// noiseRecipe evaluates an energy of noise levels. Its likelihoods are those of rows with the noise of the target rung.
type noiseRecipe struct{ plainRecipe }

func (e noiseRecipe) cost() chainCost {
	c := e.plainRecipe.cost()
	c.swapGradients = 1 // a swap evaluates its candidate
	return c
}

// baselineStates is [Evaluator.baselineRows] with the maps of the channels and the noise of the model.
func (e noiseRecipe) baselineStates(clean *datasets.Dataset, steps int) (train []float64, o baseline.Options) {
	train, o = e.evaluator.baselineRows(clean, steps)
	if o.Noise = e.model.Noise.Levels.SigmaMin; e.model.Noise.Channels != nil { // the test rows are states
		train = slices.Clone(train)
		imagefit.MapChannels(e.model.Noise.Channels, train)
	}
	return train, o
}

// fitBaselines adds a mixture along the axes of the covariance if there is one, and a scale mixture for small images.
func (e noiseRecipe) fitBaselines(ctx context.Context, clean *datasets.Dataset, test []float64, steps int) (out []baseline.Estimate, err error) {
	train, o := e.baselineStates(clean, steps)
	if axes := e.model.Noise.Covariance(); axes != nil {
		estimate := baseline.New(axes.Project(train), axes.Project(test), e.model.Data.Dim, o).DiagonalMixture()
		estimate.Setting += " along the model's axes"
		out = append(out, estimate)
	}
	standard, err := e.evaluator.standardBaselines(ctx, train, test, o, true)
	if out = append(out, standard...); err != nil || ctx.Err() != nil || !e.model.HasImages() || e.model.Data.Dim > imagefit.UsualDim {
		return out, err
	}
	estimate, err := e.evaluator.scaleMixture(ctx, train, test, o)
	if err != nil {
		return out, err
	}
	return append(out, estimate), nil
}

func (e noiseRecipe) annotateLikelihood(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation) error {
	ev.NLLNoise = e.model.Noise.Levels.SigmaMin
	return e.dequantisedBits(ctx, b, w.Theta, ev)
}

// drawOptions thins the samples: each of the few ladders gives many, and correlated samples inflate every distance from the data.
func (e noiseRecipe) drawOptions(o model.DrawOptions) model.DrawOptions { return model.Thinned(o) }

// detectionInput has the samples as they are delivered. Channels with their own maps have no common shades.
func (e noiseRecipe) detectionInput(s *model.Samples) detectionInput {
	in := e.plainRecipe.detectionInput(s)
	if e.model.Noise.Channels != nil {
		in.bins = func(rows []float64, _ float64) detection.Bins { return detection.NewBins(rows, len(in.columns), 0) }
	}
	if noisy := model.NoisyStates(s); noisy != nil {
		before := in
		before.states, before.noise = noisy, e.model.Noise.Levels.SigmaMin
		in.beforeDenoising = &before
	}
	return in
}

// expectsGap is false under train.keep_latest, which does not check the phase of score matching.
func (e noiseRecipe) expectsGap() bool {
	return !e.model.Config.Train.KeepLatest && e.plainRecipe.expectsGap()
}

func (e noiseRecipe) againstOverfitting(*Evaluation) advice.Remedy {
	return regularising(e.model.Config)
}

func (e noiseRecipe) betterSamples(ev *Evaluation) (lead string, _ remedies) {
	if ev.noisyDetection == nil || *ev.noisyDetection > easyAUROC {
		return e.plainRecipe.betterSamples(ev)
	}
	var r remedies
	r.when(e.model.Noise.Covariance() != nil && !e.model.Sampler().DrawsLastStep(), advice.Set("tempering.last_step", "draw"))
	lead = fmt.Sprintf("noise of %.3g hides the detail: remove extreme values from the data, or try ", e.model.Noise.Levels.SigmaMin)
	return lead, append(r, less("tempering.sigma_min", e.model.Config.Tempering.SigmaMin))
}

func (e noiseRecipe) describe(ev *Evaluation) { ev.Transforms = e.model.Noise.Channels.Kinds() }
