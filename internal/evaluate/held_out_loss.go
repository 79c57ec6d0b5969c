package evaluate

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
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
