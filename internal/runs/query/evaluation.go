package query

import (
	"context"
	"errors"
	"fmt"
	"io/fs"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Evaluation returns the run's stored evaluation if it was measured on the model's weights. Otherwise the error has the code
// [NoEvaluation] or [Outdated], or is that of a damaged file.
func (m *Model) Evaluation() (*evaluate.Evaluation, error) {
	if m.run == nil {
		return nil, invalid(NoEvaluation, "", "%s was not trained on rows, and has no evaluation: want a run", m.name)
	}
	return m.evaluation, m.evaluationErr
}

func (m *Model) readEvaluation() {
	m.evaluation, m.evaluationErr = storedEvaluation(m.run.Dir, runs.StoredWeights{Step: m.run.Trainer.Step(), File: m.opened.Params})
	if m.evaluation != nil {
		m.blend = m.evaluation.Blend
	}
	m.dropOtherEvaluation()
}

// StoredEvaluation is [Model.Evaluation] for a run that is not open. It reads no checkpoint.
func StoredEvaluation(dir string) (*evaluate.Evaluation, error) {
	if _, err := runs.RunCuts(dir); err != nil {
		return nil, err
	}
	info, err := runlog.ReadRunInfo(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) { // there is none before the first checkpoint
		return nil, err
	}
	return storedEvaluation(dir, runs.StoredWeights{Step: info.Steps})
}

func storedEvaluation(dir string, w runs.StoredWeights) (*evaluate.Evaluation, error) {
	ev, err := runs.ReadStoredEvaluation(dir, w)
	outdated, isOutdated := errors.AsType[*runs.OutdatedError](err)
	switch {
	case err == nil:
		return ev, nil
	case w.File != "" && isOutdated:
		return nil, failed(Outdated, "", "%s: leave out %s", outdated.Reason, Option("params"))
	case isOutdated:
		return nil, failed(Outdated, "", "%s: finish the training, or use %s", outdated.Reason, SaveEvaluation)
	case errors.Is(err, fs.ErrNotExist):
		return nil, failed(NoEvaluation, "", "the run has no evaluation: finish the training, or use %s", SaveEvaluation)
	}
	return nil, fmt.Errorf("%w; %s writes it again", err, SaveEvaluation.Flag())
}

// PoorFit returns why the evaluation of the model's weights calls its fit poor; "" if it does not, or if there is none.
func (m *Model) PoorFit() string {
	if m.evaluation == nil || !m.evaluation.PoorFit {
		return ""
	}
	return m.evaluation.Fit
}

// EvaluateRequest has the settings of [Model.Evaluate].
type EvaluateRequest struct {
	Set             []string // see [Model.With]
	AlongPastModels bool     // use earlier models of the training as the ladder
	// Save stores the result in the run's folder with a new report, as the end of a training does. Log-probabilities then use its log Z.
	Save bool
}

// Evaluate measures a run on its held-out rows. If ctx ends after something was measured, it returns both the metrics so far and an error,
// unless they were to be saved.
func (m *Model) Evaluate(ctx context.Context, r EvaluateRequest) (ev *evaluate.Evaluation, err error) {
	if r.AlongPastModels && m.Context() != nil {
		return nil, invalid(IsConditional, "", "%s is a conditional model, whose contexts each have a ladder of temperatures: leave out %s", m.name, Option("path"))
	}
	withRows := *m
	if m.opened.WithoutRows {
		if withRows.run, err = m.reopenWithRows(ctx); err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, withRows.run.Close()) }()
	}
	if model.SwitchesBlend(m.run.Parts) { // A run that is opened again has its own key.
		r.Set = append([]string{fmt.Sprintf("%s=%t", model.BlendKey, m.isBlend())}, r.Set...)
	}
	changed, others, err := withRows.WithBlend(ctx, r.Set)
	if err != nil {
		return nil, err
	}
	if changed, err = changed.With(others); err != nil {
		return nil, err
	}
	switch {
	case r.Save:
		if err := m.checkSave(r, changed); err != nil {
			return nil, err
		}
		if ev, err = changed.run.Finish(ctx); err != nil {
			return nil, err
		}
		m.readEvaluation()
		return ev, nil
	case r.AlongPastModels:
		return changed.run.EvaluateAlong(ctx)
	}
	return changed.run.Evaluate(ctx)
}

// reopenWithRows opens the run once more, with its data. The caller closes it.
func (m *Model) reopenWithRows(ctx context.Context) (*runs.Run, error) {
	options := m.opened
	options.WithoutRows = false
	run, err := runs.OpenRun(ctx, m.run.Dir, options)
	if err != nil {
		return nil, err
	}
	if now, was := run.Trainer.Step(), m.run.Trainer.Step(); now != was {
		return nil, errors.Join(failed(Outdated, "", "%s was opened at step %d, and is at step %d now: open it again", m.name, was, now), run.Close())
	}
	return run, nil
}

// checkSave refuses to store an evaluation that is not about the run's own model. changed has the settings of the request.
func (m *Model) checkSave(r EvaluateRequest, changed *Model) error {
	box, walled := m.run.Parts.Config.Sampler.Bounds()
	otherBox, otherWalled := changed.run.Parts.Config.Sampler.Bounds()
	switch {
	case m.opened.Params != "":
		return invalid(InvalidOption, "save", "stores the evaluation of the run's own weights: leave out %s", Option("params"))
	case r.AlongPastModels:
		return invalid(InvalidOption, "save", "stores the evaluation along the run's own ladder: leave out %s", Option("path"))
	case model.SwitchesBlend(changed.run.Parts):
		return invalid(InvalidOption, "save", "another model.blend gives another density than the run's: resume the run with that key, which trains nothing")
	case box != otherBox || walled != otherWalled:
		return invalid(InvalidOption, "save", "another sampler.box gives another density than the run's: leave it out")
	}
	return nil
}
