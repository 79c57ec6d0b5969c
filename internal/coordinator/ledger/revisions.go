package ledger

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/messages"
)

// maxRevisions is how often users can change the settings of one experiment.
const maxRevisions = 1024

// Revision is an experiment as it was before a user changed its settings with ExpAmend or ExpRespec.
type Revision struct {
	Index uint64 // of the entry that replaced it
	Step  uint64 // from which the next settings apply
	Spec  []byte // as in ExpCreate, like Steps
	Steps uint64

	// Result is the last cut, with its evaluation, if the experiment was completed; else nil. It is kept until a user deletes it.
	Result  *Cut
	Ended   time.Time // with a Result, when it was completed
	Message string    // with a Result, that of its phase
	Totals  []byte    // with a Result, see HistoryPut

	// unfinished is the last cut if the experiment was in another phase, from feature level 13 on. Only the newest revision has one.
	unfinished *Cut
}

// Kept returns the cut from before the change, if it is still kept: the Result, or for the latest change the last cut in any phase.
func (v *Revision) Kept() *Cut { return cmp.Or(v.Result, v.unfinished) }

// revise returns the revisions of the experiment together with its present settings, which a user is about to replace.
func (c change) revise() ([]Revision, error) {
	if !c.state.Revises() {
		return nil, nil
	}
	if len(c.Revisions) == maxRevisions {
		return nil, fmt.Errorf("%w: experiment %q was changed %d times, which is the limit: export it, and submit a new one", ErrConflict, c.Name, maxRevisions)
	}
	r := Revision{Index: c.state.index, Spec: c.Spec, Steps: c.Steps}
	if n := len(c.Cuts); n > 0 {
		last := c.Cuts[n-1]
		r.Step = last.Step
		if c.Phase == Completed {
			r.Result = &last
			r.Ended, _ = c.Ended()
			r.Message = c.Message
			r.Totals = c.Totals
		} else if c.state.feature >= keepLevel {
			r.unfinished = &last
		}
	}
	revisions := slices.Clone(c.Revisions)
	if n := len(revisions); n > 0 {
		revisions[n-1].unfinished = nil
	}
	return append(revisions, r), nil
}

// cutDelete succeeds with any version if no revision keeps the step: then the entry is a repetition.
func (c change) cutDelete(cmd CutDelete) error {
	keepsStep := func(r Revision) bool { return r.Kept() != nil && r.Kept().Step == cmd.Step }
	if !slices.ContainsFunc(c.Revisions, keepsStep) {
		return nil
	}
	if err := c.seen(cmd.Version); err != nil {
		return err
	}
	c.Revisions = slices.Clone(c.Revisions) // Readers share the list.
	for i, r := range c.Revisions {
		if keepsStep(r) {
			c.Revisions[i] = Revision{Index: r.Index, Step: r.Step, Spec: r.Spec, Steps: r.Steps}
		}
	}
	c.bytes = c.weigh()
	c.record("removed", "%s", messages.Checkpoint(cmd.Step))
	return nil
}

// rewindRevisions returns the revisions of an experiment that goes back to a step. Its present settings apply from there on.
func rewindRevisions(revisions []Revision, step uint64) []Revision {
	revisions = slices.Clone(revisions)
	for i := range revisions {
		revisions[i].Step = min(revisions[i].Step, step)
	}
	return revisions
}

func (v *Revision) fields(c *coder) {
	c.u64(&v.Index)
	c.step(&v.Step)
	c.blob(&v.Spec, MaxSpec)
	c.u64(&v.Steps)
	optional(c, &v.Result, func(cut *Cut) {
		cut.fields(c)
		c.time(&v.Ended)
		c.text(&v.Message)
		c.blob(&v.Totals, MaxTotals)
	})
	if c.level >= keepLevel && v.Result == nil {
		optional(c, &v.unfinished, func(cut *Cut) { cut.fields(c) })
	}
}

// checkRevisions returns an error if no sequence of entries can lead to the revisions of the experiment.
func (e *Experiment) checkRevisions() error {
	before := uint64(0)
	for _, r := range e.Revisions {
		if r.Index <= before || r.Index > e.Version {
			return fmt.Errorf("revision of index %d, want %d to %d", r.Index, before+1, e.Version)
		}
		before = r.Index
		if r.Kept() == nil {
			continue
		}
		if err := e.dates(r.Kept()); err != nil {
			return err
		}
	}
	return nil
}
