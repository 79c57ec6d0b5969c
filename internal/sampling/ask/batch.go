package ask

import (
	"cmp"
	"context"
	"iter"
	"math"
	"slices"

	"gonum.org/v1/gonum/stat/distuv"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file answers by parallel tempering, for many rows at once: each row gets some ladders of one batch.

// rowLadders runs the ladders of the rows of one question.
type rowLadders struct {
	*Product
	FillOptions
	rows [][]float64
	done func(i int, w *weighted)
	// reaches has the result of [conditioned.reachBeyond] for the rows that the usual reference does not cover.
	reaches map[int][]float64
	// finished and planned count scans.
	finished, planned int
}

// temper calls done with draws of ladders for each of the asked rows, which must have gaps. It is called again for a row that ran again.
func (p *Product) temper(ctx context.Context, rows [][]float64, asked []int, o FillOptions, done func(i int, w *weighted)) error {
	l := &rowLadders{Product: p, FillOptions: o, rows: rows, done: done, reaches: map[int][]float64{}}
	return sampling.RunBatches(ctx, p.backend, asked, func(open []int, attempt uint32) (iter.Seq[sampling.Batch], error) {
		if 2*len(open) > len(asked) { // The ladders of the others may have agreed by chance.
			open = asked
		}
		var plans []iter.Seq[sampling.Batch]
		for _, group := range l.byReach(open) {
			plan, err := l.plan(ctx, group, attempt)
			if err != nil {
				return nil, err
			}
			plans = append(plans, plan)
		}
		return func(yield func(sampling.Batch) bool) {
			for _, plan := range plans {
				for batch := range plan {
					if !yield(batch) {
						return
					}
				}
			}
		}, nil
	})
}

// byReach groups the rows that can share a reference, so that a gross outlier does not widen that of all others.
func (l *rowLadders) byReach(rows []int) (groups [][]int) {
	const maxRatio = 4 // of the reaches in a group
	reach := func(i int) float64 { return slices.Max(append(slices.Clip(l.reaches[i]), 0)) }
	sorted := slices.SortedStableFunc(slices.Values(rows), func(a, b int) int { return cmp.Compare(reach(a), reach(b)) })
	for len(sorted) > 0 {
		n := 1
		for n < len(sorted) && reach(sorted[n]) <= maxRatio*reach(sorted[0]) {
			n++
		}
		groups, sorted = append(groups, sorted[:n]), sorted[n:]
	}
	return groups
}

// plan divides rows into batches with one program and one reference. All four ladders of a hard row can miss the same mode by chance, so the
// second attempt doubles the ladders as well as the scans.
func (l *rowLadders) plan(ctx context.Context, open []int, attempt uint32) (iter.Seq[sampling.Batch], error) {
	ladders, scans := laddersOfRow<<attempt, cmp.Or(l.Scans, usualScans)<<attempt
	all := l.question(l.rows, open, l.Seed)
	maxSlots := max(1, numbersOfRung/(ladders*l.lead().Data.Dim))
	batches := (len(open) + maxSlots - 1) / maxSlots
	slots := (len(open) + batches - 1) / batches
	c := l.newConditioned(all.cells, slots)
	c.ragged = all.differ()
	cfg, err := l.ladder(c, c.energy(all.cells), all.cells, slots*ladders, l.Seed)
	if err != nil {
		return nil, err
	}
	reference := cfg.Spec.Gaussian()
	for _, i := range open {
		if reach := l.reaches[i]; reach != nil {
			for j, at := range c.free {
				reference.Std[j] = max(reference.Std[j], reach[at])
			}
		}
	}
	gap := max(1, scans/max(keptOfLadder, (l.Draws+ladders-1)/ladders))
	options := sampling.TemperOptions{AdaptScans: scans / 2, Tune: l.tunesLadder(), Scans: scans / gap * gap, Gap: gap}
	length := options.AdaptScans + options.Scans
	l.planned += batches * length
	if l.Progress != nil {
		options.Scan = func(made, _ int) { l.Progress(l.finished+made, l.planned) }
	}
	return func(yield func(sampling.Batch) bool) {
		cfg.Programs = &engine.Programs{}
		defer cfg.Programs.Close()
		for batch := range batches {
			some := open[batch*len(open)/batches : (batch+1)*len(open)/batches]
			q := l.question(l.rows, append(slices.Clip(some), some[:slots-len(some)]...), l.Seed)
			cfg.Spec.Seed = rng.Uint64(l.Seed, rng.Sample, uint64(batch), otherStream, attempt)
			finish := func(k int, row sampling.Row) (bool, error) {
				w, err := c.drawsOfRow(ctx, row, q, k)
				if err != nil {
					return false, err
				}
				if reach := c.reachBeyond(reference, row, q.gaps[k]); reach != nil {
					l.reaches[some[k]] = reach
					w.doubt = cmp.Or(w.doubt, "its values lie far outside of the ladders' reference, so modes may be missing: sample the row with its known cells as given")
				}
				l.done(some[k], w)
				return w.doubt == "", nil
			}
			if !yield(sampling.Batch{Config: cfg, Theta: c.weights(q.known, q.gaps, q.noise), Slots: slots, Rows: some, Options: options, Finish: finish}) {
				return
			}
			l.finished += length
		}
	}, nil
}

// reachBeyond returns nil if the reference covers the draws of each of a row's ladders. Otherwise it returns the largest root mean square
// of a ladder in each gap, [Data.Dim], which is the width of a reference that would.
//
// Restarts prove little in the tail of a reference. It falls so steeply there that the rungs in between have only the nearest mode, and
// walkers make all their round trips through that one.
func (c *conditioned) reachBeyond(reference *models.Gaussian, row sampling.Row, gaps []bool) []float64 {
	if lead := c.p.lead(); lead.Ladder != nil || lead.Box != nil || lead.discrete() {
		return nil
	}
	width := row.Ladders() * row.Dim
	squares := make([]float64, width)
	for i, u := range row.States {
		squares[i%width] += float64(u) * float64(u) / float64(len(row.States)/width)
	}
	reach, beyond := make([]float64, len(gaps)), false
	for ofLadder := range slices.Chunk(squares, row.Dim) {
		distance, dim := 0.0, 0.0
		for j, at := range c.free {
			if gaps[at] && !c.p.lead().Domain.Interval(at).Closed() {
				reach[at] = max(reach[at], math.Sqrt(ofLadder[j]))
				distance += ofLadder[j] / (reference.Std[j] * reference.Std[j])
				dim++
			}
		}
		beyond = beyond || dim > 0 && distance > distuv.ChiSquared{K: dim}.Quantile(coveredMass)
	}
	if !beyond {
		return nil
	}
	return reach
}

// coveredMass is the share of a reference within which it covers a state.
const coveredMass = 0.99

// drawsOfRow returns the whole states of row k of a question from its ladders, which alone decide whether they are reliable.
func (c *conditioned) drawsOfRow(ctx context.Context, row sampling.Row, q question, k int) (*weighted, error) {
	if err := sampling.FirstNonFinite(row.States, row.Dim); err != nil {
		return nil, err
	}
	var gaps []int
	for j, at := range c.free {
		if q.gaps[k][at] {
			gaps = append(gaps, j)
		}
	}
	w := &weighted{logMass: math.NaN(), ess: row.ESS(gaps, true)}
	if doubt := row.Doubt(mixing.Fill, w.ess, math.NaN()); doubt != "" {
		w.doubt = doubt + ": raise the scans"
	}
	w.states = c.states(q.known[k], q.gaps[k], backend.To64(row.States))
	if dim, states := len(q.gaps[k]), c.p.lead().Domain; len(w.states) > 0 && !states.Contains(w.states[:dim]) {
		w.doubt = outsideDomain
	}
	err := c.p.denoise(ctx, w.states, q, k)
	w.logWeights = c.p.logCorrections(w.states)
	return w, err
}
