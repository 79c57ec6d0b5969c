package evaluation

import (
	"context"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// mostScans limits the number of scans that are used for comparing chains without swaps.
const mostScans = 1 << 12

// drawChains runs scans until there are enough samples: after o.Burn scans, it takes every o.Gap-th. All scans after the burn-in are used
// to compare the chains. After an error, it also returns the samples so far.
func (p *Parts) drawChains(ctx context.Context, t *engine.Trainer, o DrawOptions) (*Samples, error) {
	out := &Samples{}
	dim, sampler := t.Dim(), p.Config.Sampler
	first, err := t.TargetChains()
	if err != nil {
		return out, err
	}
	compared := sampling.NewChainStatistics(o.Seed, t.Chains(), dim, false)
	scans, counted := 0, 0
	rows := first
	scan := func(counts bool) error {
		if err := ctx.Err(); err != nil {
			return err
		}
		r, err := t.Explore()
		if err != nil {
			return err
		}
		scans++
		if o.Scan != nil && p.sites != nil {
			o.Scan(scans, o.Burn+(o.Samples-1)/t.Chains()*o.Gap)
		}
		if out.Accept == nil {
			out.Accept = make([]float64, len(r.Accept))
		}
		for k, a := range r.Accept {
			out.Accept[k] += (a - out.Accept[k]) / float64(scans)
		}
		if !counts {
			return nil
		}
		if rows, err = t.TargetChains(); err != nil {
			return err
		}
		if counted++; counted <= mostScans {
			for c := range t.Chains() {
				compared.Add(c, rows[c*dim:(c+1)*dim])
			}
		}
		return nil
	}
	for i := range o.Burn {
		if err := scan(i == o.Burn-1); err != nil { // the last scan of the burn-in gives the first samples
			return out, err
		}
		if p.sites != nil && i+1 == o.Burn/2 {
			half, err := t.TargetChains()
			if err != nil {
				return out, err
			}
			if out.half, err = p.Data.Space.Compact(half); err != nil {
				return out, err
			}
		}
	}
	for len(out.X) < o.Samples*dim {
		if len(out.X) > 0 {
			for range o.Gap {
				if err := scan(true); err != nil {
					return out, err
				}
			}
		}
		out.X = append(out.X, rows...)
	}
	all := out.X
	x := all[:o.Samples*dim]
	out.X = nil
	if err := sampling.FirstNonFinite(x, dim); err != nil {
		return out, err
	}
	if steps := scans * sampler.Steps; sampler.Adjusted() && steps >= sampling.FewestSteps {
		row, frozen := unmoved(first, rows, dim)
		if p.sites != nil && slices.Max(out.Accept) > 0 { // with few states, a chain may have returned to its first state
			frozen = 0
		}
		if frozen > 0 {
			return out, &sampling.SampleError{Row: row, Frozen: frozen, Steps: steps}
		}
	}
	out.X, out.Round = x, compared.Round(sampler, out.Accept)
	out.keepChains(o, all, t.Chains(), dim)
	return out, nil
}

// Settings of judgeBurnIn. Split R̂ − 1 is about the autocorrelation time over the length of the chains, so that it falls below 0.01 in time
// if the burn-in is five times as long as that time.
const (
	judgedChains  = 32
	judgedBurnIns = 20 // the longest run, in lengths of the burn-in
	judgedDraws   = 20 // of a chain within such a length
)

// judgeBurnIn gives a verdict for samples that each are the end of a chain, and so have no R̂: a few chains of the same kind go on after
// the burn-in until they agree.
func (p *Parts) judgeBurnIn(ctx context.Context, b *backend.Backend, w trainedState, o DrawOptions) (*tempering.Round, error) {
	cfg := p.samplerConfig(w, o.Seed, 0)
	cfg.Spec.Chains, cfg.Spec.Pool, cfg.Tempering.Chains = judgedChains, judgedChains, judgedChains
	cfg.Tempering.Split = 1
	t, err := startedAt(b, cfg, w.theta)
	if err != nil {
		return nil, err
	}
	defer t.Close()
	dim, burn := t.Dim(), max(1, o.Burn)
	gap, most := max(1, burn/judgedDraws), judgedBurnIns*burn
	compared := sampling.NewChainStatistics(o.Seed, judgedChains, dim, false)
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
			for c := range judgedChains {
				compared.Add(c, rows[c*dim:(c+1)*dim])
			}
		}
		if scan > 0 && scan%(2*burn) == 0 {
			r := compared.Round(p.Config.Sampler, nil)
			r.ESS = nil // the samples are independent, whatever these chains are
			if r.Mixes() || scan >= most {
				r.Scans = scan
				return r, nil
			}
		}
	}
}

// keepChains records which rows belong to the same chain, and stores the chains one after another if requested. rows are complete draws,
// each with a state of every chain.
func (s *Samples) keepChains(o DrawOptions, rows []float32, chains, dim int) {
	s.Chains = chains
	if o.Trajectory {
		s.Trajectory = sampling.Chainwise(rows, chains, dim)
	}
}

// unmoved counts the rows that are equal in two sets of states, and returns the first.
func unmoved(from, to []float32, dim int) (first, count int) {
	for row := len(from)/dim - 1; row >= 0; row-- {
		if slices.Equal(from[row*dim:(row+1)*dim], to[row*dim:(row+1)*dim]) {
			first, count = row, count+1
		}
	}
	return first, count
}
