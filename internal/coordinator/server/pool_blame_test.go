package server

import (
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

const (
	illegalAddress = "CUDA_ERROR_ILLEGAL_ADDRESS"
	eccError       = "CUDA_ERROR_ECC_UNCORRECTABLE"
	otherFault     = "it has not finished its programs"
)

// report reports the same fault for some replicas of a new process.
func (c *crashing) report(text string, ids ...string) {
	c.replicas++
	for _, id := range ids {
		r := api.Preparing{ID: id, Incarnation: uint64(c.replicas), Experiment: "deadly", Failed: text}
		if text != messages.Stuck {
			r.Card = "GPU " + id
			r.Fault = api.CardBroken
		}
		if err := c.cardFails(c.t.Context(), r, c.id); err != nil {
			c.t.Fatal(err)
		}
	}
	c.settle()
}

func TestWhoIsBlamedForAFault(t *testing.T) {
	twice := func(text string, progress bool) func(c *crashing) {
		return func(c *crashing) {
			for i, id := range []string{"a", "b"} {
				c.report(text, id)
				if progress {
					c.save(uint64(i + 1))
				}
				time.Sleep(2 * oneIncident)
			}
		}
	}
	for _, tc := range []struct {
		name   string
		faults func(c *crashing)
		held   bool
		blamed string
	}{
		{"an illegal address on two machines", twice(illegalAddress, false), true, ""},
		{"another fault on two machines", twice(otherFault, false), true, ""},
		{"a step that ends nowhere", twice(messages.Stuck, false), true, ""},
		{"two ECC errors", twice(eccError, false), false, "ab"},
		{"two cards that fail at their start", twice(messages.BeforeWork+illegalAddress, false), false, "ab"},
		{"an illegal address now and then", twice(illegalAddress, true), false, ""},
		{"another fault now and then", twice(otherFault, true), false, "a"},
		{"a fault that is not decided yet", func(c *crashing) { c.report(otherFault, "a", "b") }, false, ""},
		{"the driver of two processes", func(c *crashing) {
			c.report(otherFault, "a")
			c.report(otherFault, "b")
			c.save(1)
		}, false, "ab"},
		{"a checkpoint just before the fatal step", func(c *crashing) {
			c.report(otherFault, "a")
			c.save(1)
			twice(otherFault, false)(c)
		}, true, ""},
		{"an ECC error beside a bad experiment", func(c *crashing) {
			c.report(eccError, "b")
			twice(illegalAddress, false)(c)
		}, true, "b"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			bubble(t, func(t *testing.T, s *stage) {
				c := newCrashing(s, 2)
				tc.faults(c)
				c.settle()
				s.expect("held", c.paused(), tc.held)
				s.submit("next", 2, 1)
				blamed := ""
				for _, id := range []string{"a", "b"} {
					if now(t, s.asks(api.Ask{ID: id, Incarnation: 99, Experiment: "next"})) != "next" {
						blamed += id
					}
				}
				s.expect("cards without work", blamed, tc.blamed)
			})
		})
	}
}

func TestTheOnlyMachineIsTriedAgain(t *testing.T) {
	bubble(t, func(t *testing.T, s *stage) {
		c := newCrashing(s, 2)
		c.report(otherFault, "a", "b")
		s.expect("work after the restart", now(t, s.asks(api.Ask{ID: "a", Incarnation: 2})), "deadly")
		c.report(otherFault, "a", "b")
		s.expect("held", c.paused(), true)
		s.expect("cards that are listed", s.in(), "")
	})
}

func TestCancellingFreesTheSuspectedCards(t *testing.T) {
	bubble(t, func(t *testing.T, s *stage) {
		c := newCrashing(s, 1)
		c.report(otherFault, "a")
		s.expect("before", s.in(), "a:")
		s.do(c.id, ledger.ExpSet{Desired: ledger.Cancel})
		c.settle()
		s.expect("after", s.in(), "")
	})
}

func TestCrashingExperimentsShareNoProcess(t *testing.T) {
	bubble(t, func(t *testing.T, s *stage) {
		first := newCrashing(s, 1)
		second := &crashing{stage: s, id: s.submit("second", 1, 1)}
		s.do(second.id, ledger.ExpPhase{Phase: ledger.Running})
		first.crash(maxLostFleets)
		second.crash(maxLostFleets)
		one := s.asks(api.Ask{ID: "a-0", Process: "a", Incarnation: 1})
		other := s.asks(api.Ask{ID: "a-1", Process: "a", Incarnation: 1})
		s.expect("the first card", now(t, one), "deadly")
		s.expect("the second card", now(t, other), "")
		first.save(1)
		s.expect("the second card after progress", now(t, other), "second")
	})
}
