package cli

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/replica/launch"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// defaultMargin is the default of --save-before for all but short jobs.
const defaultMargin = 2 * time.Minute

// margin returns how long before the end of its total time the run is saved.
func (t *task) margin(total time.Duration) time.Duration {
	return cmp.Or(t.saveBefore, min(defaultMargin, total/4))
}

// saved returns what run.json says now; nothing for a new run. The training reports a damaged file.
func (t *task) saved() runlog.RunInfo {
	info, _ := runlog.ReadRunInfo(t.opts.Out)
	return info
}

// savedScans returns the work in the checkpoint of the evaluation.
func (t *task) savedScans() int {
	return sampling.SavedScans(filepath.Join(t.opts.Out, runs.CheckpointFile))
}

// hasProgressed reports whether this attempt has saved work that the next one need not repeat.
func (t *task) hasProgressed() bool {
	return t.saved().Steps > t.firstStep || t.savedScans() > t.firstScans
}

// savedWork says how far the saved run is.
func (t *task) savedWork() string {
	now := t.saved()
	text := "step " + progress.FormatSteps(now.Steps, now.StepsWanted)
	if scans := t.savedScans(); scans > 0 {
		text += fmt.Sprintf(", with %d scans of the evaluation,", scans)
	}
	return text
}

// endEarly returns the error of a run that was ended for a reason from outside, and requeues the job if it should continue.
func (t *task) endEarly(why error) error {
	state := "nothing was written"
	if t.saved().StepsWanted > 0 {
		state = fmt.Sprintf("%s is saved in %s, and the same command continues", t.savedWork(), t.opts.Out)
	}
	ended := fmt.Errorf("%w: %s", runs.ErrInterrupted, state)
	lost := t.leader != nil && t.leader.LostTask()
	if errors.Is(why, launch.ErrMissing) || errors.Is(why, launch.ErrFailed) {
		ended, lost = fmt.Errorf("%w; %s", why, state), true
	}
	return t.requeueAfter(ended, errors.Is(why, launch.ErrWarned) || lost && !t.place.Restarts)
}

// requeueAfter requeues the job if it should continue and this attempt has saved work, and adds the outcome to the error with which it
// ends. For ownChoice see [launch.Place.ShouldRequeue].
func (t *task) requeueAfter(ended error, ownChoice bool) error {
	if t.place.Job == "" {
		return ended
	}
	if should, whyNot := t.place.ShouldRequeue(ownChoice); !should && !t.requeued.Load() {
		return fmt.Errorf("%w; job %s is not requeued, since %s", ended, t.place.Job, whyNot)
	}
	if !t.hasProgressed() {
		advice := ""
		if errors.Is(ended, runs.ErrInterrupted) {
			advice = ": give it more time"
		}
		return fmt.Errorf("%w; job %s is not requeued, since it saved no step and might never%s", ended, t.place.Job, advice)
	}
	if err := t.requeue(); err != nil {
		return fmt.Errorf("%w; job %s is not requeued, submit it again: %w", ended, t.place.Job, err)
	}
	return fmt.Errorf("%w; job %s is requeued", ended, t.place.Job)
}

// requeueBeforeKill requeues the job without waiting for the last checkpoint if the launcher ends all tasks because one is lost: mpirun
// kills them about a second after its SIGTERM. why is the cause of the run's end.
func (t *task) requeueBeforeKill(why error) {
	terminated := !errors.Is(why, launch.ErrWarned) && !errors.Is(why, launch.ErrMissing) && !errors.Is(why, launch.ErrFailed)
	if !terminated || !t.leader.LostTask() || !t.hasProgressed() {
		return
	}
	if should, _ := t.place.ShouldRequeue(!t.place.Restarts); should {
		_ = t.requeue() // endEarly reports its error
	}
}

func (t *task) requeueNow() error {
	t.requeued.Store(true)
	t.say("%s is saved: requeueing job %s", t.savedWork(), t.place.Job)
	return t.place.Requeue()
}
