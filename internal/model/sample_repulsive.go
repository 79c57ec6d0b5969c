package model

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// SampleRepulsive draws states that push each other apart, as sampler.repulsion says: the ends of o.Samples chains that run together, without
// a ladder. They are not distributed as the model, so its training and its evaluation use the sampler without repulsion.
func (sm Sampler) SampleRepulsive(ctx context.Context, b *backend.Backend, l engine.Learner, o DrawOptions) (*Samples, error) {
	o.repulsive = true
	return sm.SampleLearner(ctx, b, l, o)
}

// sampleRepulsive is the sampler of all recipes under [Sampler.SampleRepulsive].
func (sm Sampler) sampleRepulsive(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	m := sm.model
	if !m.recipe().features().repulsion {
		return nil, advice.Keyf("sampler.repulsion", "not for a model on the path noise, whose samples come from its ladder: leave it out")
	}
	run := sm.separateRuns(nil, w, o)
	run.Sampler = m.Config.Sampler
	if m.Field() != nil {
		run.Network = descendedEnergy(m)
	} else {
		run.Network, run.StartFrom = m.chains.Spec.Energy(), &m.Gaussian
	}
	if !run.Sampler.Settles() {
		run.Burn = max(0, o.Burn-1) * run.Sampler.Steps
	}
	return sm.sampleSeparately(ctx, b, run, o)
}
