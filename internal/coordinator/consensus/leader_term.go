package consensus

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// leaderTerm is one period in which this node leads. It begins when an entry of its term is committed and applied: the state then contains
// everything that earlier leaders have acknowledged.
type leaderTerm struct {
	ctx  context.Context
	end  context.CancelCauseFunc
	term uint64

	collects time.Time // from when on blobs may be removed, see readersReturn
}

// errTermOver is the cause with which the context of a leadership ends.
var errTermOver = errors.New("leadership ended")

// Leadership waits until this node leads. The returned context ends when the node no longer leads, or when ctx ends.
func (n *Node) Leadership(ctx context.Context) (context.Context, error) {
	r, err := n.awaitTerm(ctx, func() bool { return true })
	if err != nil {
		return nil, fmt.Errorf("wait for leadership: %w", err)
	}
	under, cancel := context.WithCancelCause(ctx)
	stop := context.AfterFunc(r.ctx, func() { cancel(context.Cause(r.ctx)) })
	context.AfterFunc(under, func() { stop() })
	return under, nil
}

// currentTerm returns the current leadership of this node. If this node leads according to raft, it waits until the leadership begins;
// otherwise the error is a [*NotLeaderError].
func (n *Node) currentTerm(ctx context.Context) (*leaderTerm, error) {
	return n.awaitTerm(ctx, func() bool { return n.raft.State() == raft.Leader })
}

// awaitTerm waits for a leadership while worth returns true.
func (n *Node) awaitTerm(ctx context.Context, worth func() bool) (*leaderTerm, error) {
	for {
		n.mu.Lock()
		r, changed := n.term, n.termChanged
		n.mu.Unlock()
		if r != nil && r.ctx.Err() == nil && worth() { // a restore ends a leadership before the next one begins
			return r, nil
		}
		if !worth() {
			return nil, n.notLeader()
		}
		select {
		case <-changed:
		case <-time.After(n.cfg.Heartbeat): // raft may have lost the leadership before this node was ready
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		case <-n.ctx.Done():
			return nil, context.Cause(n.ctx)
		}
	}
}

func (n *Node) setTerm(r *leaderTerm) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.term != nil {
		n.term.end(errTermOver)
	}
	n.term = r
	close(n.termChanged)
	n.termChanged = make(chan struct{})
}

// lead starts and ends leaderTerms as raft gains and loses the leadership.
func (n *Node) lead() {
	defer n.setTerm(nil)
	select {
	case <-n.asked: // the only member of a cluster leads at once, even if that was long ago and its disk went back
	case <-n.ctx.Done():
		return
	}
	for {
		select {
		case <-n.ctx.Done():
			return
		case <-n.renew: // the state was replaced
			n.setTerm(nil)
			n.begin()
		case leads := <-n.raft.LeaderCh():
			// The channel only holds the last value: if raft has lost the leadership and won it again, this is a new term.
			n.setTerm(nil)
			if leads {
				n.begin()
			}
		}
	}
}

// begin begins a leadership, and retries until that succeeds: raft may lead for a long time although it did not accept the first entry.
func (n *Node) begin() {
	for n.raft.State() == raft.Leader {
		term := n.raft.CurrentTerm()
		err := n.assume()
		if err == nil && n.raft.CurrentTerm() == term {
			ctx, end := context.WithCancelCause(n.ctx)
			n.log.Info("leads", "term", term)
			n.stats.reigns.Add(1)
			r := &leaderTerm{ctx: ctx, end: end, term: term}
			if named, _ := n.listNamedBlobs(); len(named)+n.blobs.Stats().Blobs > 0 {
				r.collects = time.Now().Add(readersReturn)
			}
			n.setTerm(r)
			return // if the leadership was lost in the meantime, LeaderCh reports it
		}
		n.log.Info("this node leads, but cannot begin yet", "term", term, "error", err)
		select {
		case <-time.After(n.cfg.Heartbeat / 4):
		case <-n.ctx.Done():
			return
		}
	}
}

// assume commits an entry of this term, and gives the cluster an identity if it has none.
func (n *Node) assume() error {
	if _, err := n.Apply(n.ctx, ledger.ID{}, ledger.Noop{}); err != nil {
		return err
	}
	known := false
	n.fsm.view(func(s *ledger.State) { _, _, known = s.Cluster() })
	if !known {
		var identity ledger.ClusterInit
		rand.Read(identity.Cluster[:])
		rand.Read(identity.Secret[:])
		if _, err := n.Apply(n.ctx, ledger.ID{}, identity); err != nil {
			return err
		}
	}
	n.rise()
	return n.moveIn(n.ctx)
}

// rise raises the feature level if all voters answer and support it, so that a new cluster has the newest level from the start. Otherwise
// care does so later.
func (n *Node) rise() {
	var level uint32
	n.fsm.view(func(s *ledger.State) { level = s.Feature() })
	if level >= n.cfg.hooks.feature() {
		return
	}
	servers, err := n.servers()
	if err == nil {
		err = n.tell(n.ctx, servers, n.statuses(n.ctx, servers))
	}
	if err != nil {
		n.log.Info("the feature level stays for now", "level", level, "error", err)
	}
}

// moveIn tells the other nodes the address of this node, if its peer port is new or has changed.
func (n *Node) moveIn(ctx context.Context) error {
	servers, err := n.servers()
	if err != nil {
		return err
	}
	for _, s := range servers {
		if string(s.ID) == n.cfg.Name && string(s.Address) != n.address {
			return n.change(ctx, n.raft.AddVoter(s.ID, raft.ServerAddress(n.address), 0, n.enough(ctx)))
		}
	}
	return nil
}

// Leader returns the name and the peer port of the leader, as far as this node knows; "" if there is none.
func (n *Node) Leader() (name, peer string) {
	address, id := n.raft.LeaderWithID()
	return string(id), string(address)
}

// Address returns the address host:port at which other nodes reach this node's peer port; without a peer port, it returns the node's name.
func (n *Node) Address() string { return n.address }

// Leads reports whether this node leads and is ready to do so.
func (n *Node) Leads() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.term != nil
}
