package runs

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file reads and writes the evaluation in a run's folder. It is the one place that decides whether that evaluation, with its
// log Z, verdicts and warnings, was measured on the weights that the caller has.
//
//	ev, err := runs.ReadStoredEvaluation(dir, runs.StoredWeights{Step: learner.Step()})
//	if outdated, is := errors.AsType[*runs.OutdatedError](err); is {
//		fmt.Println(outdated.Reason)
//	}
//
// An evaluation names the step of its checkpoint. Whatever changes the model without changing that step calls [withdrawEvaluation].

const (
	// EvaluationFile is the evaluation in a run's folder.
	EvaluationFile = "evaluation.json"
	// ParamsFile has the weights that it was measured on, with the constants of their model.
	ParamsFile = runlog.ParamsFile
	// CheckpointFile has the state of an evaluation that is under way.
	CheckpointFile = "evaluation.checkpoint"
	// OutdatedFile marks that evaluation as one of another model, and has the reason as a line of text.
	OutdatedFile = "evaluation.outdated"
)

// StoredWeights says which weights of a run the caller has.
type StoredWeights struct {
	Step int    // of the checkpoint
	File string // whose weights replace those of the checkpoint; "" for none
}

// OutdatedError says that the evaluation in a folder is about other weights.
type OutdatedError struct {
	Dir    string
	Reason string // a clause, such as "the evaluation is of step 100, and the weights are of step 603"
}

func (e *OutdatedError) Error() string { return e.Dir + ": " + e.Reason }

// ReadStoredEvaluation returns the evaluation of a run if it was measured on these weights. The error is an [*OutdatedError] if it was not, and
// [fs.ErrNotExist] if the run has none.
func ReadStoredEvaluation(dir string, w StoredWeights) (*evaluate.Evaluation, error) {
	ev, err := storedRead(dir)
	if err != nil {
		return nil, err
	}
	outdated := func(format string, args ...any) (*evaluate.Evaluation, error) {
		return nil, &OutdatedError{Dir: dir, Reason: fmt.Sprintf(format, args...)}
	}
	if w.File != "" {
		return outdated("the evaluation is of the run's own weights, not of those in %s", w.File)
	}
	// The end of a training writes the evaluation, so one that names no step is about the weights of a finished run.
	if ev.Step != w.Step && (ev.Step != 0 || !finished(dir)) {
		return outdated("the evaluation is of step %d, and the weights are of step %d", ev.Step, w.Step)
	}
	if reason, err := files.ReadText(filepath.Join(dir, OutdatedFile)); err == nil {
		return outdated("the evaluation is of another model: %s", strings.TrimSpace(string(reason)))
	} else if !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	// Only a finished run uses the weights that early stopping has kept. One that was resumed uses those of its checkpoint again.
	if ev.Kept != nil && *ev.Kept != ev.Step && !finished(dir) {
		return outdated("the evaluation is of step %d, which early stopping had kept, and the weights are of step %d", *ev.Kept, w.Step)
	}
	return ev, nil
}

func finished(dir string) bool {
	info, err := runlog.ReadRunInfo(dir)
	return err == nil && !info.Finished.IsZero()
}

// read returns the evaluation in a folder, whichever weights it is about.
func storedRead(dir string) (*evaluate.Evaluation, error) {
	path := filepath.Join(dir, EvaluationFile)
	text, err := files.ReadText(path)
	if err != nil {
		return nil, fmt.Errorf("run %s: %w", dir, err)
	}
	ev := &evaluate.Evaluation{}
	if err := json.Unmarshal(text, ev); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	if ev.NLLDataUnits == nil && (ev.NLL != nil || ev.Evidence != nil || ev.Blend != nil) && ev.LogZOffset == 0 {
		findUnits(dir, ev)
	}
	evaluate.RestoreUnits(ev)
	evaluate.AddGain(ev)
	return ev, nil
}

// StoreEvaluation stores an evaluation that was measured on these weights.
func StoreEvaluation(dir string, ev *evaluate.Evaluation, w StoredWeights) error {
	text, err := ev.JSON()
	if err != nil {
		return err
	}
	// The mark is set before the evaluation is written and removed after it, so that a crash never leaves a wrong one in use.
	if w.File != "" {
		if err := mark(dir, "it was measured on the weights in "+w.File); err != nil {
			return err
		}
	}
	if err := files.WriteAtomic(filepath.Join(dir, EvaluationFile), text, 0o666); err != nil || w.File != "" {
		return err
	}
	if err := os.Remove(filepath.Join(dir, OutdatedFile)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// withdrawEvaluation marks the evaluation of a run, if it has one, as outdated until the next [StoreEvaluation]. reason is a clause that says what changed.
func withdrawEvaluation(dir, reason string) error {
	if _, err := os.Stat(filepath.Join(dir, EvaluationFile)); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return mark(dir, reason)
}

// RewindEvaluation withdraws an evaluation of a later step than the one from which a training continues, since it may reach that step with other
// weights.
func RewindEvaluation(dir string, step int) error {
	if ev, err := storedRead(dir); err != nil || ev.Step <= step {
		return nil // one that cannot be read is not used either
	}
	return mark(dir, fmt.Sprintf("the training was repeated from step %d", step))
}

func mark(dir, reason string) error {
	return files.WriteAtomic(filepath.Join(dir, OutdatedFile), []byte(reason+"\n"), 0o666)
}
