package replica

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/cluster/collective"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
)

// groupMesh is the mesh as the trainer of one group gets it. Its further methods let the engine divide gradients and parameters among the
// replicas, see package collective.
type groupMesh struct {
	*Mesh
	waiting stopwatch
}

// Hosts returns the number of the replica of each shard.
func (g *groupMesh) Hosts() []int {
	hosts, _ := collective.Number(g.holders)
	return hosts
}

// Expect says how many parameters the trainer has.
func (g *groupMesh) Expect(params int) { g.large = 4*params >= collective.Large }

// PostTo sends a slice to the replicas of some shards.
func (g *groupMesh) PostTo(key engine.Key, data []byte, to []uint32) { g.postTo(key, data, to) }

// Pull implements [engine.Mesh].
func (g *groupMesh) Pull(ctx context.Context, key engine.Key) ([]byte, error) {
	defer g.waiting.run(&g.counts.waited)()
	return g.wait(ctx, key)
}

// postTo sends a slice to the replicas of some shards. A slice of a large vector takes the direct connection. Without one it is only
// announced and then pulled, since the message server would drop a receiver to which all replicas push their gradients at once.
func (m *Mesh) postTo(key engine.Key, data []byte, to []uint32) {
	var others []string
	for _, shard := range to {
		others = append(others, m.holders[shard])
	}
	others = m.others(others)
	near, kept := m.keep(key, data, others)
	if !kept {
		return
	}
	wire, sender := m.wire(key), m.peers.Load().sender
	var pushed, announced []string
	for _, id := range others {
		content := data
		if slices.Contains(near, id) {
			content = nil // an empty blob tells the receiver to look
		}
		switch {
		case sender.Send(id, wire, content):
		case content != nil && (!m.large || m.conn.InProcess(m.exchange(id))):
			pushed = append(pushed, id)
		default:
			announced = append(announced, id)
		}
	}
	m.bring(wire, data, pushed)
	m.bring(wire, nil, announced)
	m.counts.sent(key.Kind, len(data), len(others))
}

// stopwatch measures the time in which at least one goroutine waits. The zero value is ready for use.
type stopwatch struct {
	mu      sync.Mutex
	waiting int
	since   time.Time
}

// run starts a wait and returns the function that ends it. Time is added to total, in ns.
func (s *stopwatch) run(total *atomic.Int64) (stop func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.waiting++; s.waiting == 1 {
		s.since = time.Now()
	}
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.waiting--; s.waiting == 0 {
			total.Add(int64(time.Since(s.since)))
		}
	}
}
