package replica

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica/direct"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// worker executes the coordinator's commands one after another.
type worker struct {
	self     string
	place    Meeting
	conn     *transport.Conn
	blobs    *transport.BlobServer
	gate     *transport.Gate // for the exchange between replicas; it has the worker's generation
	backend  *backend.Backend
	card     *card  // nil unless the backend is a GPU
	moved    string // why it is not on the card that was meant for it; "" if it is
	exp      Experiment
	brought  *bringing             // the files of exp in the cache; may be nil
	damage   atomic.Pointer[error] // see [worker.blameCache]
	settings uint64                // of the offer from which exp was built, see [Offer.Settings]
	listen   directListen
	port     *direct.Port
	process  *process // nil: it is alone in its process
	log      *slog.Logger
	counts   meshCounts
	step     atomic.Uint64 // for heartbeats
	pace     atomic.Int64  // ns a step
	status   *Status
	timeline *timeline // nil: none is recorded
	leave    func()    // called if the coordinator asks the replica to leave

	mu       sync.Mutex
	member   chan struct{}      // closed while it has a lease; nil before anything waits for one
	exchange *transport.Service // with other replicas; nil without a lease
	taken    Sequence
	last     *call // the latest command
	mesh     *Mesh // mesh of the generation of last
	closed   bool  // no further command begins, since the backend will be closed

	// Only the running command uses these.
	groups  []*member // groups of its shards
	opened  *Mesh     // their mesh
	inJob   bool      // its one member is that of the experiment's job
	ended   time.Time // when the last command ended
	stepped bool      // the generation has made steps
}

// call is a running or finished command.
type call struct {
	done   chan struct{} // closed when answer is there
	answer []byte
}

// handle is the transport.Handler for commands. If a command takes long, it answers ErrNotReady, and the coordinator asks again.
func (w *worker) handle(ctx context.Context, m transport.Message) (transport.Message, error) {
	cmd, err := Decode[Command](m.Payload)
	if err != nil {
		return transport.Message{}, err
	}
	switch cmd.Op {
	case Abort:
		w.abort(m.Generation)
		return m.Reply(transport.TypeCommand, nil), nil
	case Ping:
		return m.Reply(transport.TypeCommand, nil), nil
	case Leave:
		if current := w.gate.Generation(); m.Generation < current { // the sender is no longer the leader
			return transport.Message{}, &transport.StaleError{Message: m.Generation, Current: current}
		}
		w.leave()
		return m.Reply(transport.TypeCommand, nil), nil
	}
	if !w.admitted(ctx) { // the command may be for another process with this id, which answers it
		return transport.Message{}, fmt.Errorf("%w: no lease yet", transport.ErrNotReady)
	}
	c, err := w.begin(m.Generation, cmd)
	if err != nil {
		return transport.Message{}, err
	}
	held := time.NewTimer(Hold)
	defer held.Stop()
	select {
	case <-c.done:
		return m.Reply(transport.TypeCommand, c.answer), nil
	case <-w.card.failed(): // the command may never end
		return m.Reply(transport.TypeCommand, Encode(Answer{Failed: w.cardFailure()})), nil
	case <-held.C:
		return transport.Message{}, fmt.Errorf("%w: %s is still running", transport.ErrNotReady, cmd.Op)
	case <-ctx.Done():
		return transport.Message{}, ctx.Err()
	}
}

// join starts to answer under the replica's id. The id belongs to this process only while it has a lease; earlier requests could be for
// another one.
func (w *worker) join() error {
	id, err := transport.ParseToken(w.self)
	if err != nil {
		return err
	}
	exchange, err := w.conn.Serve(w.place.Subjects.Exchange(id), transport.ServeOptions{Gate: w.gate, Handler: w.blobs.Handle, Brought: w.arrived})
	if err != nil {
		return err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.exchange = exchange
	close(w.lease())
	return nil
}

// part undoes join.
func (w *worker) part() {
	w.mu.Lock()
	exchange := w.exchange
	if exchange != nil {
		w.exchange, w.member = nil, nil
	}
	w.mu.Unlock()
	if exchange != nil {
		exchange.Close()
	}
}

// lease returns a channel that is closed while the replica has a lease; w.mu is held.
func (w *worker) lease() chan struct{} {
	if w.member == nil {
		w.member = make(chan struct{})
	}
	return w.member
}

// admitted waits a moment for a lease.
func (w *worker) admitted(ctx context.Context) bool {
	w.mu.Lock()
	member := w.lease()
	w.mu.Unlock()
	late := time.NewTimer(Hold)
	defer late.Stop()
	select {
	case <-member:
		return true
	case <-late.C:
	case <-ctx.Done():
	}
	return false
}

// arrived accepts a blob from another replica.
func (w *worker) arrived(b transport.Brought) error {
	w.mu.Lock()
	mesh := w.mesh
	w.mu.Unlock()
	if mesh == nil {
		return &transport.StaleError{Message: b.Key.Generation}
	}
	return mesh.arrived(b)
}

// begin starts a command after the previous one, or returns it if it is already running.
func (w *worker) begin(generation uint64, cmd Command) (*call, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	before, taken := w.last, w.taken
	if repeated, err := taken.Take(generation, cmd); repeated || err != nil {
		return before, err
	}
	if w.closed {
		return nil, fmt.Errorf("%w: the replica is stopping", transport.ErrNotReady)
	}
	w.taken = taken
	if cmd.Op == Open {
		if w.mesh != nil {
			w.mesh.close()
		}
		layout := w.exp.Layout
		if cmd.Job {
			layout = engine.Layout{Placement: "ladder", Split: len(cmd.Holders), Chains: len(cmd.Holders), Rungs: 1, Groups: 1}
		}
		w.mesh = newMesh(w.conn, w.blobs, w.place.Subjects, w.self, generation, cmd.Holders, layout, &w.counts)
		w.mesh.status, w.mesh.timeline = w.status, w.timeline
		w.gate.Enter(generation)
	}
	c, mesh := &call{done: make(chan struct{})}, w.mesh
	w.last = c
	go func() {
		if before != nil {
			<-before.done
		}
		w.status.begins(cmd.Op)
		start := runclock.Now()
		answer, err := w.execute(mesh, cmd)
		w.status.ends()
		w.account(cmd.Op, start)
		if cmd.Op == Run {
			answer.Took = runclock.Since(start)
			answer.Moved = w.counts.read()
			answer.Moved.Stale = w.conn.Counts().Refused["generation"]
		}
		if err != nil {
			if answer.Failed = w.blameCache(err); answer.Failed == nil {
				answer.Failed = w.explain(err)
			}
			w.log.Debug("command failed", "command", cmd.Op, "generation", generation, "error", err)
		}
		c.answer = encodeAnswer(answer)
		close(c.done)
	}()
	return c, nil
}

// encodeAnswer returns the payload of an answer, or of a failure that names the key if the groups do not fit into one message.
func encodeAnswer(a Answer) []byte {
	payload, groups := Encode(a), len(a.Groups)
	if len(payload) <= transport.MaxPayload || groups < 2 {
		return payload
	}
	const room = 2 // for the statistics, which grow in the first steps
	fitting := max(1, groups*transport.MaxPayload/len(payload)/room)
	a.Groups, a.Failed = nil, failureOf(fmt.Errorf("averaging.groups: %d on one replica, whose reports take %d KiB of a message's %d: want about %d on each, by fewer groups or more replicas",
		groups, len(payload)>>10, transport.MaxPayload>>10, fitting))
	return Encode(a)
}

// account records the time of a command that began at start, and the wait for it if the generation has made steps.
func (w *worker) account(op Op, start time.Time) {
	now, groups := runclock.Now(), time.Duration(len(w.groups))
	if op != Open && w.stepped {
		w.counts.waited.Add(int64(groups * start.Sub(w.ended)))
		w.counts.elapsed.Add(int64(groups * start.Sub(w.ended)))
	}
	w.counts.elapsed.Add(int64(groups * now.Sub(start)))
	w.ended, w.stepped = now, op == Run || w.stepped && op != Open
	for _, m := range w.groups {
		w.timeline.Add(m.group, spanCommand, op.String(), runclock.SystemTime(start), nil)
	}
	w.timeline.Flush()
}

// abort ends all waits of a generation.
func (w *worker) abort(generation uint64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.mesh != nil && w.mesh.generation == generation {
		w.mesh.abort(errAborted)
	}
}

// close ends the running command and frees the device memory. If the card is bad it frees nothing, since that could block, and returns
// why: only the end of the process helps.
func (w *worker) close() error {
	w.mu.Lock()
	w.closed = true
	last := w.last
	if w.mesh != nil {
		w.mesh.close()
	}
	w.mu.Unlock()
	if last != nil {
		select {
		case <-last.done:
		case <-w.card.failed():
		}
	}
	w.card.close()
	if err := w.cardError(); err != nil {
		return err
	}
	w.drop()
	return nil
}

func (w *worker) drop() {
	for _, m := range w.groups {
		m.Close()
	}
	if w.opened != nil {
		w.opened.shared.unmap()
	}
	w.groups, w.opened = nil, nil
}

func (w *worker) execute(mesh *Mesh, cmd Command) (Answer, error) {
	w.blobs.Release(func(k transport.Key) bool {
		return k.Kind == transport.KindBulk && k.Scan < cmd.Seq && k.Scan != cmd.Keep
	})
	mesh.releaseRounds(cmd.Seq)
	var out Answer
	switch cmd.Op {
	case Open:
		out = Answer{At: int(w.step.Swap(0)), Rows: w.exp.Rows, Leads: w.exp.Job != nil && w.exp.Job.Leads, Records: true, Thetas: true, Outer: true, Process: w.processID()}
		out.Settings = w.settings
		if w.inJob {
			out.At = 0 // no steps of the training
		}
		w.inJob = cmd.Job
		if len(cmd.Cooldown) == 2 && w.exp.SetCooldown != nil {
			w.exp.SetCooldown(cmd.Cooldown)
		}
		return out, w.open(mesh)
	case Start, Restore: // all replicas have entered the generation
		mesh.processes = cmd.Processes
		out.Warning = w.connect(mesh)
		if d := w.backend.Devices(); d != nil && cmd.Processes != nil {
			out.Warning = cmp.Or(w.moved, d.Warning(), out.Warning)
		}
	case Cut: // each replica may have its own copy of the files
		if err := cmp.Or(w.verify(), w.offerOuter(mesh, cmd)); err != nil {
			return Answer{}, err
		}
	case Contribute:
		if cmd.Outer > 0 {
			return w.average(mesh, cmd)
		}
		return w.offerContributions(mesh, cmd)
	}
	do, err := w.action(mesh, cmd)
	if err != nil {
		return Answer{}, err
	}
	// Groups run in parallel, since they depend on each other only in averaging rounds.
	answers, errs := make([]GroupAnswer, len(w.groups)), make([]error, len(w.groups))
	var wait sync.WaitGroup
	for i, m := range w.groups {
		wait.Go(func() {
			answers[i].Group = m.group
			var data []byte
			if data, errs[i] = do(m, &answers[i]); data != nil && (errs[i] == nil || cmd.Op == Run) { // a Run reports the steps before its failure
				answers[i].Bulk = true
				errs[i] = cmp.Or(errs[i], w.blobs.Put(BulkKey(mesh.generation, cmd.Seq, m.group), data))
			}
			if errs[i] != nil && cmd.Op.collective() {
				mesh.abort(errAborted) // other groups may wait for this one, and the answer needs all groups
			}
		})
	}
	wait.Wait()
	for i, m := range w.groups {
		if m.Lead() {
			out.Groups = append(out.Groups, answers[i])
		}
	}
	return out, errors.Join(errs...)
}

// open makes a trainer for every group in which this replica has shards.
func (w *worker) open(mesh *Mesh) error {
	w.drop()
	w.opened = mesh
	newMember := w.exp.Member
	if w.inJob {
		if w.exp.Job == nil {
			return fmt.Errorf("generation %d: this program only trains", mesh.generation)
		}
		newMember = func(b *backend.Backend, _ int, local []uint32, m engine.Mesh) (Member, error) {
			return w.exp.Job.Member(b, len(mesh.holders), local, m)
		}
	}
	shards := make([][]uint32, mesh.layout.Groups)
	if n := mesh.layout.NumShards(); len(mesh.holders) != n {
		return fmt.Errorf("generation %d: holders of %d shards, want %d", mesh.generation, len(mesh.holders), n)
	}
	held := 0
	for shard, holder := range mesh.holders {
		if holder == w.self {
			group := shard / mesh.layout.PerGroup()
			shards[group] = append(shards[group], uint32(shard))
			held++
		}
	}
	w.status.holds(held, w.inJob)
	for group, local := range shards {
		if len(local) == 0 {
			continue
		}
		own := &groupMesh{Mesh: mesh, worker: w, track: group}
		m, err := newMember(w.backend, group, local, own)
		if err != nil {
			return err
		}
		w.groups = append(w.groups, &member{Member: m, group: group, mesh: own})
	}
	return mesh.listen(w.gate)
}

// action returns the function that executes a command for a group. Its result, if any, is sent as bulk.
func (w *worker) action(mesh *Mesh, cmd Command) (func(m *member, a *GroupAnswer) ([]byte, error), error) {
	from, err := transport.ParseToken(cmd.From)
	if err != nil {
		return nil, err
	}
	var brought []byte
	if cmd.Bulk && cmd.Op != Restore {
		if brought, err = w.pullBulk(mesh, from, BulkKey(mesh.generation, cmd.Seq, 0)); err != nil {
			return nil, err
		}
	}
	switch cmd.Op {
	case Start:
		var theta []float32 // nil: drawn from the seed
		if cmd.Bulk {
			if theta, err = Numbers[float32](brought); err != nil {
				return nil, err
			}
		}
		return func(m *member, a *GroupAnswer) ([]byte, error) { return nil, w.start(m, a, theta) }, nil
	case Restore:
		groups, err := w.pullCuts(mesh, cmd, from)
		return func(m *member, a *GroupAnswer) ([]byte, error) { return nil, w.restore(m, a, groups[m.group]) }, err
	case Run:
		return func(m *member, a *GroupAnswer) ([]byte, error) { return w.run(m, a, cmd) }, nil
	case Reset:
		return func(m *member, _ *GroupAnswer) ([]byte, error) {
			m.resetPairs()
			return nil, nil
		}, nil
	case Cut:
		return func(m *member, a *GroupAnswer) ([]byte, error) { return nil, w.cut(mesh, cmd, m, a) }, nil
	case Update:
		return func(m *member, _ *GroupAnswer) ([]byte, error) {
			return nil, m.update(w.exp.Averaging, brought, cmd.Refused)
		}, nil
	case Theta, Params, Energies, Chains:
		return func(m *member, _ *GroupAnswer) ([]byte, error) { return m.look(cmd.Op, brought) }, nil
	case Judge:
		return func(m *member, _ *GroupAnswer) ([]byte, error) { return w.judge(mesh.ctx, m) }, nil
	case Surface:
		return func(m *member, _ *GroupAnswer) ([]byte, error) { return w.surface(m) }, nil
	}
	return nil, fmt.Errorf("%w: %s", transport.ErrUnhandled, cmd.Op)
}

// pullBulk fetches a blob of a command from the coordinator.
func (w *worker) pullBulk(mesh *Mesh, from transport.Token, key transport.Key) ([]byte, error) {
	data, err := w.conn.Pull(mesh.ctx, w.bulk(from, key))
	return data, bulkError(mesh, err)
}

// bulk returns the request for a blob of a command.
func (w *worker) bulk(from transport.Token, key transport.Key) transport.Pull {
	return transport.Pull{Subject: w.place.Subjects.BlobSubject(from), Key: key, Max: transport.MaxBlob, Grace: meshGrace}
}

// bulkError returns the error of a command whose blob could not be pulled; nil for nil.
func bulkError(mesh *Mesh, err error) error {
	switch {
	case err == nil, errors.Is(err, transport.ErrTooLarge):
		return err
	case mesh.ctx.Err() != nil:
		return context.Cause(mesh.ctx)
	}
	return fmt.Errorf("%w: %w", errAborted, err) // not an error of the training: the leader then starts a new generation
}
