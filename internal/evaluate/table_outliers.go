package evaluate

import (
	"context"
	"errors"
	"fmt"
	"math"
	"runtime"
	"slices"

	"golang.org/x/sync/errgroup"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

const (
	neighbourRows  = 2000 // draws to which distances are measured, and as many that calibrate the scores
	neighbourShare = 0.03 // of them, the nearest ones; the default of Gu et al. 2019
)

// OutlierScorer says how much of an outlier rows are under the model of a table. It keeps the rows of the model with which they are compared.
//
// A density alone ranks outliers poorly: it is highest on point masses and in narrow clusters, however few rows these have. So the score is
// the smaller of two p-values among the model's own rows (Tippett's method): that of the distance to measure (the mean squared distance to
// the nearest 3 % of these rows, in standardised columns; Gu, Akoglu and Rinaldo 2019), and that of the energy, which finds rows that break
// a tight relation between columns. It is given as −log of the share of those rows that have a smaller one.
type OutlierScorer struct {
	evaluator Evaluator
	known     []float64 // the standardised rows to which distances are measured, [neighbourRows·dim]

	byDistance, byEnergy, byBoth func(float64) float64 // see [surprisal]
}

// PrepareOutlierScores draws the rows of the learner's model, which must have model.transform: auto. They depend only on it and the seed.
func (e Evaluator) PrepareOutlierScores(ctx context.Context, b *backend.Backend, l engine.Learner) (*OutlierScorer, error) {
	dim := e.Data.Dim
	if e.Table().Transform() == nil {
		return nil, errors.New("the model has no outlier scores, want one with model.transform: auto; rank by the energy instead")
	}
	draws := e.drawsOfMixture(drawsInTraining)
	defer draws.programs.Close()
	rows, err := e.resampled(ctx, b, l, draws, neighbourRows)
	if err != nil {
		return nil, err
	}
	usualEnergy, err := e.Table().SampleEnergies(l, rows)
	if err != nil {
		return nil, err
	}
	// Distances see only the coarse shape of the data, which EM has fitted to convergence, and a network that stopped early may not have.
	// The known rows stand for the training rows, so they are drawn without the tails that allow for new ones.
	core, stream, states := *e.Mixture, rng.New(e.Config.Seed, rng.Evaluate, 0, 5), make([]float64, neighbourRows*dim)
	core.Shares, core.Widths = []float64{1}, []float64{1}
	for state := range slices.Chunk(states, dim) {
		core.Draw(stream.Float64, stream.Normal, state)
	}
	known := e.standardised(model.DecodePoints(e.Table().Transform(), backend.To32(states)))
	usualDistance, err := distancesToMeasure(ctx, e.standardised(rows), known, dim)
	if err != nil {
		return nil, err
	}
	byDistance, byEnergy := surprisal(usualDistance), surprisal(usualEnergy)
	usual := make([]float64, len(usualEnergy))
	for i, value := range usualEnergy {
		usual[i] = max(byDistance(usualDistance[i]), byEnergy(value))
	}
	return &OutlierScorer{e, known, byDistance, byEnergy, surprisal(usual)}, nil
}

// Score returns the scores [n] of rows x [n·dim] in the units of the data, which have the energies [n]. A row without an energy gets NaN.
func (s *OutlierScorer) Score(ctx context.Context, x, energy []float64) ([]float64, error) {
	dim := s.evaluator.Data.Dim
	if len(x) != len(energy)*dim {
		return nil, fmt.Errorf("%d numbers for %d energies, want rows of %d", len(x), len(energy), dim)
	}
	scores, err := distancesToMeasure(ctx, s.evaluator.standardised(x), s.known, dim)
	if err != nil {
		return nil, err
	}
	for i, value := range energy {
		scores[i] = s.byBoth(max(s.byDistance(scores[i]), s.byEnergy(value)))
	}
	return scores, nil
}

// resampled returns n rows of the model in the units of the data, [n·dim], by importance resampling of draws of its mixture. They depend
// only on the model and the seed.
func (e Evaluator) resampled(ctx context.Context, b *backend.Backend, l engine.Learner, draws *mixtureDraws, n int) ([]float64, error) {
	theta, err := l.Theta()
	if err != nil {
		return nil, err
	}
	network, _, err := engine.AtPointsAgain(ctx, b, draws.programs, e.Network.(models.Energy), theta, draws.x, false)
	if err != nil {
		return nil, err
	}
	weights, _ := importance.Relative(floats.SubTo(network, draws.logWeights, network))
	states := rng.Rows(draws.x, e.Data.Dim, datasets.NewWeightedBatcher(weights, n, e.Config.Seed).Indices(0))
	return model.DecodePoints(e.Table().Transform(), backend.To32(states)), nil
}

// standardised returns rows [n·dim] with each number divided by its standard deviation in the training rows. Indicators of categories stay
// 0 and 1.
func (e Evaluator) standardised(rows []float64) []float64 {
	out := slices.Clone(rows)
	for row := range slices.Chunk(out, e.Data.Dim) {
		for i := range e.Table().Transform().Numbers {
			n := &e.Table().Transform().Numbers[i]
			row[n.At] /= n.Std
		}
	}
	return out
}

// distancesToMeasure returns for each row the root of its mean squared distance to the nearest neighbourShare of the known rows.
func distancesToMeasure(ctx context.Context, rows, known []float64, dim int) ([]float64, error) {
	const block = 256 // rows
	k, out := int(neighbourShare*float64(len(known)/dim)), make([]float64, len(rows)/dim)
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for from := 0; from < len(out); from += block {
		group.Go(func() error {
			nearest := make([]float64, 0, k+1) // sorted
			for i := from; i < min(from+block, len(out)) && ctx.Err() == nil; i++ {
				nearest = nearest[:0]
				for other := range slices.Chunk(known, dim) {
					if d := sampling.SquaredDistance(rows[i*dim:(i+1)*dim], other); len(nearest) < k || d < nearest[k-1] {
						at, _ := slices.BinarySearch(nearest, d)
						nearest = slices.Insert(nearest, at, d)
						nearest = nearest[:min(k, len(nearest))]
					}
				}
				mean, _ := sampling.MeanAndError(nearest)
				out[i] = math.Sqrt(mean)
			}
			return ctx.Err()
		})
	}
	return out, group.Wait()
}

// surprisal returns an increasing function that gives −log of the share of the usual values above its argument. Beyond their 99 % quantile
// it continues as for a Pareto tail with the slope between the 90 % and the 99 % quantile.
func surprisal(usual []float64) func(v float64) float64 {
	usual = slices.Sorted(slices.Values(usual))
	n := len(usual)
	high := usual[n*99/100]
	scale := max((high-usual[n*9/10])/math.Ln10, 1e-3)
	return func(v float64) float64 {
		if !(v < high) {
			const shape = 0.1
			return math.Log(100) + math.Log1p(shape*(v-high)/scale)/shape
		}
		i, _ := slices.BinarySearch(usual, v)
		below := float64(i)
		if i > 0 { // between two values, so that different rows have different scores
			below += (v-usual[i-1])/(usual[i]-usual[i-1]) - 1
		}
		return -math.Log1p(-below / float64(n))
	}
}
