package evaluate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/internal/sampling/weighing"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Monitor regularly compares a model in training with the test rows. It has its own random streams, so that it does not change the results
// of the training.
type Monitor struct {
	sampler    *engine.Sampler
	draws      *mixtureDraws
	blendDraws *model.BlendDraws // see [Monitor.weighForCheck]
	path       *weighing.Path    // see [Monitor.annealForCheck]
	solver     *contexts.Solver  // of a conditional model
	ranking    *contexts.Ranking
	loss       *engine.FixedLoss // of a field
	// encoded keeps source.Encoded() for the generalisation gap: the noise of its rows takes longer to draw than their energies to compute.
	source, encoded *model.Model
	warned          bool     // a warning about overfitting was given
	baseline        *float64 // see addBaseline; nil until it is measured
	mixtureGap      *float64 // likewise, see addPhase
}

// Close releases the compiled programs.
func (m *Monitor) Close() {
	if m.sampler != nil {
		m.sampler.Close()
	}
	if m.path != nil {
		m.path.Close()
	}
	if m.solver != nil {
		m.solver.Close()
	}
	if m.draws != nil {
		m.draws.programs.Close()
	}
	if m.loss != nil {
		m.loss.Close()
	}
}

// Measure computes the metrics of held-out rows that are due at the learner's step.
func (m *Monitor) Measure(ctx context.Context, of *model.Model, b *backend.Backend, l engine.Learner) (out runlog.Judgement, err error) {
	due := progress.DueAt(of.Config, l.Step(), of.Steps)
	if model.IsValidatedByLoss(of) {
		if due.Likelihood {
			out.Values, err = m.measureLoss(ctx, New(of), b, l)
		}
		return out, err
	}
	if due.Likelihood {
		if out.Values, err = m.likelihood(ctx, New(of).onValidationRows(), b, l); err != nil {
			err = fmt.Errorf("no likelihood of them: %w", err)
		}
		for i, v := range out.Values {
			if v.Key == logZKey { // The recipes give that of the states.
				out.Values[i].Number += model.LogZOffset(of)
			}
		}
		out.Values = addConvergence(of.Config, out.Values)
	}
	if due.Gap {
		if m.source != of {
			m.source, m.encoded = of, of.Encoded()
		}
		m.generalisation(New(m.encoded), of.Data.N(), l, &out)
	}
	return out, err
}

// addConvergence adds [CheckConvergedKey] to the values of a check. It is as short as the ladders of a context, and is judged like these.
func addConvergence(c *experiment.Config, values []runlog.Value) []runlog.Value {
	rec := runlog.Record{Values: values}
	if !HasNLL(rec) || !c.Recipe().IsPlain {
		return values
	}
	converged := 1.0
	if restarts, byLadder := rec.Number(logZRestartsKey); byLadder && !mixing.Context.HasRestarts(uint64(restarts), c.MeasuringChains()) {
		converged = 0
	}
	return append(values, runlog.Value{Key: CheckConvergedKey, Number: converged})
}

// Keys of the likelihood of held-out rows in the records of a training, as their mean −log p in nats. Likelihoods that [Evaluation.Quoted]
// would not return have a different key, so that curves, headlines and early stopping ignore them.
const (
	NLLKey        = "test_nll"
	NLLInDoubtKey = "test_nll_in_doubt"
	// GainKey is the key for how much better a network explains held-out rows than the mixture alone, in nats per row, with its standard error.
	GainKey       = "gain"
	GainStdErrKey = "gain_std_err"
)

// CheckConvergedKey is 0 in the check of a plain energy whose ladders had too few restarts to find all of its mass, and else 1. The checks
// of other models and of earlier versions lack it.
const CheckConvergedKey = "check_converged"

// Keys of log Z in the records of a training.
const (
	logZKey         = "log_z"
	logZStdErrKey   = "log_z_std_err"
	logZRestartsKey = "log_z_restarts" // with few restarts, modes may be missing, and the likelihood is too good
)

// likelihood returns the likelihood of the test rows of an encoded model, with its log Z. A model without a density has neither.
func (m *Monitor) likelihood(ctx context.Context, e Evaluator, b *backend.Backend, l engine.Learner) ([]runlog.Value, error) {
	if e.Test.N() == 0 || e.recipe().whyNoLikelihood() != "" {
		return nil, nil
	}
	if err := e.checkBox(); err != nil {
		return nil, err
	}
	if model.HasStudentBase(e.Model) && model.WhyNoBlend(e.Model) == "" { // The key is not asked, since it changes no weight.
		if values, err := m.checkBlend(ctx, e, b, l); values != nil || err != nil {
			return values, err
		}
	}
	w, err := model.SnapshotOf(l)
	if err != nil {
		return nil, err
	}
	values, err := e.recipe().monitor(ctx, m, b, w, l)
	values = m.addPhase(e, l.Step(), m.addBaseline(e, l, values))
	if err != nil || !e.Config.Train.KeepLatest || e.Test.N() < 2 {
		return values, err
	}
	gaps, err := m.gaps(e, l)
	return append(values, gaps...), err
}

// nllValues returns an NLL of scaled rows for a record, in the units of the data.
func (e Evaluator) nllValues(nll float64, isInDoubt bool) []runlog.Value {
	if isInDoubt {
		return []runlog.Value{{Key: NLLInDoubtKey, Number: *e.inDataUnits(nll)}}
	}
	out := []runlog.Value{{Key: NLLKey, Number: *e.inDataUnits(nll)}}
	if model.LogZOffset(e.Model) != 0 {
		out = append(out, runlog.Value{Key: ScaledNLLKey, Number: nll})
	}
	return out
}

// directOrByLadder measures log Z by quadrature or by enumeration if that is quick, and otherwise with new chains on the training's ladder.
func (m *Monitor) directOrByLadder(ctx context.Context, e Evaluator, b *backend.Backend, w model.Snapshot, l engine.Learner) ([]runlog.Value, error) {
	// This is below the error of a check by a ladder. The default tolerance needs millions of points for a kink or a wall.
	const checkTolerance = 0.005
	const checkPoints = 1 << 20 // A ladder is faster than a finer grid.
	ev := &Evaluation{}
	if e.Config.Recipe().IsPlain {
		ev.grid = diagnostics.Quadrature{Tolerance: checkTolerance, MaxPoints: checkPoints}
	}
	switch err := e.recipe().directLikelihood(ctx, b, w, ev, l, maxMonitoredStates); {
	case errors.Is(err, diagnostics.ErrNotIntegrable): // this can happen temporarily for a network without a base
		return nil, nil
	case err != nil && !isGridError(err):
		return nil, err
	case ev.NLL != nil:
		return append(e.nllValues(ev.stateNLL, ev.isInDoubt()), runlog.Value{Key: logZKey, Number: *StateLogZ(ev)}), nil
	}
	round, err := m.measureLadder(ctx, e, b, w)
	if err != nil {
		return nil, err
	}
	logZ, err := m.addFarMass(ctx, e, b, w, round.LogZ.Bridge)
	if err != nil {
		return nil, err
	}
	nll, _, err := e.nllWith(logZ, l)
	if err != nil {
		return nil, err
	}
	ev.NLLDoubt = round.LogZDoubt()
	out := append(e.nllValues(nll, ev.isInDoubt()), runlog.Value{Key: logZKey, Number: logZ}, runlog.Value{Key: logZRestartsKey, Number: float64(round.Restarts)})
	if stdErr := round.LogZ.BridgeErr; !math.IsNaN(stdErr) {
		out = append(out, runlog.Value{Key: logZStdErrKey, Number: stdErr})
	}
	return out, nil
}

// measureLadder adapts new chains to the weights, and returns a round with a log Z. It reuses the sampler of earlier calls.
func (m *Monitor) measureLadder(ctx context.Context, e Evaluator, b *backend.Backend, w model.Snapshot) (*tempering.Round, error) {
	cfg, err := e.Sampler().LogZConfig(w, rng.Uint64(e.Config.Seed, rng.Evaluate, 0, 3, 0))
	if err != nil {
		return nil, err
	}
	if c := e.Config; c.Evaluate.CheckScans > 0 && c.Train.ChainSteps > 0 { // The programs of the training serve.
		cfg.Spec.Sampler.Steps = c.Train.ChainSteps
	}
	if m.sampler == nil {
		if m.sampler, err = engine.NewSampler(b, cfg); err != nil {
			return nil, err
		}
	}
	m.sampler.AtStep(w.Step)
	if err := m.sampler.StartFrom(w.Theta, cfg.Start); err != nil {
		return nil, err
	}
	adapting, scans, stop := e.checkLengths(e.Config.MeasuringChains())
	if e.endsPhase(w.Step) {
		scans *= longerAtEndOfPhase
	}
	if _, err := m.sampler.Round(ctx, engine.RoundOptions{Scans: adapting, Adapt: true}); err != nil {
		return nil, err
	}
	round, err := m.sampler.Round(ctx, engine.RoundOptions{Scans: scans, Each: func(at engine.Standing) error {
		return sampling.EndByRules(ctx, stop, at, &sampling.Tempering{})
	}})
	if err := cmp.Or(err, ctx.Err()); err != nil {
		return nil, err
	}
	if round.LogZ == nil {
		return nil, fmt.Errorf("the ladder gave no log Z: %s", round.LogZFault)
	}
	return round, nil
}

// checkLengths returns the scans in which so many ladders adapt during the training, the largest number that they measure, and the rules
// that end these earlier.
func (e Evaluator) checkLengths(ladders int) (adapting, measured int, stop sampling.Until) {
	settings := e.Config.Evaluate
	if n := settings.CheckScans; n > 0 {
		return n, n, sampling.Until{}
	}
	measured = max(1, settings.Measure)
	measured, stop = untilReliable(measured, e.Lengths().Longest()*measured, ladders)
	return settings.Scans, measured, stop
}

// beyondRounding returns a network's gain over its mixture in nats, or 0 for that of a constant network. Its standard error is 0, so that
// early stopping would take a rounding error for a certain gain.
func beyondRounding(gain, stdErr float64) float64 {
	const rounding = 1e-5
	if math.Abs(gain) < rounding && stdErr < rounding {
		return 0
	}
	return gain
}

// maxMonitoredStates is the largest number of states that are enumerated during the training; with more, a ladder is faster.
const maxMonitoredStates = 1 << 16

// generalisation records how much less likely test rows are than training rows, and warns of overfitting. It evaluates the energies of 2000
// rows, and does not change the results of the training. e may have a selection of the training rows; rows is the number of all.
func (m *Monitor) generalisation(e Evaluator, rows int, l engine.Learner, out *runlog.Judgement) {
	if e.Test.N() < 2 || e.recipe().whyNoLikelihood() != "" {
		return
	}
	test, err := e.rowEnergies(l, e.Test, 1000)
	if err != nil {
		return // the end of the training reports it
	}
	g, _, err := e.generalise(l, test)
	if err != nil {
		return
	}
	out.Values = append(out.Values, runlog.Value{Key: "generalisation_gap", Number: g.gap})
	// Validation discards weights that overfit, and the evaluation judges those that it keeps.
	if !g.overfitted(e.Data.Dim) || m.warned || e.recipe().expectsGap() || e.Config.Train.Patience > 0 {
		return
	}
	m.warned = true
	out.Notes = append(out.Notes, advice.Warnf("overfitted", "overfitting: held-out rows are %.2f ± %.2f nats less likely than training rows",
		g.gap, g.stdErr).With("; use ", advice.Say("more rows than %d, fewer steps", rows), regularising(e.Config)).String())
}

// CheckPatience returns an error if train.patience waits for a likelihood that cannot be computed.
func (e Evaluator) CheckPatience() error {
	n := e.Config.Train.Patience
	switch {
	case n == 0 || e.Missing != nil: // reported elsewhere
		return nil
	case e.validationRows().N() == 0:
		return fmt.Errorf("train.patience: %d, but no rows are held out for validation, use data.test_fraction or data.validation_fraction above 0", n)
	case !model.IsValidatedByLoss(e.Model) && e.recipe().whyNoLikelihood() != "":
		return fmt.Errorf("train.patience: %d, but what loss.kind: %s teaches has no likelihood, want 0", n, e.Config.Loss.Kind)
	}
	return nil
}

// onValidationRows returns the evaluator of the encoded model whose test rows are the validation rows.
func (e Evaluator) onValidationRows() Evaluator {
	out := *e.Model
	out.Test = e.validationRows()
	return New(out.Encoded())
}

// validationRows returns the rows that early stopping uses: those of data.validation_fraction, or else the test rows.
func (e Evaluator) validationRows() *datasets.Dataset {
	return cmp.Or(e.Data.Validation, e.Test)
}

// ScaledNLLKey is the key of the held-out NLL of scaled rows. A record only has it where that differs from [NLLKey]: earlier versions gave
// this number under that key, so early stopping compares it, and a resumed training decides as it would have.
const ScaledNLLKey = "test_nll_scaled"
