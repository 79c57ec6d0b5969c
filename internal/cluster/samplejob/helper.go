package samplejob

import (
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
)

// helper answers the tasks of the lead, and has no state.
type helper struct {
	*member
	ready chan struct{} // closed when work is set
	work  sampling.Worker
}

// newHelper prepares the worker in the background, since a ladder on the device needs a search for modes first.
func newHelper(m *member) *helper {
	h := &helper{member: m, ready: make(chan struct{})}
	m.start(func() error {
		return sampling.ServeEnergy(m.ctx, m.backend, m.energy, m.options, func(work sampling.Worker) error {
			h.work = work
			close(h.ready)
			<-m.ctx.Done()
			return nil
		})
	})
	return h
}

func (h *helper) Cut() (checkpoint.Cut, error) { return checkpoint.Cut{}, engine.ErrNotLead }

func (h *helper) Restore(cut *checkpoint.Cut) error {
	h.step = cut.Step
	return nil
}

func (h *helper) TrainStep() (engine.Report, error) {
	h.nextStep()
	report, own := engine.Report{Step: h.step}, h.local[0]
	for _, shard := range h.local[1:] {
		h.mesh.Post(h.key(shard, leadShard, 0), []byte{messageSpare})
	}
	select {
	case <-h.ended:
		return report, h.err
	case <-time.After(stepTime):
		h.mesh.Post(h.key(own, leadShard, 0), []byte{messageLoading})
		return report, nil
	case <-h.ready:
		h.mesh.Post(h.key(own, leadShard, 0), []byte{messageReady})
	}
	for n := uint32(1); ; n++ {
		message, err := h.mesh.Pull(h.ctx, h.key(leadShard, own, n))
		if err != nil || message[0] == messageEnd {
			return report, err
		}
		answer, err := h.work(h.ctx, slices.Clone(message[1:])) // the copy is aligned
		if err != nil {
			return report, err
		}
		h.mesh.Post(h.key(own, leadShard, n), answer)
	}
}
