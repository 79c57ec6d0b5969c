package evaluation

import (
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/fit/baseline"
	"github.com/kelvin-ebm/kelvin/internal/fit/tablefit"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/models"

	"gonum.org/v1/gonum/floats"
)

// This file compares the likelihood of a model with that of cheap baselines, on the same test rows.

const (
	maxComparedRows = 2000 // test rows
	// A baseline may take this share of the training's multiplications, within limits. It computes in float64, and far more slowly.
	baselineWorkShare, maxBaselineWork = 0.01, 1e11
	// A baseline reads one number of the training rows for so many multiplications, up to a limit.
	workPerNumber, maxBaselineNumbers = 500, 32 << 20
	// Limits within which a model without a mixture is compared with the one that the default model of tables would start from.
	maxSearchDim, maxSearchRows, maxSearchComponents = 16, 4000, 32
)

// compare adds the baselines to an evaluation with a log Z. p comes from [Parts.modelled], energy has the energies of all its test rows, and
// clean has the training rows before that call.
func (p *Parts) compare(ctx context.Context, ev *Evaluation, energy weighed, clean *datasets.Dataset) error {
	n := p.Test.N()
	m := min(n, maxComparedRows, max(baseline.MinRows, atOnce/p.Data.Dim))
	own := weighed{values: make([]float64, m)}
	for i := range m {
		own.values[i] = energy.values[i*n/m] + *ev.LogZ + p.jacobian(p.Test, i*n/m) // the baselines get the transformed columns too
		if energy.weights != nil {
			own.weights = append(own.weights, energy.weights[i*n/m])
		}
	}
	// If these are only some of the test rows, estimate the likelihood of all from the difference to another one that is known for all.
	anchor, anchorNLL := own.values, *ev.NLL
	if known := p.trueNLL(m); len(known) > 0 && ev.TrueNLL != nil {
		anchor, anchorNLL = known, *ev.TrueNLL
	}
	add := func(e baseline.Estimate, nll float64, gains weighed) {
		better, stdErr := gains.mean()
		if ev.NLLKind == "bridge" && ev.Evidence != nil && ev.Evidence.BridgeErr > 0 {
			stdErr = math.Hypot(stdErr, ev.Evidence.BridgeErr)
		}
		ev.addEstimate(Estimate{Name: e.Name, Setting: e.Setting, NLL: nll, Better: &better, StdErr: &stdErr})
	}
	fitted, err := p.fitBaselines(ctx, clean, spread(p.Test, m), ev.Step)
	for _, e := range fitted {
		gainsOver := func(nll []float64) weighed {
			return weighed{floats.AddTo(make([]float64, m), nll, e.LogDensity), own.weights}
		}
		if p.transform != nil {
			e.Setting += ", on the transformed columns"
		}
		gain, _ := gainsOver(anchor).mean()
		add(e, anchorNLL-gain, gainsOver(own.values))
		ev.noise = max(ev.noise, e.Width/2)
	}
	if e, ok := p.builtInBaseline(); ok {
		gains := weighed{make([]float64, n), energy.weights}
		for i, logDensity := range e.LogDensity {
			gains.values[i] = energy.values[i] + *ev.LogZ + p.jacobian(p.Test, i) + logDensity
		}
		gain, _ := gains.mean()
		add(e, *ev.NLL-gain, gains)
	}
	return err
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

// builtInBaseline evaluates all test rows under the baseline that the training has fitted already: the mixture below the network, or
// independent sites. ok is false if there is none.
func (p *Parts) builtInBaseline() (e baseline.Estimate, ok bool) {
	var logProb func(row []float64) float64
	switch {
	case p.sites != nil:
		e = baseline.Estimate{Name: "model of independent sites", Setting: "frequencies of the training rows"}
		logProb = func(row []float64) float64 { return p.sites.LogProb(backend.To32(row)) }
	case p.Mixture != nil:
		e = baseline.Estimate{Name: baseline.MixtureName, Setting: "the model without its network"}
		logProb = p.Mixture.LogProb
	default:
		return e, false
	}
	row := make([]float64, p.Test.Dim)
	for i := range p.Test.N() {
		p.Test.ReadRow(row, i)
		e.LogDensity = append(e.LogDensity, logProb(row))
	}
	return e, true
}

// fitBaselines fits the baselines for real numbers that are affordable after so many training steps, and evaluates them at test [m·dim].
func (p *Parts) fitBaselines(ctx context.Context, clean *datasets.Dataset, test []float64, steps int) (out []baseline.Estimate, err error) {
	if p.sites != nil || p.Data.N() < baseline.MinRows || ctx.Err() != nil {
		return nil, nil
	}
	if p.Mixture != nil && p.Mixture.Discrete != nil { // normal distributions cannot compete for indicators
		return nil, nil
	}
	dim := p.Data.Dim
	work := baselineWorkShare * p.trainingGradients(steps) * float64(models.NumParams(p.Network))
	o := baseline.Options{Seed: p.Config.Seed, Work: min(max(work, baseline.MinWork), maxBaselineWork)}
	if levels := p.noisy(); levels != nil {
		o.Noise = levels.SigmaMin
	}
	numbers := int(min(o.Work/workPerNumber, maxBaselineNumbers))
	if p.transform != nil { // the test rows are states too
		clean = p.Data
	}
	train := representative(clean, min(mostFittedRows, max(baseline.MinRows, numbers/dim)), o.Seed)
	if axes := p.covariance(); axes != nil {
		e := baseline.New(axes.Project(train), axes.Project(test), dim, o).DiagonalMixture()
		e.Setting += " along the model's axes"
		out = append(out, e)
	}
	task := baseline.New(train, test, dim, o)
	if dim <= diagnostics.MaxEstimateDim {
		out = append(out, task.Kernel(baseline.KernelRows))
	}
	if dim > maxSearchDim { // also beside the model's own mixture, which has few components there
		if e, ok := task.Mixture(ctx); ok {
			out = append(out, e)
		}
	} else if p.Mixture == nil {
		e, err := p.searchMixture(test)
		if err != nil {
			return out, err
		}
		out = append(out, e)
	}
	if e, ok := task.Gaussian(); ok {
		out = append(out, e)
	}
	return out, nil
}

// searchMixture fits the mixture of model.base: mixture, without a transform, and evaluates it at test [m·dim].
func (p *Parts) searchMixture(test []float64) (baseline.Estimate, error) {
	o := tablefit.Options{Seed: p.Config.Seed, Components: maxSearchComponents, Quiet: true}
	base, err := tablefit.Fit(representative(p.Data, maxSearchRows, o.Seed), p.Data.Dim, o)
	if err != nil {
		return baseline.Estimate{}, fmt.Errorf("baseline mixture: %w", err)
	}
	components := len(base.Mixture.Weights) - 1 // without that for gross outliers
	e := baseline.Estimate{Name: baseline.MixtureName, Setting: baseline.Components(components)}
	for row := range slices.Chunk(test, p.Data.Dim) {
		e.LogDensity = append(e.LogDensity, base.Mixture.LogProb(row))
	}
	return e, nil
}
