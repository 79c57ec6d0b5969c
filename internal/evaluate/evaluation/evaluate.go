package evaluation

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Evaluate samples the model and compares it with the test rows. If ctx is cancelled after something was measured, it returns the error
// together with the metrics so far.
func (p *Parts) Evaluate(ctx context.Context, b *backend.Backend, l engine.Learner) (*Evaluation, error) {
	return evaluate.New(p.model()).Evaluate(ctx, b, l)
}

// Monitor regularly compares a model in training with the test rows. It has its own random streams, so that it does not change the results
// of the training.
type Monitor evaluate.Monitor

// Close releases the compiled programs.
func (m *Monitor) Close() {
	(*evaluate.Monitor)(m).Close()
}

// Judge computes the metrics of held-out rows that are due at the learner's step.
func (m *Monitor) Judge(ctx context.Context, p *Parts, b *backend.Backend, l engine.Learner) (out runlog.Judgement, err error) {
	return (*evaluate.Monitor)(m).Measure(ctx, p.model(), b, l)
}

// Keys of the likelihood of held-out rows in the records of a training, as their mean −log p in nats. Likelihoods that [Evaluation.Quoted]
// would not return have a different key, so that curves, headlines and early stopping ignore them.
const (
	NLLKey        = evaluate.NLLKey
	NLLInDoubtKey = evaluate.NLLInDoubtKey
	GainKey       = evaluate.GainKey
	GainStdErrKey = evaluate.GainStdErrKey
)

// Scores has the energies of a file's rows, in their order; NaN if a row has none.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/evaluate.Scores
type Scores = evaluate.Scores

// ScoreRows evaluates all rows of d that are not unfit. energies evaluates rows [n·dim].
func ScoreRows(d *datasets.Dataset, energies func(x []float64) (*PointEnergies, error)) (*Scores, error) {
	return evaluate.ScoreRows(d, energies)
}

// OutlierScores returns how much of an outlier each row is under the learner's model of a table, [n]. x [n·dim] has the rows in the units of the data, and
// energy [n] their energies; a row without an energy gets NaN. The model must have model.transform: auto.
//
// The score is −log of a p-value among the model's own rows, from their distances and their energies.
func (p *Parts) OutlierScores(ctx context.Context, b *backend.Backend, l engine.Learner, x, energy []float64) ([]float64, error) {
	return evaluate.New(p.model()).OutlierScores(ctx, b, l, x, energy)
}

// Number is a metric of an evaluation. The terminal's table, the report, the reference, comparisons and sweeps all use the list of
// [Evaluation.Numbers], so a new metric appears in all of them.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/evaluate.Number
type Number = evaluate.Number

// Direction says which values of a metric are better.
type Direction = evaluate.Direction

// The directions.
const (
	Neither = evaluate.Neither
	Lower   = evaluate.Lower
	Higher  = evaluate.Higher
)

// Row is a metric of one evaluation, formatted for display.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/evaluate.Row
type Row = evaluate.Row

// Evaluation compares a trained model with data that it was not trained on. A pointer is nil if the metric does not exist. For example,
// densities are not integrated in more than two dimensions, and the distribution of data from a file is unknown.
//
// The fields that most programs read:
//
//	NLLDataUnits *float64 // mean −log p(x) over the test rows in the units of the data, in nats
//	NLL          *float64 // the same for the scaled rows that the network gets
//	NLLError     *float64 // the standard error of both
//	NLLDoubt     string   // why they are not reliable; empty if they are
//	LogZ         *float64 // that the NLL has used
//	TrainNLL     *float64 // NLL for the training rows
//	Overfitted   bool     // test rows are much less likely than training rows
//	PoorFit      bool     // a baseline is clearly better, or samples are easily told from test rows
//	Advice       []string // problems of the model, and what to change
//	AdviceCodes  []string // a code for each, as docs/scripting.md lists them
//
// Its method Sentences puts all metrics into words.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/evaluate.Evaluation
type Evaluation = evaluate.Evaluation

// ContextMetrics are the results of a conditional model that concern its contexts.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/evaluate.ContextMetrics
type ContextMetrics = evaluate.ContextMetrics

// Coverage says how often held-out values lie in the central intervals of a conditional model.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/evaluate.Coverage
type Coverage = evaluate.Coverage

// UnreliableContext is a test row of a conditional model whose answers must not be used.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/evaluate.UnreliableContext
type UnreliableContext = evaluate.UnreliableContext

// Shares are numbers from 0 to 1. NaN means that there is none, for example for a pair that was never tried; it becomes null in JSON.
type Shares = evaluate.Shares

// Trouble adds the problems at the end of the training to an evaluation.
func (p *Parts) Trouble(ev *Evaluation, lasting []Trouble) {
	evaluate.New(p.model()).AddTroubles(ev, lasting)
}

// Estimate is the result of a baseline that was fitted to the training rows, for the same test rows as the model.
//
// All fields and methods: go doc github.com/kelvin-ebm/kelvin/internal/evaluate.Estimate
type Estimate = evaluate.Estimate

// CheckPatience returns an error if train.patience waits for a likelihood that cannot be computed.
func (p *Parts) CheckPatience() error {
	return evaluate.New(p.model()).CheckPatience()
}

// ParetoRemark explains the Pareto shape of an estimate's weights.
func ParetoRemark(k float64) string {
	return evaluate.ParetoRemark(k)
}
