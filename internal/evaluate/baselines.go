package evaluate

import (
	"context"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/fit/baseline"
	"github.com/kelvin-ebm/kelvin/internal/fit/mixturefit"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

const (
	maxComparedRows = 2000 // test rows
	// A baseline may take this share of the training's multiplications, within limits. It computes in float64, and far more slowly.
	baselineWorkShare, maxBaselineWork = 0.01, 1e11
	// A baseline reads one number of the training rows for so many multiplications, up to a limit.
	workPerNumber, maxBaselineNumbers = 500, 32 << 20
	// Limits within which a model without a mixture is compared with the one that the default model of tables would start from.
	maxSearchDim, maxSearchRows, maxSearchComponents = 16, 4000, 32
)

// compare adds the baselines to an evaluation with a log Z. The model comes from [model.Model.Encoded], and energy has the energies of all
// its test rows.
func (e Evaluator) compare(ctx context.Context, ev *Evaluation, energy weighted, baselines *baselineFit) error {
	n, m := e.Test.N(), e.comparedRows()
	own := weighted{values: make([]float64, m), blocks: energy.blocks.Evenly(m)}
	for i := range m {
		own.values[i] = energy.values[i*n/m] + *StateLogZ(ev) + e.baselineLogDet(i*n/m) // the baselines get the transformed columns too
		if energy.weights != nil {
			own.weights = append(own.weights, energy.weights[i*n/m])
		}
	}
	// If these are only some of the test rows, estimate the likelihood of all from the difference to another one that is known for all:
	// the model's, or the true one if that difference varies less.
	known := e.trueNLL(m)
	add := func(estimate baseline.Estimate, nll, better, stdErr float64) {
		if ev.NLLKind == "bridge" && ev.Evidence != nil && ev.Evidence.BridgeErr > 0 {
			stdErr = math.Hypot(stdErr, ev.Evidence.BridgeErr)
		}
		ev.addEstimate(Estimate{Name: estimate.Name, Setting: estimate.Setting, NLL: nll, Better: &better, StdErr: &stdErr})
	}
	fitted, err := baselines.wait(ctx)
	for _, estimate := range fitted {
		gainsOver := func(nll []float64) weighted {
			return own.with(floats.AddTo(make([]float64, m), nll, estimate.LogDensity))
		}
		better, stdErr := gainsOver(own.values).mean()
		nll := *ev.NLL - better
		if len(known) > 0 && ev.TrueNLL != nil {
			if gain, gainErr := gainsOver(known).mean(); gainErr < stdErr {
				nll = *ev.TrueNLL - gain
				better = *ev.NLL - nll
			}
		}
		add(estimate, nll, better, stdErr)
		ev.noise = max(ev.noise, estimate.Width/2)
	}
	if estimate, logProb := e.recipe().builtInBaseline(); logProb != nil { // it is cheap enough for all test rows
		gains, row := energy.with(make([]float64, n)), make([]float64, e.Test.Dim)
		for i := range n {
			e.Test.ReadRow(row, i)
			gains.values[i] = energy.values[i] + *StateLogZ(ev) + e.baselineLogDet(i) + logProb(row)
		}
		better, stdErr := gains.mean()
		add(estimate, *ev.NLL-better, better, stdErr)
	}
	return err
}

// baselineLogDet is what a baseline's log density at the state of test row i shares with the model's: all of LogDet but the trees.
func (e Evaluator) baselineLogDet(i int) float64 {
	return e.LogDet(e.Test, i) - e.Table().LogCorrection(e.Test, i)
}

// addEstimate adds a baseline if it is finite, and better than an earlier one of the same name.
func (ev *Evaluation) addEstimate(e Estimate) {
	sum := e.NLL + *e.Better + *e.StdErr
	if math.IsNaN(sum) || math.IsInf(sum, 0) {
		return
	}
	i := slices.IndexFunc(ev.Estimates, func(other Estimate) bool { return other.Name == e.Name })
	if i < 0 {
		ev.Estimates = append(ev.Estimates, e)
	} else if e.NLL < ev.Estimates[i].NLL {
		ev.Estimates[i] = e
	}
}

// searchMixture fits the mixture of model.base: mixture, without a transform, and evaluates it at test [m·dim], which is in the
// coordinates of a chart.
func (e Evaluator) searchMixture(chart domain.Chart, test []float64, dim int) (baseline.Estimate, error) {
	o := mixturefit.Options{Seed: e.Config.Seed, Components: maxSearchComponents, Quiet: true}
	o.Blocks = subset.RepresentativeBlocks(e.Data, maxSearchRows, o.Seed)
	rows, _ := chart.Map(subset.Representative(e.Data, maxSearchRows, o.Seed))
	mixture, _, err := mixturefit.Fit(rows, dim, o)
	if err != nil {
		return baseline.Estimate{}, fmt.Errorf("baseline mixture: %w", err)
	}
	return evaluateMixture(mixture, 1, test), nil
}

// evaluateMixture evaluates a mixture at test [m·dim]. So many of its components are for outliers, and are not counted.
func evaluateMixture(q *models.NormalMixture, forOutliers int, test []float64) baseline.Estimate {
	estimate := baseline.Estimate{Name: baseline.MixtureName, Setting: baseline.Components(len(q.Weights) - forOutliers)}
	for row := range slices.Chunk(test, q.Dim()) {
		estimate.LogDensity = append(estimate.LogDensity, q.LogProb(row))
	}
	return estimate
}

// Estimate is the result of a baseline that was fitted to the training rows, for the same test rows as the model.
type Estimate struct {
	Name    string   `json:"name"`    // "kernel density estimate", "Gaussian mixture", "Student mixture", "scale mixture", "Gaussian" or "model of independent sites"
	Setting string   `json:"setting"` // selected settings, in words
	NLL     float64  `json:"nll"`     // mean −log p(x) over the test rows, in nats
	Better  *float64 `json:"better"`  // how much better than the model it is, in nats per row; negative if it is worse; null without an NLL of the model
	StdErr  *float64 `json:"std_err"` // of Better, over the rows and with the error of log Z
}

// baselineRows returns the rows [n·dim] of d and the work that baselines can afford after so many training steps.
func (e Evaluator) baselineRows(d *datasets.Dataset, steps int) (train []float64, o baseline.Options) {
	work := baselineWorkShare * e.trainingGradients(steps) * float64(models.NumParams(e.Network))
	o = baseline.Options{Seed: e.Config.Seed, Work: min(max(work, baseline.MinWork), maxBaselineWork)}
	numbers := int(min(o.Work/workPerNumber, maxBaselineNumbers))
	n := min(model.MaxFittedRows, max(baseline.MinRows, numbers/d.Dim))
	o.Blocks = subset.RepresentativeBlocks(d, n, o.Seed)
	return subset.Representative(d, n, o.Seed), o
}

// standardBaselines fits a kernel density estimate, mixtures and a Gaussian to train [n·dim], and evaluates them at test [m·dim]. The large
// mixture is that of [model.FitBaseline]. The Gaussian mixture of a plain energy is its reference. Without one, in few dimensions, it is the
// one of the default model of tables, and is only fitted with search. On a domain all but the large one are fitted in a [domain.Chart], so
// that they lose no mass beyond it.
func (e Evaluator) standardBaselines(ctx context.Context, train, test []float64, o baseline.Options, search bool) ([]baseline.Estimate, error) {
	if model.IsMolecule(e.Model) { // No baseline of Cartesian frames comes near the mixture of its internal coordinates.
		logDensities, components := model.ScoreByMixtureOfMolecule(e.Model, test)
		return []baseline.Estimate{{Name: baseline.MixtureName, Setting: baseline.Components(components) + " in internal coordinates", LogDensity: logDensities}}, nil
	}
	large, err := model.FitBaseline(e.Model)
	if err != nil {
		return nil, err
	}
	out, err := e.fitInChart(ctx, train, test, o, search)
	if large != nil { // One of its components is for outliers.
		out = append(out, baseline.Estimate{Name: baseline.StudentsName, Setting: baseline.Components(large.Components() - 1), LogDensity: large.LogDensities(test)})
	}
	return out, err
}

// fitInChart is [Evaluator.standardBaselines] without the large mixture.
func (e Evaluator) fitInChart(ctx context.Context, train, test []float64, o baseline.Options, search bool) (out []baseline.Estimate, err error) {
	states := model.DomainOf(e.Model)
	chart, dim := states.ChartFor(train), e.Data.Dim-states.Constraints()
	train, _ = chart.Map(train)
	test, logDets := chart.Map(test)
	defer func() {
		for i := 0; logDets != nil && i < len(out); i++ {
			floats.Add(out[i].LogDensity, logDets)
		}
	}()
	task := baseline.New(train, test, dim, o)
	if dim <= maxEstimateDim {
		out = append(out, task.Kernel(baseline.KernelRows))
	}
	switch reference := model.ReferenceMixture(e.Model); {
	case reference != nil && e.Mixture == nil && e.Config.Loss.DataNoise == 0 && states == nil:
		out = append(out, evaluateMixture(model.SmallBaseline(e.Model), reference.Defensive, test))
	case e.Mixture != nil && (e.Kind() == model.Plain || e.Config.Tempering.Reference == tempering.MixtureReference): // The base is the baseline.
	case dim > maxSearchDim: // also beside a table's own mixture, which has few components there
		if estimate, ok := task.Mixture(ctx); ok {
			out = append(out, estimate)
		}
	case search:
		estimate, err := e.searchMixture(chart, test, dim)
		if err != nil {
			return out, err
		}
		out = append(out, estimate)
	}
	if estimate, ok := task.Gaussian(); ok {
		out = append(out, estimate)
	}
	return out, nil
}

// maxEstimateDim is the largest dimension for a kernel estimate.
const maxEstimateDim = 64
