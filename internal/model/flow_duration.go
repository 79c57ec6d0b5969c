package model

import (
	"cmp"
	"context"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// This file has the time for which a model of equilibrium matching follows its field, if held-out rows choose it.

// SamplerOf returns the section sampler of a model with its duration. Until one is chosen, it is the one that the loss implies.
func SamplerOf(m *Model) samplers.Config {
	s := m.Config.Sampler
	if experiment.ChoosesDuration(m.Config) {
		s.Duration = new(cmp.Or(m.duration, experiment.ImpliedDuration(m.Config.Loss)))
	}
	return s
}

// WithDuration returns the model with the duration that was chosen for its weights; 0 is none.
func WithDuration(m *Model, duration float64) *Model {
	out := *m
	out.duration = duration
	return &out
}

// ChosenDuration returns that of [WithDuration]; 0 if there is none, or if the experiment states one.
func ChosenDuration(m *Model) float64 {
	if !experiment.ChoosesDuration(m.Config) {
		return 0
	}
	return m.duration
}

// FollowField carries n draws of noise along the field for a duration in so many steps. It returns their states after every thin-th step,
// [n, steps/thin, dim], which need not be finite.
func FollowField(ctx context.Context, b *backend.Backend, m *Model, w Snapshot, n int, duration float64, steps, thin int) ([]float32, error) {
	const followStream = 5 // under rng.Sample
	followed := WithDuration(m, duration)
	followed.Config = m.Config.Clone()
	followed.Config.Sampler.Steps = steps
	s, err := followed.recipe().sample(ctx, b, w, DrawOptions{Samples: n, Seed: rng.Uint64(m.Config.Seed, rng.Sample, followStream, 0, 0), keepsEvery: thin})
	if s == nil {
		return nil, err
	}
	return s.Trajectory, nil
}
