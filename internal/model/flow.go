package model

import (
	"cmp"
	"context"
	"slices"
	"sort"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/terms"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// flowRecipe is a vector field f(x, t, y), as flow matching and equilibrium matching train it. It has no base and no ladder, and an energy
// only under loss.energy_type.
type flowRecipe struct{ plainRecipe }

// Field returns the network if it is a vector field; nil for an energy.
func (m *Model) Field() models.Field {
	f, _ := m.Network.(models.Field)
	return f
}

// slopeField returns the field that the loss has compared with its target: the network, or under loss.energy_type the gradient of its energy.
func slopeField(m *Model) models.Field {
	if kind := cmp.Or(m.Config.Loss.EnergyType, "none"); kind != "none" {
		return terms.EnergyGradient{Network: m.Network, Of: m.Field(), Kind: kind}
	}
	return m.Field()
}

// followedField returns the field that the flow of a model's sampler follows.
func followedField(m *Model) models.Field {
	field, l := slopeField(m), m.Config.Loss
	if l.CTMultiplier == nil || l.TimeInvariant == nil || *l.TimeInvariant {
		return field
	}
	loss := losses.EquilibriumMatching{CT: l.CT, CTThreshold: *cmp.Or(l.CTThreshold, new(0.0)), CTMultiplier: *l.CTMultiplier}
	return terms.UnitSpeed{Network: m.Network, Of: field, Loss: loss}
}

// EnergyOfField returns the energy that loss.energy_type has trained a field to have, for rows of any class. It is nil without one, and if that
// energy was only trained with a time or a label.
func EnergyOfField(m *Model) models.Energy {
	l := m.Config.Loss
	if m.Field() == nil || l.TimeInvariant == nil || !*l.TimeInvariant || m.Classes > 0 && l.LabelDropout == 0 {
		return nil
	}
	energy, err := models.NewEqMEnergy(m.Field(), l.EnergyType)
	if err != nil { // The type is none.
		return nil
	}
	return energy
}

// descendedEnergy returns an energy whose gradient is the [slopeField].
func descendedEnergy(m *Model) models.Energy {
	if energy := EnergyOfField(m); energy != nil {
		return energy
	}
	return models.NewImplicitEqM(slopeField(m))
}

func (m flowRecipe) sample(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	run, s := m.sampler.separateRuns(followedField(m.model), w, o), m.model.Config.Sampler
	if s.IsFlow() {
		run.Labels = m.labels(o)
		run.Sampler.GuidanceScale = cmp.Or(o.Guidance, s.GuidanceScale)
		return m.sampler.sampleSeparately(ctx, b, run, o)
	}
	// A field that is a gradient works with descents, and with chain steps that need no energy.
	run.Network = descendedEnergy(m.model)
	if !s.Settles() {
		run.Burn = max(0, o.Burn-1) * s.Steps
	}
	return m.sampler.sampleSeparately(ctx, b, run, o)
}

// labels returns the label of each sample: the requested one, the experiment's, or a draw by the shares with which the density mixes them. It is nil for a field without labels.
func (m flowRecipe) labels(o DrawOptions) []int32 {
	if m.model.Classes == 0 {
		return nil
	}
	if label := cmp.Or(o.Label, m.model.Config.Sampler.Label); label != nil {
		return slices.Repeat([]int32{int32(*label)}, o.Samples)
	}
	const labelStream = 6 // under rng.Sample
	shares, stream := FieldOf(m.model).findLabelShares(), rng.New(o.Seed, rng.Sample, labelStream, 0)
	ends, out := floats.CumSum(make([]float64, len(shares)), shares), make([]int32, o.Samples)
	for i := range out {
		u := stream.Float64() * ends[len(ends)-1]
		out[i] = int32(sort.Search(len(ends)-1, func(label int) bool { return u < ends[label] }))
	}
	return out
}

// conditioning ignores subspaces, onto which a flow can transport its noise.
func (m flowRecipe) conditioning() Conditioning { return m.model.inspect().noteRows(false) }
