package engine

import (
	"fmt"

	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// parameters are the weights of a network on the device, with the shards that share them. Only a [learning] changes them by itself.
type parameters struct {
	shardGroup
	theta *learn.Descent // an optimizer's state is in the process that holds the lead shard
	step  int

	programs    *Programs
	ownPrograms bool
}

// newParameters uploads nothing yet. batch is the rows of a training step; with 0, programs are float32 on every backend.
func newParameters(b *backend.Backend, c learn.Config, shared *Programs, shards shardGroup, batch int) *parameters {
	p := &parameters{shardGroup: shards, programs: shared, ownPrograms: shared == nil}
	if p.ownPrograms {
		p.programs = &Programs{}
	}
	if b.Kind() == backend.CUDA && len(p.places) > 1 { // a GPU may have no room for more rows than those of its shard
		c.MaxPoints = max(p.places[0].Rows(), batch/len(p.places))
	}
	p.theta = learn.New(programs.On(b, p.programs).Training(batch > 0), c)
	if r, ok := p.mesh.(routed); ok {
		r.Expect(p.theta.Size)
	}
	return p
}

func (p *parameters) close() {
	p.rounded.dropPending()
	p.theta.Close()
	if p.ownPrograms {
		p.programs.Close()
	}
}

func (p *parameters) onGPU() bool { return p.theta.Device.Backend.Kind() == backend.CUDA }

// Step returns the number of finished training steps.
func (p *parameters) Step() int { return p.step }

// Lead reports whether this process has the shard that makes the group's optimizer steps. If not, Theta, Params, Energies and Cut return
// [ErrNotLead]. Cut must be called there too, since it sends the lead what it needs.
func (p *parameters) Lead() bool { return p.held[p.layout.Lead()] }

// answers returns nil if this process has the lead shard, else an error that says why the answer is not available here.
func (p *parameters) answers() error {
	switch {
	case p.theta.Theta == nil:
		return ErrNotStarted
	case !p.Lead():
		return ErrNotLead
	}
	return nil
}

// Theta copies the parameters to the host; averaged over the steps if the optimizer keeps an average.
func (p *parameters) Theta() ([]float32, error) {
	if err := p.answers(); err != nil {
		return nil, err
	}
	return p.theta.Averaged()
}

// Borrow calls use, during which Cut, Theta and Params do not copy the parameters and the optimizer's state. use must neither change nor
// keep their results, and must make no step.
func (p *parameters) Borrow(use func() error) error { return p.theta.Borrow(use) }

// Params returns the parameters of Theta by name.
func (p *parameters) Params() ([]checkpoint.Tensor, error) {
	theta, err := p.Theta()
	if err != nil {
		return nil, err
	}
	return p.theta.Params(theta), nil
}

// Weights copies the parameters that SetTheta replaces to the host, while Theta may return their average over the steps. Every process of a
// group has them.
func (p *parameters) Weights() ([]float32, error) {
	if p.theta.Theta == nil {
		return nil, ErrNotStarted
	}
	return p.theta.ReadTheta()
}

// SetTheta replaces the parameters, as after an averaging over groups.
func (p *parameters) SetTheta(theta []float32) error {
	if p.theta.Theta == nil {
		return ErrNotStarted
	}
	if len(theta) != p.theta.Size {
		return fmt.Errorf("engine: set parameters: %d numbers, want %d", len(theta), p.theta.Size)
	}
	p.theta.SetTheta(theta)
	return nil
}

// WeightsInto is Weights into the caller's memory, [P].
func (p *parameters) WeightsInto(theta []float32) error {
	switch {
	case p.theta.Theta == nil:
		return ErrNotStarted
	case len(theta) != p.theta.Size:
		return fmt.Errorf("engine: read parameters: room for %d numbers, want %d", len(theta), p.theta.Size)
	case !p.onGPU():
		return wrapped("read parameters", tensors.ConstFlatData(p.theta.Theta, func(flat []float32) { copy(theta, flat) }))
	}
	b := p.theta.Device.Backend
	buffer, err := p.theta.Theta.Buffer(b, 0) // the tensor itself would download into new memory
	if err == nil {
		err = buffer.ToFlatData(theta)
	}
	return wrapped("read parameters", err)
}

// AdoptTheta is SetTheta for parameters that are on the device already. It frees the array, also with an error.
func (p *parameters) AdoptTheta(theta []float32, array *tensors.Tensor) error {
	if p.theta.Theta == nil || len(theta) != p.theta.Size || array.Size() != p.theta.Size {
		backend.Release(array)
		return p.SetTheta(theta)
	}
	backend.Release(p.theta.Theta)
	p.theta.Theta = array
	return nil
}
