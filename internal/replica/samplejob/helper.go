package samplejob

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// helper answers the tasks of the lead. It keeps nothing but the worker of the last stage, with its ladders.
type helper struct {
	*member
	ready   chan struct{} // closed when prepare is set
	prepare sampling.Helper
	work    sampling.Worker // nil before a setup
	free    func()

	task     *task // the last one, which outlasts the steps; nil before the first
	released bool  // the lead needs it no more
}

// task is a setup or a task that runs, or has ended.
type task struct {
	cancel context.CancelFunc
	done   chan struct{} // closed when answer is set
	answer []byte
}

// end cancels a task, and waits for it. It does nothing for nil.
func (t *task) end() {
	if t != nil {
		t.cancel()
		<-t.done
	}
}

// newHelper begins in the background, since a ladder of a fixed energy needs a search for modes first.
func newHelper(m *member, job Job) *helper {
	h := &helper{member: m, ready: make(chan struct{})}
	m.start(func() (err error) {
		if h.prepare, err = job.Help(m.ctx, m.backend); err != nil {
			return err
		}
		close(h.ready)
		<-m.ctx.Done()
		return nil
	})
	return h
}

func (h *helper) Cut() (checkpoint.Cut, error) { return checkpoint.Cut{}, engine.ErrNotLead }

func (h *helper) Close() {
	h.member.Close()
	h.task.end()
	h.drop()
}

func (h *helper) drop() {
	if h.work != nil {
		h.free()
	}
	h.work = nil
}

func (h *helper) TrainStep() (engine.Report, error) {
	h.nextStep()
	report, own := engine.Report{Step: h.step}, h.local[0]
	if h.released { // only a cluster takes the replica back; otherwise it is still asked for steps
		return report, nil
	}
	h.spare(h.local[1:])
	select {
	case <-h.ended:
		return report, h.err
	case <-time.After(stepTime):
		h.mesh.Post(h.key(own, leadShard, 0), []byte{messageLoading})
		return report, nil
	case <-h.ready:
		h.mesh.Post(h.key(own, leadShard, 0), []byte{messageReady})
	}
	message, err := h.mesh.Pull(h.ctx, h.key(leadShard, own, 1))
	for n := uint32(1); err == nil && message[0] != messageEnd && message[0] != messageRelease; n++ {
		if message[0] != messagePoll {
			h.begin(message)
		}
		// It waits for the next message while it works, since the step may end first.
		next := make(chan struct{})
		var answering sync.WaitGroup
		answering.Go(func() {
			select {
			case <-h.task.done:
				h.mesh.Post(h.key(own, leadShard, n), h.task.answer)
			case <-next:
			}
		})
		message, err = h.mesh.Pull(h.ctx, h.key(leadShard, own, n+1))
		close(next)
		answering.Wait()
	}
	h.released = err == nil && message[0] == messageRelease
	return report, err
}

// begin starts to answer a setup or a task. The lead has given up the one before, if that still runs.
func (h *helper) begin(message []byte) {
	h.task.end()
	ctx, cancel := context.WithCancel(h.ctx)
	t := &task{cancel: cancel, done: make(chan struct{})}
	h.task = t
	kind, payload := message[0], slices.Clone(message[1:]) // the copy is aligned, and the worker may change it
	go func() {
		defer close(t.done)
		t.answer = h.answer(ctx, kind, payload)
	}()
}

// answer returns the answer to a setup or a task.
func (h *helper) answer(ctx context.Context, kind byte, payload []byte) []byte {
	var result []byte
	var err error
	if kind == messageTask {
		result, err = h.work(ctx, payload)
	} else {
		h.drop()
		h.work, h.free, err = h.prepare(payload)
	}
	switch {
	case errors.Is(err, sampling.ErrOtherModel):
		return []byte{answerRefused}
	case err != nil:
		return append([]byte{answerRefused}, err.Error()...)
	}
	return append([]byte{answerDone}, result...)
}
