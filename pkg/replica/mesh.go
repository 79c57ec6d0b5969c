package replica

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/transport"
)

// LostError says that the replica that holds a shard cannot be reached.
type LostError struct {
	Replica string
	Err     error
}

func (e *LostError) Error() string { return fmt.Sprintf("replica %s is lost: %v", e.Replica, e.Err) }

func (e *LostError) Unwrap() error { return e.Err }

// errAborted is returned to those who wait for blobs when a generation ends.
var errAborted = errors.New("the generation is over")

const (
	// meshGrace is how long another replica may be unreachable before the coordinator is informed. If the other replica is dead, the
	// coordinator notices itself and ends the generation.
	meshGrace = time.Second
	// overdue is how long a replica waits for a blob before it requests it: the blob may be lost, or not yet computed.
	overdue = time.Second
)

// Mesh exchanges the blobs of one generation between the shards of this replica and those of others. A blob between two local shards never
// leaves the process. Blobs that others need for their next step are sent immediately. All other blobs, and those that are too large or get
// lost, are sent on request. Replicas of one machine pass large blobs through [sharedMemory]. It implements [engine.Mesh] and is safe for concurrent use.
type Mesh struct {
	conn       *transport.Conn
	blobs      *transport.BlobServer
	subjects   transport.Subjects
	self       string
	generation uint64
	holders    []string // by shard
	layout     engine.Layout
	overdue    time.Duration
	ctx        context.Context // ends with the generation
	abort      context.CancelCauseFunc
	local      engine.LocalMesh
	counts     *meshCounts
	status     *Status
	shared     *sharedMemory // with replicas in other processes of this machine; nil if there is none

	mu       sync.Mutex
	arrivals map[transport.Key]*arrival
	hears    []*transport.Service // subscriptions for the groups with local shards
}

// arrival is a blob that another replica sends without a request.
type arrival struct {
	there chan struct{}   // closed when it is complete
	data  []byte          // if nil then, the blob exists but must be requested
	came  map[uint64]bool // offsets of the parts that have arrived
	wants uint64          // bytes that are still missing
}

// take adds a part or the whole blob. It ignores duplicates.
func (a *arrival) take(b transport.Brought) error {
	select {
	case <-a.there:
		return nil
	default:
	}
	switch {
	case uint64(len(b.Data)) == b.Bytes || b.Data == nil:
		a.data = b.Data
		close(a.there)
		return nil
	case a.data == nil:
		a.data, a.came, a.wants = make([]byte, b.Bytes), map[uint64]bool{}, b.Bytes
	case uint64(len(a.data)) != b.Bytes:
		return fmt.Errorf("%w: %v of %d bytes, and of %d before", transport.ErrMalformed, b.Key, b.Bytes, len(a.data))
	}
	if !a.came[b.At] {
		a.came[b.At] = true
		a.wants -= uint64(copy(a.data[b.At:], b.Data))
	}
	if a.wants == 0 {
		close(a.there)
	}
	return nil
}

// meshCounts are the totals of all generations of a replica.
type meshCounts struct {
	kinds  [numKinds]struct{ sent, received, bytesSent, bytesReceived atomic.Uint64 }
	waited atomic.Int64 // ns
}

// numKinds is one more than the last engine.Kind.
const numKinds = engine.AroundBlob + 1

// Traffic counts the blobs of one kind that a replica exchanged. Sent counts those that it offered to others.
type Traffic struct {
	Sent, Received           uint64
	BytesSent, BytesReceived uint64
}

// Moved is the traffic of a replica by kind, the time that it waited for blobs, including local ones, and the number of messages of other
// generations that it refused.
type Moved struct {
	Kinds  map[engine.Kind]Traffic
	Waited time.Duration
	Stale  uint64
}

func (c *meshCounts) read() Moved {
	out := Moved{Kinds: map[engine.Kind]Traffic{}, Waited: time.Duration(c.waited.Load())}
	for kind := range c.kinds {
		n := &c.kinds[kind]
		t := Traffic{n.sent.Load(), n.received.Load(), n.bytesSent.Load(), n.bytesReceived.Load()}
		if t != (Traffic{}) {
			out.Kinds[engine.Kind(kind)] = t
		}
	}
	return out
}

// wireKinds maps the kinds of blobs to their numbers in messages.
var wireKinds = [numKinds]transport.Kind{
	engine.EnergiesBlob: transport.KindEnergies, engine.RowsBlob: transport.KindRows, engine.GradientBlob: transport.KindGradient,
	engine.ThetaBlob: transport.KindTheta, engine.StatesBlob: transport.KindStates, engine.NegativesBlob: transport.KindNegatives,
	engine.GatheredBlob: transport.KindGathered, engine.PartBlob: transport.KindGradient,
	engine.AroundBlob: transport.KindStates,
}

// newMesh makes the mesh of a generation.
func newMesh(conn *transport.Conn, blobs *transport.BlobServer, subjects transport.Subjects, self string, generation uint64, holders []string, layout engine.Layout, counts *meshCounts) *Mesh {
	m := &Mesh{conn: conn, blobs: blobs, subjects: subjects, self: self, generation: generation, holders: holders, layout: layout, overdue: overdue, counts: counts,
		arrivals: map[transport.Key]*arrival{}}
	m.ctx, m.abort = context.WithCancelCause(context.Background())
	if !conn.Within() && slices.ContainsFunc(holders, func(id string) bool { return id != self }) && slices.Contains(holders, self) {
		m.shared = openShared(conn.ServerID(), subjects.Group(generation, 0), self)
	}
	return m
}

// group returns the group of a shard.
func (m *Mesh) group(shard uint32) int { return int(shard) / m.layout.PerGroup() }

// unasked reports whether a blob is sent without a request.
func unasked(kind engine.Kind) bool {
	return kind != engine.GradientBlob && kind != engine.StatesBlob
}

// forAll reports whether a blob is for all replicas of the group. It is then sent once, to a common subject, instead of once to each replica.
func forAll(kind engine.Kind) bool { return kind == engine.GatheredBlob || kind == engine.ThetaBlob }

// listen receives what is sent to the groups that have shards here, until the generation is over.
func (m *Mesh) listen(gate *transport.Gate) error {
	for group := range m.layout.Groups {
		first := group * m.layout.PerGroup()
		holders := m.holders[first : first+m.layout.PerGroup()]
		if !slices.Contains(holders, m.self) || !slices.ContainsFunc(holders, func(id string) bool { return id != m.self }) {
			continue
		}
		s, err := m.conn.Serve(m.subjects.Group(m.generation, group), transport.ServeOptions{Gate: gate, Handler: transport.Mux{}.Handle, Brought: m.Arrived})
		if err != nil {
			return err
		}
		m.mu.Lock()
		over := m.ctx.Err() != nil
		if !over {
			m.hears = append(m.hears, s)
		}
		m.mu.Unlock()
		if over {
			s.Close()
		}
	}
	return nil
}

// wanting returns the other replicas that need a blob.
func (m *Mesh) wanting(key engine.Key) (others []string) {
	first := m.group(key.Shard) * m.layout.PerGroup()
	group := m.holders[first:min(first+m.layout.PerGroup(), len(m.holders))]
	switch key.Kind {
	case engine.EnergiesBlob: // for the lead
		others = []string{group[m.layout.Lead()]}
	case engine.RowsBlob, engine.NegativesBlob, engine.PartBlob, engine.AroundBlob:
		others = []string{m.holders[key.To]}
	case engine.GradientBlob: // for the leads of all groups
		others = m.holders
	default: // parameters and collected energies are for all replicas; states are for the lead or for all
		others = group
	}
	others = slices.Sorted(slices.Values(others))
	return slices.DeleteFunc(slices.Compact(others), func(id string) bool { return id == m.self })
}

func (m *Mesh) wire(k engine.Key) transport.Key {
	return transport.Key{Kind: wireKinds[k.Kind], Generation: m.generation, Scan: k.Scan, Shard: k.Shard, Peer: k.To}
}

// Post implements [engine.Mesh].
func (m *Mesh) Post(key engine.Key, data []byte) {
	if m.ctx.Err() != nil {
		return // no other replica needs it
	}
	m.local.Post(key, data)
	others := m.wanting(key)
	if len(others) == 0 {
		return
	}
	var near []string
	if unasked(key.Kind) {
		near = m.shared.put(m.wire(key), data, others) // first, so that it is there when a request finds the blob
	}
	if err := m.blobs.Put(m.wire(key), data); err != nil {
		m.abort(err)
		return
	}
	switch {
	case !unasked(key.Kind):
	case near != nil:
		m.bring(m.wire(key), nil, near) // an empty blob tells them to look
		m.bring(m.wire(key), data, slices.DeleteFunc(others, func(id string) bool { return slices.Contains(near, id) }))
	case forAll(key.Kind) && len(others) > 1 && !m.conn.Within(): // replicas in one process share the memory instead
		m.conn.Bring(m.wire(key), data, m.subjects.Group(m.generation, m.group(key.Shard)))
	default:
		m.bring(m.wire(key), data, others)
	}
	n := &m.counts.kinds[key.Kind]
	n.sent.Add(1)
	n.bytesSent.Add(uint64(len(data)))
}

// bring sends a blob to other replicas.
func (m *Mesh) bring(key transport.Key, data []byte, others []string) {
	var subjects []string
	for _, id := range others {
		if token, err := transport.ParseToken(id); err == nil { // others notice an error when they request the blob
			subjects = append(subjects, m.subjects.Exchange(token))
		}
	}
	m.conn.Bring(key, data, subjects...)
}

// Arrived accepts a blob, or a part of it, from another replica.
func (m *Mesh) Arrived(b transport.Brought) error {
	if int64(b.Key.Shard) >= int64(len(m.holders)) || b.Key.Generation != m.generation {
		return fmt.Errorf("%w: %v, want one of %d shards in generation %d", transport.ErrMalformed, b.Key, len(m.holders), m.generation)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.arrival(b.Key).take(b)
}

// arrival returns the entry for a blob; m.mu is held.
func (m *Mesh) arrival(key transport.Key) *arrival {
	a := m.arrivals[key]
	if a == nil {
		a = &arrival{there: make(chan struct{})}
		m.arrivals[key] = a
	}
	return a
}

// brought waits for a blob that another replica sends; nil means that it must be requested.
func (m *Mesh) brought(ctx context.Context, key transport.Key) ([]byte, error) {
	m.mu.Lock()
	a := m.arrival(key)
	m.mu.Unlock()
	defer func() {
		m.mu.Lock()
		defer m.mu.Unlock()
		delete(m.arrivals, key)
	}()
	late := time.NewTimer(m.overdue)
	defer late.Stop()
	select {
	case <-a.there:
		return a.data, nil
	case <-late.C:
		return nil, nil
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

// Pull implements [engine.Mesh]. It ends with the generation.
func (m *Mesh) Pull(ctx context.Context, key engine.Key) ([]byte, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	defer context.AfterFunc(m.ctx, func() { cancel(context.Cause(m.ctx)) })()
	start := time.Now()
	defer func() { m.counts.waited.Add(int64(time.Since(start))) }()

	data, err := m.pull(ctx, key)
	if err != nil && ctx.Err() != nil {
		err = context.Cause(ctx)
	}
	if err != nil {
		return nil, fmt.Errorf("generation %d: %v: %w", m.generation, key, err)
	}
	return data, nil
}

func (m *Mesh) pull(ctx context.Context, key engine.Key) ([]byte, error) {
	holder := m.holders[key.Shard]
	if holder == m.self {
		return m.local.Pull(ctx, key)
	}
	token, err := transport.ParseToken(holder)
	if err != nil {
		return nil, err
	}
	defer m.status.owes(key, holder)()
	var data []byte
	if unasked(key.Kind) {
		if data, err = m.brought(ctx, m.wire(key)); err != nil {
			return nil, err
		}
	}
	if len(data) == 0 {
		data, err = m.fetch(ctx, holder, transport.Pull{Subject: m.subjects.Exchange(token), Key: m.wire(key), Max: transport.MaxBlob, Grace: meshGrace})
	}
	if err != nil {
		return nil, &LostError{holder, err}
	}
	n := &m.counts.kinds[key.Kind]
	n.received.Add(1)
	n.bytesReceived.Add(uint64(len(data)))
	return data, nil
}

// fetch gets a blob that has not been brought: from shared memory if possible, else by a request.
func (m *Mesh) fetch(ctx context.Context, holder string, request transport.Pull) ([]byte, error) {
	if m.shared.has(holder) {
		if data := m.shared.get(request.Key); data != nil {
			return data, nil
		}
		// A long step is still computing it. A request waits for it and notices a lost replica, but need not bring a large blob.
		small := request
		small.Max = leastShared - 1
		if data, err := m.conn.Pull(ctx, small); !errors.Is(err, transport.ErrTooLarge) {
			return data, err
		}
		if data := m.shared.get(request.Key); data != nil {
			return data, nil
		}
	}
	return m.conn.Pull(ctx, request)
}

// Release implements [engine.Mesh].
func (m *Mesh) Release(shard uint32, scan uint64) {
	m.local.Release(shard, scan)
	m.shared.release(shard, scan)
	m.blobs.Release(func(k transport.Key) bool {
		return k.Generation == m.generation && k.Kind != transport.KindBulk && k.Shard == shard && k.Scan < scan
	})
	// A shard that releases scans has received everything from them. Blobs that arrived after it had requested them are no longer needed.
	m.mu.Lock()
	defer m.mu.Unlock()
	maps.DeleteFunc(m.arrivals, func(k transport.Key, _ *arrival) bool { return m.group(k.Shard) == m.group(shard) && k.Scan < scan })
}

// close ends all waits of the generation and drops its blobs.
func (m *Mesh) close() {
	m.abort(errAborted)
	m.shared.close()
	m.mu.Lock()
	hears := m.hears
	m.hears = nil
	m.mu.Unlock()
	for _, s := range hears {
		s.Close()
	}
	m.blobs.Release(func(k transport.Key) bool { return k.Generation == m.generation })
}
