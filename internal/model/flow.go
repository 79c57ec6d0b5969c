package model

import (
	"cmp"
	"context"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// flowRecipe is a vector field f(x, t, y), as flow matching and equilibrium matching train it. It has no energy, and so no base, ladder or
// likelihood.
type flowRecipe struct{ plainRecipe }

// Field returns the network if it is a vector field; nil for an energy.
func (m *Model) Field() models.Field {
	f, _ := m.Network.(models.Field)
	return f
}

func (m flowRecipe) sample(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	run, s := m.sampler.separateRuns(m.model.Network, w, o), m.model.Config.Sampler
	if s.IsFlow() {
		run.Labels = m.labels(o)
		run.Sampler.GuidanceScale = cmp.Or(o.Guidance, s.GuidanceScale)
		return m.sampler.sampleSeparately(ctx, b, run, o)
	}
	// A field that is a gradient works with descents, and with chain steps that need no energy.
	run.Network = models.NewImplicitEqM(m.model.Field())
	if !s.Settles() {
		run.Burn = max(0, o.Burn-1) * s.Steps
	}
	return m.sampler.sampleSeparately(ctx, b, run, o)
}

// labels returns the label of each sample: the requested one, the experiment's, or every label in turn. It is nil for a field without labels.
func (m flowRecipe) labels(o DrawOptions) []int32 {
	if m.model.Classes == 0 {
		return nil
	}
	if label := cmp.Or(o.Label, m.model.Config.Sampler.Label); label != nil {
		return slices.Repeat([]int32{int32(*label)}, o.Samples)
	}
	out := make([]int32, o.Samples)
	for i := range out {
		out[i] = int32(i % m.model.Classes)
	}
	return out
}

// conditioning ignores subspaces, onto which a flow can transport its noise.
func (m flowRecipe) conditioning() Conditioning { return m.model.inspect().noteRows(false) }
