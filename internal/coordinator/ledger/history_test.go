package ledger

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
)

// modern is a journal at the level from which on experiments have a history.
func modern(t *testing.T) *journal {
	j := newJournal(t)
	j.do(ID{}, NodePut{Name: "n0", Feature: historyLevel})
	j.do(ID{}, FeatureLevel{historyLevel})
	return j
}

func kinds(e Experiment, kind string) (texts []string) {
	for _, event := range e.Events {
		if event.Kind == kind {
			texts = append(texts, event.Text)
		}
	}
	return texts
}

func TestCutsDoNotPushOutWhatHappened(t *testing.T) {
	j := modern(t)
	j.running(id(1), "moons")
	token := j.experiment(id(1)).Replicas[1].Token
	j.do(id(1), LeaseEnd{"b", token, true})
	j.do(id(1), ExpNote{"leader", "n1"})
	j.do(id(1), ExpNote{"leader", "n1"}) // said already
	for i := range uint64(3 * Kept) {
		j.do(id(1), commit(1, 10+i))
		j.do(id(1), ExpPhase{Running, fmt.Sprintf("note %d", i)})
	}
	e := j.experiment(id(1))
	for kind, want := range map[string]int{"created": 1, "registered": 2, "lost": 1, "leader": 1, "generation": 1} {
		if got := len(kinds(e, kind)); got != want {
			t.Errorf("%d events %q, want %d", got, kind, want)
		}
	}
	if got := len(kinds(e, "cut")) + len(kinds(e, "phase")); got != Kept {
		t.Errorf("%d passing events, want %d", got, Kept)
	}
	if e.Lost != 1 {
		t.Errorf("%d leases lost, want 1", e.Lost)
	}
	if !e.Gap(1) || e.Gap(e.Version-2) {
		t.Errorf("gap after entry 1: %v, want true; after the last but two: %v, want false", e.Gap(1), e.Gap(e.Version-2))
	}
}

func TestLastingEventsAreBounded(t *testing.T) {
	s := New()
	for index, cmd := range []Command{NodePut{Name: "n0", Feature: historyLevel}, FeatureLevel{historyLevel}, moons("moons")} {
		if out := s.Apply(uint64(index+1), encoded(t, entryOf(cmd))); out.Err != nil {
			t.Fatal(out.Err)
		}
	}
	before, _ := s.ByID(id(1))
	for i := range KeptLasting + 10 {
		if out := s.Apply(s.Index()+1, encoded(t, entryOf(ExpNote{"leader", fmt.Sprint(i)}))); out.Err != nil {
			t.Fatal(out.Err)
		}
	}
	e, _ := s.ByID(id(1))
	if len(e.Events) != KeptLasting || e.Events[0].Text != "10" {
		t.Errorf("%d events from %q on, want %d from 10 on", len(e.Events), e.Events[0].Text, KeptLasting)
	}
	if len(before.Events) != 1 || before.Events[0].Kind != "created" {
		t.Errorf("what was looked at earlier has changed: %v", before.Events)
	}
	sound(t, s)
}

func TestHistoryFollowsTheGeneration(t *testing.T) {
	j := modern(t)
	j.running(id(1), "moons")
	first, second := Segment{0, 10, digest(1), 100}, Segment{11, 20, digest(2), 100}
	version := j.experiment(id(1)).Version
	j.do(id(1), HistoryPut{Generation: 1, Segments: []Segment{first, second}, Totals: []byte("a")})
	j.refuses(ErrStale, id(1), HistoryPut{Generation: 2, Segments: []Segment{first}})
	j.refuses(ErrConflict, id(1), HistoryPut{Generation: 1, Keep: 3})
	j.refuses(ErrConflict, id(1), HistoryPut{Generation: 1, Keep: 2, Segments: []Segment{{20, 21, digest(3), 1}}})
	third := Segment{12, 30, digest(3), 50}
	j.do(id(1), HistoryPut{Generation: 1, Keep: 1, Segments: []Segment{third}, Totals: []byte("b")})
	e := j.experiment(id(1))
	if !slices.Equal(e.History, []Segment{first, third}) || string(e.Totals) != "b" || e.Version != version {
		t.Errorf("history %v with %q at version %d, want the first and the third segment, b, and version %d", e.History, e.Totals, e.Version, version)
	}
	refs := j.s.References()
	if _, dropped := refs[second.Digest]; refs[third.Digest] != 50 || dropped {
		t.Errorf("references %v, want the third segment and not the second", refs)
	}
	if used := j.s.Used("ada").Bytes; used != 0 {
		t.Errorf("%d bytes count for the quota, want none but those of cuts", used)
	}
}

func TestEventsSayWhoAsked(t *testing.T) {
	asked := Entry{Exp: id(1), At: noon, Command: ExpSet{Desired: Pause}, By: "ada"}
	old := newJournal(t)
	old.do(id(1), moons("moons"))
	if out := old.s.Apply(old.s.Index()+1, encoded(t, asked)); !errors.Is(out.Err, ErrUnsupported) {
		t.Errorf("before the level for it: %v, want %v, as nodes of that time have it", out.Err, ErrUnsupported)
	}
	j := modern(t)
	j.do(id(1), moons("moons"))
	out := j.s.Apply(j.s.Index()+1, encoded(t, asked))
	if e := j.experiment(id(1)); out.Err != nil || !strings.HasSuffix(e.Events[1].Text, "pause, by ada") {
		t.Errorf("%v, %q, want an event that ends with who asked", out.Err, e.Events[1].Text)
	}
}
