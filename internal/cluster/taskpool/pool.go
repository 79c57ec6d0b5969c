// Package taskpool spreads tasks without state over replicas, through NATS. The leader keeps all state and can do every task itself, so the
// result depends neither on the number of replicas nor on their loss.
//
//	pool, err := taskpool.Start(ctx, taskpool.Options{Size: 4, Server: transport.ServerOptions{Listen: "127.0.0.1:0", Token: token}})
//	defer pool.Close()
//	answer, err := pool.Do(ctx, "energy", task, work)
//
//	err = taskpool.Serve(ctx, transport.Options{URL: url, Token: token}, 1, work) // in replica 1
//
// docs/protocol.md describes the messages.
package taskpool

import (
	"bytes"
	"context"
	"fmt"
	"runtime"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/pkg/transport"
)

// Worker answers a task. Equal tasks must get equal answers, and it must be safe for concurrent use by the leader.
type Worker = func(ctx context.Context, task []byte) ([]byte, error)

// Sender gets the answer to a task from the replica with a number. A replica has one task at a time.
type Sender = func(ctx context.Context, id int, task []byte) ([]byte, error)

// Options are the options of [Start] and [New].
type Options struct {
	Size   int // replicas, with the leader, which is number 0
	Server transport.ServerOptions
	Warn   func(text string) // is told of replicas that are no longer used; one call at a time
}

// Pool is the leader's side. It is safe for concurrent use.
type Pool struct {
	options Options
	server  *transport.Server
	conn    *transport.Conn
	send    Sender

	mu       sync.Mutex
	changed  *sync.Cond
	replicas []replica
	closed   bool
}

type replica struct {
	joined, busy, lost bool
	agrees             map[string]bool // by kind of task, once its first answer has been compared with the leader's
	done               int
}

// New returns a pool whose replicas the caller reaches and admits. It has no server, and must not be closed.
func New(o Options, send Sender) *Pool {
	p := &Pool{options: o, send: send, replicas: make([]replica, o.Size)}
	p.changed = sync.NewCond(&p.mu)
	for id := range p.replicas {
		p.replicas[id] = replica{joined: id == 0, agrees: map[string]bool{}}
	}
	return p
}

// Start listens for replicas. The caller must close the pool.
func Start(ctx context.Context, o Options) (_ *Pool, err error) {
	var p *Pool
	p = New(o, func(ctx context.Context, id int, task []byte) ([]byte, error) { return call(ctx, p.conn, id, task) })
	if p.server, err = transport.StartServer(ctx, o.Server); err != nil {
		return nil, err
	}
	if p.conn, err = transport.Dial(ctx, transport.Options{Server: p.server, Name: "leader", Experiment: experiment}); err != nil {
		p.server.Close()
		return nil, err
	}
	if _, err = p.conn.Serve(transport.SubjectsOf(experiment).Registrations(), transport.ServeOptions{Handler: p.join}); err == nil {
		err = p.conn.Flush(ctx)
	}
	if err != nil {
		p.Close()
		return nil, err
	}
	return p, nil
}

// URL is where replicas connect.
func (p *Pool) URL() string { return p.server.URL() }

// Size is Options.Size, however many replicas are left.
func (p *Pool) Size() int { return p.options.Size }

// Close disconnects the replicas, whose Serve then returns.
func (p *Pool) Close() {
	p.update(func() { p.closed = true })
	p.conn.Close()
	p.server.Close()
}

func (p *Pool) update(change func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	change()
	p.changed.Broadcast()
}

func (p *Pool) join(_ context.Context, m transport.Message) (transport.Message, error) {
	id := int(m.Peer)
	if id < 1 || id >= p.Size() {
		return transport.Message{}, fmt.Errorf("replica %d, want 1 to %d", id, p.Size()-1)
	}
	p.update(func() { clear(p.replicas[id].agrees) }) // it may be another process
	p.Admit(id)
	return m.Reply(transport.TypeCommand, nil), nil
}

// Admit gives a replica tasks from now on.
func (p *Pool) Admit(id int) { p.update(func() { p.replicas[id].joined = true }) }

// Suspend leaves all tasks to the leader until replicas are admitted again. It returns when they have answered those that they have.
func (p *Pool) Suspend() {
	p.mu.Lock()
	defer p.mu.Unlock()
	others := p.replicas[1:]
	for i := range others {
		others[i].joined = false
	}
	for slices.ContainsFunc(others, func(r replica) bool { return r.busy && !r.lost }) {
		p.changed.Wait()
	}
}

// Await returns when every replica has joined or is lost, or when ctx ends. Replicas may also join later.
func (p *Pool) Await(ctx context.Context) {
	defer context.AfterFunc(ctx, func() { p.update(func() {}) })()
	p.mu.Lock()
	defer p.mu.Unlock()
	for ctx.Err() == nil && slices.ContainsFunc(p.replicas, func(r replica) bool { return !r.joined && !r.lost }) {
		p.changed.Wait()
	}
}

// Lose gives a replica no more tasks.
func (p *Pool) Lose(id int, why error) {
	p.update(func() {
		if !p.replicas[id].lost && !p.closed {
			p.options.Warn(fmt.Sprintf("replica %d is lost, and the others do its work: %v", id, why))
		}
		p.replicas[id].lost = true
	})
}

// Done returns the number of tasks that each replica has answered.
func (p *Pool) Done() (tasks []int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, r := range p.replicas {
		tasks = append(tasks, r.done)
	}
	return tasks
}

// acquire waits for a free replica, the leader first. compared says that it is known to agree with the leader on this kind of task.
func (p *Pool) acquire(kind string) (id int, compared bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for {
		for id, r := range p.replicas {
			agrees, compared := r.agrees[kind]
			if r.joined && !r.busy && !r.lost && (agrees || !compared) {
				p.replicas[id].busy = true
				return id, compared
			}
		}
		p.changed.Wait()
	}
}

// Do returns the answer to a task. The first answer of each replica to each kind is compared with that of local: a replica with another model
// or another kind of processor would change the result. Errors are those of local, or of ctx.
func (p *Pool) Do(ctx context.Context, kind string, task []byte, local Worker) ([]byte, error) {
	id, compared := p.acquire(kind)
	release := func(done int) {
		p.update(func() {
			p.replicas[id].busy = false
			p.replicas[id].done += done
		})
	}
	if id == 0 {
		defer release(1)
		runtime.Gosched() // on one core the other tasks would only be sent after this one, and find the leader free again
		return local(ctx, task)
	}
	answer, err := p.send(ctx, id, task)
	switch {
	case ctx.Err() != nil:
		release(0)
		return nil, ctx.Err()
	case err != nil:
		p.Lose(id, err)
		return p.Do(ctx, kind, task, local)
	}
	defer release(1)
	if compared {
		return answer, nil
	}
	own, err := local(ctx, task)
	if err != nil {
		return nil, err
	}
	p.update(func() {
		p.replicas[id].agrees[kind] = bytes.Equal(own, answer)
		if !p.replicas[id].agrees[kind] {
			p.options.Warn(fmt.Sprintf("replica %d computes other numbers than replica 0 for the %s, and the others do that work: want the same model, kernel and kind of device", id, kind))
		}
	})
	return own, nil
}
