package consensus

import (
	"errors"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testwait"
)

// killAndRemove removes a member, which never learns of it.
func (c *cluster) killAndRemove(name string) {
	c.t.Helper()
	c.kill(name)
	err := c.ask(func(n *Node) error { return n.Remove(within(c.t), name) })
	if err != nil && !errors.Is(err, ledger.ErrNotFound) { // the first attempt was uncertain
		c.t.Fatal(err)
	}
}

// While a is away, d replaces b. Then c is lost and a returns: only d can win, and a has never heard of it.
func TestANodeVotesForAMemberWhoseJoiningItMissed(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := three(t)
		c.experiment("x")
		c.has("x")
		c.kill("a")
		cfg := c.configure("d")
		cfg.Join, cfg.Nonvoter = c.cfg["c"].Peer.Listen, true
		c.cfg["d"] = cfg
		c.start("d")
		c.has("x")
		if err := c.ask(func(n *Node) error { return n.Promote(within(t), "d") }); err != nil {
			t.Fatal(err)
		}
		testwait.Until(t, "the removal of b", func() bool {
			leader := c.leader()
			if leader.cfg.Name == "b" {
				_ = leader.Transfer(within(t), "c") // or at the next attempt
				return false
			}
			err := leader.Remove(within(t), "b")
			return err == nil || errors.Is(err, ledger.ErrNotFound)
		})
		c.experiment("y")
		c.kill("b")
		c.kill("c")
		c.start("a")
		c.experiment("z")
		c.has("x", "y", "z")
	})
}

// By its own configuration, the removed member c would have a majority with a, which has no leader to be loyal to.
func TestARemovedMemberGetsNoVoteAndRaisesNoTerm(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := three(t)
		c.experiment("x")
		c.has("x")
		c.killAndRemove("c")
		c.experiment("y")
		c.has("x", "y")
		c.kill("b")
		c.start("c")
		voter, removed := c.nodes["a"], c.nodes["c"]
		testwait.Until(t, "two candidates", func() bool { return voter.raft.State() == raft.Candidate && removed.raft.State() == raft.Candidate })

		var last raft.Log
		if err := removed.journal.GetLog(removed.raft.LastIndex(), &last); err != nil {
			t.Fatal(err)
		}
		const term = 1 << 20
		header := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte("c"), Addr: []byte(removed.address)}
		transport, to := removed.transport.(filteredTransport), raft.ServerAddress(voter.address)
		var preVote raft.RequestPreVoteResponse
		var vote raft.RequestVoteResponse
		testwait.Until(t, "answers to both requests", func() bool {
			return errors.Join(
				transport.RequestPreVote("a", to, &raft.RequestPreVoteRequest{RPCHeader: header, Term: term, LastLogTerm: last.Term, LastLogIndex: last.Index}, &preVote),
				transport.RequestVote("a", to, &raft.RequestVoteRequest{RPCHeader: header, Term: term, LastLogTerm: last.Term, LastLogIndex: last.Index}, &vote),
			) == nil
		})
		if now := voter.raft.CurrentTerm(); preVote.Granted || vote.Granted || now >= term {
			t.Errorf("pre-vote %v, vote %v, term %d: want two refusals and the voter's own term", preVote.Granted, vote.Granted, now)
		}

		c.start("b")
		c.experiment("z")
		if got := removed.raft.LastIndex(); got != last.Index { // a leader begins with an entry
			t.Errorf("the log of the removed member ends at %d, want still %d", got, last.Index)
		}
	})
}

func TestFrequentCheckpointsDoNotKeepAMemberFromVoting(t *testing.T) {
	steady := steadySince{}
	for second, st := range []*status{{}, nil, {}, {Missing: 2}, {}, {Missing: 1}, {}} {
		if got := steady.mayVote("c", st, 0, time.Unix(int64(second), 0), 3*time.Second); got != (second == 6) {
			t.Errorf("second %d: may vote: %v, want it once the member has answered for three seconds and has all blobs", second, got)
		}
	}
}
