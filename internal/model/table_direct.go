package model

import (
	"context"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/fit/tablefit"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file samples a table whose network was discarded. All rungs of its ladder would be the mixture, which needs no chains.

// DirectVerdict is the verdict on such samples.
const DirectVerdict = "exact: independent draws without chains, since the network was discarded"

// directStream is the stream of rng.Sample for them.
const directStream = 4

// hasZeroNetwork reports whether the network is a built-in MLP that is 0 everywhere under the weights w, as it is before the training.
func (m *Model) hasZeroNetwork(w Snapshot) bool {
	section := m.Config.Model
	if m.Own || section.Kind != "mlp" || len(w.Theta) != models.NumParams(m.Network) {
		return false
	}
	// The last weight and bias are those of the output, or of the squares, which never start at 0.
	params := m.Network.Params()
	lastLayer := params[len(params)-2].Size() + params[len(params)-1].Size()
	return !slices.ContainsFunc(w.Theta[len(w.Theta)-lastLayer:], func(v float32) bool { return v != 0 })
}

// isSampledDirectly reports whether the weights w are those of a trained table that needs no chains, see [Directly].
func (tb Tabular) isSampledDirectly(w Snapshot) bool {
	return tb.model.Kind() == Table && tb.transform.HasCells() && w.Step > 0 && tb.model.hasZeroNetwork(w)
}

// Directly returns options with which a model is sampled without chains, and so without a round, if [Tabular.isSampledDirectly], or if
// importance sampling suffices.
func Directly(o DrawOptions) DrawOptions {
	o.direct = true
	return o
}

// ByChains is the inverse of [Directly].
func ByChains(o DrawOptions) DrawOptions {
	o.direct = false
	return o
}

// IsDirect reports whether samples were drawn without chains because of [Directly].
func IsDirect(s *Samples) bool { return s.direct }

// DescribeDirect returns the verdict on such samples.
func DescribeDirect(s *Samples) string {
	if s.weighed != nil {
		return s.weighed.Verdict()
	}
	return DirectVerdict
}

// countDirect returns the number of such draws. They are arranged like those of the ladders, since programs rely on the shapes of chains
// and trajectories.
func (sm Sampler) countDirect(o DrawOptions) int {
	if chains := sm.model.chains.Spec.Chains; o.Trajectory {
		return (o.Samples + chains - 1) / chains * chains
	}
	return o.Samples
}

// arrangeDirect returns so many draws as samples.
func (sm Sampler) arrangeDirect(states []float32, o DrawOptions) *Samples {
	s := &Samples{X: states[:o.Samples*sm.model.Data.Dim], direct: true}
	s.keepChains(o, states, sm.model.chains.Spec.Chains, sm.model.Data.Dim)
	return s
}

func (m tableRecipe) sample(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	if !o.direct || !m.table.isSampledDirectly(w) {
		return m.plainRecipe.sample(ctx, b, w, o)
	}
	dim, n := m.model.Data.Dim, m.sampler.countDirect(o)
	base, state := tablefit.Base{Transform: m.table.transform, Mixture: m.model.Mixture}, make([]float64, dim)
	states := make([]float32, 0, n*dim)
	for i := range n {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		base.DrawCorrected(rng.New(o.Seed, rng.Sample, uint64(i), directStream), state)
		states = append(states, backend.To32(state)...)
	}
	return m.sampler.arrangeDirect(states, o), nil
}
