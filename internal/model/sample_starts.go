package model

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// This file draws real states by one run of the sampler from each of some starts, without a ladder: from given points, from training rows,
// and the descents of a model that is otherwise sampled by chains.

// StartingAt returns options with which the run of sample i starts at point i mod n of points [n·dim], in the units of the data; with nil, at
// a training row. The points of a flow are standard normal noise, unless it is reversed. A chain makes o.Burn scans. [Sampler.Sample] may then return [ErrNoTrainingRows].
func StartingAt(o DrawOptions, points []float64) DrawOptions {
	o.fromPoints = true
	o.points = points
	return o
}

// SearchesModes reports whether [Model.With] has replaced the chains of a model by a descent.
func SearchesModes(m *Model) bool {
	c := m.Config
	return isDescent(c.Sampler) && (c.Loss.Chains() || c.Tempering.Rungs > 1 || m.domain != nil)
}

func isDescent(s samplers.Config) bool { return s.Deterministic() && !s.IsFlow() }

// sampleFromPoints is [Sampler.Sample] for such runs.
func (sm Sampler) sampleFromPoints(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (s *Samples, err error) {
	m := sm.model
	if o.Trajectory {
		return nil, advice.Keyf("trajectory", "every sample of a descent or from a start is the end of its own run: leave it out")
	}
	if last, denoises := m.recipe().(denoiser); denoises {
		o.Raw = o.Raw || isDescent(m.Config.Sampler) // A minimum has no noise to remove.
		s, err = noiseRecipe{newPlainRecipe(m), &m.Noise}.sampleDenoised(ctx, b, w, o, startedDenoiser{last, sm})
	} else {
		s, err = sm.runFromStarts(ctx, b, w, o)
	}
	if err != nil {
		return nil, err
	}
	m.recipe().encoding().decodeSamples(s)
	if s.isNoise = IsReversed(m); s.isNoise {
		s.points = backend.To64(s.X)
	}
	return s, nil
}

// startedDenoiser gives the last step of a model of images the ends of such runs.
type startedDenoiser struct {
	denoiser
	sampler Sampler
}

func (d startedDenoiser) noisyStates(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	return d.sampler.runFromStarts(ctx, b, w, o)
}

// runFromStarts returns the states at the ends of the runs.
func (sm Sampler) runFromStarts(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	m := sm.model
	starts, err := sm.chooseStarts(o)
	if err != nil {
		return nil, err
	}
	if m.Field() != nil || m.Config.Sampler.IsFlow() {
		o.starts = starts
		if m.Config.Sampler.Repels() {
			return sm.sampleRepulsive(ctx, b, w, o)
		}
		return m.recipe().sample(ctx, b, w, o)
	}
	support := sm.chooseSupport()
	support.Fold(starts)
	run := sm.separateRuns(support.Extend(m.chains.Spec.Energy()), w, o)
	run.Start = starts
	if run.Sampler, run.Burn, err = sm.configureSingleRung(w, o); err != nil {
		return nil, err
	}
	trace, err := samplers.Run(ctx, b, run)
	if err != nil {
		return nil, err
	}
	s := &Samples{X: backend.To32(trace.X)}
	if err := sampling.FirstNonFinite(s.X, m.Data.Dim); err != nil {
		return nil, err
	}
	support.Fold(s.X)
	s.moved, err = sm.judgeRuns(ctx, b, run, s.X, trace.Frozen)
	return s, err
}

// chooseStarts returns the first states, [o.Samples·dim]. Without points or rows they are draws of the reference.
func (sm Sampler) chooseStarts(o DrawOptions) ([]float32, error) {
	const startStream = 2 // under rng.Sample
	m := sm.model
	dim := m.Data.Dim
	starts := make([]float64, o.Samples*dim)
	stream := rng.New(o.Seed, rng.Sample, startStream, 0)
	switch {
	case o.points != nil && m.Config.Sampler.IsFlow() && !IsReversed(m):
		for i := range starts {
			starts[i] = o.points[i%len(o.points)]
		}
	case o.points != nil:
		states, _ := m.recipe().encoding().encodePoints(o.points)
		for i := range len(states) / dim {
			if !m.domain.Contains(states[i*dim:][:dim]) {
				return nil, advice.Keyf("starts", "row %d is outside of the model's bounds or subspace, want rows within them", i+1)
			}
		}
		for i := range starts {
			starts[i] = states[i%len(states)]
		}
	case o.fromPoints:
		d := sm.trainingStates()
		if d == nil || d.N() == 0 {
			return nil, ErrNoTrainingRows
		}
		for i, row := range drawRowNumbers(d, o.Samples, o.Seed) {
			d.ReadRow(starts[i*dim:][:dim], row)
		}
	case m.Kind() == Table && m.table.transform != nil:
		m.Table().DrawBase(stream, starts)
	default:
		for i := range starts {
			starts[i] = m.Gaussian.Mean[i%dim] + float64(m.Gaussian.Std[i%dim]*stream.Normal())
		}
	}
	return backend.To32(starts), nil
}

// chooseSupport returns the states to which the runs must be confined; nil for all. A descent has no box, so it gets that of the training.
func (sm Sampler) chooseSupport() *domain.Domain {
	m := sm.model
	trained := cmp.Or(m.trainedWith, m.Config).Sampler
	box := slices.Concat(trained.Box, trained.Clamp)
	if len(box) == 0 || !isDescent(m.Config.Sampler) {
		return m.domain
	}
	return domain.New(slices.Repeat([]interval.Interval{{Lo: box[0], Hi: box[1]}}, m.Data.Dim))
}

// configureSingleRung returns the sampler of the target rung without what needs a ladder, and its steps before the last scan. Unless the
// user has set the step size, it begins as the training has left it, and adapts in those steps.
func (sm Sampler) configureSingleRung(w Snapshot, o DrawOptions) (s samplers.Config, burn int, err error) {
	m := sm.model
	s = m.Config.Sampler
	if s.Settles() {
		return s, 0, nil
	}
	if m.chains.Spec.Kernel != nil {
		return s, 0, advice.Keyf("starts", "do not work with your own kernel: open the model without it, or leave them out")
	}
	burn = max(0, o.Burn-1) * s.Steps
	s.Independent = 0
	s.Slices = 0
	s.Mass = m.chains.Spec.Sampler.Mass
	if s.Mass.Adapts() {
		s.Mass = nil
	}
	target := s.TargetAccept()
	s.AcceptTarget = nil
	isGiven := m.trainedWith != nil && m.Config.Flagged("sampler.step_size")
	if target > 0 && burn > 0 && (!isGiven || m.Config.Flagged("sampler.target_accept")) {
		s.AcceptTarget = &target
	}
	if s.NoiseScale.Kind != "" && !m.Config.Flagged("sampler.noise_scale") {
		if s.NoiseScale, err = freezeSchedule(s.NoiseScale, w.Step, 1); err != nil {
			return s, 0, err
		}
	}
	factor := 1.0
	if m.Kind() == Noise { // Its step sizes are in units of the variance of the noise.
		factor = m.Noise.Levels.SigmaMin * m.Noise.Levels.SigmaMin
	} else if isGiven {
		return s, burn, nil
	}
	if factors := sm.initialAdaptation(w).Factors; len(factors) > 0 && !isGiven {
		factor *= factors[len(factors)-1]
	}
	s.StepSize, err = freezeSchedule(s.StepSize, w.Step, factor)
	return s, burn, err
}

// freezeSchedule returns the constant that is a factor times the value of a schedule at a step of the training.
func freezeSchedule(c schedules.Config, step int, factor float64) (schedules.Config, error) {
	schedule, err := c.Build()
	if err != nil {
		return c, fmt.Errorf("sampler: %w", err)
	}
	return schedules.Constant(factor * schedule.At(step)), nil
}
