package replica

import (
	"context"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// groupMesh is the mesh as the trainer of one group gets it. Its further methods let the engine divide gradients and parameters among the
// replicas, see package collective.
type groupMesh struct {
	*Mesh
	worker   *worker
	waiting  stopwatch
	track    int // in the timeline
	lastStep int // of the running command, if that makes steps
}

// Continues reports whether the running command makes another step after the given number.
func (g *groupMesh) Continues(steps int) bool { return steps < g.lastStep }

// Computes starts a span of the timeline, and returns the function that ends it.
func (g *groupMesh) Computes(what string) (end func()) {
	return g.timeline.Begin(g.track, spanCompute, what)
}

// sent ends the sending of a blob that began at start. It lets the goroutines of the connections write it now: with one thread they would
// otherwise run only when the next computation is preempted, after up to 10 ms in which the receiver waits.
func (g *groupMesh) sent(key engine.Key, bytes int, start time.Time) {
	runtime.Gosched()
	g.traceSend(key, bytes, start)
}

// traceSend adds the sending of a blob, which began at start, to the timeline.
func (g *groupMesh) traceSend(key engine.Key, bytes int, start time.Time) {
	if g.timeline != nil {
		g.timeline.Add(g.track, spanSend, "send "+blobName(key), start, map[string]any{"blob": key.String(), "bytes": bytes})
	}
}

// blobName returns the kind of a blob in words.
func blobName(key engine.Key) string {
	name, _, _ := strings.Cut(key.String(), " of shard ")
	return name
}

// Post implements [engine.Mesh].
func (g *groupMesh) Post(key engine.Key, data []byte) {
	start := time.Now()
	if g.post(key, data) {
		g.sent(key, len(data), start)
	}
}

// Hosts returns the number of the process of each shard.
func (g *groupMesh) Hosts() []int {
	hosts, _ := collective.Processes(g.holders, g.processes)
	return hosts
}

// Expect says how many parameters the trainer has.
func (g *groupMesh) Expect(params int) { g.large = 4*params >= collective.Large }

// PostTo sends a slice to the replicas of some shards.
func (g *groupMesh) PostTo(key engine.Key, data []byte, to []uint32) {
	start := time.Now()
	if g.postTo(key, data, to) {
		g.sent(key, len(data), start)
	}
}

// CopyTo is PostTo for data that may change after the call.
func (g *groupMesh) CopyTo(key engine.Key, data []byte, to []uint32) {
	start, receivers := time.Now(), rng.Rows(g.holders, 1, to)
	far, kept := g.keepShared(key, data, receivers)
	if !kept {
		g.PostTo(key, slices.Clone(data), to)
		return
	}
	if len(far) > 0 {
		g.sendFar(g.wire(key), slices.Clone(data), far)
	}
	g.counts.sent(key.Kind, len(data), len(g.others(receivers)))
	g.traceSend(key, len(data), start)
}

// Pull implements [engine.Mesh].
func (g *groupMesh) Pull(ctx context.Context, key engine.Key) ([]byte, error) {
	if g.holders[key.Shard] == g.self && g.group(key.Shard) == g.track { // this trainer has posted it
		return g.wait(ctx, key)
	}
	defer g.waitsFor(key)()
	return g.wait(ctx, key)
}

// waitsFor starts the time of a wait for another replica, and returns the function that ends it.
func (g *groupMesh) waitsFor(key engine.Key) (end func()) {
	stop := g.waiting.run(&g.counts.waited)
	return func() {
		if since, last := stop(); last && g.timeline != nil {
			g.timeline.Add(g.track, spanWait, "wait for "+blobName(key), since, map[string]any{"blob": key.String(), "from": g.holders[key.Shard]})
		}
	}
}

// postTo sends a slice to the replicas of some shards. It reports whether the slice leaves this replica.
func (m *Mesh) postTo(key engine.Key, data []byte, to []uint32) bool {
	others := m.others(rng.Rows(m.holders, 1, to))
	far, kept := m.keep(key, data, others)
	if !kept {
		return false
	}
	m.sendFar(m.wire(key), data, far)
	m.counts.sent(key.Kind, len(data), len(others))
	return true
}

// sendFar sends a slice to replicas that do not get it through shared memory. A slice of a large vector takes the direct connection, once
// for each process. Without one it is only announced and then pulled, since the message server would drop a receiver to which all replicas
// push their gradients at once.
func (m *Mesh) sendFar(wire transport.Key, data []byte, far []string) {
	link, sent := m.link.Load(), map[string]bool{} // by process
	var pushed, announced []string
	for _, id := range far {
		peer := m.peerOf(id)
		if _, tried := sent[peer]; !tried {
			sent[peer] = link.send(peer, wire, data)
		}
		switch {
		case sent[peer]:
		case !m.large || m.conn.InProcess(m.exchange(id)):
			pushed = append(pushed, id)
		default:
			announced = append(announced, id)
		}
	}
	m.bring(wire, data, pushed)
	m.bring(wire, nil, announced)
}

// stopwatch measures the time in which at least one goroutine waits. The zero value is ready for use.
type stopwatch struct {
	mu      sync.Mutex
	waiting int
	since   time.Time
}

// run starts a wait and returns the function that ends it. Time is added to total, in ns. stop reports whether no other wait is left, and
// since when there has been one.
func (s *stopwatch) run(total *atomic.Int64) (stop func() (since time.Time, last bool)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.waiting++; s.waiting == 1 {
		s.since = runclock.Now()
	}
	return func() (time.Time, bool) {
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.waiting--; s.waiting == 0 {
			total.Add(int64(runclock.Since(s.since)))
		}
		return runclock.SystemTime(s.since), s.waiting == 0
	}
}

// keepShared is [Mesh.keep] for a slice whose receivers are all other replicas of this machine. Its only copy is then the one in the shared
// memory, which also answers requests: a copy on the heap costs as much again, and page faults and collections on top.
func (m *Mesh) keepShared(key engine.Key, data []byte, receivers []string) (far []string, kept bool) {
	needsHeap := func(id string) bool { return id == m.self || !m.shared.has(id) }
	if m.ctx.Err() != nil || len(receivers) == 0 || slices.ContainsFunc(receivers, needsHeap) || !m.shares(key, len(data)) {
		return nil, false
	}
	wire, others := m.wire(key), m.others(slices.Clone(receivers))
	at, stored := m.shared.store(wire, data)
	if !stored {
		return nil, false
	}
	near := m.shared.notify(wire, at, others) // first, so that it is there when a request finds the blob
	if err := m.blobs.PutSource(wire, func() (transport.Source, error) { return m.shared.source(at) }); err != nil {
		m.abort(err)
	}
	return rng.Without(others, near), true
}
