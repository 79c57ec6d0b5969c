package ledger

import (
	"fmt"
	"testing"
	"time"
)

// upgraded is a journal at the newest level.
func upgraded(t *testing.T) *journal {
	j := newJournal(t)
	j.do(ID{}, NodePut{Name: "n0", Feature: peopleLevel})
	j.do(ID{}, FeatureLevel{peopleLevel})
	return j
}

func (j *journal) told() (out string) {
	waiting, _ := j.s.Notices()
	for _, n := range waiting {
		out += fmt.Sprintf("%s %s %d/%d: %s; ", n.Name, n.Phase, n.Step, n.Steps, n.Message)
	}
	return out
}

func (j *journal) expectTold(want string) {
	j.Helper()
	if got := j.told(); got != want {
		j.Errorf("notices %q, want %q", got, want)
	}
}

// A notice waits for each end, and for a long waiting, until it is delivered: also when its experiment is gone.
func TestNoticesWaitUntilTheyAreDelivered(t *testing.T) {
	j := upgraded(t)
	j.running(id(1), "before")
	j.do(id(1), ExpPhase{Phase: Failed, Message: "not finite"})
	j.expectTold("") // nobody wants to know yet
	j.do(ID{}, Notify{On: true})
	j.running(id(2), "moons")
	j.do(id(2), commit(1, 10))
	j.do(id(2), ExpPhase{Phase: Completed, Message: "all steps are made"})
	j.do(id(2), ExpDelete{})
	j.expectTold("moons completed 10/900: all steps are made; ")
	waiting, _ := j.s.Notices()
	j.do(ID{}, NoticeDelete{waiting[0].Index})
	j.expectTold("")

	j.running(id(3), "rings")
	broken := commit(1, 10)
	broken.Conservation.Labels++
	j.refuses(ErrInconsistent, id(3), broken)
	j.expectTold("rings inconsistent 0/900: cut of step 10: 7 labels are there once, want one at each of 3 rungs of 2 ladders; ")
	j.do(ID{}, Notify{})
	j.expectTold("")

	j.do(ID{}, Notify{On: true})
	for i := range maxNotices + 2 {
		exp := ID{0: byte(i), 1: byte(i >> 8), 15: 9}
		j.s.Apply(j.s.index+1, encoded(t, Entry{Exp: exp, At: noon, Command: moons("x")}))
		j.s.Apply(j.s.index+1, encoded(t, Entry{Exp: exp, At: noon, Command: ExpPhase{Phase: Cancelled, Message: fmt.Sprint(i)}}))
		j.s.Apply(j.s.index+1, encoded(t, Entry{Exp: exp, At: noon, Command: ExpDelete{}}))
	}
	if waiting, _ := j.s.Notices(); len(waiting) != maxNotices || waiting[0].Message != "2" {
		t.Errorf("%d notices, the first of them %s, want the last %d", len(waiting), waiting[0].Message, maxNotices)
	}
}

// What an experiment waits for changes meanwhile, and so does the leader: it is one waiting, and brings one notice.
func TestAWaitingIsAnnouncedOnce(t *testing.T) {
	j := upgraded(t)
	j.do(ID{}, Notify{On: true})
	j.running(id(1), "moons")
	since := func() (time.Time, string) {
		if all := j.s.Waits(); len(all) == 1 {
			return all[0].Since, all[0].Why
		}
		return time.Time{}, ""
	}
	if _, why := since(); why != "" {
		t.Error("a running experiment waits")
	}
	j.do(id(1), ExpPhase{Phase: Waiting, Message: "for replicas"})
	began := j.experiment(id(1)).Changed
	j.do(id(1), ExpNote{"leader", "b"})
	j.do(id(1), ExpPhase{Phase: Waiting, Message: "for room"})
	if at, why := since(); !at.Equal(began) || why != "for room" {
		t.Errorf("waits since %v %s, want since %v for room", at, why, began)
	}
	j.do(id(1), ExpNote{WaitsEvent, "since noon: for room"})
	j.expectTold("moons waiting 0/900: since noon: for room; ")
	j.do(id(1), ExpPhase{Phase: Waiting, Message: "for replicas"})
	if _, why := since(); why != "" {
		t.Error("the same waiting would be announced again")
	}
	j.do(id(1), ExpPhase{Phase: Running})
	j.do(id(1), ExpPhase{Phase: Waiting, Message: "for replicas"})
	if _, why := since(); why != "for replicas" {
		t.Error("another waiting would not be announced")
	}
}
