package server

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

func TestWhichLeadersCountAgainstAStart(t *testing.T) {
	led := func(text string) ledger.Event { return ledger.Event{Kind: leaderKind, Text: text} }
	trials := newTrials()
	trials.own.Store("this", true)
	for _, tc := range []struct {
		name           string
		events         []ledger.Event
		leaders, tried int
	}{
		{"each once", []ledger.Event{led("a"), {Kind: "lost"}, led("a"), led("b"), led("c" + onTrial)}, 3, 1},
		{"since a checkpoint", []ledger.Event{led("a" + onTrial), {Kind: "cut", Text: "step 5"}, led("b")}, 1, 0},
		{"since a resume", []ledger.Event{led("a" + onTrial), {Kind: "set"}}, 0, 0},
		{"since a survived trial", []ledger.Event{led("a"), led("b" + onTrial), {Kind: trialKind}, led("c")}, 1, 0},
		{"since one that is alive", []ledger.Event{led("a"), led("this" + onTrial), led("b"), led("c")}, 2, 0},
	} {
		for i := range tc.events {
			tc.events[i].Index = uint64(i + 1)
		}
		if leaders, tried := trials.countEndedLeaders(&ledger.Experiment{Events: tc.events}); leaders != tc.leaders || tried != tc.tried {
			t.Errorf("%s: %d leaders, %d on trial, want %d and %d", tc.name, leaders, tried, tc.leaders, tc.tried)
		}
	}
}

// afterLeaders returns an experiment that so many leaders have started, the later ones on trial.
func afterLeaders(t *testing.T, leaders int) *drivenSite {
	s := newDriven(t, strings.Replace(driven, "steps: 4000", "steps: 4000000", 1))
	s.awaitAmendLevel(t)
	for i := range leaders {
		text := fmt.Sprintf("coordinator gone, in term %d", i)
		if i >= suspectAfter {
			text += onTrial
		}
		s.apply(t, ledger.ExpNote{Kind: leaderKind, Text: text})
	}
	return s
}

func TestSuspectsStartOneAtATime(t *testing.T) {
	t.Parallel()
	s := afterLeaders(t, suspectAfter+maxFailedTrials-1)
	s.trials.turn <- struct{}{} // another experiment is on trial
	one := s.start(s.lead, s.exp())
	s.replica(t.Context(), "0")
	if exp := s.until(t, "its wait", func(e ledger.Experiment) bool { return strings.Contains(e.Message, "for its turn") }); exp.Generation != 0 {
		t.Errorf("generation %d during the trial of another experiment, want none", exp.Generation)
	}
	<-s.trials.turn
	s.until(t, "progress, and a free turn", func(e ledger.Experiment) bool {
		return e.Phase == ledger.Running && findProgress(&e) > 0 && len(s.trials.turn) == 0
	})
	if said := s.eventsOf(leaderKind); !strings.HasPrefix(said[len(said)-1], "coordinator a") || !strings.HasSuffix(said[len(said)-1], onTrial) {
		t.Errorf("events %q, want a trial by a at the end", said)
	}
	s.apply(t, ledger.ExpSet{Desired: ledger.Cancel})
	<-one.Done()
}

func TestAStartThatEndsLeadersIsHeld(t *testing.T) {
	t.Parallel()
	s := afterLeaders(t, suspectAfter+maxFailedTrials)
	one := s.start(s.lead, s.exp())
	s.replica(t.Context(), "0")
	<-one.Done()
	s.wait.Wait() // its replica is free for others
	if exp := s.exp(); !isHeld(&exp) || !strings.Contains(exp.Message, "5 leaders have ended after its start") || len(exp.Cuts) > 0 {
		t.Fatalf("%v (%s) with %d checkpoints, want it held before its start", exp.Phase, exp.Message, len(exp.Cuts))
	}
	s.apply(t, ledger.ExpSet{Desired: ledger.Run})
	one = s.start(s.lead, s.exp())
	s.replica(t.Context(), "1")
	s.until(t, "a start after the resume", func(e ledger.Experiment) bool { return slices.Contains(e.Holders, "1") })
	s.apply(t, ledger.ExpSet{Desired: ledger.Cancel})
	<-one.Done()
}
