package consensus

import (
	"context"
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testwait"
)

// injector makes the faults of a history, one at a time, in a cluster of the nodes a, b and c.
type injector struct {
	rng    *rand.Rand
	images string // the folder of earlier copies of the disks

	mu sync.RWMutex // of the cluster's nodes, which only the injector changes
	*cluster
}

// anyNode draws a node for a client; nil if it is down.
func (h *injector) anyNode(r *rand.Rand) *Node {
	h.mu.RLock()
	defer h.mu.RUnlock()
	return h.nodes[string("abc"[r.IntN(3)])]
}

// strike cuts off or kills a node for a while, and calls returned when it is back. If its disk went back, strike then waits until it votes
// again: no cluster survives the loss of two of three disks.
func (h *injector) strike(returned func()) {
	victim := string("abc"[h.rng.IntN(3)])
	if h.rng.IntN(3) > 0 { // mostly the leader
		for name, n := range h.nodes {
			if n.Leads() {
				victim = name
			}
		}
	}
	pause := historyBeat + time.Duration(h.rng.Int64N(int64(5*historyBeat)))
	if h.rng.IntN(2) == 0 {
		h.net.isolate(victim, true)
		time.Sleep(pause)
		h.net.isolate(victim, false)
		returned()
		return
	}
	h.shut(victim)
	time.Sleep(pause)
	back := h.copyOrRestoreDisk(victim)
	h.open(victim)
	returned()
	if back {
		h.awaitVote(victim)
	}
}

func (h *injector) shut(name string) {
	n := h.nodes[name]
	h.mu.Lock()
	delete(h.nodes, name)
	h.mu.Unlock()
	n.closing.Do(func() { n.closed = n.shut() })
}

func (h *injector) open(name string) {
	n, err := Open(within(h.t), h.cfg[name])
	if err != nil {
		h.t.Fatal(err)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.nodes[name] = n
}

// copyOrRestoreDisk keeps a copy of a stopped node's disk, or puts the last copy back and reports this.
func (h *injector) copyOrRestoreDisk(name string) (back bool) {
	dir, image := h.cfg[name].DataDir, filepath.Join(h.images, name)
	_, err := os.Stat(image)
	back = err == nil && h.rng.IntN(2) == 0
	if back {
		err = errors.Join(os.RemoveAll(dir), os.Rename(image, dir))
	} else {
		err = errors.Join(os.RemoveAll(image), os.CopyFS(image, os.DirFS(dir)))
	}
	if err != nil {
		h.t.Fatal(err)
	}
	return back
}

// awaitVote waits until a node whose disk went back is a voter. It restarts the node when that has noticed the loss, as a supervisor would.
func (h *injector) awaitVote(name string) {
	ctx := within(h.t)
	testwait.Until(h.t, "a vote for "+name+", whose disk went back", func() bool {
		select {
		case err := <-h.nodes[name].Fatal():
			if !errors.Is(err, ErrWentBack) {
				h.t.Fatal(err)
			}
			h.shut(name)
			h.open(name)
			h.t.Logf("%s learned that its disk went back", name)
		default:
		}
		for _, n := range h.nodes { // the node itself may know an older configuration
			if n.Leads() && votes(ctx, h.nodes[name]) && votes(ctx, n) {
				return true
			}
		}
		return false
	})
}

// votes reports whether a node knows three voters, itself among them, and has heard from the others what they remember about it.
func votes(ctx context.Context, n *Node) bool {
	servers, err := n.servers()
	if err != nil || len(servers) != 3 || slices.ContainsFunc(servers, func(s raft.Server) bool { return s.Suffrage != raft.Voter }) {
		return false
	}
	return !slices.ContainsFunc(servers, func(s raft.Server) bool { return n.meet(ctx, string(s.Address)) != nil })
}

// describe logs the state of each node.
func (c *cluster) describe() {
	for name, n := range c.nodes {
		leader, _ := n.Leader()
		servers, _ := n.servers() // none if raft has stopped
		c.t.Logf("%s is %v, follows %q, knows %v: %+v", name, n.raft.State(), leader, servers, n.Stats())
	}
}
