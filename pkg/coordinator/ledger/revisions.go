package ledger

import (
	"fmt"
	"slices"
	"time"
)

// maxRevisions is how often users can change the settings of one experiment.
const maxRevisions = 1024

// Revision is an experiment as it was before a user changed its settings with ExpAmend or ExpRespec.
type Revision struct {
	Index uint64 // of the entry that replaced it
	Step  uint64 // from which the next settings apply
	Spec  []byte // as in ExpCreate, like Steps
	Steps uint64

	// Result is the last cut, with its evaluation, if the experiment was completed; else nil. It is kept until the experiment is deleted.
	Result  *Cut
	Ended   time.Time // with a Result, when it was completed
	Message string    // with a Result, that of its phase
	Totals  []byte    // with a Result, see HistoryPut
}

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
		}
	}
	return append(slices.Clip(c.Revisions), r), nil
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
}

// checkRevisions returns an error if no sequence of entries can lead to the revisions of the experiment.
func (e *Experiment) checkRevisions() error {
	before := uint64(0)
	for _, r := range e.Revisions {
		if r.Index <= before || r.Index > e.Version {
			return fmt.Errorf("revision of index %d, want %d to %d", r.Index, before+1, e.Version)
		}
		before = r.Index
		if r.Result == nil {
			continue
		}
		if err := e.dates(r.Result); err != nil {
			return err
		}
	}
	return nil
}
