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

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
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
// lost, are sent on request. Replicas of one machine pass gradients, parameters and large blobs through [sharedMemory], and slices of large vectors take
// direct connections, see [Mesh.sendFar]. It implements [engine.Mesh] and is safe for concurrent use.
type Mesh struct {
	conn       *transport.Conn
	blobs      *transport.BlobServer
	subjects   transport.Subjects
	self       string
	generation uint64
	holders    []string          // by shard
	processes  map[string]string // see [Command.Processes]
	inbox      inbox
	layout     engine.Layout
	overdue    time.Duration
	ctx        context.Context // ends with the generation
	abort      context.CancelCauseFunc
	local      engine.LocalMesh
	rounds     engine.LocalMesh // like local, for the blobs that are numbered by commands
	here       []bool           // by group: it has shards on this replica
	waiting    stopwatch
	counts     *meshCounts
	status     *Status
	timeline   *timeline
	shared     *sharedMemory        // with replicas in other processes of this machine; nil if there is none
	large      bool                 // the parameters are at least collective.Large; known when the trainers exist
	link       atomic.Pointer[link] // nil until direct connections are tried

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
	near  *extent         // where it is in the shared memory, instead of in data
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
	kinds           [numKinds]struct{ sent, received, bytesSent, bytesReceived atomic.Uint64 }
	waited, elapsed atomic.Int64 // ns, see [Moved]
}

// numKinds is one more than the last kind of blob.
const numKinds = updateBlob + 1

// Traffic counts the blobs of one kind that a replica exchanged. Sent counts those that it offered to others: a slice once
// for each receiver, any other blob once.
type Traffic struct {
	Sent, Received           uint64
	BytesSent, BytesReceived uint64
}

// Moved is the traffic of a replica by kind, its use of time, and the number of messages of other generations that it refused.
type Moved struct {
	Kinds map[engine.Kind]Traffic
	// Elapsed is the time for which it has had shards, and Waited the part of this in which it waited for blobs or for the next command. Both
	// are sums over its groups.
	Waited  time.Duration
	Elapsed time.Duration `cbor:",omitempty"`
	Stale   uint64
}

// sent counts copies of a blob.
func (c *meshCounts) sent(kind engine.Kind, bytes, copies int) {
	c.kinds[kind].sent.Add(uint64(copies))
	c.kinds[kind].bytesSent.Add(uint64(copies * bytes))
}

func (c *meshCounts) read() Moved {
	out := Moved{Kinds: map[engine.Kind]Traffic{}, Waited: time.Duration(c.waited.Load()), Elapsed: time.Duration(c.elapsed.Load())}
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
	engine.EnergiesBlob: transport.KindEnergies, engine.RowsBlob: transport.KindRows, engine.GradientBlob: transport.KindSum,
	engine.ThetaBlob: transport.KindTheta, engine.StatesBlob: transport.KindStates, engine.NegativesBlob: transport.KindNegatives,
	engine.GatheredBlob: transport.KindGathered, engine.PartBlob: transport.KindGradient,
	engine.AroundBlob: transport.KindStates, contributionBlob: transport.KindContribution, updateBlob: transport.KindUpdate,
}

// newMesh makes the mesh of a generation.
func newMesh(conn *transport.Conn, blobs *transport.BlobServer, subjects transport.Subjects, self string, generation uint64, holders []string, layout engine.Layout, counts *meshCounts) *Mesh {
	m := &Mesh{conn: conn, blobs: blobs, subjects: subjects, self: self, generation: generation, holders: holders, layout: layout, overdue: overdue, counts: counts,
		arrivals: map[transport.Key]*arrival{}}
	m.ctx, m.abort = context.WithCancelCause(context.Background())
	m.here = make([]bool, layout.Groups)
	for shard, id := range holders {
		if group := m.group(uint32(shard)); id == self && group < len(m.here) { // a wrong number of holders is refused later
			m.here[group] = true
		}
	}
	if !conn.Within() && slices.ContainsFunc(holders, func(id string) bool { return id != self }) && slices.Contains(holders, self) {
		m.shared = openShared(conn.ServerID(), subjects.Group(generation, 0), self, m.noticed)
	}
	return m
}

// group returns the group of a shard.
func (m *Mesh) group(shard uint32) int { return int(shard) / m.layout.PerGroup() }

// unasked reports whether a blob is sent without a request.
func unasked(kind engine.Kind) bool { return kind != engine.StatesBlob }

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
		s, err := m.conn.Serve(m.subjects.Group(m.generation, group), transport.ServeOptions{Gate: gate, Handler: transport.Mux{}.Handle, Brought: m.arrived})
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
	case engine.RowsBlob, engine.NegativesBlob, engine.AroundBlob:
		others = []string{m.holders[key.To]}
	default: // parameters and collected energies are for all replicas; states are for the lead or for all
		others = group
	}
	return m.others(others)
}

// others returns some replicas in order, without this one and without duplicates.
func (m *Mesh) others(ids []string) []string {
	return slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(ids))), func(id string) bool { return id == m.self })
}

// exchange returns the subject at which a replica serves its blobs. Nobody serves that of an id that is no token, which is noticed at the
// first request.
func (m *Mesh) exchange(id string) string {
	token, _ := transport.ParseToken(id)
	return m.subjects.Exchange(token)
}

func (m *Mesh) wire(k engine.Key) transport.Key {
	return transport.Key{Kind: wireKinds[k.Kind], Generation: m.generation, Scan: k.Scan, Shard: k.Shard, Peer: k.To}
}

// store returns where the local blobs of a kind are.
func (m *Mesh) store(kind engine.Kind) *engine.LocalMesh {
	if kind >= contributionBlob {
		return &m.rounds
	}
	return &m.local
}

// keep stores a blob for the local shards and for the requests of other replicas. It returns those of the others that do not get it through
// shared memory, and whether the blob is for any.
func (m *Mesh) keep(key engine.Key, data []byte, others []string) (far []string, wanted bool) {
	if m.ctx.Err() != nil {
		return nil, false
	}
	m.store(key.Kind).Post(key, data)
	if len(others) == 0 {
		return nil, false
	}
	var near []string
	if m.shares(key, len(data)) {
		near = m.shared.put(m.wire(key), data, others) // first, so that it is there when a request finds the blob
	}
	if err := m.blobs.Put(m.wire(key), data); err != nil {
		m.abort(err)
		return nil, false
	}
	return rng.Without(others, near), true
}

// shares reports whether a blob takes the shared memory to replicas of this machine: a large one; the gradients and parameters of a small
// model, which have no direct connection; and the energies of whole ladders, for which the message server would take a core in every step.
func (m *Mesh) shares(key engine.Key, bytes int) bool {
	switch {
	case !unasked(key.Kind) || bytes == 0:
		return false
	case bytes >= minSharedBytes:
		return true
	case key.Kind == engine.EnergiesBlob || key.Kind == engine.GatheredBlob:
		return m.layout.Placement == "ladder"
	}
	return ofOptimizerStep(m.wire(key)) && !m.large
}

// Post implements [engine.Mesh].
func (m *Mesh) Post(key engine.Key, data []byte) { m.post(key, data) }

// post is Post, and reports whether the blob is for other replicas.
func (m *Mesh) post(key engine.Key, data []byte) bool {
	others := m.wanting(key)
	far, wanted := m.keep(key, data, others)
	if !wanted {
		return false
	}
	switch {
	case !unasked(key.Kind):
	case forAll(key.Kind) && len(others) > 1 && len(far) == len(others) && !m.conn.Within(): // replicas in one process share the memory instead
		m.conn.Bring(m.wire(key), data, m.subjects.Group(m.generation, m.group(key.Shard)))
	default:
		m.bring(m.wire(key), data, far)
	}
	m.counts.sent(key.Kind, len(data), 1)
	return true
}

// bring sends a blob to other replicas.
func (m *Mesh) bring(key transport.Key, data []byte, others []string) {
	if len(others) == 0 {
		return
	}
	subjects := make([]string, len(others))
	for i, id := range others {
		subjects[i] = m.exchange(id)
	}
	m.conn.Bring(key, data, subjects...)
}

// arrived accepts a blob, or a part of it, from another replica.
func (m *Mesh) arrived(b transport.Brought) error {
	if int64(b.Key.Shard) >= int64(len(m.holders)) || b.Key.Generation != m.generation {
		return fmt.Errorf("%w: %v, want one of %d shards in generation %d", transport.ErrMalformed, b.Key, len(m.holders), m.generation)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.arrival(b.Key).take(b)
}

// noticed accepts the place of a blob in the shared memory.
func (m *Mesh) noticed(key transport.Key, at extent) {
	key.Generation = m.generation
	m.mu.Lock()
	defer m.mu.Unlock()
	a := m.arrival(key)
	select {
	case <-a.there:
	default:
		a.near = &at
		close(a.there)
	}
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

// brought waits for a blob that another replica sends; nil means that it must be requested. A slice is never overdue while the direct
// connection stands, which loses nothing.
func (m *Mesh) brought(ctx context.Context, key transport.Key, holder string) ([]byte, error) {
	m.mu.Lock()
	a := m.arrival(key)
	m.mu.Unlock()
	if key.Kind != transport.KindSum { // the leads of several local groups may want it
		defer func() {
			m.mu.Lock()
			defer m.mu.Unlock()
			if a.near == nil { // a notice that has come at the last moment is for the request
				delete(m.arrivals, key)
			}
		}()
	}
	sliced := ofOptimizerStep(key) || ofRound(key)
	late := time.NewTimer(m.overdue)
	defer late.Stop()
	for {
		select {
		case <-a.there:
			if a.near != nil {
				return m.fromShared(holder, *a.near), nil
			}
			return a.data, nil
		case <-late.C:
			if !sliced || !m.link.Load().hears(m.peerOf(holder)) {
				return nil, nil
			}
			late.Reset(m.overdue)
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}

// Pull implements [engine.Mesh]. It ends with the generation.
func (m *Mesh) Pull(ctx context.Context, key engine.Key) ([]byte, error) {
	defer m.waiting.run(&m.counts.waited)()
	return m.wait(ctx, key)
}

// wait is Pull without counting the time.
func (m *Mesh) wait(ctx context.Context, key engine.Key) ([]byte, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	defer context.AfterFunc(m.ctx, func() { cancel(context.Cause(m.ctx)) })()
	data, err := m.pull(ctx, key)
	if err != nil && ctx.Err() != nil {
		err = context.Cause(ctx)
	}
	if err != nil {
		return nil, fmt.Errorf("generation %d: %v: %w", m.generation, key, err)
	}
	return data, nil
}

func (m *Mesh) pull(ctx context.Context, key engine.Key) (data []byte, err error) {
	holder := m.holders[key.Shard]
	if holder == m.self {
		return m.store(key.Kind).Pull(ctx, key)
	}
	defer m.status.owes(key, holder)()
	if unasked(key.Kind) {
		if data, err = m.brought(ctx, m.wire(key), holder); err != nil {
			return nil, err
		}
	}
	if len(data) == 0 {
		data, err = m.fetch(ctx, holder, transport.Pull{Subject: m.exchange(holder), Key: m.wire(key), Max: transport.MaxBlob, Grace: meshGrace})
	}
	if err != nil {
		return nil, &LostError{holder, err}
	}
	n := &m.counts.kinds[key.Kind]
	n.received.Add(1)
	n.bytesReceived.Add(uint64(len(data)))
	return data, nil
}

// fetch requests a blob that has not been brought.
func (m *Mesh) fetch(ctx context.Context, holder string, request transport.Pull) ([]byte, error) {
	if m.shared.has(holder) {
		// A long step is still computing it. A request waits for it and notices a lost replica, but need not bring a large blob.
		small := request
		small.Max = minSharedBytes - 1
		if data, err := m.conn.Pull(ctx, small); !errors.Is(err, transport.ErrTooLarge) {
			return data, err
		}
		if data := m.noticedData(request.Key, holder); data != nil {
			return data, nil
		}
	}
	return m.conn.Pull(ctx, request)
}

// noticedData returns a blob from the shared memory if its notice has arrived; else nil. The notice is written before a request can find
// the blob, and takes a shorter way than the answer.
func (m *Mesh) noticedData(key transport.Key, holder string) []byte {
	m.mu.Lock()
	var at *extent
	if a := m.arrivals[key]; a != nil {
		at = a.near
	}
	m.mu.Unlock()
	if at == nil {
		return nil
	}
	return m.fromShared(holder, *at)
}

// fromShared returns a blob in the shared memory; nil if it cannot be read. Gradients and parameters are not copied, since the engine has
// added or uploaded them before it sends anything that lets their sender go on.
func (m *Mesh) fromShared(holder string, at extent) []byte {
	if at.stamp == 0 {
		return m.shared.borrow(holder, at)
	}
	return m.shared.get(holder, at)
}

// ofOptimizerStep reports whether a blob has gradients or parameters.
func ofOptimizerStep(key transport.Key) bool {
	return key.Kind == transport.KindGradient || key.Kind == transport.KindSum || key.Kind == transport.KindTheta
}

// Release implements [engine.Mesh].
func (m *Mesh) Release(shard uint32, scan uint64) {
	m.local.Release(shard, scan)
	// A shard that releases scans has received everything from them, also from the groups that have no shard here to release it.
	// Blobs that arrived after it had requested them are no longer needed.
	before := func(k transport.Key) bool { return k.Kind != transport.KindBulk && !ofRound(k) && k.Scan < scan }
	m.release(func(k transport.Key) bool { return k.Shard == shard && before(k) },
		func(k transport.Key) bool {
			return (m.group(k.Shard) == m.group(shard) || !m.here[m.group(k.Shard)]) && before(k)
		})
}

// releaseRounds drops the slices of the commands before number seq, which all replicas have answered.
func (m *Mesh) releaseRounds(seq uint64) {
	for shard, id := range m.holders {
		if id == m.self {
			m.rounds.Release(uint32(shard), seq)
		}
	}
	before := func(k transport.Key) bool { return ofRound(k) && k.Scan < seq }
	m.release(before, before)
}

// release drops the selected blobs among those that are kept for other replicas, and among those that have arrived.
func (m *Mesh) release(sent, arrived func(transport.Key) bool) {
	m.shared.release(sent)
	m.link.Load().release(sent)
	m.blobs.Release(func(k transport.Key) bool { return k.Generation == m.generation && sent(k) })
	m.mu.Lock()
	defer m.mu.Unlock()
	maps.DeleteFunc(m.arrivals, func(k transport.Key, _ *arrival) bool { return arrived(k) })
}

// close ends all waits and connections of the generation and drops its blobs.
func (m *Mesh) close() {
	m.abort(errAborted)
	m.inbox.close()
	m.shared.close()
	m.mu.Lock()
	hears := m.hears
	m.hears = nil
	m.mu.Unlock()
	for _, s := range hears {
		s.Close()
	}
	if l := m.link.Load(); l != nil {
		l.close()
	}
	m.blobs.Release(func(k transport.Key) bool { return k.Generation == m.generation })
}
