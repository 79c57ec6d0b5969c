package sampling

import (
	"cmp"
	"context"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// adapt makes the rounds that adapt the ladder. If regrow is not nil and returns a number of rungs for a round, adapting ends there with
// that number.
func (t *temperer) adapt(ctx context.Context, regrow func(*tempering.Round) int) (rungs int, err error) {
	for scans, last := range ladder.Rounds(ladder.FirstRound, t.AdaptScans) {
		if done := len(t.out.Rounds); done < len(t.restored) {
			t.scans += scans
			t.addRound(t.restored[done])
			continue
		}
		if err := t.saver.adapted(t.sampler, t.cfg, t.out); err != nil {
			return 0, err
		}
		outlook := t.outlook()
		outlook.Draws = func(int) bool { return t.refit != nil }
		r, err := t.round(ctx, outlook, engine.RoundOptions{Scans: scans, Adapt: true, Each: t.refit.count(t.sampler)})
		if err != nil {
			return 0, err
		}
		r.Index, r.Histograms = nil, nil // Only the final round needs them.
		t.addRound(r)
		if regrow != nil && regrow(r) > 0 {
			return regrow(r), nil
		}
		if err := t.reconfigure(ctx, r, last); err != nil {
			return 0, err
		}
	}
	return 0, cmp.Or(t.saver.adapted(t.sampler, t.cfg, t.out), ctx.Err())
}

// reconfigure makes the changes after a round that need other programs: a fitted reference of discrete states, slice steps, and another
// number of rungs. The first and the third leave the ladder out of equilibrium, so they do not follow the last round.
func (t *temperer) reconfigure(ctx context.Context, r *tempering.Round, last bool) error {
	if !last && t.refit != nil && len(t.out.Rounds) >= firstSiteRefit {
		if err := t.refitSites(ctx); err != nil {
			return err
		}
	}
	if t.slices && t.cfg.Spec.Sampler.Slices == 0 && r.Scans >= minScansForSlices {
		if err := t.addSlices(ctx); err != nil {
			return err
		}
	}
	if rungs := t.resized(r, t.cfg.Tempering.Rungs); t.Tune && !last && rungs != t.cfg.Tempering.Rungs {
		return t.resize(ctx, r, rungs)
	}
	return nil
}

// resized returns the number of rungs that a round suggests, if it differs enough from the current one. Small changes are not worth it,
// because the estimate is noisy and new rungs need time to equilibrate.
func (o TemperOptions) resized(r *tempering.Round, rungs int) int {
	const minAttempts = 30 // attempts of each pair and ladder
	if r.Attempts < minAttempts*uint64(r.Ladders) || r.SuggestedRungs < 2 {
		return rungs
	}
	want := r.SuggestedRungs
	switch fewerLevels := r.Path == tempering.PathNoise && want < rungs; {
	case o.onlyGrows:
		want = max(rungs, min(want, o.maxRungs))
	case o.maxRungs > 0:
		want = min(ampleRungs(r.Barrier), o.maxRungs)
	case fewerLevels && o.endsEarly():
		want = min(ampleRungs(r.Barrier), rungs)
	case fewerLevels: // rare images need closer levels than the mean rejection shows
		return rungs
	}
	if float64(want) > 1.25*float64(rungs) || float64(want) < 0.6*float64(rungs) {
		return min(want, 2*rungs, maxRungs)
	}
	return rungs
}

// maxRungs limits the number of rungs for automatic tuning.
const maxRungs = 128

// resize continues with another number of rungs, at equal shares of the barrier that the round found. Each rung starts with copies of the
// states on the nearest hotter one, whose distribution is wider.
func (t *temperer) resize(ctx context.Context, r *tempering.Round, rungs int) error {
	curve, err := tempering.NewCurve(r.Betas, r.Rejections, float64(r.Attempts))
	if err != nil {
		return err
	}
	spaced, err := curve.Ladder(rungs)
	if err != nil {
		return err
	}
	rows, err := t.sampler.Chains()
	if err != nil {
		return err
	}
	from, cfg := t.sampler.Adapted(), &t.cfg
	t.keepRows(cfg, rungs)
	cfg.Tempering.Rungs, cfg.Tempering.Betas = rungs, nil
	cfg.Spec.Rungs = rungs
	// Without from.Rounds, the reference stays for a while: new rungs disturb the weights of distant modes, and it would follow them.
	cfg.Start = engine.Adapted{Betas: spaced.Betas(), Reference: from.Reference}
	var states []float32
	size := len(rows) / len(from.Betas) // numbers in the states of a rung
	for _, beta := range cfg.Start.Betas {
		hotter, nearest := 0, 0
		for k, other := range from.Betas {
			if other <= beta {
				hotter = k
			}
			if math.Abs(other-beta) < math.Abs(from.Betas[nearest]-beta) {
				nearest = k
			}
		}
		cfg.Start.Factors = append(cfg.Start.Factors, from.Factors[nearest])
		if from.Scales != nil {
			cfg.Start.Scales = append(cfg.Start.Scales, from.Scales[nearest])
		}
		states = append(states, rows[hotter*size:(hotter+1)*size]...)
	}
	if cfg.Tempering.Path == tempering.PathNoise { // states of another level have the wrong noise, so the chains start from a descent
		states = nil
	}
	return t.replaceSampler(ctx, cfg.Start, states)
}

// withPruning lets an adaptive ladder that may end early also drop the rungs that its barrier does not need. Unless o.Tune is set, it never
// gets more rungs than it began with, since these have decided its budget and its memory.
func (o TemperOptions) withPruning(cfg engine.SamplerConfig) TemperOptions {
	if o.endsEarly() && !o.Tune && cfg.Tempering.Ladder == "adaptive" {
		o.Tune, o.maxRungs = true, cfg.Spec.Rungs
	}
	return o
}

// AllowMoreRungs returns options with which a ladder gains the rungs that its barrier needs, up to a limit, and loses none.
func AllowMoreRungs(o TemperOptions, limit int) TemperOptions {
	o.Tune = true
	o.onlyGrows = true
	o.maxRungs = limit
	return o
}

// ampleRungs is the number of rungs that a pruned ladder keeps for a barrier: fewer than a third of the swaps are then rejected, instead of
// the half of [tempering.SuggestRungs], since rare states need closer rungs than the mean rejection shows.
func ampleRungs(barrier float64) int {
	const perBarrier, spare = 3, 2
	return int(math.Ceil(perBarrier*min(barrier, maxRungs))) + spare
}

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
	t.cfg.Spec.Reference = new(models.SitesOf(space, frequencies, f.rows))
	states, err := t.sampler.Chains()
	if err != nil {
		return err
	}
	return t.replaceSampler(ctx, t.sampler.Adapted(), states)
}
