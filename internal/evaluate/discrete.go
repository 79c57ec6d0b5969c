package evaluate

import (
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/baseline"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
)

// discreteRecipe evaluates an energy of bits or categories.
type discreteRecipe struct{ plainRecipe }

// borrowing gives the evaluation of a Potts model the memory of the training's tables, and lets it read the parameters without a copy.
func (e discreteRecipe) borrowing(l engine.Learner, evaluate func() error) error {
	t, local := l.(*engine.Trainer)
	if !local || !e.model.Discrete().IsFamily() {
		return evaluate()
	}
	t.FreeTables()
	return t.Borrow(evaluate)
}

func (e discreteRecipe) cost() chainCost {
	t := e.model.Config.Tempering
	c := chainCost{sampleChains: e.model.Config.MeasuringChains(), logZLadders: min(t.Chains, model.MaxDiscreteLadders)}
	if t.Rungs == 1 {
		c.sampleChains = e.model.Discrete().IndependentChains(e.model.Config.Evaluate.Samples)
	}
	return c
}

func (e discreteRecipe) directLikelihood(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation, l engine.Learner, maxStates float64) error {
	if engine.Enumerable(e.model.Spec()) > maxStates {
		return nil
	}
	logZ, err := engine.LogZByEnumerationContext(ctx, b, e.model.Spec(), w.Theta)
	if err != nil {
		return err
	}
	nll, stdErr, err := e.evaluator.nllWith(logZ, l)
	if err != nil {
		return err
	}
	e.evaluator.setNLL(ev, "enumeration", nll, logZ, stdErr)
	return nil
}

func (e discreteRecipe) adaptLogZLadder(cfg *engine.SamplerConfig, o *sampling.TemperOptions, theta []float32) error {
	if e.model.Config.Tempering.Rungs > 1 && !e.hasLayers() {
		return nil
	}
	return e.useFewLadders(cfg, o, theta)
}

func (e discreteRecipe) hasBetterLadder() bool { return e.hasLayers() }

func (e discreteRecipe) fitBaselines(context.Context, *datasets.Dataset, []float64, int) ([]baseline.Estimate, error) {
	return nil, nil
}

func (e discreteRecipe) builtInBaseline() (baseline.Estimate, func([]float64) float64) {
	estimate := baseline.Estimate{Name: "model of independent sites", Setting: "frequencies of the training rows"}
	return estimate, func(row []float64) float64 { return e.model.Discrete().Sites().LogProb(backend.To32(row)) }
}

func (e discreteRecipe) cells() int { return e.model.Data.Space.Sites }

// expectsGap is true for a penalised Potts model of a family. It has hundreds of parameters for each sequence, and a gap of tens of nats at
// the penalty that is best for held-out rows.
func (e discreteRecipe) expectsGap() bool {
	return e.model.Discrete().IsFamily() && e.model.Config.Loss.L2 > 0
}

func (e discreteRecipe) againstOverfitting(*Evaluation) advice.Remedy {
	return regularising(e.model.Config)
}

func (e discreteRecipe) distances(ev *Evaluation) error {
	train, sampled, err := e.evaluator.PairStatistics(ev.samples)
	if err != nil {
		return err
	}
	test, err := diagnostics.NewSiteRows(e.model.Data.Space, e.model.Test.States(), e.model.Test.Weights)
	if err != nil {
		return err
	}
	ev.pairsOf = [2]*diagnostics.SiteRows{train, sampled}
	if ev.PairsTrain, err = agreement(train, sampled); err != nil {
		return err
	}
	if ev.PairsTest, err = agreement(test, sampled); err != nil {
		return err
	}
	if ev.PairsIdeal, err = e.idealPairs(train, len(ev.samples.X)/e.model.Data.Dim); err != nil {
		return err
	}
	return e.beyondPairs(ev, train)
}

// idealPairs compares the training rows with n independent draws from themselves.
func (e discreteRecipe) idealPairs(train *diagnostics.SiteRows, n int) (*diagnostics.Agreement, error) {
	const idealStream = 46 // under rng.Evaluate
	rows, sites := e.model.Data.States(), e.model.Data.Space.Sites
	sums := slices.Repeat([]float64{1}, e.model.Data.N())
	copy(sums, e.model.Data.Weights)
	floats.CumSum(sums, sums)
	stream := rng.New(e.model.Config.Seed, rng.Evaluate, idealStream, 0)
	var drawn []uint8
	for range n {
		i, _ := slices.BinarySearch(sums, stream.Float64()*sums[len(sums)-1])
		drawn = append(drawn, rows[i*sites:][:sites]...)
	}
	counted, err := diagnostics.NewSiteRows(e.model.Data.Space, drawn, nil)
	if err != nil {
		return nil, err
	}
	return agreement(train, counted)
}

func agreement(data, sampled *diagnostics.SiteRows) (*diagnostics.Agreement, error) {
	a, _, _, err := data.Agree(sampled, 0)
	if err != nil {
		return nil, err
	}
	return &a, nil
}

// beyondPairs compares the correlations of three sites, the diversity of the samples, and the samples after half of the scans.
func (e discreteRecipe) beyondPairs(ev *Evaluation, train *diagnostics.SiteRows) error {
	space, rows := e.model.Data.Space, e.model.Data.States()
	samples, err := space.Compact(ev.samples.X)
	if err != nil {
		return err
	}
	three, err := diagnostics.TriplesAgreement(space, rows, e.model.Data.Weights, samples, e.model.Config.Seed)
	if err != nil {
		return err
	}
	if !math.IsNaN(three) {
		ev.Triples = &three
	}
	diversity, err := diagnostics.Diversify(space, rows, e.model.Data.Weights, samples)
	if err != nil {
		return err
	}
	ev.Diversity = &diversity
	halfway := model.HalfwayStates(ev.samples)
	if len(halfway) < len(samples) { // the samples are of several scans
		return nil
	}
	counted, err := diagnostics.NewSiteRows(space, halfway[:len(samples)], nil)
	if err != nil {
		return err
	}
	ev.PairsHalf, err = agreement(train, counted)
	return err
}

// PairStatistics returns the pair statistics of the weighted training rows and of samples.
func (e Evaluator) PairStatistics(samples *model.Samples) (data, sampled *diagnostics.SiteRows, err error) {
	rows, err := e.Data.Space.Compact(samples.X)
	if err != nil {
		return nil, nil, err
	}
	if sampled, err = diagnostics.NewSiteRows(e.Data.Space, rows, nil); err != nil {
		return nil, nil, err
	}
	data, err = diagnostics.NewSiteRows(e.Data.Space, e.Data.States(), e.Data.Weights)
	return data, sampled, err
}

// MeasuredPairs returns the pair statistics of the training rows and of the samples of an evaluation; nil unless it has measured them.
func MeasuredPairs(ev *Evaluation) (data, sampled *diagnostics.SiteRows) {
	return ev.pairsOf[0], ev.pairsOf[1]
}
