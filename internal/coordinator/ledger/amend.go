package ledger

import (
	"bytes"
	"fmt"
	"slices"
)

// jobPart names the part of a cut with its evaluation.
const jobPart = "job"

// amend succeeds with any version and in any phase if the experiment has the text already: then the entry is a repetition.
func (c change) amend(cmd ExpAmend) error {
	if bytes.Equal(cmd.Spec, c.Spec) {
		return nil
	}
	if !slices.Equal(Files(cmd.Spec), Files(c.Spec)) || !slices.Equal(dataFiles(cmd.Spec), dataFiles(c.Spec)) {
		return fmt.Errorf("%w: other files than those of experiment %q", ErrInvalid, c.Name)
	}
	if n := len(c.Cuts); n > 0 && cmd.Steps < c.Cuts[n-1].Step {
		return fmt.Errorf("%w: %d steps, and experiment %q is at step %d: want at least that", ErrInvalid, cmd.Steps, c.Name, c.Cuts[n-1].Step)
	}
	if cmd.Generation == 0 {
		if err := c.requeue(cmd.Version); err != nil {
			return err
		}
	} else if cmd.Generation != c.Generation || c.Phase.Final() {
		return fmt.Errorf("%w: settings of generation %d, and experiment %q is %s in generation %d", ErrStale, cmd.Generation, c.Name, c.Phase, c.Generation)
	}
	c.Spec = cmd.Spec
	c.Steps = cmd.Steps
	c.CutEvery = cmd.CutEvery
	c.record("changed", "%s", cmd.Changes)
	return nil
}

// requeue queues an experiment on which nobody works, without the evaluation of its last cut, which its revision keeps. With an error it
// changes nothing.
func (c change) requeue(version uint64) error {
	if err := c.seen(version); err != nil {
		return err
	}
	isPaused := c.Phase == Paused && c.Desired == Pause
	isCancelled := c.Phase == Cancelled && c.state.Revises()
	if !isPaused && !isCancelled && c.Phase != Completed && c.Phase != Failed {
		return fmt.Errorf("%w: experiment %q is %s and is to %s, want it paused, completed or failed", ErrConflict, c.Name, c.Phase, c.Desired)
	}
	if len(c.Replicas) > 0 { // They have built the earlier text.
		return fmt.Errorf("%w: replicas have not left experiment %q yet", ErrConflict, c.Name)
	}
	revisions, err := c.revise()
	if err != nil {
		return err
	}
	next := *c.experiment
	next.Revisions = revisions
	next.Desired = Run
	next.Phase = Queued
	next.Message = ""
	next.Cuts = slices.Clone(c.Cuts)
	for i, cut := range next.Cuts {
		if parts := slices.DeleteFunc(slices.Clone(cut.Parts), func(p Part) bool { return p.Name == jobPart }); len(parts) > 0 {
			next.Cuts[i].Parts = parts
		}
	}
	next.bytes = next.weigh()
	if err := c.state.fits(c.experiment, c.use(), next.use()); err != nil {
		return err
	}
	*c.experiment = next
	return nil
}
