package samplejob

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
)

// sender gets the answer of a helper to a message, or errPending. A helper has one message at a time.
type sender = func(ctx context.Context, helper int, kind byte, payload []byte) ([]byte, error)

var (
	// errPending says that the step has ended first. The helper works on, and messagePoll asks for its answer in a later step.
	errPending = errors.New("the step has ended before the answer")
	// errGone says that a helper is lost, or has begun another generation.
	errGone = errors.New("the replica has left the work")
	// errClosed ends the tasks of a lead whose generation is over.
	errClosed = errors.New("the lead has ended")
)

// refusal is the error of a helper that is reached, and cannot do the work.
type refusal string

func (r refusal) Error() string { return string(r) }

// pool decides which replica does a task. The lead can do every task itself, so the result depends neither on the number of replicas nor
// on their loss. It implements [sampling.Replicas], and is safe for concurrent use.
type pool struct {
	leadWorks bool              // else it only does what no helper can
	oneCore   bool              // the lead has no spare core for a task [sampling.Aside]
	warn      func(text string) // is called with the lock

	mu         sync.Mutex
	changed    *sync.Cond
	replicas   []slot // the lead first
	send       sender // nil between steps, when the messages to helpers wait
	sending    int    // calls of send
	generation int
	kept       int // helpers that are still needed, see keep
	closed     bool
}

// slot is a replica in the pool.
type slot struct {
	present, busy bool
	aside         bool // it is busy with a task [sampling.Aside]
	released      bool
	done          int // tasks

	stage   *sampling.Stage // for which it is set up; nil for none
	refuses bool            // the tasks of that stage
}

func newPool(helpers int, leadWorks bool, warn func(string)) *pool {
	p := &pool{leadWorks: leadWorks, oneCore: sampling.HasOneCore(), warn: warn, replicas: make([]slot, 1+helpers), kept: helpers}
	p.changed = sync.NewCond(&p.mu)
	return p
}

// Size implements [sampling.Replicas]. It stays the same when replicas are lost.
func (p *pool) Size() int { return max(1, len(p.tasks())) }

// tasks returns the number of tasks that each working replica has done.
func (p *pool) tasks() (done []int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for id, r := range p.replicas {
		if id > 0 || p.leadWorks {
			done = append(done, r.done)
		}
	}
	return done
}

func (p *pool) update(change func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	change()
	p.changed.Broadcast()
}

// open lets the helpers that are ready have tasks. fresh says that a generation has begun, in which none of them is set up.
func (p *pool) open(ready []bool, fresh bool, send sender) {
	p.update(func() {
		if p.send = send; fresh {
			p.generation++
		}
		for helper := range p.replicas[1:] {
			r := &p.replicas[1+helper]
			r.present = helper < len(ready) && ready[helper] && !r.released
			if fresh {
				r.stage = nil
			}
		}
	})
}

// suspend holds back the messages to helpers until the next call of open. interrupt must end the calls of the sender; they have ended
// when suspend returns.
func (p *pool) suspend(interrupt func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.send = nil
	interrupt()
	for p.sending > 0 {
		p.changed.Wait()
	}
}

// abandon leaves all tasks to the lead until the next call of open.
func (p *pool) abandon() { p.open(nil, true, nil) }

// close makes all tasks fail that do not run in this process at the moment.
func (p *pool) close() { p.update(func() { p.closed = true }) }

// keep says that at most n helpers are needed from now on.
func (p *pool) keep(n int) { p.update(func() { p.kept = min(p.kept, n) }) }

// releaseSpare takes the helpers out of the work that are neither needed nor busy, and says of each helper whether it is out.
func (p *pool) releaseSpare() (released []bool) {
	p.update(func() {
		working := 0
		for _, r := range p.replicas[1:] {
			if !r.released {
				working++
			}
		}
		for id := len(p.replicas) - 1; id > 0 && working > p.kept; id-- {
			if r := &p.replicas[id]; !r.released && !r.busy {
				r.released, r.present = true, false
				working--
			}
		}
		for _, r := range p.replicas[1:] {
			released = append(released, r.released)
		}
	})
	return released
}

// candidates returns the replicas that may do a part of a stage, the best first. The caller holds the lock. Parts have fixed places, where
// the ladders of their shards stay.
func (p *pool) candidates(stage *sampling.Stage, part int) (ids []int) {
	for id, r := range p.replicas {
		if id == 0 && p.leadWorks || r.present && (r.stage != stage || !r.refuses) {
			ids = append(ids, id)
		}
	}
	switch {
	case ids == nil, part == sampling.Aside && !(p.leadWorks && p.oneCore):
		return []int{0}
	case part == sampling.Aside:
		return ids[len(ids)-1:]
	case part == sampling.AnyPart:
		return ids
	}
	if id := ids[part%len(ids)]; !p.replicas[id].aside {
		return []int{id}
	}
	return []int{ids[part%len(ids)], 0}
}

// acquire waits for the replica of a task, and returns its state.
func (p *pool) acquire(ctx context.Context, stage *sampling.Stage, part int) (id int, r slot, generation int, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for yielded := false; ctx.Err() == nil; {
		if p.closed {
			return 0, slot{}, 0, errClosed
		}
		ids := p.candidates(stage, part)
		if part >= 0 && len(ids) > 1 && !yielded { // the lead's own parts come first, since the helper may be back by then
			yielded = true
			p.mu.Unlock()
			runtime.Gosched()
			p.mu.Lock()
			continue
		}
		for _, id := range ids {
			switch r := &p.replicas[id]; {
			case id == 0 && part == sampling.Aside:
				return 0, *r, p.generation, nil
			case !r.busy && (id == 0 || p.send != nil):
				r.busy, r.aside = true, part == sampling.Aside
				return id, *r, p.generation, nil
			}
		}
		p.changed.Wait()
	}
	return 0, slot{}, 0, ctx.Err()
}

// Borrow implements [sampling.Replicas].
func (p *pool) Borrow(ctx context.Context, stage *sampling.Stage, part int, work func(remote sampling.Worker, fresh bool) error) error {
	defer context.AfterFunc(ctx, func() { p.update(func() {}) })()
	for {
		id, r, generation, err := p.acquire(ctx, stage, part)
		switch {
		case err != nil:
			return err
		case id == 0 && part == sampling.Aside:
			return work(nil, false)
		case id == 0:
			defer p.release(id, stage, nil)
			runtime.Gosched() // on one core the other tasks would only be sent after this one
			return work(nil, false)
		}
		fresh := r.stage != stage
		if fresh {
			_, err = p.ask(ctx, id, generation, messageSetup, stage.Setup)
		}
		if err == nil {
			err = work(func(ctx context.Context, task []byte) ([]byte, error) {
				return p.ask(ctx, id, generation, messageTask, task)
			}, fresh)
		}
		if ctx.Err() != nil && err != nil {
			err = errGone
		}
		if p.release(id, stage, err); err == nil {
			return nil
		}
	}
}

// ask returns the answer of a helper in a generation, after any number of steps. The error is a refusal or errGone.
func (p *pool) ask(ctx context.Context, id, generation int, kind byte, payload []byte) ([]byte, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for ctx.Err() == nil && !p.closed && p.generation == generation && p.replicas[id].present {
		send := p.send
		if send == nil {
			p.changed.Wait()
			continue
		}
		p.sending++
		p.mu.Unlock()
		answer, err := send(ctx, id-1, kind, payload)
		p.mu.Lock()
		p.sending--
		p.changed.Broadcast()
		_, refused := errors.AsType[refusal](err)
		switch {
		case err == nil, refused:
			return answer, err
		case errors.Is(err, errPending):
			kind, payload = messagePoll, nil
			continue
		case ctx.Err() == nil: // the generation is over
			p.send = nil
		}
		break
	}
	return nil, errGone
}

// release frees a replica after a task, which has failed unless failure is nil.
func (p *pool) release(id int, stage *sampling.Stage, failure error) {
	p.update(func() {
		r := &p.replicas[id]
		r.busy, r.aside, r.stage, r.refuses = false, false, stage, false
		switch {
		case failure == nil:
			r.done++
		case errors.Is(failure, errGone):
			r.stage = nil
		default:
			if r.refuses = true; failure.Error() != "" {
				p.warn(fmt.Sprintf("a replica does not help with the %s, and the others do that work: %v", stage.Name, failure))
			}
		}
	})
}
