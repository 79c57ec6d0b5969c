package samplejob

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
)

// sender gets the answer of a helper to a message. A helper has one message at a time.
type sender = func(ctx context.Context, helper int, kind byte, payload []byte) ([]byte, error)

// refusal is the error of a helper that is reached, and cannot do the work.
type refusal string

func (r refusal) Error() string { return string(r) }

// pool decides which replica does a task. The lead keeps all state and can do every task itself, so the result depends neither on the number
// of replicas nor on their loss. It implements [sampling.Replicas], and is safe for concurrent use.
type pool struct {
	leadWorks bool              // else it only does what no helper can
	warn      func(text string) // is called with the lock

	mu       sync.Mutex
	changed  *sync.Cond
	replicas []slot // the lead first
	send     sender // nil between steps, when the tasks of helpers wait
}

// slot is a replica in the pool.
type slot struct {
	present, busy bool
	done          int // tasks

	stage   *sampling.Stage // for which it is set up; nil for none
	refuses bool            // the tasks of that stage
}

func newPool(helpers int, leadWorks bool, warn func(string)) *pool {
	p := &pool{leadWorks: leadWorks, warn: warn, replicas: make([]slot, 1+helpers)}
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
		p.send = send
		for helper := range p.replicas[1:] {
			r := &p.replicas[1+helper]
			r.present = helper < len(ready) && ready[helper]
			if fresh {
				r.stage = nil
			}
		}
	})
}

// suspend holds back the tasks of helpers until the next call of open, and returns when they have answered those that they have.
func (p *pool) suspend() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.send = nil
	for slices.ContainsFunc(p.replicas[1:], func(r slot) bool { return r.busy }) {
		p.changed.Wait()
	}
}

// abandon leaves all tasks to the lead until the next call of open.
func (p *pool) abandon() { p.open(nil, true, nil) }

// candidates returns the replicas that may do the tasks of a stage. The caller holds the lock.
func (p *pool) candidates(stage *sampling.Stage) (ids []int) {
	for id, r := range p.replicas {
		if id == 0 && p.leadWorks || r.present && (r.stage != stage || !r.refuses) {
			ids = append(ids, id)
		}
	}
	if ids == nil {
		return []int{0}
	}
	return ids
}

// acquire waits for the replica of a task, and returns its state. Parts have fixed places, as the shards of a training do: with the first free
// replica, the lead would take most short tasks, since it need not send them.
func (p *pool) acquire(ctx context.Context, stage *sampling.Stage, part int) (id int, r slot, send sender, err error) {
	defer context.AfterFunc(ctx, func() { p.update(func() {}) })()
	p.mu.Lock()
	defer p.mu.Unlock()
	for ctx.Err() == nil {
		ids := p.candidates(stage)
		if part != sampling.AnyPart {
			ids = []int{ids[part%len(ids)]}
		}
		for _, id := range ids {
			if !p.replicas[id].busy && (id == 0 || p.send != nil) {
				p.replicas[id].busy = true
				return id, p.replicas[id], p.send, nil
			}
		}
		p.changed.Wait()
	}
	return 0, slot{}, nil, ctx.Err()
}

// Do implements [sampling.Replicas].
func (p *pool) Do(ctx context.Context, stage *sampling.Stage, part int, task []byte) ([]byte, error) {
	for {
		id, r, send, err := p.acquire(ctx, stage, part)
		if err != nil {
			return nil, err
		}
		if id == 0 {
			runtime.Gosched() // on one core the other tasks would only be sent after this one
			answer, err := stage.Local(ctx, task)
			p.release(id, stage, nil)
			return answer, err
		}
		fresh := r.stage != stage
		answer, failure := delegate(ctx, send, id-1, fresh, stage, task)
		if failure == nil && fresh && stage.Verify {
			var own []byte
			if own, err = stage.Local(ctx, task); err == nil && !bytes.Equal(own, answer) {
				p.release(id, stage, refusal("it computes other numbers than the lead: want the same model, kernel and kind of device"))
				return own, nil
			}
		}
		p.release(id, stage, failure)
		if failure == nil {
			return answer, err
		}
	}
}

// delegate has a helper answer a task, and sets it up first if it is fresh.
func delegate(ctx context.Context, send sender, helper int, fresh bool, stage *sampling.Stage, task []byte) ([]byte, error) {
	if fresh {
		if _, err := send(ctx, helper, messageSetup, stage.Setup); err != nil {
			return nil, err
		}
	}
	return send(ctx, helper, messageTask, task)
}

// release frees a replica after a task, which has failed unless failure is nil.
func (p *pool) release(id int, stage *sampling.Stage, failure error) {
	p.update(func() {
		r := &p.replicas[id]
		why, refused := errors.AsType[refusal](failure)
		r.busy, r.stage, r.refuses = false, stage, refused
		switch {
		case failure == nil:
			r.done++
		case !refused: // the task was cancelled, or the generation is over
			r.stage = nil
			if !errors.Is(failure, context.Canceled) {
				p.send = nil
			}
		case why != "":
			p.warn(fmt.Sprintf("a replica does not help with the %s, and the others do that work: %s", stage.Name, why))
		}
	})
}
