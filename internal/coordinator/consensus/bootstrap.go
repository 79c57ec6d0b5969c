package consensus

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"
)

// found gives an empty node its first members: it creates a cluster, waits for the node that does so, or asks to join one. Until then it
// refuses raft's connections: otherwise a member that has lost its disk could pass for one that remembers its acknowledgements and votes.
func (n *Node) found() {
	if n.cfg.Expect <= 1 && n.cfg.Join == "" && len(n.went.Peers) == 0 {
		n.bootstrap([]status{n.status()})
		return
	}
	ticker := time.NewTicker(n.pace(tick))
	defer ticker.Stop()
	for said := ""; ; {
		done, err := n.tryFound()
		if done {
			return
		}
		if err != nil && err.Error() != said {
			said = err.Error()
			n.log.Info("waits for a cluster", "reason", said)
		}
		select {
		case <-ticker.C:
		case <-n.ctx.Done():
			return
		}
	}
}

func (n *Node) tryFound() (done bool, err error) {
	if n.seen.Load() && n.raft.LastIndex() > 0 { // another node has created the cluster
		return true, nil
	}
	for _, address := range n.went.Peers {
		if err = n.join(n.ctx, address); err == nil {
			return true, nil
		}
	}
	if len(n.went.Peers) > 0 {
		return false, err
	}
	if n.cfg.Join != "" {
		err := n.join(n.ctx, n.cfg.Join)
		return err == nil, err
	}
	nodes := map[string]status{n.cfg.Name: n.status()}
	var absent []string
	for _, address := range n.cfg.Peers {
		st, err := n.statusOf(n.ctx, address)
		if err != nil {
			absent = append(absent, address)
			continue
		}
		if !st.Empty && !n.seen.Load() { // this node has lost its disk, or was missing when the others created the cluster
			err := n.join(n.ctx, address)
			return err == nil, err
		}
		if other, ok := nodes[st.Name]; ok && other.Peer != st.Peer {
			return false, fmt.Errorf("%s and %s are both called %s", other.Peer, st.Peer, st.Name)
		}
		nodes[st.Name] = st
	}
	if len(nodes) < n.cfg.Expect {
		return false, fmt.Errorf("sees %d of %d nodes; no answer from %s", len(nodes), n.cfg.Expect, strings.Join(absent, ", "))
	}
	if len(nodes) > n.cfg.Expect {
		return false, fmt.Errorf("sees %d nodes, want %d", len(nodes), n.cfg.Expect)
	}
	n.seen.Store(true)
	n.peer.admitRaft()
	all := slices.SortedFunc(maps.Values(nodes), func(a, b status) int { return strings.Compare(a.Name, b.Name) })
	if all[0].Name != n.cfg.Name {
		return false, nil
	}
	// The others must first have seen that they are all empty: a node that is empty after that has lost its disk.
	for _, st := range all[1:] {
		if !st.Seen {
			return false, nil
		}
	}
	n.bootstrap(all)
	return true, nil
}

// bootstrap creates a cluster.
func (n *Node) bootstrap(nodes []status) {
	var c raft.Configuration
	var names []string
	for _, st := range nodes {
		c.Servers = append(c.Servers, raft.Server{ID: raft.ServerID(st.Name), Address: raft.ServerAddress(st.Peer)})
		names = append(names, st.Name)
	}
	n.log.Info("begins a cluster", "nodes", names)
	n.peer.admitRaft()
	if err := n.raft.BootstrapCluster(c).Error(); err != nil && !errors.Is(err, raft.ErrCantBootstrap) {
		n.fail(1, fmt.Errorf("begin a cluster: %w", err))
	}
}

// join asks a member to add this node to its cluster.
func (n *Node) join(ctx context.Context, member string) error {
	ctx, cancel := context.WithTimeout(ctx, 10*n.cfg.Election)
	defer cancel()
	if err := n.ask(ctx, http.MethodPost, member, joinPath, request{Name: n.cfg.Name, Peer: n.address}, nil); err != nil {
		return fmt.Errorf("join: %w", err)
	}
	n.peer.admitRaft()
	return nil
}
