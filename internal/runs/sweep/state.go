package sweep

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"syscall"

	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file decides the state of a trial, wherever it is trained. Only its folder says that it is finished.

// UnknownError says that the result of a training is not known, though the training has not failed. A later sweep may get it.
type UnknownError struct{ Err error }

func (e UnknownError) Error() string { return e.Err.Error() }
func (e UnknownError) Unwrap() error { return e.Err }

// readState returns the state of the training in a folder. Failed trainings count as interrupted, so that they are tried again.
func readState(dir string) (string, error) {
	info, err := runlog.ReadRunInfo(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist): // there is no cut to continue from
		return Waiting, nil
	case err != nil:
		return "", fmt.Errorf("%w: restore it, or move %s away to train that run again", err, dir)
	case info.Finished.IsZero():
		return Interrupted, nil
	}
	if _, err := runs.ReadStoredEvaluation(dir, runs.StoredWeights{Step: info.Steps}); err != nil {
		return Interrupted, nil
	}
	return Finished, nil
}

// IsTrained reports whether the folder of a job has a training that has ended, with or without an evaluation.
func IsTrained(dir string) bool {
	if info, err := runlog.ReadRunInfo(dir); err != nil || info.Finished.IsZero() {
		return false
	}
	_, err := runs.LoadExperiment(dir)
	return err == nil
}

// updateState gives a trial the state of its folder. One that was stopped early stays so, unless it has been finished since.
func (p *Plan) updateState(t *Trial) error {
	state, err := readState(p.Folder(t))
	if t.State != Stopped || state == Finished {
		t.State, t.Why = state, ""
	}
	return err
}

// judgeEnd returns the state of a trial after [Options.Train] has returned an error or nil. ctx is the one that it got.
func judgeEnd(ctx context.Context, dir string, err error) (state, why string) {
	if err == nil {
		if state, err = readState(dir); state == Finished {
			return Finished, ""
		} else if err == nil {
			err = fmt.Errorf("%s has no ended training with an evaluation", dir)
		}
		return Unknown, err.Error()
	}
	behind, late := errors.AsType[runs.Stop](context.Cause(ctx))
	switch {
	case late && errors.Is(err, runs.ErrInterrupted):
		return Stopped, behind.Why
	case !late && ctx.Err() != nil:
		return Interrupted, ""
	case errors.As(err, new(UnknownError)):
		return Unknown, err.Error()
	}
	return Failed, err.Error()
}

// classifyError makes an [UnknownError] of an error of [runs.Train] that says nothing about the settings: the machine has failed, another
// process has the folder, or the run was not continued.
func classifyError(err error, dir string) error {
	if err == nil || errors.Is(err, runs.ErrInterrupted) {
		return err
	}
	info, unread := runlog.ReadRunInfo(dir)
	if errors.As(err, new(syscall.Errno)) || errors.Is(err, files.ErrHeld) || errors.Is(err, runs.ErrRunExists) || unread == nil && info.Ended != runlog.Failed {
		return UnknownError{err}
	}
	return err
}

// refuseUnknown returns an [UnknownError] if the result of some trial is unknown: it may be the best.
func (p *Plan) refuseUnknown() error {
	unknown := slices.DeleteFunc(slices.Clone(p.Trials), func(t *Trial) bool { return t.State != Unknown })
	if len(unknown) == 0 {
		return nil
	}
	return UnknownError{fmt.Errorf("sweep: nothing is ranked, since the results of %d of %d runs are unknown, as of %02d: %s; continue with the same command",
		len(unknown), len(p.Trials), unknown[0].Number, unknown[0].Why)}
}
