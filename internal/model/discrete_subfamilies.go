package model

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling/subfamily"
	"github.com/kelvin-ebm/kelvin/internal/support/notice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file samples a Potts model of aligned sequences subfamily by subfamily, and corrects their shares at the end of its training.

const (
	maxSubfamilyRows  = 20_000 // training rows in which subfamilies are looked for
	subfamilyAdapting = 62     // scans that place the rungs of a subfamily
	subfamilyPatience = 12     // the longest ladder, in multiples of evaluate.measure
	subfamilyDraws    = 1024   // states that are kept of each subfamily
	subfamilyScans    = 100    // replaces evaluate.measure where that is 0
)

// MayHaveSubfamilies reports whether [DiscreteStates.FindSubfamilies] applies: to a Potts model of sequences with at least three letters.
func (ds DiscreteStates) MayHaveSubfamilies() bool {
	_, pairwise := ds.model.chains.Spec.Network.(*models.Pairwise)
	return ds.IsFamily() && pairwise && ds.model.Data.Space.Width() > 1
}

// FindSubfamilies returns the subfamilies between which chains do not pass under the parameters theta; nil if there are none. The error is
// [ErrNoTrainingRows] or that of ctx.
func (ds DiscreteStates) FindSubfamilies(ctx context.Context, theta []float32, seed uint64) (*subfamily.Subfamilies, error) {
	f, err := ds.family(theta, seed)
	if err != nil {
		return nil, err
	}
	return subfamily.Find(ctx, f, seed)
}

// family returns the model with the parameters theta, which it shares, and with its training rows; of very many, the seed chooses some.
func (ds DiscreteStates) family(theta []float32, seed uint64) (subfamily.Family, error) {
	d := ds.model.trainingRows()
	if d == nil || d.N() == 0 {
		return subfamily.Family{}, ErrNoTrainingRows
	}
	f := subfamily.Family{Network: ds.model.chains.Spec.Network.(*models.Pairwise), Base: ds.base(), Theta: theta, Rows: d.States(), Weights: d.Weights}
	if d.N() > maxSubfamilyRows {
		all, sites := f.Rows, d.Space.Sites
		f.Rows, f.Weights = nil, nil
		for _, i := range subset.Random(d.N(), d.Weights, maxSubfamilyRows, seed) {
			f.Rows = append(f.Rows, all[i*sites:][:sites]...)
		}
	}
	if f.Weights == nil {
		f.Weights = slices.Repeat([]float64{1}, len(f.Rows)/d.Space.Sites)
	}
	return f, nil
}

// MeasureSubfamilies runs the ladders of subfamilies for the lengths of the section evaluate. scans, unless 0, replaces evaluate.measure.
func (ds DiscreteStates) MeasureSubfamilies(ctx context.Context, s *subfamily.Subfamilies, w Snapshot, scans int) (*subfamily.Measurement, error) {
	m := ds.model
	l := subfamily.Lengths{Adapt: m.lengths.Adapting(m.Config.Evaluate.Scans, subfamilyAdapting), Scans: cmp.Or(scans, m.Config.Evaluate.Measure), Draws: subfamilyDraws}
	if l.Scans == 0 {
		l.Adapt, l.Scans = subfamilyAdapting, subfamilyScans
	}
	l.Longest = subfamilyPatience * l.Scans
	found, err := s.Measure(ctx, l, subfamilyProgress())
	if err != nil {
		return nil, err
	}
	found.Tempering.Name, found.Tempering.Step = m.Config.Name, w.Step
	return found, nil
}

// subfamilyProgress returns a function that reports finished subfamilies every few seconds.
func subfamilyProgress() func(done, of int) {
	const pause = 15 * time.Second
	last := time.Now()
	return func(done, of int) {
		if time.Since(last) >= pause {
			notice.Say(fmt.Sprintf("tempering: subfamily %d of %d", done, of))
			last = time.Now()
		}
	}
}

// SampleSubfamilies draws samples with the model's own shares of its subfamilies. Each starts at a state of their ladders, and makes o.Burn
// scans of its own, so that samples from the same state differ.
func (ds DiscreteStates) SampleSubfamilies(ctx context.Context, b *backend.Backend, w Snapshot, found *subfamily.Measurement, o DrawOptions) (*Samples, error) {
	s, _, err := ds.SampleFrom(ctx, b, w, found.States(min(o.Samples, maxIndependentChains)), o)
	if err != nil {
		return nil, err
	}
	s.Tempering, s.Round = found.Tempering, found.Tempering.Final()
	return s, nil
}

// correctShares changes the fields in theta until the subfamilies have the shares of the data.
func (ds DiscreteStates) correctShares(theta []float32) error {
	const correctionStream = 2 // under rng.Sample
	seed := rng.Uint64(ds.model.Config.Seed, rng.Sample, correctionStream, 0, 0)
	f, err := ds.family(theta, seed)
	if err != nil {
		return err
	}
	_, err = subfamily.Correct(context.Background(), f, seed) // a step is not interrupted
	return err
}
