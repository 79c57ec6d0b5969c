package sampling

import (
	"context"

	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// firstSiteRefit is the first round after which a variational reference of discrete states is fitted. It has 16 scans; before it, the
// chains are too far from the distribution.
const firstSiteRefit = 4

// siteRefit implements tempering.reference: variational for a fixed distribution of discrete states: it fits the reference to the
// frequencies on the target rung. The reference is a constant in the programs, so each fit makes a new sampler that continues from the
// states of the old one. It is not needed during training, since a trained model has the frequencies of the data.
type siteRefit struct {
	counts []float64 // sums of the numbers of a state over the chains of a round
	rows   float64
}

// newSiteRefit returns nil unless there is a variational reference of discrete states.
func newSiteRefit(cfg engine.SamplerConfig) *siteRefit {
	if cfg.Tempering.Reference != "variational" || !cfg.Spec.Space.Discrete() {
		return nil
	}
	return &siteRefit{}
}

// withoutRefit replaces variational by a fixed reference, for a single sampler.
func withoutRefit(cfg engine.SamplerConfig) engine.SamplerConfig {
	if newSiteRefit(cfg) != nil {
		cfg.Tempering.Reference = "uniform"
	}
	return cfg
}

// count returns a function that counts the states of the target rung after every scan of a round.
func (f *siteRefit) count(s *engine.Sampler) func(engine.Standing) error {
	if f == nil {
		return nil
	}
	f.counts, f.rows = make([]float64, s.Dim()), 0
	return func(engine.Standing) error {
		rows, err := s.TargetChains()
		for i, v := range rows {
			f.counts[i%len(f.counts)] += float64(v)
		}
		f.rows += float64(len(rows) / len(f.counts))
		return err
	}
}

// refitSites continues with a reference that has the counted frequencies.
func (t *temperer) refitSites(ctx context.Context) error {
	f, space := t.refit, t.cfg.Spec.Space
	frequencies := make([]float64, 0, space.Sites*space.Values)
	for _, n := range f.counts {
		if space.Binary() {
			frequencies = append(frequencies, 1-n/f.rows)
		}
		frequencies = append(frequencies, n/f.rows)
	}
	t.cfg.Spec.SiteReference = new(models.SitesOf(space, frequencies, f.rows))
	states, err := t.sampler.Chains()
	if err != nil {
		return err
	}
	return t.replaceSampler(ctx, t.sampler.Adapted(), states)
}
