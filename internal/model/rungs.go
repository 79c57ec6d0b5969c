package model

import (
	"context"
	"errors"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file measures the barrier of a ladder from a Gaussian, by the first steps of the training. They are made before the run begins, since
// its shards and its checkpoints depend on the rungs. internal/model/DESIGN.md has the reasons.

const (
	// The pilot run has one of stepsPerPilotStep steps of the training, and at most maxPilotSteps. In fewer than minPilotSteps, the ladder does not adapt.
	stepsPerPilotStep, minPilotSteps, maxPilotSteps = 20, 20, 100
	// In multiply-adds of the energy, it takes usualPilotWork if minPilotSteps allow that, and at most maxPilotWork: on one core a few
	// seconds, and a few minutes.
	usualPilotWork, maxPilotWork = 2e10, 2e12
	// minRungsFactor is the least growth that is worth having, since the estimate is noisy.
	minRungsFactor   = 1.25
	maxMeasuredRungs = 64
)

// MeasureRungs returns the rungs that a new training needs, with a sentence for the user. rungs is 0 if it keeps those that it has. The pilot run
// runs on the Go backend, whose bits are the same on every machine and for any replicas. Its only error is that of the context, since the
// training reports its own faults.
func MeasureRungs(ctx context.Context, m *Model) (rungs int, note string, err error) {
	if !recipes.LeavesRungsOpen(m.Config) || m.Steps/stepsPerPilotStep < minPilotSteps {
		return 0, "", nil
	}
	barrier, steps, err := m.measureBarrier(ctx)
	given := m.Config.Tempering.Rungs
	rungs = min(tempering.SuggestRungs(barrier), maxMeasuredRungs)
	switch {
	case ctx.Err() != nil:
		return 0, "", ctx.Err()
	case err != nil:
		return 0, fmt.Sprintf("the ladder keeps %d rungs, since its barrier could not be measured: %v", given, err), nil
	case float64(rungs) <= minRungsFactor*float64(given):
		return 0, "", nil
	}
	return rungs, fmt.Sprintf("the ladder gets %d rungs instead of %d, since its barrier is %.1f after a pilot run of %d steps", rungs, given, barrier, steps), nil
}

// measureBarrier returns the barrier in the last third of a pilot run, and the steps of that run.
func (m *Model) measureBarrier(ctx context.Context) (barrier float64, steps int, err error) {
	b, err := backend.Open(ctx, backend.Config{Kind: backend.Go, Threads: m.Config.Backend.Threads}, backend.Options{NoInstall: true})
	if err != nil {
		return 0, 0, err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	cfg := m.training()
	ofState, err := models.MultiplyAdds(b, cfg.Spec.Network)
	if err != nil {
		return 0, 0, err
	}
	ofStep := float64(max(1, ofState)) * float64(cfg.Spec.Rungs*cfg.Spec.Chains*cfg.Spec.Sampler.Steps*max(1, cfg.Spec.Sampler.LeapfrogSteps))
	steps = max(minPilotSteps, min(m.Steps/stepsPerPilotStep, maxPilotSteps, int(usualPilotWork/ofStep)))
	if float64(steps)*ofStep > maxPilotWork {
		return 0, 0, errors.New("the network is too large for a pilot run on the host: follow suggested_rungs of the metrics with `coordinator ladder set`")
	}
	trainer, err := engine.NewTrainer(b, cfg)
	if err != nil {
		return 0, 0, err
	}
	defer trainer.Close()
	if _, err := m.Begin(trainer, m.firstParams); err != nil {
		return 0, 0, err
	}
	for trainer.Step() < steps {
		if trainer.Step() == 2*steps/3 {
			trainer.ResetPairs()
		}
		if _, err := trainer.TrainStep(); err != nil || ctx.Err() != nil {
			return 0, 0, errors.Join(err, ctx.Err())
		}
	}
	swaps := trainer.Stats()
	barrier, _ = tempering.Barrier(swaps.Rejections(), float64(swaps.Attempts())) // A lower bound is the best that is known.
	return barrier, steps, nil
}
