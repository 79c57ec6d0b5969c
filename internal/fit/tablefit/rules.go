package tablefit

import (
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/data/rules"
	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/fit/normals"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file gives a base the rules of [Options.Rules].

const (
	keptDraws = 20_000 // measure the mass that keeps the rules: to about 0.01 nats if it is a third
	// Rejection takes 1/share draws for a sample. Below minKept, rules that were found are dropped; below minKeptGiven, the fit fails.
	minKept, minKeptGiven = 0.02, 0.002
	// shownGaps is the share of the rows that a column must lack for its samples to have gaps by default.
	shownGaps = 0.05
	// keptStream is the stream of rng.Split for those draws, below gapStream.
	keptStream = gapStream - 1
)

// derived returns the column that a rule derives at index at of a row; ok is false if there is none.
func (o *Options) derived(at int) (c rules.Column, ok bool) {
	for _, r := range o.Rules.Rules {
		if c := o.Rules.Columns[r.Target]; r.Derives && c.At == at {
			return c, true
		}
	}
	return c, false
}

// withoutDerived returns the rows [n·dim] with 0 in the derived columns.
func (o *Options) withoutDerived(rows []float64, dim int) []float64 {
	cloned := false
	for j := range dim {
		if _, ok := o.derived(j); !ok {
			continue
		}
		if !cloned {
			rows, cloned = slices.Clone(rows), true
		}
		for at := j; at < len(rows); at += dim {
			rows[at] = 0
		}
	}
	return rows
}

// restrict gives the transform of a base the rules, and the share of the mixture that keeps them.
func (b *Base) restrict(set rules.Set, seed uint64) error {
	if len(set.Rules) == 0 {
		return nil
	}
	set.Rules = slices.Clone(set.Rules)
	b.Transform.Rules = &set
	for set.Restricts() {
		share, rejected := b.keptShare(seed)
		worst := -1
		for i, r := range set.Rules {
			if !r.Given && rejected[i] > 0 && (worst < 0 || rejected[i] > rejected[worst]) {
				worst = i
			}
		}
		switch {
		case share >= minKept || worst < 0 && share >= minKeptGiven:
			set.LogKept = float64(float32(math.Log(b.restoreWeights(seed, share))))
			return nil
		case worst < 0:
			return fmt.Errorf("only %.2g %% of the model's rows keep the given rules, mostly because of %q: check it against the data", 100*share,
				set.Rules[slices.Index(rejected, slices.Max(rejected))].Text)
		}
		set.Rules = slices.Delete(set.Rules, worst, worst+1)
	}
	if len(set.Rules) == 0 {
		b.Transform.Rules = nil
	}
	return nil
}

// restoreWeights divides the weight of each component by the share of its draws that keep the rules, and returns the new result of
// [Base.keptShare], which was share. Otherwise the kinds of rows that rules constrain most would be too rare among the samples.
func (b *Base) restoreWeights(seed uint64, share float64) float64 {
	const (
		enough     = 0.97 // share from which the noise of the draws would do more harm
		priorDraws = 10   // of each component that count as kept at the overall share, so that few draws move a weight little
		maxFactor  = 3    // on a weight, since the draws of such components are mostly rejected
	)
	if share > enough {
		return share
	}
	q, stream, z := *b.Mixture, rng.New(seed, rng.Split, keptStream, 1), make([]float64, b.Mixture.Dim())
	weights, total := slices.Clone(q.Weights), 0.0
	for k := 1; k < len(weights); k++ { // the background stays
		q.Weights = make([]float64, len(weights))
		q.Weights[k] = 1
		draws, kept := int(weights[k]*keptDraws), 0
		for range draws {
			if q.Draw(stream.Float64, stream.Normal, z); b.Transform.Keeps(z) {
				kept++
			}
		}
		own := (float64(kept) + float64(priorDraws*share)) / float64(draws+priorDraws)
		weights[k] *= min(maxFactor, share/own)
		total += weights[k]
	}
	floats.Scale((1-weights[0])/total, weights[1:])
	b.Mixture.Weights = em.SingleShares(weights)
	share, _ = b.keptShare(seed)
	return share
}

// keptShare returns the share of the mixture's draws that keep the rules, and how many each rule rejects.
func (b *Base) keptShare(seed uint64) (share float64, rejected []int) {
	set, stream, z := b.Transform.Rules, rng.New(seed, rng.Split, keptStream, 0), make([]float64, b.Mixture.Dim())
	rejected = make([]int, len(set.Rules))
	kept := 0
	for range keptDraws {
		b.Mixture.Draw(stream.Float64, stream.Normal, z)
		rejecting := set.Rejecting(b.Transform.Cells(z))
		for _, i := range rejecting {
			rejected[i]++
		}
		if rejecting == nil {
			kept++
		}
	}
	return float64(kept) / keptDraws, rejected
}

// imputeWithinRules draws the gaps of a row again if their values break a rule of the base. The trees would otherwise lose such rows, which
// are of the very kinds whose draws the rules reject, and so could not give these their shares back.
func (t *table) imputeWithinRules(b *Base) {
	const draws = 64
	by := b.Transform
	if t.Gaps == nil || !by.Rules.Restricts() {
		return
	}
	t.redraws++
	mixture, z, drawn := normals.NewMixture(b.Mixture), make([]float64, t.Dim), make([]float64, t.Dim)
	for _, i := range t.Order[:min(len(t.Order), maxBoostedRows/4)] {
		row := t.Values[i*t.Dim:][:t.Dim]
		if by.Forward(z, row, nil); t.Gaps[i] == nil || by.Keeps(z) {
			continue
		}
		lo, hi, _ := by.Box(row, t.Gaps[i])
		t.pinKnown(by, i, lo, hi)
		states, _ := mixture.Given(normals.Box{Lo: lo, Hi: hi}).Resampled(rng.New(t.Seed, rng.Split, gapStream+t.redraws, uint32(i)), draws, draws)
		for state := range slices.Chunk(states, t.Dim) {
			if by.Keeps(state) {
				by.Record(drawn, state)
				t.fillGaps(i, drawn)
				break
			}
		}
	}
}

// showGaps lists the columns whose gaps samples have by default: those that many rows lack, or that a rule empties.
func (t *table) showGaps(by *columns.Transform) {
	for _, c := range by.Missing {
		if c.Tree.Share >= shownGaps || t.isEmptied(c.At) {
			by.ShownGaps = append(by.ShownGaps, c.At)
		}
	}
}

// isEmptied reports whether a rule empties the column that has index j of a row.
func (t *table) isEmptied(j int) bool {
	return slices.ContainsFunc(t.Rules.Rules, func(r rules.Rule) bool {
		c := t.Rules.Columns[r.Target]
		return r.Kind == rules.Empty && j >= c.At && j < c.At+max(1, len(c.Values))
	})
}
