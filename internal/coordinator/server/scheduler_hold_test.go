package server

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// crashing is a stage with the admitted experiment deadly.
type crashing struct {
	*stage
	id       ledger.ID
	replicas int // that have had a lease so far
}

func newCrashing(s *stage, shards uint32) *crashing {
	for _, name := range []string{"n1", "n2", "n3"} {
		s.do(ledger.ID{}, ledger.NodePut{Name: name, NATS: "nats://n:4222", Feature: 9})
	}
	s.do(ledger.ID{}, ledger.FeatureLevel{Level: 9})
	s.do(ledger.ID{}, ledger.Notify{On: true})
	c := &crashing{stage: s, id: s.submit("deadly", shards, 1)}
	s.do(c.id, ledger.ExpPhase{Phase: ledger.Running})
	c.settle()
	return c
}

// settle lets the scheduler see all changes.
func (c *crashing) settle() {
	time.Sleep(2 * time.Second)
	synctest.Wait()
}

// join gives n new replicas a lease, and returns the commands for their loss.
func (c *crashing) join(n int) (ends []ledger.LeaseEnd) {
	for range n {
		c.replicas++
		name := fmt.Sprint("r", c.replicas)
		ends = append(ends, ledger.LeaseEnd{Replica: name, Token: c.registers(c.id, name), Lost: true})
	}
	return ends
}

func (c *crashing) lose(ends []ledger.LeaseEnd) {
	for _, end := range ends {
		c.do(c.id, end)
		c.settle()
	}
}

// crash loses n replicas, each of which replaces the one before.
func (c *crashing) crash(n int) {
	for range n {
		c.lose(c.join(1))
	}
}

// save commits a checkpoint from a new replica, which then leaves.
func (c *crashing) save(step uint64) {
	e, end := c.exp("deadly"), c.join(1)[0]
	open := ledger.GenerationOpen{Number: e.Generation + 1, From: ledger.Start}
	if n := len(e.Cuts); n > 0 {
		open.From = int64(e.Cuts[n-1].Step)
	}
	for range e.Shards {
		open.Holders = append(open.Holders, end.Replica)
	}
	c.do(c.id, open)
	c.do(c.id, ledger.CutCommit{Generation: open.Number, Step: step, Manifest: ledger.Digest{1}, Parts: []ledger.Part{{Name: "params", Digest: ledger.Digest{2}, Bytes: 1}}})
	end.Lost = false
	c.do(c.id, end)
}

func (c *crashing) paused() bool { return c.exp("deadly").Desired == ledger.Pause }

func TestWhichLossesHoldAnExperiment(t *testing.T) {
	for _, tc := range []struct {
		name   string
		shards uint32
		faults func(c *crashing)
		held   bool
	}{
		{"four replacements", 1, func(c *crashing) { c.crash(4) }, false},
		{"five replacements", 64, func(c *crashing) { c.crash(5) }, true},
		{"the checkpoint of step 0 is no progress", 4, func(c *crashing) {
			c.crash(3)
			c.save(0)
			c.crash(2)
		}, true},
		{"preemptions with checkpoints between them", 1, func(c *crashing) {
			for step := range uint64(10) {
				c.crash(4)
				c.save(step + 1)
			}
		}, false},
		{"preemptions with checkpoints of the evaluation", 1, func(c *crashing) {
			c.save(1)
			for i := range byte(5) {
				c.crash(4)
				c.do(c.id, ledger.CutAttach{Generation: 1, Step: 1, Part: ledger.Part{Name: "job", Digest: ledger.Digest{3, i}, Bytes: 1}})
			}
		}, false},
		{"all replicas are lost twice", 16, func(c *crashing) {
			c.lose(c.join(16))
			c.lose(c.join(16))
		}, false},
		{"replicas die faster than they are missed", 4, func(c *crashing) { c.lose(c.join(9)) }, true},
		{"replicas leave, as in a rolling upgrade", 1, func(c *crashing) {
			for range 20 {
				ends := c.join(1)
				ends[0].Lost = false
				c.lose(ends)
			}
		}, false},
		{"outages of the message server", 1, func(c *crashing) {
			for i := range 10 {
				c.do(c.id, ledger.ExpNote{Kind: messagesKind, Text: fmt.Sprint("outage ", i)})
				c.crash(1)
			}
		}, false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			bubble(t, func(t *testing.T, s *stage) {
				c := newCrashing(s, tc.shards)
				tc.faults(c)
				s.expect("held", c.paused(), tc.held)
			})
		})
	}
}

func TestAHeldExperimentSaysWhyAndFreesTheQueue(t *testing.T) {
	bubble(t, func(t *testing.T, s *stage) {
		c := newCrashing(s, 1)
		s.submit("next", 1, 1)
		for hold := 1; hold <= 2; hold++ {
			c.crash(maxLossRounds - 1)
			s.expect("held before the last loss", c.paused(), false)
			c.crash(1)
			s.put("deadly", s.driver("deadly"))
			c.settle()
			e := s.exp("deadly")
			for _, part := range []string{"held: it has lost 5 replicas without progress since its start", "`coordinator resume deadly`"} {
				if !isHeld(&e) || !strings.Contains(e.Message, part) {
					t.Errorf("%v (%s), want it held with %q", e.Phase, e.Message, part)
				}
			}
			notices, _ := s.notices()
			s.expect("notices", notices, hold)
			if hold == 1 {
				s.expect("the work of a new replica", now(t, s.ask("fresh")), "next")
			}
			s.do(c.id, ledger.ExpSet{Desired: ledger.Run})
			c.settle()
			s.expect("after resume", s.phase("deadly"), "queued")
			s.do(c.id, ledger.ExpPhase{Phase: ledger.Running})
			c.settle()
		}
		s.do(c.id, ledger.ExpSet{Desired: ledger.Pause})
		s.put("deadly", s.driver("deadly"))
		c.settle()
		if e := s.exp("deadly"); e.Phase != ledger.Paused || isHeld(&e) {
			t.Errorf("%v (%s) after a user's pause, want it not held", e.Phase, e.Message)
		}
	})
}

// A replica that runs out of memory while it reads the data never gets a lease.
func TestLossesBeforeALeaseHoldAnExperiment(t *testing.T) {
	for _, restarts := range []bool{false, true} {
		bubble(t, func(t *testing.T, s *stage) {
			c := newCrashing(s, 8)
			for i := range maxLossRounds {
				s.expect("held before the last loss", c.paused(), false)
				ask := api.Ask{ID: "r", Incarnation: uint64(i + 1)}
				s.expect("work", now(t, s.asks(ask)), "deadly")
				if !restarts {
					time.Sleep(handover)
				}
			}
			s.asks(api.Ask{ID: "r", Incarnation: 99})
			c.settle()
			s.expect("held", c.paused(), true)
		})
	}
}

func TestHoldsAndChangesOfTheLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newStage(t)
		depose := s.lead()
		c := newCrashing(s, 1)
		for i := range 2 * maxLossRounds { // each change costs the lease
			ends := c.join(1)
			depose()
			s.do(c.id, ledger.ExpNote{Kind: "leader", Text: fmt.Sprint("in term ", i)})
			depose = s.lead()
			c.lose(ends)
		}
		s.expect("held by changes of the leader", c.paused(), false)

		depose()
		s.do(c.id, ledger.ExpNote{Kind: heldKind, Text: "the last act of a leader"})
		defer s.lead()()
		c.settle()
		s.put("deadly", s.driver("deadly"))
		c.settle()
		s.expect("the next leader finishes a hold", s.exp("deadly").Message, "held: the last act of a leader")
	})
}
