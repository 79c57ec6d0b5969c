package evaluate

import (
	"context"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling/weighing"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file measures the network that corrects a large mixture, in the checks of a training and for the choice of its blend. It may lead by
// ten nats and more, where plain draws of the mixture no longer arrive, so these are annealed.

const (
	// maxCorrectionBeta lets β undo the shrinkage of weight decay.
	maxCorrectionBeta = 1.5
	// correctionStream is the index of the random streams.
	correctionStream = 57
)

// annealForCheck is [Monitor.weighForCheck] for a correction.
func (m *Monitor) annealForCheck(ctx context.Context, e Evaluator, b *backend.Backend, l engine.Learner, meanV float64) (*Blend, error) {
	w, err := model.SnapshotOf(l)
	if err != nil {
		return nil, err
	}
	if m.path == nil {
		m.path = model.NewCorrectionPath(ctx, b, e.Model)
	}
	m.path.Use(w.Theta, rng.New(e.Config.Seed, rng.Evaluate, correctionStream, 0))
	fit, err := m.path.FitBeta(ctx, meanV, e.planCheck())
	return &Blend{Beta: fit.Beta, stateLogZ: fit.LogZ, logZError: fit.LogZError}, err
}

// planCheck returns the search of a check, which takes about a tenth of the time since the last one. Too few moves would flatter sharp weights.
func (e Evaluator) planCheck() weighing.Search {
	const share, draws, gradientsPerMove, fewestMoves, mostMoves = 0.1, 256, 2, 128, 1024
	moves := share * e.trainingGradients(e.Config.Evaluate.Every) / (draws * gradientsPerMove)
	return weighing.Search{MaxBeta: maxCorrectionBeta, Draws: draws, Moves: int(min(mostMoves, max(fewestMoves, moves)))}
}

// fitCorrection returns the [blendFitter] of a correction with the weights theta, for rows with a mean of V. path must stay open for it.
func (e Evaluator) fitCorrection(path *weighing.Path, theta []float32, meanV float64) blendFitter {
	// The fewest draws leave ten clusters a total variation of about 0.03. A small network affords more.
	const fewestDraws, mostDraws, drawnWeights = 7168, 16_384, 1 << 30
	drawsOfFactors := min(mostDraws, max(fewestDraws, drawnWeights/len(theta)))
	path.Use(theta, rng.New(e.Config.Seed, rng.Evaluate, correctionStream, 1))
	return func(ctx context.Context, maxBeta float64) (flat.Blending, *blendSample, error) {
		fit, err := path.FitBeta(ctx, meanV, weighing.Search{MaxBeta: maxBeta, Draws: 512, Moves: 2 * e.planCheck().Moves})
		if err != nil {
			return flat.Blending{}, nil, err
		}
		fit.Beta = math.Floor(fit.Beta*betaSteps) / betaSteps
		if fit.Beta == 0 {
			return flat.Blending{}, &blendSample{v: make([]float64, drawsOfFactors), logBase: make([]float64, drawsOfFactors)}, nil // The weights of the mixture itself.
		}
		draws, err := path.Draw(ctx, fit, drawsOfFactors)
		if err != nil {
			return flat.Blending{}, nil, err
		}
		blending, withFactors := e.keepShares(&blendSample{x: backend.To32(draws.States), logQ: model.MixtureOfBlend(e.Model).LogDensities(draws.States),
			components: draws.Components, v: make([]float64, len(draws.LogWeights)), logBase: draws.LogWeights}, fit.Beta)
		return blending, withFactors, nil
	}
}
