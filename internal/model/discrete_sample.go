package model

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// MaxDiscreteLadders limits the ladders that are added to a model of discrete states. Training uses many persistent chains to have enough
// negatives; log Z needs far fewer.
const MaxDiscreteLadders = 100

// maxIndependentChains limits the number of parallel chains for samples, unless the training has more.
const maxIndependentChains = 10_000

// IndependentChains returns the number of chains that give n samples of discrete states without swaps. It is one for each sample if
// possible, since pair correlations need independent samples, and such chains decorrelate slowly.
func (ds DiscreteStates) IndependentChains(n int) int {
	return max(ds.model.chains.Spec.Chains, min(n, maxIndependentChains))
}

func (m discreteRecipe) features() drawFeatures {
	f := m.plainRecipe.features()
	f.separate = m.model.Config.Tempering.Rungs == 1
	return f
}

func (m discreteRecipe) sample(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error) {
	if m.model.Config.Tempering.Rungs > 1 {
		return m.sampler.sampleLadder(ctx, b, w, o)
	}
	chains := m.states.IndependentChains(o.Samples)
	if o.parts > 0 {
		chains = o.Samples
	}
	t, err := startedAt(b, m.sampler.chainsConfig(w, o.Seed, chains), w.Theta)
	if err != nil {
		return nil, err
	}
	defer t.Close()
	var halfway []uint8
	count := scanCounter(o, t.Chains())
	afterScan := func(scans int) error {
		if err := count(scans); err != nil || scans != o.Burn/2 {
			return err
		}
		x, err := t.TargetChains()
		if err == nil {
			halfway, err = m.model.Data.Space.Compact(x)
		}
		return err
	}
	out, err := m.sampler.sampleChains(ctx, t, o, chainOptions{afterScan: afterScan, mayReturn: true})
	out.halfway = halfway
	if err == nil && o.Beyond > 0 && out.Round.Status() == tempering.StatusTooShort {
		t.FreeTables()
		out.Round, err = m.diagnoseBurnIn(ctx, b, w, o)
	}
	return out, err
}

// scanCounter returns a function that reports the progress of so many chains without swaps to o.Scan.
func scanCounter(o DrawOptions, chains int) func(scans int) error {
	total := o.Burn + (o.Samples-1)/chains*o.Gap
	return func(scans int) error {
		if o.Scan != nil {
			o.Scan(scans, total)
		}
		return nil
	}
}

// HalfwayStates returns the values of the sites, [chains·sites], that the chains of discrete samples had after half of their burn-in. It is
// nil for a ladder, whose restarts are more informative.
func HalfwayStates(s *Samples) []uint8 { return s.halfway }

func (m discreteRecipe) addLadder(cfg *engine.SamplerConfig) {
	cfg.Spec.Reference = m.states.sites
	if m.model.chains.Spec.Rungs < 2 && cfg.Spec.Chains > MaxDiscreteLadders {
		cfg.Spec.Chains, cfg.Tempering.Chains = MaxDiscreteLadders, MaxDiscreteLadders
	}
}

// Settings of diagnoseBurnIn. Split R̂ − 1 is about the autocorrelation time over the length of the chains, so that it falls below 0.01 in time
// if the burn-in is five times as long as that time.
const (
	burnInChains   = 32
	maxBurnIns     = 20 // the longest run, in lengths of the burn-in
	drawsPerBurnIn = 20 // of a chain within such a length
)

// diagnoseBurnIn gives a verdict for samples that each are the end of a chain, and so have no R̂: a few chains of the same kind go on after
// the burn-in until they agree.
func (m discreteRecipe) diagnoseBurnIn(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*tempering.Round, error) {
	cfg := m.sampler.chainsConfig(w, o.Seed, burnInChains)
	cfg.Tempering.Split = 1
	t, err := startedAt(b, cfg, w.Theta)
	if err != nil {
		return nil, err
	}
	defer t.Close()
	dim, burn := t.Dim(), max(1, o.Burn)
	gap, maxScans := max(1, burn/drawsPerBurnIn), maxBurnIns*burn
	compared := sampling.NewChainRecorder(o.Seed, burnInChains, dim, false)
	for scan := 1 - o.Burn; ; scan++ { // counted from the end of the burn-in
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if _, err := t.Explore(); err != nil {
			return nil, err
		}
		if scan > 0 && scan%gap == 0 {
			rows, err := t.TargetChains()
			if err != nil {
				return nil, err
			}
			compared.Add(ladder.Scan{States: rows[:burnInChains*dim]})
		}
		if scan > 0 && scan%(2*burn) == 0 {
			r := sampling.ChainRound(compared, m.model.Config.Sampler, nil)
			r.ESS = nil // the samples are independent, whatever these chains are
			if r.Mixes() || scan >= maxScans {
				r.Scans = scan
				return r, nil
			}
		}
	}
}
