package server

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func TestJobsArePackedIntoMachines(t *testing.T) {
	machine := func(name string, cards int) (replicas []idleReplica) {
		for card := range cards {
			replicas = append(replicas, idleReplica{id: fmt.Sprint(name, card), process: name})
		}
		return replicas
	}
	jobs := func(shards ...uint32) (exps []ledger.Experiment) {
		for i, n := range shards {
			exps = append(exps, wanting(byte(i+1), ledger.Queued, n, 0, 1, 0))
		}
		return exps
	}
	working := []idleReplica{{id: "b9", process: "b", at: ledger.ID{1}}}
	for name, c := range map[string]struct {
		exps     []ledger.Experiment
		replicas []idleReplica
		want     string
	}{
		"a machine for each":      {jobs(3, 3), slices.Concat(machine("a", 3), machine("b", 3)), "e1: a0 a1 a2, e2: b0 b1 b2"},
		"the smallest that fits":  {jobs(2, 4), slices.Concat(machine("a", 4), machine("b", 2)), "e1: b0 b1, e2: a0 a1 a2 a3"},
		"small ones share":        {jobs(1, 2), slices.Concat(machine("a", 3), machine("b", 3)), "e1: a0, e2: a1 a2"},
		"machines in turn":        {jobs(8, 8), slices.Concat(machine("a", 2), machine("b", 2), machine("c", 2)), "e1: a0 a1 c0 c1, e2: b0 b1"},
		"before single cards":     {jobs(2), slices.Concat(free("0", "1"), machine("a", 2)), "e1: a0 a1"},
		"single cards for a rest": {jobs(3), slices.Concat(free("0", "1"), machine("a", 2)), "e1: 0 a0 a1"},
		"where it works":          {[]ledger.Experiment{wanting(1, ledger.Running, 2, 0, 1, 0)}, slices.Concat(machine("a", 1), machine("b", 2), working), "e1: b0"},
	} {
		if got := given(newPlan(c.exps, c.replicas, false)); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

// The cards of two machines ask in turns, as after the end of an experiment.
func TestTheCardsOfAMachineAreAssignedTogether(t *testing.T) {
	bubble(t, func(t *testing.T, s *stage) {
		s.submit("x", 2, 1)
		s.submit("y", 2, 1)
		for _, id := range []string{"a-0", "b-0", "b-1", "a-1"} {
			s.asks(api.Ask{ID: id, Process: id[:1], Incarnation: 1})
			time.Sleep(100 * time.Millisecond)
		}
		time.Sleep(time.Second)
		s.expect("the pool", s.in(), "a-0:y a-1:y b-0:x b-1:x")
	})
}

func TestABadCardGetsNoWork(t *testing.T) {
	bubble(t, func(t *testing.T, s *stage) {
		for _, name := range []string{"n1", "n2", "n3"} {
			s.do(ledger.ID{}, ledger.NodePut{Name: name, NATS: "nats://n:4222", Feature: 9})
		}
		s.do(ledger.ID{}, ledger.FeatureLevel{Level: 9})
		one, incarnation := s.submit("one", 1, 1), uint64(0)
		asks := func(card string) string {
			incarnation++
			work := <-s.asks(api.Ask{ID: "b", Card: card, Incarnation: incarnation})
			return work.Experiment
		}
		hangs := func() {
			report := api.Preparing{ID: "b", Incarnation: incarnation, Failed: "GPU 0 hangs", Card: "GPU 0", Fault: api.CardHung}
			if err := s.cardFails(t.Context(), report, one); err != nil {
				t.Fatal(err)
			}
			time.Sleep(time.Second)
		}
		s.expect("at first", asks("GPU 0"), "one")
		for _, lasts := range []time.Duration{firstQuarantine, 2 * firstQuarantine} {
			hangs()
			if pool := s.Pool(); len(pool) != 1 || pool[0].Fault != api.CardHung || !strings.Contains(s.exp("one").Message, "b cannot: GPU 0 hangs") {
				t.Errorf("the pool %+v and the message %q, want both to name the card", pool, s.exp("one").Message)
			}
			time.Sleep(lasts - time.Minute)
			s.expect("in quarantine", asks("GPU 0"), "")
			time.Sleep(time.Minute)
			s.expect("after it", asks("GPU 0"), "one")
		}
		hangs()
		s.expect("with another card", asks("GPU 1"), "one")
		named := func(e ledger.Event) bool {
			return e.Kind == cardKind && strings.HasPrefix(e.Text, "replica b: GPU 0 hangs; it gets no work until ")
		}
		if events := s.exp("one").Events; !slices.ContainsFunc(events, named) {
			t.Errorf("events %+v, want the card", events)
		}
	})
}

// The loss of its lease may remove a replica from the pool before its report arrives.
func TestABadCardKeepsItsMachine(t *testing.T) {
	p := newPool()
	p.begin()
	report := api.Preparing{ID: "a-2", Incarnation: messages.Incarnation("a", 7), Failed: "GPU 2 hangs", Card: "GPU 2", Fault: api.CardHung}
	if _, err := p.quarantine(report, ledger.ID{}, 1); err != nil {
		t.Fatal(err)
	}
	if got := p.list(); len(got) != 1 || got[0].Process != "a" || got[0].Fault != api.CardHung {
		t.Errorf("the pool has %+v, want a hung card of the machine a", got)
	}
}

func TestThePageShowsMachines(t *testing.T) {
	c := startWith(t, nil, nil)
	_, id := submit(t, c.admin(t), "moons")
	for _, name := range []string{"a-0", "a-1"} {
		c.apply(t, id, ledger.Register{Replica: name, Incarnation: messages.Incarnation("a", 7), Device: "gpu", Platform: "cuda"})
	}
	c.apply(t, id, ledger.GenerationOpen{Number: 1, Holders: []string{"a-1", "a-1", "a-1", "a-1"}, From: ledger.Start})
	got, err := (&boardWatch{board: board{Server: c.Server}, name: "moons"}).replicas(t.Context(), api.Experiment{})
	want := dashboard.Member{Name: "a", Kind: "machine", State: api.Active, Device: "cuda gpu", Work: "card 0: no shard; card 1: shards 0, 1, 2, 3"}
	if err != nil || len(got) != 1 || got[0] != want {
		t.Errorf("%+v, error %v, want %+v", got, err, want)
	}
}

func TestResumeRetriesAFailedExperiment(t *testing.T) {
	c := startWith(t, nil, nil)
	c.until(t, (*ledger.State).Retries)
	client := c.admin(t)
	_, id := submit(t, client, "moons")
	c.apply(t, id, ledger.ExpPhase{Phase: ledger.Failed, Message: "out of memory"})
	if e, err := client.Patch(t.Context(), "moons", api.Patch{Desired: api.Run}, 0); err != nil || e.Phase != api.Queued {
		t.Errorf("it is %s, error %v, want it queued", e.Phase, err)
	}
}
