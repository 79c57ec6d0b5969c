package server

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// Under a quota, what the first ones wait for changes with every start.
func TestAStartCostsTheSameInALongQueue(t *testing.T) {
	type cost struct{ entries, copies int }
	measure := func(queued int) (c cost) {
		bubble(t, func(t *testing.T, s *stage) {
			for i := range queued {
				id := ledger.ID{0xe, byte(i), byte(i >> 8)}
				s.do(id, ledger.ExpCreate{Name: fmt.Sprint("j", i), Owner: "ada", Spec: []byte("x"), Steps: 1, Shards: 1, Min: 1})
			}
			s.expect("a", now(t, s.ask("a")), "j0")
			s.do(ledger.ID{}, ledger.QuotaPut{Quota: ledger.Quota{Owner: "ada", Replicas: 1}})
			time.Sleep(time.Second)
			before, _, _ := s.View(t.Context(), consensus.Leader, func(*ledger.State) {})
			for i := range 3 {
				s.ends(fmt.Sprint("j", i), ledger.Completed, "")
				time.Sleep(time.Second)
				s.expect("a", now(t, s.ask("a")), fmt.Sprint("j", i+1))
			}
			time.Sleep(time.Second)
			in := s.pool.findInterest()
			after, _, _ := s.View(t.Context(), consensus.Leader, func(st *ledger.State) {
				exps, _ := selectExperiments(st, in)
				c.copies = len(exps)
			})
			c.entries = int(after - before)

			last := fmt.Sprint("j", queued-1)
			s.expect("message of the last", s.exp(last).Message, behindMessage)
			s.do(ledger.ID{}, ledger.QuotaPut{Quota: ledger.Quota{Owner: "ada"}})
			s.expect("a replica of the last alone", now(t, s.asks(api.Ask{ID: "b", Incarnation: 1, Experiment: last})), last)
		})
		return c
	}
	if short, long := measure(30), measure(300); short != long {
		t.Errorf("three starts cost %+v with 30 in the queue, and %+v with 300", short, long)
	}
}

func TestAPlanIsTheSameWithoutThoseFarBehind(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		s := newStage(t)
		for i := range rapid.IntRange(1, 150).Draw(r, "experiments") {
			shards := rapid.Uint32Range(1, 2).Draw(r, "shards")
			s.do(ledger.ID{0xe, byte(i)}, ledger.ExpCreate{Name: fmt.Sprint("j", i), Owner: rapid.SampledFrom([]string{"ada", "bo"}).Draw(r, "owner"),
				Spec: []byte("x"), Steps: 1, Shards: shards, Min: shards, Priority: rapid.Int32Range(0, 2).Draw(r, "priority")})
		}
		replicas := make([]idleReplica, rapid.IntRange(0, 12).Draw(r, "replicas"))
		for i := range replicas {
			replicas[i].id = fmt.Sprint("r", i)
		}
		quota := ledger.Quota{Owner: "ada", Replicas: rapid.Uint32Range(0, 4).Draw(r, "quota"), Share: rapid.Uint32Range(0, 2).Draw(r, "share")}
		some, _ := selectExperiments(s.state, interest{unbound: len(replicas)})
		got, want := newPlan(some, replicas, true, quota), newPlan(s.state.Experiments(), replicas, true, quota)
		if !reflect.DeepEqual(got.admit, want.admit) || !reflect.DeepEqual(got.give, want.give) {
			r.Errorf("admits %v and gives %v, want %v and %v", got.admit, got.give, want.admit, want.give)
		}
	})
}

func TestWatchersOfOneExperimentGetOnlyThat(t *testing.T) {
	s := newStage(t)
	s.submit("one", 1, 1)
	s.submit("two", 1, 1)
	f := feed{node: s.memoryLedger}
	for name, want := range map[string]int{"": 2, "two": 1, "three": 0} {
		if now, _, err := f.look(t.Context(), name); err != nil || len(now.experiments) != want {
			t.Errorf("a look at %q has %d experiments and the error %v, want %d", name, len(now.experiments), err, want)
		}
	}
}
