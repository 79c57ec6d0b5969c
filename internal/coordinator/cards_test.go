package coordinator

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
)

func TestABadCardExplainsTheErrorsOfOthers(t *testing.T) {
	answers := []replica.Answer{
		{Failed: &replica.Failure{Text: "NaN", NonFinite: &engine.NonFiniteError{}}},
		{Failed: &replica.Failure{Text: "a copy has failed"}},
		{Failed: &replica.Failure{Text: "GPU 3 is broken", Lost: "3", BadCard: true}},
		{},
	}
	err := new(Fleet).verdict([]string{"0", "1", "2", "3"}, answers, make([]error, len(answers)))
	if broken, is := errors.AsType[*brokenError](err); !is || !slices.Equal(broken.lost, []string{"3"}) || err.Error() != "GPU 3 is broken" {
		t.Errorf("error %v, want a new generation without replica 3", err)
	}
}

func TestStandbysAreTheCardsOfTheSmallestProcess(t *testing.T) {
	r := newRegistry("", replica.Lease)
	r.admit(time.Time{}, transport.Register{Replica: "0", Incarnation: 1 << 40}, 1)
	for process, cards := range map[string][]int{"a": {5}, "b": {0, 2, 10}, "c": {0, 1}} {
		for _, card := range cards {
			r.admit(time.Time{}, transport.Register{Replica: fmt.Sprint(process, "-", card), Incarnation: messages.Incarnation(process, uint64(card))}, 1)
		}
	}
	if got, want := strings.Join(r.alive(), " "), "0 b-0 b-2 b-10 c-0 c-1 a-5"; got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

func TestSlowCards(t *testing.T) {
	type phase struct {
		periods int
		busy    [4]float64
	}
	even := phase{slowPeriods, [4]float64{0.6, 0.5, 0.5, 0.5}}
	for name, c := range map[string]struct {
		holders string
		phases  []phase
		want    []string
		warned  int
	}{
		"none":                    {"a b c d", []phase{even, even}, nil, 0},
		"from the start":          {"a b c d", []phase{{20, [4]float64{0.2, 0.2, 0.2, 0.9}}}, []string{"d"}, 1},
		"for a moment":            {"a b c d", []phase{even, {slowPeriods - 1, [4]float64{0.2, 0.9, 0.2, 0.2}}, even}, nil, 0},
		"one that recovers":       {"a b c d", []phase{{slowPeriods, [4]float64{0.2, 0.9, 0.2, 0.2}}, even}, nil, 1},
		"a lead with much to do":  {"a b c d", []phase{{20, [4]float64{0.9, 0.2, 0.2, 0.2}}}, nil, 0},
		"a lead that slows down":  {"a b c d", []phase{even, {slowPeriods, [4]float64{0.9, 0.2, 0.2, 0.2}}}, []string{"a"}, 1},
		"a card with more shards": {"a b b c d", []phase{{20, [4]float64{0.5, 0.9, 0.45, 0.45}}}, nil, 0},
	} {
		holders := strings.Fields(c.holders)
		layout := engine.Layout{Placement: "ladder", Split: len(holders), Chains: len(holders), Rungs: 1, Groups: 1}
		f := &Fleet{cfg: Config{Layout: layout}, holders: holders, onGPUs: func() bool { return true }}
		f.slow = f.watchForSlowCards()
		now, moved := time.Time{}, map[string]replica.Moved{}
		warned := len(f.slow.see(now, moved))
		for _, p := range c.phases {
			for range p.periods {
				now = now.Add(slowPeriod)
				for i, id := range []string{"a", "b", "c", "d"} {
					moved[id] = replica.Moved{Elapsed: moved[id].Elapsed + slowPeriod, Waited: moved[id].Waited + time.Duration((1-p.busy[i])*float64(slowPeriod))}
				}
				warned += len(f.slow.see(now, moved))
			}
		}
		if got := f.Slow(); !slices.Equal(got, c.want) || warned != c.warned {
			t.Errorf("%s: %v after %d warnings, want %v after %d", name, got, warned, c.want, c.warned)
		}
	}
}
