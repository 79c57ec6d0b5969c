package server

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
)

func TestWhichErrorsHoldAnExperiment(t *testing.T) {
	t.Parallel()
	s := newDriven(t, driven)
	s.awaitAmendLevel(t)
	unknown, last := errors.New("anything"), failures{all: 5, own: manyRestarts}
	check := func(name string, d *driver, err error, retries bool, want failures) {
		t.Helper()
		if got := d.retryOrHold(s.lead, fmt.Errorf("step 3: %w", err)); got != retries || d.after != want {
			t.Errorf("%s: another attempt: %t after %+v, want %t after %+v", name, got, d.after, retries, want)
		}
	}
	after := func(before failures) *driver {
		return &driver{site: s.site, exp: s.exp(), asked: s.lead, before: before}
	}
	check("the first error", after(failures{}), unknown, true, failures{1, 1})
	for _, err := range []error{blobs.ErrNoQuorum, blobs.ErrFull, blobs.ErrHangs, consensus.ErrLeadershipLost, &messages.UnreachableError{Err: unknown}} {
		check("a fault of the cluster", after(last), err, true, failures{all: 6})
	}
	saved := after(last)
	s.apply(t, ledger.Register{Replica: "a", Incarnation: 1})
	s.apply(t, ledger.GenerationOpen{Number: 1, Holders: []string{"a", "a"}, From: ledger.Start})
	s.apply(t, ledger.CutCommit{Generation: 1, Step: 1, Parts: []ledger.Part{{Name: "params", Bytes: 1}}})
	check("an attempt with a checkpoint", saved, unknown, true, failures{})
	check("one restart too many", after(last), unknown, false, failures{})
}

// Its replica is dismissed, and a resume with other settings ends the hold.
func TestAnExperimentAtItsQuotaIsHeld(t *testing.T) {
	t.Parallel()
	s := newDriven(t, strings.Replace(driven, "steps: 4000", "steps: 4000000", 1))
	s.awaitAmendLevel(t)
	s.apply(t, ledger.QuotaPut{Quota: ledger.Quota{Owner: "me", Bytes: 1}})
	last := drive(s.lead, s.site, s.exp(), failures{own: manyRestarts})
	s.replica(t.Context(), "0")
	<-last.Done()
	s.wait.Wait()
	exp := s.exp()
	for _, part := range []string{"held: it has failed 4 times", "`coordinator checkpoint rm`", "`coordinator resume driven`", "quota exceeded"} {
		if !isHeld(&exp) || !strings.Contains(exp.Message, part) {
			t.Errorf("%v (%s), want it held with %q", exp.Phase, exp.Message, part)
		}
	}
	exp.Events = append(exp.Events[:len(exp.Events):len(exp.Events)], ledger.Event{Kind: "changed", Text: "train.batch: 8" + changeArrow + "4"})
	if message := holdMessage(&exp); message != "" {
		t.Errorf("%q after a change, want no hold", message)
	}
}
