package server

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

func owned(owner string, e ledger.Experiment) ledger.Experiment {
	e.Owner = owner
	return e
}

// yielded shows who gives what: "e1 gives a b to e2, e3 gives all to e2".
func yielded(p plan) string {
	var out []string
	for _, y := range p.yield {
		what := "all"
		if y.replicas != nil {
			what = strings.Join(y.replicas, " ")
		}
		out = append(out, fmt.Sprintf("e%d gives %s to %s", y.id[0], what, y.to))
	}
	return strings.Join(out, ", ")
}

func TestPreemption(t *testing.T) {
	const queued, running = ledger.Queued, ledger.Running
	at := func(n byte, ids ...string) (replicas []idleReplica) {
		for _, id := range ids {
			replicas = append(replicas, idleReplica{id: id, at: ledger.ID{n}})
		}
		return replicas
	}
	away := []idleReplica{{id: "z", away: true}}
	for _, tc := range []struct {
		name     string
		exps     []ledger.Experiment
		replicas []idleReplica
		want     string
	}{
		{"the same priority keeps what it has", []ledger.Experiment{wanting(1, running, 4, 0, 1, 0), wanting(2, queued, 1, 0, 1, 0)}, at(1, "a", "b"), ""},
		{"a lower one goes on with fewer", []ledger.Experiment{wanting(1, running, 4, 0, 1, 0), wanting(2, queued, 2, 0, 1, 5)}, at(1, "a", "b", "c"), "e1 gives a b to e2"},
		{"or ends, if it cannot", []ledger.Experiment{wanting(1, running, 4, 0, 2, 0), wanting(2, queued, 2, 0, 1, 5)}, at(1, "a", "b", "c"), "e1 gives all to e2"},
		{"what is free, or will be, comes first", []ledger.Experiment{wanting(1, running, 4, 0, 1, 0), wanting(2, queued, 3, 0, 3, 5)}, slices.Concat(at(1, "a", "b"), free("f"), away), "e1 gives a to e2"},
		{"the youngest of the lowest gives first", []ledger.Experiment{wanting(1, running, 1, 0, 1, -1), wanting(2, running, 1, 0, 1, -1), wanting(3, running, 1, 0, 1, 0), wanting(4, queued, 2, 0, 1, 5)},
			slices.Concat(at(1, "a"), at(2, "b"), at(3, "c")), "e2 gives all to e4, e1 gives all to e4"},
		{"nothing for one that could not begin", []ledger.Experiment{wanting(1, running, 4, 0, 1, 0), wanting(2, queued, 4, 0, 4, 5)}, at(1, "a", "b"), ""},
		{"nor what it cannot use", []ledger.Experiment{wanting(1, running, 4, 0, 1, 0), wanting(2, queued, 1, 0, 1, 5)}, []idleReplica{{id: "a", at: ledger.ID{1}, bound: "e1"}}, ""},
		{"one that ends gives to several", []ledger.Experiment{wanting(1, running, 4, 0, 4, 0), wanting(2, queued, 2, 0, 1, 5), wanting(3, queued, 2, 0, 1, 5)}, at(1, "a", "b", "c", "d"), "e1 gives all to e2"},
		{"one that runs takes more, too", []ledger.Experiment{wanting(1, running, 4, 0, 1, 0), wanting(2, running, 2, 0, 1, 5)}, slices.Concat(at(1, "a", "b"), at(2, "c")), "e1 gives a to e2"},
	} {
		if got := yielded(newPlan(tc.exps, tc.replicas, true)); got != tc.want {
			t.Errorf("%s: %q, want %q", tc.name, got, tc.want)
		}
	}
}

// Shares determine which experiment is next. With preemption, this works even if all replicas are busy.
func TestShares(t *testing.T) {
	const queued, running = ledger.Queued, ledger.Running
	exps := []ledger.Experiment{
		owned("ada", wanting(1, running, 1, 0, 1, 0)), owned("ada", wanting(2, queued, 1, 0, 1, 0)), owned("ada", wanting(3, queued, 1, 0, 1, 0)),
		owned("bob", wanting(4, queued, 1, 0, 1, 0)), owned("bob", wanting(5, queued, 1, 0, 1, 0)),
	}
	replicas := append(free("f"), idleReplica{id: "a", at: ledger.ID{1}})
	for _, tc := range []struct {
		shares []ledger.Quota
		admit  string
	}{
		{nil, "e2"}, // the oldest
		{[]ledger.Quota{{Owner: "bob", Share: 1}}, "e4"},
		{[]ledger.Quota{{Owner: "ada", Share: 1}}, "e4"}, // owners without a share count as 1
		{[]ledger.Quota{{Owner: "eve", Share: 7}, {Owner: "ada", Replicas: 9}}, "e4"},
	} {
		if got := numbers(newPlan(exps, replicas, false, tc.shares...).admit); got != tc.admit {
			t.Errorf("%v: %s has its turn, want %s", tc.shares, got, tc.admit)
		}
	}
	at := func(n byte, count int) (out []idleReplica) {
		for i := range count {
			out = append(out, idleReplica{id: fmt.Sprintf("%c%d", 'a'+n, i), at: ledger.ID{n}})
		}
		return out
	}
	big := []ledger.Experiment{owned("ada", wanting(1, running, 9, 0, 1, 0)), owned("bob", wanting(2, queued, 9, 0, 1, 0))}
	for _, tc := range []struct {
		name   string
		shares []ledger.Quota
		want   string
	}{
		{"without shares", nil, ""},
		{"alike", []ledger.Quota{{Owner: "ada", Share: 1}}, "e1 gives b0 b1 b2 to e2"},
		{"one has twice as much", []ledger.Quota{{Owner: "ada", Share: 2}}, "e1 gives b0 b1 to e2"},
	} {
		if got := yielded(newPlan(big, at(1, 6), true, tc.shares...)); got != tc.want {
			t.Errorf("%s: %q, want %q", tc.name, got, tc.want)
		}
	}
}

// Preemption always ends. Then no experiment has replicas that one with a higher priority could use, and the leader changes nothing more.
func TestPreemptionComesToRest(t *testing.T) {
	for seed := range uint64(2_000) {
		r := rand.New(rand.NewPCG(seed, 2))
		var exps []ledger.Experiment
		for n := range 1 + r.IntN(6) {
			shards := 1 + r.Uint32N(5)
			e := wanting(byte(n+1), ledger.Queued, shards, 0, 1+r.Uint32N(shards), r.Int32N(3))
			exps = append(exps, owned([]string{"ada", "bob", "eve"}[r.IntN(3)], e))
		}
		var quotas []ledger.Quota
		for _, owner := range []string{"ada", "bob"} {
			quotas = append(quotas, ledger.Quota{Owner: owner, Share: r.Uint32N(4)})
		}
		var replicas []idleReplica
		for n := range 1 + r.IntN(12) {
			replicas = append(replicas, idleReplica{id: fmt.Sprint(n)})
		}
		var p plan
		for round := 0; ; round++ {
			if round == 60 {
				t.Fatalf("seed %d: no rest\nexperiments %+v\nreplicas %+v\nplan %+v", seed, exps, replicas, p)
			}
			if p = newPlan(exps, replicas, true, quotas...); len(p.yield)+len(p.admit)+len(p.give) == 0 {
				break
			}
			for _, id := range p.admit {
				find(exps, id).Phase = ledger.Running
			}
			for h := range replicas {
				if exp, given := p.give[replicas[h].id]; given {
					replicas[h].at = exp
				}
			}
			for _, y := range p.yield {
				if y.replicas == nil {
					find(exps, y.id).Phase = ledger.Queued
				}
				for h := range replicas {
					if replicas[h].at == y.id && (y.replicas == nil || slices.Contains(y.replicas, replicas[h].id)) {
						replicas[h].at = ledger.ID{}
					}
				}
			}
		}
		has := map[ledger.ID]int{}
		for _, h := range replicas {
			has[h.at]++
		}
		for _, high := range exps {
			for _, low := range exps {
				c := contender{Experiment: high}
				if low.Priority < high.Priority && has[low.ID] > 0 && has[high.ID] < c.needed() && (has[high.ID] > 0 || len(replicas) >= c.minReplicas()) {
					above := 0 // replicas of this and higher priorities
					for _, e := range exps {
						if e.Priority >= high.Priority {
							above += has[e.ID]
						}
					}
					if has[high.ID] > 0 || len(replicas)-above >= c.minReplicas() {
						t.Fatalf("seed %d: %s has %d of %d, and %s of a lower priority has %d\n%+v", seed, high.Name, has[high.ID], c.needed(), low.Name, has[low.ID], exps)
					}
				}
			}
		}
	}
}

// Replicas of a running experiment move to one with a higher priority, and return when that has ended.
func TestReplicasGoToWhoComesFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStage(t)
		s.Preempt = true
		defer s.lead()()
		low := s.submit("low", 2, 1)
		s.expect("a", now(t, s.ask("a")), "low")
		s.expect("b", now(t, s.ask("b")), "low")
		tokens := map[string]uint64{"a": s.registers(low, "a"), "b": s.registers(low, "b")}
		high := ledger.ID{7}
		s.do(high, ledger.ExpCreate{Name: "high", Spec: []byte("x"), Steps: 1, Shards: 1, Min: 1, Priority: 5, CutEvery: time.Second})
		time.Sleep(time.Second)
		synctest.Wait()
		d := s.driver("low")
		s.expect("gives", fmt.Sprint(d.yields, " to ", d.to), "[a] to high")
		s.do(low, ledger.LeaseEnd{Replica: "a", Token: tokens["a"]})
		s.expect("a", now(t, s.ask("a")), "high")
		s.registers(high, "a")
		d.yields, d.to = nil, ""
		time.Sleep(time.Minute)
		s.expect("gives more", d.to, "")
		s.ends("high", ledger.Completed, "")
		s.expect("a", now(t, s.ask("a")), "low")
	})
}
