package ledger

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/messages"
)

func (s *State) create(entry Entry, c ExpCreate) (uint64, error) {
	id, at := entry.Exp, entry.At
	if e := s.byID[id]; e != nil {
		if !e.same(c) {
			return 0, fmt.Errorf("%w: experiment %s, as %q", ErrExists, id, e.Name)
		}
		return e.Version, nil
	}
	if slices.Contains(s.deleted, id) {
		return 0, fmt.Errorf("%w: experiment %s, and was deleted", ErrExists, id)
	}
	if e := s.byName[c.Name]; e != nil {
		return 0, fmt.Errorf("%w: experiment %q, as %s", ErrExists, c.Name, e.ID)
	}
	e := &experiment{Experiment: Experiment{ID: id, ExpCreate: c, Created: at, Desired: Run, Phase: Queued, From: Start}}
	if s.feature >= dataLevel {
		e.data = dataFiles(c.Spec)
		if err := s.has(e.data); err != nil {
			return 0, err
		}
	}
	if err := s.mayHave(c.Owner, c.Priority); err != nil {
		return 0, err
	}
	if err := s.fits(e, use{}, e.use()); err != nil {
		return 0, err
	}
	s.add(e)
	change{e, s, at, entry.By}.record("created", "steps: %d, shards: %d", c.Steps, c.Shards)
	return e.Version, nil
}

func (s *State) add(e *experiment) {
	s.experiments = append(s.experiments, e)
	s.byID[e.ID], s.byName[e.Name] = e, e
}

// same reports whether the experiment was created by c. It ignores the fields that ExpSet can change.
func (e *experiment) same(c ExpCreate) bool {
	return c.Name == e.Name && c.Owner == e.Owner && c.Dir == e.Dir && c.Steps == e.Steps && c.Shards == e.Shards &&
		c.Min == e.Min && c.CutEvery == e.CutEvery && slices.Equal(c.Labels, e.Labels) && bytes.Equal(c.Spec, e.Spec)
}

func (s *State) delete(entry Entry, c ExpDelete) error {
	id := entry.Exp
	e := s.byID[id]
	if e == nil {
		if slices.Contains(s.deleted, id) {
			return nil
		}
		return fmt.Errorf("%w: experiment %s", ErrNotFound, id)
	}
	if err := e.seen(c.Version); err != nil {
		return err
	}
	if !e.Phase.Final() {
		return fmt.Errorf("%w: experiment %q is %s, want it cancelled first", ErrConflict, e.Name, e.Phase)
	}
	s.experiments = slices.DeleteFunc(s.experiments, func(other *experiment) bool { return other == e })
	delete(s.byID, id)
	delete(s.byName, e.Name)
	if len(s.deleted) == keptDeleted {
		s.deleted = slices.Delete(s.deleted, 0, 1)
	}
	s.deleted = append(s.deleted, id)
	s.spare(entry.At, e.data)
	return nil
}

// seen checks the version that a client has seen, 0 for any.
func (e *experiment) seen(version uint64) error {
	if version != 0 && version != e.Version {
		return fmt.Errorf("%w: experiment %q is at version %d, not %d any more", ErrConflict, e.Name, e.Version, version)
	}
	return nil
}

// set succeeds with any version if the state already is as requested: then the entry is a repetition.
func (c change) set(cmd ExpSet) error {
	var news []string
	next := experiment{Experiment: c.Experiment, bytes: c.bytes}
	if cmd.Want != nil && *cmd.Want != c.Want {
		next.Want = *cmd.Want
		news = append(news, fmt.Sprintf("want: %d", next.Wanted()))
	}
	if cmd.Priority != nil && *cmd.Priority != c.Priority {
		next.Priority = *cmd.Priority
		news = append(news, fmt.Sprintf("priority: %d", next.Priority))
	}
	terms, more := c.Terms.changed(cmd)
	next.Terms, news = terms, append(news, more...)
	again := cmd.Desired == Run && c.state.resumes(c.Phase)
	if cmd.Desired != 0 && cmd.Desired != c.Desired || again {
		next.Desired = cmd.Desired
		news = append(news, messages.Desired(cmd.Desired))
	}
	if again {
		next.Phase, next.Message = Queued, ""
	}
	if news == nil {
		return nil
	}
	if err := c.seen(cmd.Version); err != nil {
		return err
	}
	if c.Phase.Final() && !again && !c.state.allowsAfterEnd(cmd) {
		return fmt.Errorf("%w: experiment %q is %s", ErrConflict, c.Name, c.Phase)
	}
	if c.Desired == Cancel && next.Desired != Cancel && !again {
		return fmt.Errorf("%w: experiment %q is being cancelled", ErrConflict, c.Name)
	}
	if next.Wanted() < c.Min {
		return fmt.Errorf("%w: %d replicas, experiment %q begins with %d", ErrInvalid, next.Wanted(), c.Name, c.Min)
	}
	if next.Priority > c.Priority {
		if err := c.state.mayHave(c.Owner, next.Priority); err != nil {
			return err
		}
	}
	if err := c.state.fits(c.experiment, c.use(), next.use()); err != nil {
		return err
	}
	if err := c.state.mayBegin(c.experiment, &next); err != nil {
		return err
	}
	c.Want, c.Priority, c.Desired, c.Phase, c.Message, c.Terms = next.Want, next.Priority, next.Desired, next.Phase, next.Message, next.Terms
	c.record("set", "%s", messages.Changes(news))
	return nil
}

// resumes reports whether ExpSet{Run} queues an experiment again that has ended in a phase.
func (s *State) resumes(p Phase) bool {
	return p == Degraded || p == Inconsistent || p == Failed && s.Retries() || p == Cancelled && s.Revises()
}

// phase changes the phase if mayBecome allows it. If only the message is different, it changes the message, unless the phase is final.
func (c change) phase(cmd ExpPhase) error {
	if cmd.Phase == c.Phase && cmd.Message == c.Message {
		return nil
	}
	if cmd.Phase == c.Phase && c.Phase.Final() || cmd.Phase != c.Phase && !c.Phase.mayBecome(cmd.Phase) {
		return fmt.Errorf("%w: experiment %q is %s, which is not followed by %s", ErrConflict, c.Name, c.Phase, cmd.Phase)
	}
	next := experiment{Experiment: c.Experiment}
	next.Phase = cmd.Phase
	if err := c.state.mayBegin(c.experiment, &next); err != nil {
		return err
	}
	c.enter(cmd.Phase, cmd.Message)
	return nil
}

func (c change) enter(p Phase, message string) {
	c.Phase, c.Message = p, message
	if p.Final() {
		c.announce(message)
	}
	if message != "" {
		message = ": " + message
	}
	c.record("phase", "%s%s", p, message)
}

// mayBecome reports whether ExpPhase may change phase p to next, according to the table of [Phase].
func (p Phase) mayBecome(next Phase) bool {
	if p.Final() || p == next {
		return false
	}
	switch next {
	case Completed:
		return p == Waiting || p == Running // the leader may have changed after the last cut
	case Inconsistent:
		return p == Running
	}
	return true
}

// Label describes an experiment, so that users can find it.
type Label struct{ Key, Value string }

// MaxLabels is the largest number of labels of an experiment.
const MaxLabels = 32

// labels encodes or decodes labels, which must be sorted by their keys, without repetition.
func (c *coder) labels(v *[]Label) {
	list(c, v, MaxLabels, 5+4, func(l *Label) {
		c.name(&l.Key)
		c.limited(&l.Value, maxName)
		c.want(l.Value == "" || IsName(l.Value), "label %s: %q, want letters, digits, dots, dashes and underscores", l.Key, l.Value)
	})
	for i := 1; i < len(*v) && c.err == nil; i++ {
		if strings.Compare((*v)[i-1].Key, (*v)[i].Key) >= 0 {
			c.fail("label %s after %s, want them in order, each once", (*v)[i].Key, (*v)[i-1].Key)
		}
	}
}

// respec succeeds with any version and in any phase if the state already is as requested: then the entry is a repetition.
func (c change) respec(cmd ExpRespec) error {
	if c.respecified(cmd) {
		return nil
	}
	if err := c.seen(cmd.Version); err != nil {
		return err
	}
	// A leader that read the experiment before the user paused it may be about to start the old version.
	if c.Phase != Paused || c.Desired != Pause {
		return fmt.Errorf("%w: experiment %q is %s and is to %s, want it paused", ErrConflict, c.Name, c.Phase, c.Desired)
	}
	if len(c.Holders) > 0 {
		return fmt.Errorf("%w: replicas work on experiment %q", ErrConflict, c.Name)
	}
	if n := len(c.Cuts); n == 0 || c.Cuts[n-1].Step != cmd.Step {
		return fmt.Errorf("%w: cut of step %d, want one of the last cut's", ErrConflict, cmd.Step)
	}
	if broken := cmd.Conservation.broken(); broken != "" {
		return fmt.Errorf("%w: cut of step %d: %s", ErrInconsistent, cmd.Step, broken)
	}
	revisions, err := c.revise()
	if err != nil {
		return err
	}
	next := experiment{Experiment: c.Experiment}
	next.Spec, next.Shards, next.Refused = cmd.Spec, cmd.Shards, nil
	next.Revisions = revisions
	next.Cuts = []Cut{{
		Step: cmd.Step, Generation: c.Generation, Manifest: cmd.Manifest, Parts: cmd.Parts, Conservation: cmd.Conservation,
		Index: c.state.index, At: c.at,
	}}
	next.bytes = next.weigh()
	if next.data = dataFiles(cmd.Spec); c.state.feature >= dataLevel {
		if err := c.state.has(next.data); err != nil {
			return err
		}
	}
	if next.Wanted() < c.Min {
		return fmt.Errorf("%w: %d shards, experiment %q begins with %d replicas", ErrInvalid, cmd.Shards, c.Name, c.Min)
	}
	if err := c.state.fits(c.experiment, c.use(), next.use()); err != nil {
		return err
	}
	c.Spec, c.Shards, c.Cuts, c.Refused, c.bytes, c.data = next.Spec, next.Shards, next.Cuts, next.Refused, next.bytes, next.data
	c.Revisions = revisions
	c.record("respecified", "rungs: %d, shards: %d, from the cut of step %d", cmd.Conservation.Rungs, cmd.Shards, cmd.Step)
	return nil
}

// respecified reports whether the command was applied, and its cut is still the last one.
func (c change) respecified(cmd ExpRespec) bool {
	n := len(c.Cuts)
	if n == 0 || c.Shards != cmd.Shards || !bytes.Equal(c.Spec, cmd.Spec) {
		return false
	}
	last := &c.Cuts[n-1]
	return last.is(CutCommit{Generation: last.Generation, Step: cmd.Step, Manifest: cmd.Manifest, Parts: cmd.Parts, Conservation: cmd.Conservation})
}
