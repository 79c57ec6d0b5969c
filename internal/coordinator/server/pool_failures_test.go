package server

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/replica/offers"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func TestReplicaThatEndsLeavesItsReason(t *testing.T) {
	bubble(t, func(t *testing.T, s *stage) {
		one := s.submit("one", 2, 2)
		a, b := s.ask("a"), s.ask("b")
		s.expect("a", now(t, a), "one")
		s.expect("b", now(t, b), "one")
		s.registers(one, "a")
		const waits = "for replicas, at least 2"
		s.do(one, ledger.ExpPhase{Phase: ledger.Waiting, Message: waits})
		if err := s.fails(api.Preparing{ID: "b", Incarnation: 1, Failed: "no GPU"}, one); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Second)
		s.expect("the message", s.exp("one").Message, waits+"; b cannot: no GPU")
		s.expect("b, started again", now(t, s.asks(api.Ask{ID: "b", Incarnation: 2})), "one")
		time.Sleep(time.Second)
		s.expect("the message when b is back", s.exp("one").Message, waits)
		if events := s.exp("one").Events; !slices.ContainsFunc(events, func(e ledger.Event) bool { return strings.HasSuffix(e.Text, ": no GPU") }) {
			t.Errorf("events %+v, want the reason", events)
		}
	})
}

func TestAReplicaThatCannotParseTheExperimentIsToldToUpgrade(t *testing.T) {
	for _, newer := range []string{"buffer: {of_next_year: 1}", "buffer: {init: of_next_year}", "of_next_year: 1\nand_later: 2"} {
		_, err := offers.Replicated([]byte(withFrames+newer), "")
		if err == nil {
			t.Fatalf("%s is accepted", newer)
		}
		var e ledger.Experiment
		got := refusals(&e, []idleReplica{{id: "r1", reasons: map[string]string{e.ID.String(): err.Error()}}})
		if !strings.HasPrefix(got, "; r1 cannot: upgrade replica r1 ") || !strings.Contains(got, "of_next_year") || strings.Contains(got, "\n") {
			t.Errorf("%q, want one line with the remedy and the cause", got)
		}
	}
}
