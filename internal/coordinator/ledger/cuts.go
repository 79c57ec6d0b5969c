package ledger

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/messages"
)

// cut returns the index of the cut with a step among those of the experiment, and whether it exists.
func (e *Experiment) cut(step uint64) (int, bool) {
	return slices.BinarySearchFunc(e.Cuts, step, func(c Cut, step uint64) int { return cmp.Compare(c.Step, step) })
}

// is reports whether the cut is the one that a command has committed or tried to commit.
func (v *Cut) is(cmd CutCommit) bool {
	return v.Step == cmd.Step && v.Generation == cmd.Generation && v.Manifest == cmd.Manifest &&
		v.Conservation == cmd.Conservation && slices.Equal(v.Parts, cmd.Parts)
}

func (c change) cutCommit(cmd CutCommit) error {
	i, there := c.cut(cmd.Step)
	if there && c.Cuts[i].is(cmd) {
		return nil
	}
	broken := cmd.Conservation.broken()
	if broken != "" && c.Refused != nil && c.Refused.is(cmd) {
		return fmt.Errorf("%w: cut of step %d: %s", ErrInconsistent, cmd.Step, broken)
	}
	if err := c.takes(cmd, there); err != nil {
		return err
	}
	next := Cut{
		Step: cmd.Step, Generation: cmd.Generation, Manifest: cmd.Manifest, Parts: cmd.Parts, Conservation: cmd.Conservation,
		Index: c.state.index, At: c.at,
	}
	if broken != "" {
		err := fmt.Errorf("%w: cut of step %d: %s", ErrInconsistent, cmd.Step, broken)
		if cmd.Replace {
			return err // the cut that should be replaced remains valid
		}
		c.Refused = &next
		c.bytes = c.weigh()
		c.record("refused", "%s", messages.Checkpoint(cmd.Step))
		c.enter(Inconsistent, fmt.Sprintf("cut of step %d: %s", cmd.Step, broken))
		return err
	}
	after := experiment{Experiment: c.Experiment}
	kind := "cut"
	if there {
		kind = "replaced"
		after.Cuts = slices.Clone(c.Cuts)
		after.Cuts[i] = next
	} else {
		after.Cuts = append(slices.Clone(c.Cuts[max(0, len(c.Cuts)-KeptCuts+1):]), next)
	}
	after.Refused = nil // the experiment can continue
	after.bytes = after.weigh()
	if err := c.state.fits(c.experiment, c.use(), after.use()); err != nil {
		return err
	}
	c.Cuts, c.Refused, c.bytes = after.Cuts, after.Refused, after.bytes
	c.record(kind, "%s", messages.Checkpoint(cmd.Step))
	return nil
}

// takes returns an error if the experiment cannot accept a cut now.
func (c change) takes(cmd CutCommit, there bool) error {
	closed := c.Phase == Completed || c.Phase == Cancelled || c.Phase == Failed
	if closed || c.Phase.Final() && !cmd.Replace {
		return fmt.Errorf("%w: experiment %q is %s", ErrConflict, c.Name, c.Phase)
	}
	if cmd.Generation != c.Generation {
		return fmt.Errorf("%w: cut of generation %d, want %d", ErrStale, cmd.Generation, c.Generation)
	}
	if cmd.Replace {
		if len(c.Holders) > 0 {
			return fmt.Errorf("%w: replicas work on experiment %q, want it paused", ErrConflict, c.Name)
		}
		if !there {
			return fmt.Errorf("%w: a cut of step %d to replace", ErrNotFound, cmd.Step)
		}
		return nil
	}
	if len(c.Holders) == 0 {
		return fmt.Errorf("%w: no replica works on experiment %q in generation %d", ErrConflict, c.Name, c.Generation)
	}
	if n := len(c.Cuts); n > 0 && cmd.Step <= c.Cuts[n-1].Step {
		return fmt.Errorf("%w: cut of step %d, want one above %d", ErrConflict, cmd.Step, c.Cuts[n-1].Step)
	}
	return nil
}

// cutReplace succeeds with any version and in any phase if the state already is as requested: then the entry is a repetition.
func (c change) cutReplace(cmd CutReplace) error {
	if c.replaced(cmd) {
		return nil
	}
	if err := c.seen(cmd.Version); err != nil {
		return err
	}
	stopped := c.Phase == Inconsistent || c.Phase == Degraded
	// A leader that read the experiment before the user paused it may be about to start its work.
	if !stopped && (c.Phase != Paused || c.Desired != Pause) {
		return fmt.Errorf("%w: experiment %q is %s and is to %s, want it paused", ErrConflict, c.Name, c.Phase, c.Desired)
	}
	if !stopped && len(c.Holders) > 0 {
		return fmt.Errorf("%w: replicas work on experiment %q", ErrConflict, c.Name)
	}
	next, err := c.backTo(cmd)
	if err != nil {
		return err
	}
	if err := c.state.fits(c.experiment, c.use(), next.use()); err != nil {
		return err
	}
	c.Generation, c.Holders, c.From = c.Generation+1, nil, int64(cmd.Step)
	c.Cuts, c.Refused, c.bytes = next.Cuts, next.Refused, next.bytes
	c.Revisions = rewindRevisions(c.Revisions, cmd.Step)
	kind := "restored"
	if len(cmd.Parts) > 0 {
		kind = "replaced"
	}
	c.record(kind, "%s", messages.Checkpoint(cmd.Step))
	return nil
}

// backTo returns the experiment with this cut as its last one.
func (c change) backTo(cmd CutReplace) (next experiment, err error) {
	next = experiment{Experiment: c.Experiment}
	i, there := c.cut(cmd.Step)
	switch broken := cmd.Conservation.broken(); {
	case len(cmd.Parts) == 0 && !there:
		return next, fmt.Errorf("%w: a cut of step %d", ErrNotFound, cmd.Step)
	case cmd.Step > c.Steps:
		return next, fmt.Errorf("%w: cut of step %d, experiment %q has %d", ErrInvalid, cmd.Step, c.Name, c.Steps)
	case broken != "":
		return next, fmt.Errorf("%w: cut of step %d: %s", ErrInconsistent, cmd.Step, broken)
	}
	if len(cmd.Parts) == 0 {
		next.Cuts = slices.Clone(c.Cuts[:i+1])
	} else {
		next.Cuts = append(slices.Clone(c.Cuts[max(0, i-KeptCuts+1):i]), Cut{
			Step: cmd.Step, Generation: c.Generation + 1, Manifest: cmd.Manifest, Parts: cmd.Parts, Conservation: cmd.Conservation,
			Index: c.state.index, At: c.at,
		})
		next.Refused = nil // the experiment can continue
	}
	next.bytes = next.weigh()
	return next, nil
}

// replaced reports whether the command was applied, its cut is still the last one, and no replica has worked on it since.
func (c change) replaced(cmd CutReplace) bool {
	n := len(c.Cuts)
	if n == 0 || c.From != int64(cmd.Step) || len(c.Holders) > 0 {
		return false
	}
	last := &c.Cuts[n-1]
	if len(cmd.Parts) == 0 {
		return last.Step == cmd.Step
	}
	return last.is(CutCommit{Generation: last.Generation, Step: cmd.Step, Manifest: cmd.Manifest, Parts: cmd.Parts, Conservation: cmd.Conservation})
}

// cutAttach succeeds in any generation and phase if the cut already has the part: then the entry is a repetition.
func (c change) cutAttach(cmd CutAttach) error {
	last := len(c.Cuts) - 1
	if last < 0 || c.Cuts[last].Step != cmd.Step {
		return fmt.Errorf("%w: cut of step %d, want the last one of experiment %q", ErrConflict, cmd.Step, c.Name)
	}
	parts := slices.Clone(c.Cuts[last].Parts)
	i, there := slices.BinarySearchFunc(parts, cmd.Part.Name, func(p Part, name string) int { return cmp.Compare(p.Name, name) })
	switch {
	case there && parts[i] == cmd.Part:
		return nil
	case c.Phase.Final():
		return fmt.Errorf("%w: experiment %q is %s", ErrConflict, c.Name, c.Phase)
	case cmd.Generation != c.Generation:
		return fmt.Errorf("%w: part of generation %d, want %d", ErrStale, cmd.Generation, c.Generation)
	case there:
		parts[i] = cmd.Part
	case len(parts) == MaxParts:
		return fmt.Errorf("%w: cut of step %d has %d parts, want room for another", ErrConflict, cmd.Step, MaxParts)
	default:
		parts = slices.Insert(parts, i, cmd.Part)
	}
	after := experiment{Experiment: c.Experiment}
	after.Cuts = slices.Clone(c.Cuts)
	after.Cuts[last].Parts = parts
	after.bytes = after.weigh()
	if err := c.state.fits(c.experiment, c.use(), after.use()); err != nil {
		return err
	}
	c.Cuts, c.bytes = after.Cuts, after.bytes
	c.record("cut", "step %d, part %s", cmd.Step, cmd.Part.Name)
	return nil
}
