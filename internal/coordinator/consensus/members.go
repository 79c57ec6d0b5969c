package consensus

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// Member is a coordinator of the cluster.
type Member struct {
	ledger.Node
	Voter, Leads bool
	Reached      bool   // it has answered; the fields below are only set then
	Applied      uint64 // index
	Missing      int    // number of blobs that it is still looking for
	Disk         string // why it cannot store, see [Node.DiskFault]; "" if it can
	Version      string // version of its program; "" from programs that do not send it
}

// Members returns the coordinators that this node knows, sorted by name, and requests the status of each.
func (n *Node) Members(ctx context.Context) ([]Member, error) {
	servers, err := n.servers()
	if err != nil {
		return nil, fmt.Errorf("members: %w", err)
	}
	leader, _ := n.Leader()
	members := make([]Member, len(servers))
	statuses := n.statuses(ctx, servers)
	n.fsm.view(func(s *ledger.State) {
		for i, server := range servers {
			m := &members[i]
			m.Node = ledger.Node{Name: string(server.ID), Peer: string(server.Address)}
			m.Voter, m.Leads = server.Suffrage == raft.Voter, string(server.ID) == leader
			for _, node := range s.Nodes() {
				if node.Name == m.Name {
					m.Node = node
				}
			}
			if st := statuses[i]; st != nil {
				m.Reached, m.Applied, m.Missing, m.Version = true, st.Applied, st.Missing, st.Version
				if st.Full {
					m.Disk = cmp.Or(st.Disk, blobs.ErrFull.Error())
				}
			}
		}
	})
	slices.SortFunc(members, func(a, b Member) int { return cmp.Compare(a.Name, b.Name) })
	return members, nil
}

// statuses requests the status of all servers at the same time. It returns nil for those that do not answer, or answer with another name.
func (n *Node) statuses(ctx context.Context, servers []raft.Server) []*status {
	out := make([]*status, len(servers))
	var wg sync.WaitGroup
	for i, s := range servers {
		wg.Go(func() {
			if st, err := n.statusOf(ctx, string(s.Address)); err == nil && st.Name == string(s.ID) {
				out[i] = &st
			}
		})
	}
	wg.Wait()
	return out
}

// AddNonvoter adds the empty node at a peer address, which must have been started with Join. Such a node also sends a request itself. It
// becomes a voter when it has kept up with the log for some time, unless its configuration prevents this.
func (n *Node) AddNonvoter(ctx context.Context, name, peer string) error {
	if n.cfg.alone() {
		return fmt.Errorf("add %s: %w", name, errNoPort)
	}
	if _, err := n.currentTerm(ctx); err != nil {
		return fmt.Errorf("add %s: %w", name, err)
	}
	st, err := n.statusOf(ctx, peer)
	if err != nil {
		return fmt.Errorf("add %s: %w", name, err)
	}
	if st.Name != name {
		return fmt.Errorf("add %s: at %s is %s", name, peer, st.Name)
	}
	if !st.Empty {
		return fmt.Errorf("add %s: it has state of its own, want an empty one", name)
	}
	return n.admit(ctx, request{Name: name, Peer: peer})
}

// Promote makes a member a voter immediately.
func (n *Node) Promote(ctx context.Context, name string) error {
	s, err := n.server(ctx, name)
	if err != nil {
		return fmt.Errorf("promote %s: %w", name, err)
	}
	return n.change(ctx, n.raft.AddVoter(s.ID, s.Address, 0, n.enough(ctx)))
}

// Remove removes a member, which does not have to be running. The leader cannot remove itself.
func (n *Node) Remove(ctx context.Context, name string) error {
	if name == n.cfg.Name {
		if _, err := n.currentTerm(ctx); err != nil {
			return fmt.Errorf("remove %s: %w", name, err)
		}
		return fmt.Errorf("remove %s: it leads: %w: hand leadership over first", name, ledger.ErrConflict)
	}
	s, err := n.server(ctx, name)
	if err != nil {
		return fmt.Errorf("remove %s: %w", name, err)
	}
	if err := n.change(ctx, n.raft.RemoveServer(s.ID, 0, n.enough(ctx))); err != nil {
		return fmt.Errorf("remove %s: %w", name, err)
	}
	_, err = n.Apply(ctx, ledger.ID{}, ledger.NodeDelete{Name: name})
	return err
}

// Transfer transfers the leadership to a voter; "" selects the one with the longest log.
func (n *Node) Transfer(ctx context.Context, name string) error {
	if name == "" {
		if err := n.await(ctx, n.raft.LeadershipTransfer()); err != nil {
			return fmt.Errorf("transfer leadership: %w", err)
		}
		return nil
	}
	s, err := n.server(ctx, name)
	if err == nil && s.Suffrage != raft.Voter {
		err = fmt.Errorf("it has no vote: %w", ledger.ErrConflict)
	}
	if err == nil && name != n.cfg.Name {
		err = n.await(ctx, n.raft.LeadershipTransferToServer(s.ID, s.Address))
	}
	if err != nil {
		return fmt.Errorf("transfer leadership to %s: %w", name, err)
	}
	return nil
}

// Snapshot writes a snapshot and shortens the log. This also happens automatically from time to time.
func (n *Node) Snapshot() error {
	if err := n.raft.Snapshot().Error(); err != nil && !errors.Is(err, raft.ErrNothingNewToSnapshot) {
		return fmt.Errorf("snapshot: %w", err)
	}
	return nil
}

// server finds a member. It only works on the leader.
func (n *Node) server(ctx context.Context, name string) (raft.Server, error) {
	if _, err := n.currentTerm(ctx); err != nil {
		return raft.Server{}, err
	}
	servers, err := n.servers()
	if err != nil {
		return raft.Server{}, err
	}
	i := slices.IndexFunc(servers, func(s raft.Server) bool { return string(s.ID) == name })
	if i < 0 {
		return raft.Server{}, fmt.Errorf("no such member: %w", ledger.ErrNotFound)
	}
	return servers[i], nil
}

const (
	// maxBehind is the largest number of missing entries with which a node can become a voter.
	maxBehind = 250
	// tick is the time between two checks of the members.
	tick = time.Second
)

// pace scales a time from the default timeouts to the configured ones.
func (n *Node) pace(usual time.Duration) time.Duration {
	return max(100*time.Millisecond, min(usual, time.Duration(float64(usual)*n.cfg.Heartbeat.Seconds())))
}

// care manages the members while this node leads. It records their status in the ledger, makes new members voters when they have kept up
// with the log, and raises the feature level to that of the oldest program among the voters.
func (n *Node) care() {
	steady := steadySince{}
	ticker := time.NewTicker(n.pace(tick))
	defer ticker.Stop()
	for {
		select {
		case <-n.ctx.Done():
			return
		case <-ticker.C:
		}
		n.mu.Lock()
		r := n.term
		n.mu.Unlock()
		if r == nil {
			clear(steady)
			continue
		}
		if err := n.careOnce(r.ctx, steady); err != nil && r.ctx.Err() == nil {
			n.log.Warn("members", "error", err)
		}
	}
}

func (n *Node) careOnce(ctx context.Context, steady steadySince) error {
	servers, err := n.servers()
	if err != nil {
		return err
	}
	var errs []error
	last := n.raft.LastIndex() // read before the members are asked, so that later entries do not count as their delay
	statuses := n.statuses(ctx, servers)
	errs = append(errs, n.tell(ctx, servers, statuses))
	now := time.Now()
	for i, s := range servers {
		if s.Suffrage == raft.Voter {
			delete(steady, string(s.ID))
			continue
		}
		if steady.mayVote(string(s.ID), statuses[i], last, now, n.cfg.PromoteAfter) {
			n.log.Info("member becomes a voter", "node", s.ID)
			errs = append(errs, n.change(ctx, n.raft.AddVoter(s.ID, s.Address, 0, n.enough(ctx))))
		}
	}
	return errors.Join(errs...)
}

// steadySince has the time since which each node without a vote has kept up with the log.
type steadySince map[string]time.Time

// mayVote records a node's status, and reports whether it has kept up for so long and has all blobs. A missing blob does not restart that
// time: while checkpoints are written, a node is often still fetching the latest one.
func (s steadySince) mayVote(name string, st *status, last uint64, now time.Time, after time.Duration) bool {
	if st == nil || st.Nonvoter || st.Full || st.Applied+maxBehind < last {
		delete(s, name)
		return false
	}
	since, known := s[name]
	if !known {
		s[name] = now
	}
	return known && st.Missing == 0 && now.Sub(since) >= after
}

// tell updates the ledger's list of coordinators.
func (n *Node) tell(ctx context.Context, servers []raft.Server, statuses []*status) error {
	var known []ledger.Node
	var level uint32
	n.fsm.view(func(s *ledger.State) { known, level = s.Nodes(), s.Feature() })
	var errs []error
	apply := func(c ledger.Command) {
		outcome, err := n.Apply(ctx, ledger.ID{}, c)
		errs = append(errs, err, outcome.Err)
	}
	common := n.cfg.hooks.feature()
	for i, s := range servers {
		st := statuses[i]
		if st == nil {
			common = 0
			continue
		}
		if s.Suffrage == raft.Voter {
			common = min(common, st.Feature)
		}
		node := ledger.Node{Name: string(s.ID), Peer: string(s.Address), API: st.API, NATS: st.NATS, Feature: st.Feature}
		if !slices.Contains(known, node) {
			apply(ledger.NodePut(node))
		}
	}
	for _, node := range known {
		if !slices.ContainsFunc(servers, func(s raft.Server) bool { return string(s.ID) == node.Name }) {
			apply(ledger.NodeDelete{Name: node.Name})
		}
	}
	if common > level {
		apply(ledger.FeatureLevel{Level: common})
	}
	return errors.Join(errs...)
}
