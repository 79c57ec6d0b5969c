package samplejob

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
)

// helper answers the tasks of the lead. It keeps nothing but the worker of the last stage.
type helper struct {
	*member
	ready   chan struct{} // closed when prepare is set
	prepare sampling.Helper
	work    sampling.Worker // nil before a setup
	free    func()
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
	// It waits for the next message while it works: one that comes early, or the end of the generation, cancels the task.
	message, err := h.mesh.Pull(h.ctx, h.key(leadShard, own, 1))
	for n := uint32(1); err == nil && message[0] != messageEnd; n++ {
		ctx, cancel := context.WithCancel(h.ctx)
		done := make(chan struct{})
		go func(message []byte) {
			defer close(done)
			if answer := h.answer(ctx, message); ctx.Err() == nil {
				h.mesh.Post(h.key(own, leadShard, n), answer)
			}
		}(message)
		message, err = h.mesh.Pull(h.ctx, h.key(leadShard, own, n+1))
		cancel()
		<-done
	}
	return report, err
}

// answer returns the answer to a setup or a task.
func (h *helper) answer(ctx context.Context, message []byte) []byte {
	var result []byte
	var err error
	payload := slices.Clone(message[1:]) // the copy is aligned, and the worker may change it
	if message[0] == messageTask {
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
