package engine

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Learner is the interface of trainers for a training loop: [Trainer] learns from chains, [DataTrainer] only from data. A step depends only
// on the seed and the state, so a restored learner continues bit for bit.
type Learner interface {
	// Start draws the initial weights, and prepares the first step; StartAt is Start with given weights, in the flat order of the network's
	// parameters.
	Start() error
	StartAt(theta []float32) error
	// TrainStep makes one optimizer step.
	TrainStep() (Report, error)
	// Step returns the number of finished training steps.
	Step() int
	// Cut takes a consistent snapshot, Restore goes back to one.
	Cut() (checkpoint.Cut, error)
	Restore(*checkpoint.Cut) error
	// Theta copies the flat parameters to the host, Params returns them by name. If the optimizer keeps an average over the steps, both
	// return the average.
	Theta() ([]float32, error)
	Params() ([]checkpoint.Tensor, error)
	// Energies evaluates E at points [n·dim] with the parameters of Theta; the error is ErrNoEnergy for a model without an energy.
	Energies(x []float32) ([]float64, error)
	// Close frees the device memory.
	Close()
}

// Member is a learner that trains a part of a group: the shards of this process. All members of a group make the same calls in the
// same order.
type Member interface {
	Learner
	// Lead reports whether this process has the group's lead shard. If not, Cut, Theta, Params and Energies return [ErrNotLead].
	Lead() bool
	// Weights returns the parameters themselves, which SetTheta replaces; Theta may return their average.
	Weights() ([]float32, error)
	SetTheta([]float32) error
}

// Chained has the additional methods of a learner with chains.
type Chained interface {
	Stats() tempering.Stats
	TripRate() float64
	Exploration() []float64
	Adapted() Adapted
	StepSizes() []float64
	ResetPairs()
	TargetChains() ([]float32, error)
}

// ErrNoEnergy is returned for the energy of a model that gives a vector field instead.
var ErrNoEnergy = errors.New("engine: the model is a vector field: it has no energy")

// Report is the result of one training step.
type Report struct {
	Step      int // number of finished steps, including this one
	Loss      float64
	GradNorm  float64   // of the gradient, before clipping
	Parts     []Score   // parts of the loss for the metrics
	Rate      float64   // learning rate of the step
	Accept    []float64 // explorer acceptance per rung, mean over the step's scans; nil without chains
	Drift     []float64 // effective share of each rung's chains under the new parameters, see [Trainer]; nil if not known
	NonFinite int       // see [Result]
	// Walkers has the rung of each walker of the first ladder, by label, after the step; nil for a single rung.
	Walkers []int32 `cbor:",omitempty"`
	// RateFactor is Rate divided by the rate of the schedule, if lagging chains have lowered it; else 0.
	RateFactor float64 `cbor:",omitempty"`
	// Scans is the number of scans of the step, if it follows the lag of the chains; else 0.
	Scans int `cbor:",omitempty"`
}

// Score is a named part of a loss.
type Score struct {
	Name  string
	Value float64
}

// NonFiniteError says that a training step gave a number that is not finite.
type NonFiniteError struct {
	Step  int    // the failed step, counted from 1
	Place string // which number
	Value float64
}

func (e *NonFiniteError) Error() string {
	return fmt.Sprintf("step %d: %s is %v; start again with a lower optimizer.lr, or a lower sampler.step_size if the loss has chains", e.Step, e.Place, e.Value)
}

// placeOf describes the parts of a loss, whose names in the metrics are short.
var placeOf = map[string]string{"energy_data": "mean energy of the data", "energy_model": "mean energy of the negatives", "energy_penalty": "energy penalty"}

// notFinite returns the fault of a training step: the first number that is not finite, beginning with those from which the others are
// computed; nil if there is none. All processes of a group find the same, except for the name of a part, which only some know.
func (r *Result) notFinite(step int) *NonFiniteError {
	for i := range r.packed {
		at := (i + 2) % len(r.packed) // the parts come first
		if stats.IsFinite(r.packed[at]) {
			continue
		}
		name := "part of the loss"
		switch {
		case at == 0:
			name = "loss"
		case at == 1:
			name = "norm of the gradient"
		case len(r.Parts) > 0:
			name = r.Parts[at-2].Name
		}
		return &NonFiniteError{step, cmp.Or(placeOf[name], name), float64(r.packed[at])}
	}
	return nil
}
