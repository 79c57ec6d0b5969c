package runs

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/replica/launch"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Stop is the cause of a cancelled context if the caller decided that the training is not worth continuing. The run records the reason and
// can still be resumed.
type Stop struct{ Why string }

func (s Stop) Error() string { return s.Why }

// apart runs a function that cannot be interrupted, but only waits for it until ctx ends. A later result is dropped.
func apart[T any](ctx context.Context, do func() (T, error)) (T, error) {
	type result struct {
		value T
		err   error
	}
	done := make(chan result, 1)
	go func() {
		defer func() { // The caller cannot recover a panic of this goroutine, such as one in its own network.
			if r := recover(); r != nil {
				text, _, _ := strings.Cut(fmt.Sprint(r), "\n")
				done <- result{err: fmt.Errorf("panic while the model was built: %s", text)}
			}
		}()
		value, err := do()
		done <- result{value, err}
	}()
	select {
	case r := <-done:
		return r.value, r.err
	case <-ctx.Done():
		var none T
		return none, ctx.Err()
	}
}

// interrupted saves the run after its context was cancelled.
func (r *run) interrupted(ctx context.Context) error {
	if ctx.Err() == nil {
		return nil
	}
	if err := r.cut(); err != nil {
		return err
	}
	return r.saved()
}

// saved tells the user that the interrupted run is saved, and where.
func (r *run) saved() error {
	return advice.Fail(fmt.Errorf("%w at step %s, saved in %s", ErrInterrupted, progress.FormatSteps(r.lastCut, r.parts.Steps), r.folder.dir), ": continue with the same command and ", resuming)
}

// keepEnd records why a run ended early, and at which step.
func (r *run) keepEnd(ctx context.Context, err error) error {
	if err == nil || r.loop == nil || r.lastCut < 0 || errors.Is(err, files.ErrHeld) { // then the folder is another process's
		return nil
	}
	r.info.Ended, r.info.Why = endOf(ctx, err)
	r.info.Reached = max(r.trainer.Step(), r.info.Steps)
	return runlog.WriteRunInfo(r.folder.dir, r.info)
}

// endOf converts the error of a training to how it ended, and why.
func endOf(ctx context.Context, err error) (ended, why string) {
	if !errors.Is(err, ErrInterrupted) {
		return runlog.Failed, err.Error()
	}
	if stop, is := errors.AsType[Stop](context.Cause(ctx)); is {
		return runlog.Stopped, stop.Why
	}
	if why := context.Cause(ctx); errors.Is(why, launch.ErrMissing) || errors.Is(why, launch.ErrFailed) {
		return runlog.Failed, why.Error()
	}
	return runlog.Interrupted, err.Error()
}

// running is the state of a run in training. Package runlog has the other states.
const running = "running"

// stateOf returns the state of the run in a folder: running, or how and why it ended.
func stateOf(dir string, info runlog.RunInfo) (state, why string) {
	switch {
	case info.Ended != "":
		return info.Ended, info.Why
	case !info.Finished.IsZero(): // from a version that did not record reasons
		return runlog.Finished, ""
	}
	if s, err := os.Stat(filepath.Join(dir, runlog.MetricsFile)); err == nil && time.Since(s.ModTime()) < silence {
		return running, ""
	}
	return runlog.Interrupted, fmt.Sprintf("killed, or its machine stopped: `coordinator train` with --resume continues from step %d", info.Steps)
}
