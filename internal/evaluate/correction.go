package evaluate

import (
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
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
	return weighing.Search{MaxBeta: maxCorrectionBeta, Draws: draws, Moves: int(min(mostMoves, max(fewestMoves, moves))), MaxGradients: e.limitGradientsOfDraw()}
}

// limitGradientsOfDraw returns how many an annealed draw of the model may need. A sharper correction has wells that few draws find, so that
// log Z is too low by far more than its error. After a short training, the last part of β is not worth its time in the evaluation.
func (e Evaluator) limitGradientsOfDraw() int {
	const fewest, most, drawsOfTraining = 500, 1000, 6400
	return min(most, max(fewest, int(e.trainingGradients(e.Steps)/drawsOfTraining)))
}

// fitCorrection returns the [blendFitter] of a correction with some weights, for rows with a mean of V. path must stay open for it.
//
// It lowers β until the annealed draws measure the share of each component. The last part of a long training's β adds little to the
// likelihood, and deepens wells that few draws find: log Z, the factors and the samples would all depend on those few.
func (e Evaluator) fitCorrection(path *weighing.Path, w model.Snapshot, meanV float64) blendFitter {
	// With a smaller share of effective draws, the errors of the factors and of 2,000 samples come near maxClusterTV.
	const minShare, keptBeta = 0.25, 0.88
	check := e.planCheck()
	path.Use(w.Theta, rng.New(e.Config.Seed, rng.Evaluate, correctionStream, 1))
	return func(ctx context.Context, maxBeta float64) (flat.Blending, *blendSample, error) {
		for {
			fit, err := path.FitBeta(ctx, meanV, weighing.Search{MaxBeta: maxBeta, Draws: 2 * check.Draws, Moves: 2 * check.Moves, MaxGradients: check.MaxGradients})
			if err != nil {
				return flat.Blending{}, nil, err
			}
			fit.Beta = math.Floor(fit.Beta*betaSteps) / betaSteps
			n := e.countDrawsOfFactors(w, fit)
			if fit.Beta == 0 {
				return flat.Blending{}, &blendSample{v: make([]float64, n), logBase: make([]float64, n)}, nil // The weights of the mixture itself.
			}
			draws, err := path.Draw(ctx, fit, n)
			if err != nil {
				return flat.Blending{}, nil, err
			}
			if !(predictEffectiveShare(draws.LogWeights, draws.Components) >= minShare) {
				maxBeta = keptBeta * fit.Beta
				continue
			}
			blending, withFactors := e.keepShares(&blendSample{x: backend.To32(draws.States), logQ: model.MixtureOfBlend(e.Model).LogDensities(draws.States),
				components: draws.Components, v: make([]float64, len(draws.LogWeights)), logBase: draws.LogWeights, logAllotted: draws.LogAllotted}, fit.Beta)
			return blending, withFactors, nil
		}
	}
}

// countDrawsOfFactors returns the annealed draws that measure the factors of a fit. The fewest leave ten clusters a total variation of
// about 0.03. A small network affords more, and so does a long training.
func (e Evaluator) countDrawsOfFactors(w model.Snapshot, fit weighing.Fit) int {
	const fewest, most, drawnWeights, shareOfTraining = 6144, 16_384, 1 << 30, 0.3
	ofTraining := shareOfTraining * e.trainingGradients(w.Step) / float64(fit.Gradients())
	return min(most, max(fewest, drawnWeights/len(w.Theta), int(ofTraining)))
}

// predictEffectiveShare returns the ESS over the number of new draws, once the factors of these draws have given each component its share.
// So each weight counts relative to the others of its component; with its own included, no weight could look heavy. Draws beyond a bound
// do not count, since no lower β would make them fewer.
func predictEffectiveShare(logWeights []float64, components []int) float64 {
	weights, _ := importance.Relative(logWeights)
	inside := make([][]float64, slices.Max(components)+1)
	for i, k := range components {
		if !math.IsInf(logWeights[i], -1) {
			inside[k] = append(inside[k], weights[i])
		}
	}
	inside = slices.DeleteFunc(inside, func(own []float64) bool { return len(own) < 2 })
	if len(inside) == 0 {
		return 0
	}
	var means, logRatios []float64
	for _, own := range inside {
		means = append(means, stat.Mean(own, nil))
	}
	floor := stats.Median(means) * math.Exp(-maxDeficitOfCorrection)
	for _, own := range inside {
		sum := floats.Sum(own)
		for _, weight := range own {
			logRatios = append(logRatios, math.Log(weight/max(floor, (sum-weight)/float64(len(own)-1))))
		}
	}
	return importance.Normalise(logRatios).ESS / float64(len(logRatios))
}
