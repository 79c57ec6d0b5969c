package model

import (
	"context"
	"reflect"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// chainsConfig returns the configuration of a number of new chains. Schedules of the sampler have their value at the step of the weights.
func (sm Sampler) chainsConfig(w Snapshot, seed uint64, chains int) engine.ChainsConfig {
	m := sm.model
	cfg := m.chains.ChainsConfig
	spec := &cfg.Spec
	spec.Chains, cfg.Tempering.Chains = chains, chains
	spec.Pool, spec.Mix, spec.Seed = chains, false, seed
	cfg.StepsBefore, cfg.Start = w.Step, sm.initialAdaptation(w)
	cfg.Layout = engine.Layout{}
	cfg.Tempering.Scans, cfg.Buffer.Warmup, cfg.Buffer.Reinit = 1, 0, 0
	if cfg.Buffer.Init == "" || cfg.Buffer.Init == "data" {
		cfg.Buffer.Init = "reference" // starting at the data would hide modes that the chains cannot reach
	}
	return cfg
}

// startedAt returns chains that have made their first scan under the given weights.
func startedAt(b *backend.Backend, cfg engine.ChainsConfig, theta []float32) (*engine.TemperedChains, error) {
	t, err := engine.NewTemperedChains(b, cfg)
	if err != nil {
		return nil, err
	}
	if err := t.StartAt(theta); err != nil {
		t.Close()
		return nil, err
	}
	return t, nil
}

// maxComparedScans limits the number of scans that are used for comparing chains without swaps.
const maxComparedScans = 1 << 12

// sampleChains runs scans until there are enough samples: after o.Burn scans, it takes every o.Gap-th. All scans after the burn-in are used
// to compare the chains. After an error, it also returns the samples so far.
func (sm Sampler) sampleChains(ctx context.Context, t *engine.TemperedChains, o DrawOptions, c chainOptions) (*Samples, error) {
	out := &Samples{}
	dim, sampler := t.Dim(), sm.model.Config.Sampler
	if !sampler.Adjusted() {
		defer func() { out.Accept = nil }() // every step is taken
	}
	first, err := t.TargetChains()
	if err != nil {
		return out, err
	}
	compared := sampling.NewChainRecorder(o.Seed, t.Chains(), dim+sm.model.domain.Angles(), false)
	scans := 0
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
		if c.afterScan != nil {
			if err := c.afterScan(scans); err != nil {
				return err
			}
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
		if compared.Scans < maxComparedScans {
			compared.Add(ladder.Scan{States: domain.Compared(sm.model.domain, rows)})
		}
		return nil
	}
	for i := range o.Burn {
		if err := scan(i == o.Burn-1); err != nil { // the last scan of the burn-in gives the first samples
			return out, err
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
		if c.mayReturn && slices.Max(out.Accept) > 0 {
			frozen = 0
		}
		if frozen > 0 {
			return out, &sampling.SampleError{Row: row, Frozen: frozen, Steps: steps}
		}
	}
	out.X, out.Round = x, sampling.ChainRound(compared, sampler, out.Accept)
	out.keepChains(o, all, t.Chains(), dim)
	return out, nil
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

// chainOptions are what a recipe adds to sampleChains.
type chainOptions struct {
	afterScan func(scans int) error // is called with the number of scans so far; may be nil
	mayReturn bool                  // a chain that is at its first state may have moved, as with few discrete states
}

// initialAdaptation returns the adaptation that new chains begin with. Step sizes and scales of the training do not fit another sampler.
func (sm Sampler) initialAdaptation(w Snapshot) engine.Adapted {
	m := sm.model
	if m.trainedWith != nil {
		if was := m.trainedWith.Tempering; was.Rungs != m.Config.Tempering.Rungs || was.Reference != m.Config.Tempering.Reference {
			return engine.Adapted{}
		}
		now, was := m.Config.Sampler, m.trainedWith.Sampler
		if now.Steps = was.Steps; !reflect.DeepEqual(now, was) {
			w.adapted.Factors, w.adapted.Scales = nil, nil
		}
	}
	return w.adapted
}
