package evaluation

import (
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// Learner makes the steps of a training on a device; [Parts.Open] returns one. A step depends only on the seed and the state, so a restored
// learner continues bit for bit.
type Learner interface {
	// Start draws the first weights, and prepares the first step.
	Start() error
	// StartAt is Start with given weights, in the order of Theta.
	StartAt(theta []float32) error
	// TrainStep makes one optimizer step. A number that is not finite is an error.
	TrainStep() (Report, error)
	// Step returns the number of finished steps.
	Step() int
	// Cut returns a checkpoint with all that the next step depends on.
	Cut() (checkpoint.Cut, error)
	// Restore goes back to a checkpoint, also in place of Start.
	Restore(*checkpoint.Cut) error
	// Theta returns the network's parameters one after another, each row-major. If the optimizer keeps an average over the steps, it returns
	// the average.
	Theta() ([]float32, error)
	// Params returns the same by name.
	Params() ([]checkpoint.Tensor, error)
	// Energies returns E [n] at points x [n·dim], which are scaled as Parts.Data is. For a vector field it returns an error.
	Energies(x []float32) ([]float64, error)
	// Close frees the device memory.
	Close()
}

// Report is the result of one training step.
type Report struct {
	Step      int // number of finished steps, including this one
	Loss      float64
	GradNorm  float64   // of the gradient, before clipping
	Parts     []Score   // of the loss
	Rate      float64   // learning rate of the step
	Accept    []float64 // share of accepted chain steps on each rung; nil without chains
	Drift     []float64 // effective share of each rung's chains under the new parameters; nil if not known
	NonFinite int       // proposals and states of the chains that were not finite
	Walkers   []int32   // the rung of each walker of the first ladder after the step; nil for a single rung
	// RateFactor is Rate divided by the rate of the schedule, if lagging chains have lowered it; else 0.
	RateFactor float64
	// Scans is the number of scans of the step, if it follows the lag of the chains; else 0.
	Scans int
}

// Score is a named part of a loss.
type Score struct {
	Name  string
	Value float64
}

// learner is a trainer of the engine that reports in this package's types.
type learner struct{ engine.Learner }

func (l learner) TrainStep() (Report, error) {
	r, err := l.Learner.TrainStep()
	report := Report{
		Step: r.Step, Loss: r.Loss, GradNorm: r.GradNorm, Rate: r.Rate, Accept: r.Accept, Drift: r.Drift,
		NonFinite: r.NonFinite, Walkers: r.Walkers, RateFactor: r.RateFactor, Scans: r.Scans,
	}
	for _, part := range r.Parts {
		report.Parts = append(report.Parts, Score(part))
	}
	return report, err
}
