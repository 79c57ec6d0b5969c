package ledger

import (
	"slices"
	"strings"
	"time"
)

// Notice is a message about an experiment for programs outside the cluster: the experiment has ended, or has waited for a long time. It
// remains in the state until the leader has delivered it or gives up, even if the experiment is deleted before.
type Notice struct {
	Index  uint64 // index of the entry that added it, which identifies it permanently
	At     time.Time
	Exp    ID
	Name   string
	Owner  string
	Labels []Label

	Phase   Phase
	Message string // why it is in this phase
	Step    uint64 // step of the last cut
	Steps   uint64 // in all
}

// maxNotices is the largest number of waiting notices. Another one replaces the oldest.
const maxNotices = 1024

// WaitsEvent is the kind of event with which the leader reports that an experiment has waited for a long time. Each one adds a notice.
const WaitsEvent = "waits"

// minNotice is the smallest size of a notice in a snapshot, in bytes.
const minNotice = 8 + 8 + 16 + 5 + 4 + 4 + 1 + 4 + 8 + 8

// Notify starts to collect notices, or stops this and deletes the waiting ones.
type Notify struct{ On bool }

// NoticeDelete deletes a notice that was delivered or given up.
type NoticeDelete struct{ Index uint64 }

func (v *Notify) fields(c *coder)       { c.bool(&v.On) }
func (v *NoticeDelete) fields(c *coder) { c.u64(&v.Index) }

func (v *Notice) fields(c *coder) {
	c.u64(&v.Index)
	c.time(&v.At)
	c.id(&v.Exp)
	c.name(&v.Name)
	c.text(&v.Owner)
	c.labels(&v.Labels)
	choice(c, &v.Phase, Queued, Degraded)
	c.text(&v.Message)
	c.u64(&v.Step)
	c.u64(&v.Steps)
}

// noticeTable encodes or decodes whether notices are collected, and the waiting ones, oldest first.
func (s *State) noticeTable(c *coder) {
	c.bool(&s.notifies)
	list(c, &s.notices, maxNotices, minNotice, func(n *Notice) { n.fields(c) })
	for i := 1; i < len(s.notices) && c.err == nil; i++ {
		if s.notices[i-1].Index >= s.notices[i].Index {
			c.fail("notice %d after %d", s.notices[i].Index, s.notices[i-1].Index)
		}
	}
	if c.reading && c.err == nil && !s.notifies {
		c.want(len(s.notices) == 0, "%d notices, and none are collected", len(s.notices))
	}
}

// Notices returns the waiting notices, oldest first, and whether notices are collected. The labels must not be changed.
func (s *State) Notices() (waiting []Notice, on bool) { return slices.Clone(s.notices), s.notifies }

func (s *State) notify(c Notify) error {
	if s.notifies = c.On; !c.On {
		s.notices = nil
	}
	return nil
}

func (s *State) noticeDelete(c NoticeDelete) error {
	s.notices = slices.DeleteFunc(s.notices, func(n Notice) bool { return n.Index == c.Index })
	return nil
}

// announce adds a notice about the current phase of the experiment.
func (c change) announce(message string) {
	if !c.state.notifies {
		return
	}
	n := Notice{Index: c.state.index, At: c.at, Exp: c.ID, Name: c.Name, Owner: c.Owner, Labels: c.Labels, Phase: c.Phase, Message: message, Steps: c.Steps}
	if cuts := len(c.Cuts); cuts > 0 {
		n.Step = c.Cuts[cuts-1].Step
	}
	if len(c.state.notices) >= maxNotices {
		c.state.notices = slices.Delete(c.state.notices, 0, 1)
	}
	c.state.notices = append(c.state.notices, n)
}

// Wait is an experiment that may run but has too few replicas, or for which there is no space.
type Wait struct {
	Exp   ID
	Since time.Time // according to the clock of the leader at that time
	Why   string
}

// Waits returns the waiting experiments for which there was no notice yet.
func (s *State) Waits() (out []Wait) {
	for _, e := range s.experiments {
		if since, why, waits := e.waits(); waits {
			out = append(out, Wait{e.ID, since, why})
		}
	}
	return out
}

// waits finds the event with which the waiting began: the reason and the leader may have changed since then.
func (e *Experiment) waits() (since time.Time, why string, unannounced bool) {
	if e.Phase != Waiting {
		return since, "", false
	}
	for _, event := range slices.Backward(e.Events) {
		switch event.Kind {
		case WaitsEvent:
			return since, "", false
		case "phase":
			if phase, _, _ := strings.Cut(event.Text, ":"); phase != Waiting.String() {
				return since, e.Message, true
			}
			since = event.At
		}
	}
	return since, e.Message, true
}
