package model

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file draws discrete states by chains that start at training rows or at given rows. Such chains stay in the modes in which they
// start, so their samples have the shares of the starts, even if the model's equilibrium has others.

// ErrNoTrainingRows is returned by [DiscreteStates.SampleFrom] if chains are to start at training rows that cannot be read.
var ErrNoTrainingRows = errors.New("the training rows are missing, have changed, or are too many to read again")

// Started describes samples whose chains started at rows.
type Started struct {
	AtData bool    // at training rows; otherwise at given rows
	Kept   float64 // mean share of the sites at which a sample equals its start
	Copies int     // samples that equal their start
}

// String says what such samples are.
func (s Started) String() string {
	where, whose := "the given rows", "those of the starts"
	if s.AtData {
		where, whose = "training rows", "the data's"
	}
	return fmt.Sprintf("the chains start at %s, so the shares of subfamilies and other modes are %s, not the model's; a sample keeps %.0f %% of the sites of its start on average, and %d are unchanged",
		where, whose, 100*s.Kept, s.Copies)
}

// StartsAtDataUnlessMixed reports whether samples start at training rows by default if the model's chains do not mix. That holds for aligned
// sequences without a ladder, whose subfamilies no single chain leaves.
func (ds DiscreteStates) StartsAtDataUnlessMixed() bool {
	return ds.model.Data.Letters != "" && ds.model.Config.Tempering.Rungs == 1 && !ds.model.IsShortRun()
}

// SampleFrom draws discrete states by chains without swaps, each of o.Burn scans. Chain i starts at row i mod n of starts, the values of
// the sites [n·sites]; with nil, the chains start at training rows, each as often as its weight says. The samples have no Round.
func (ds DiscreteStates) SampleFrom(ctx context.Context, b *backend.Backend, w Snapshot, starts []uint8, o DrawOptions) (*Samples, Started, error) {
	m := ds.model
	space, started := m.Data.Space, Started{AtData: starts == nil}
	if o.Seed == 0 {
		o.Seed = rng.Uint64(m.Config.Seed, rng.Sample, 0, 0, 0)
	}
	chains := min(o.Samples, maxIndependentChains)
	if started.AtData {
		if starts = ds.drawTrainingRows(chains, o.Seed); starts == nil {
			return nil, started, ErrNoTrainingRows
		}
	}
	startOf := func(chain int) []uint8 { return starts[chain*space.Sites%len(starts):][:space.Sites] }
	first := make([]float32, chains*m.Data.Dim)
	for c := range chains {
		space.Expand(startOf(c), first[c*m.Data.Dim:][:m.Data.Dim])
	}
	t, err := engine.NewTemperedChains(b, withoutLadder(m.Sampler().chainsConfig(w, o.Seed, chains)))
	if err != nil {
		return nil, started, err
	}
	defer t.Close()
	if err := t.StartFrom(w.Theta, first); err != nil {
		return nil, started, err
	}
	s, err := m.Sampler().sampleChains(ctx, t, o, chainOptions{afterScan: scanCounter(o, chains), mayReturn: true})
	if err != nil {
		return nil, started, err
	}
	s.Round = nil
	states, err := space.Compact(s.X)
	if err != nil {
		return nil, started, err
	}
	for i := range o.Samples {
		equal, start := 0, startOf(i%chains)
		for site, v := range states[i*space.Sites:][:space.Sites] {
			if v == start[site] {
				equal++
			}
		}
		started.Kept += float64(equal) / float64(len(states))
		if equal == space.Sites {
			started.Copies++
		}
	}
	return s, started, nil
}

// drawTrainingRows returns the sites of n training rows in random order, [n·sites]; nil if the rows are not available.
func (ds DiscreteStates) drawTrainingRows(n int, seed uint64) (states []uint8) {
	d := ds.model.trainingRows()
	if d == nil || d.N() == 0 {
		return nil
	}
	all, sites := d.States(), d.Space.Sites
	for _, row := range drawRowNumbers(d, n, seed) {
		states = append(states, all[row*sites:][:sites]...)
	}
	return slices.Clip(states)
}

// drawRowNumbers returns n rows of d in random order. The draw is systematic, so the shares of the modes have less noise than with
// independent draws.
func drawRowNumbers(d *datasets.Dataset, n int, seed uint64) (rows []int) {
	const orderStream = 1 // under rng.Sample
	for round := uint64(0); len(rows) < n; round++ {
		rows = append(rows, subset.Random(d.N(), d.Weights, n-len(rows), seed+round)...)
	}
	stream := rng.New(seed, rng.Sample, orderStream, 0)
	for i := range rows {
		j := i + stream.IntN(n-i)
		rows[i], rows[j] = rows[j], rows[i]
	}
	return rows
}

// withoutLadder returns the configuration for chains of the target rung alone, in one shard.
func withoutLadder(cfg engine.ChainsConfig) engine.ChainsConfig {
	cfg.Tempering.Split = 1
	if cfg.Spec.Rungs > 1 {
		spec, t := &cfg.Spec, &cfg.Tempering
		spec.Rungs, spec.Reference, spec.Variational = 1, nil, false
		t.Rungs, t.Betas, t.VirtualSwaps, t.Placement, t.Reference = 1, nil, false, "ladder", "sites"
		cfg.Start = engine.Adapted{}
	}
	return cfg
}
