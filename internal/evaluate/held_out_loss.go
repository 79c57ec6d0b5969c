package evaluate

import (
	"context"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file validates the models of [model.IsValidatedByLoss].

// LossKey is the key of the loss of held-out rows in the records of such a training, which have no likelihood.
const LossKey = "test_loss"

// IsCheck reports whether a record of a training has a held-out NLL or loss.
func IsCheck(rec runlog.Record) bool {
	_, hasLoss := rec.Number(LossKey)
	return hasLoss || HasNLL(rec)
}

// measureLoss returns that loss for the learner's weights as the values of a record; none without held-out rows.
func (m *Monitor) measureLoss(ctx context.Context, e Evaluator, b *backend.Backend, l engine.Learner) (_ []runlog.Value, err error) {
	rows := e.validationRows()
	if rows.N() == 0 {
		return nil, nil
	}
	if m.loss == nil {
		if m.loss, err = model.NewHeldOutLoss(e.Model, b, rows); err != nil {
			return nil, err
		}
	}
	theta, err := l.Theta()
	if err != nil {
		return nil, err
	}
	loss, err := m.loss.Measure(ctx, theta)
	if err != nil {
		return nil, err
	}
	return []runlog.Value{{Key: LossKey, Number: loss}}, nil
}

// A lossTrend says what the held-out loss did in the second half of a training.
type lossTrend int

const (
	trendUnknown lossTrend = iota
	trendFalling
	trendLevel // or rising
)

// findLossTrend compares the last check of a training with the latest one of its first half.
func findLossTrend(records []runlog.Record) lossTrend {
	const worthwhileShare = 0.01 // of the loss, most of which no field can remove
	lastStep, last, lowest := -1, 0.0, math.Inf(1)
	for i := len(records) - 1; i >= 0; i-- {
		loss, isCheck := records[i].Number(LossKey)
		switch {
		case !isCheck:
			continue
		case lastStep < 0:
			lastStep, last = records[i].Step, loss
		case 2*records[i].Step <= lastStep:
			if margin := worthwhileShare * math.Abs(loss); last < loss-margin && last < lowest+margin {
				return trendFalling
			}
			return trendLevel
		}
		lowest = min(lowest, loss)
	}
	return trendUnknown
}

// confineSamples returns the remedies for samples that leave the data, with more steps for a field only if its held-out loss still falls.
func (e Evaluator) confineSamples(ev *Evaluation) remedies {
	r := confining(e.Config)
	instead := e.insteadOfMoreSteps(ev)
	if instead == nil || !e.Config.Sampler.IsFlow() {
		return r
	}
	return append(r[1:], instead...) // The first remedy of a flow is more steps.
}

// insteadOfMoreSteps returns the remedies for poor samples of a field whose held-out loss is not known to fall; else nil.
func (e Evaluator) insteadOfMoreSteps(ev *Evaluation) (r remedies) {
	const checks = 12
	if !model.IsValidatedByLoss(e.Model) || ev.lossTrend == trendFalling && (ev.Kept == nil || *ev.Kept == ev.Step) {
		return nil
	}
	l := e.Config.Loss
	r.when(l.Teaches() == losses.Descent && l.Coupling.Kind == "independent", advice.Set("loss.coupling", "exact_ot").Explain("whose paths seldom cross"))
	if ev.lossTrend == trendUnknown {
		return append(r, advice.Set("evaluate.every", max(1, ev.Step/checks)).Explain("which shows whether held-out rows still gain"))
	}
	return append(r, advice.Say("more rows than %d", e.Data.N()), advice.Say("another network, since further steps hardly lowered the loss of held-out rows"))
}
