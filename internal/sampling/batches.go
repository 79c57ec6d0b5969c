package sampling

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file samples many distributions at once, such as the conditionals of the rows of a table.

// Doubtful rows run again among themselves, so that the ladder and the step sizes adapt to them, with four times the work. That is left
// out if they are more than a share of all rows and more than a number, since the user should then decide on the cost.
const maxRetriedShare, alwaysRetried = 0.25, 32

// A Batch is one sampler whose ladders belong to several rows. They share the β and the step sizes, and nothing else.
type Batch struct {
	// Config and Theta describe the sampler and its weights. Ladder i belongs to slot i mod Slots.
	Config engine.SamplerConfig
	Theta  []float32
	Slots  int
	// Rows has the row of each slot. Further slots only pad the batch to the shape of a compiled program.
	Rows []int
	// Options has AdaptScans, Tune and Scan as for [Temper]. Scans are measured, and every Gap-th of them is a draw.
	Options TemperOptions
	// Regrow, if not nil, sees every round that adapts. It returns a number of rungs with which the batch begins again, or 0.
	Regrow func(*tempering.Round) int
	// RecordEvery is the number of scans between two whose V is recorded for log Z. With 0, none is.
	RecordEvery int
	// Finish takes the results of a slot with a row, and reports whether they are reliable.
	Finish func(slot int, row Row) (reliable bool, err error)
}

// A Plan divides rows into batches. attempt is 0 at first, and 1 for doubtful rows, which get four times the work, and whose results
// then replace their first ones. A batch is finished before the next is asked for.
type Plan func(rows []int, attempt uint32) (iter.Seq[Batch], error)

// RunBatches runs the ladders of rows, and those of the doubtful ones once more.
func RunBatches(ctx context.Context, b *backend.Backend, rows []int, plan Plan) error {
	ctx = WithJob(ctx, Job{}) // Batches may be parts of a job, so they have neither replicas nor a checkpoint of their own.
	maxRetried := max(alwaysRetried, int(maxRetriedShare*float64(len(rows))))
	for attempt := uint32(0); attempt < 2 && len(rows) > 0; attempt++ {
		batches, err := plan(rows, attempt)
		if err != nil {
			return err
		}
		var doubtful []int
		for batch := range batches {
			results, err := batch.run(ctx, b)
			if err != nil {
				return err
			}
			for slot, row := range batch.Rows {
				if reliable, err := batch.Finish(slot, results.slot(slot, batch.Slots)); err != nil {
					return err
				} else if !reliable {
					doubtful = append(doubtful, row)
				}
			}
		}
		if len(doubtful) > maxRetried {
			break
		}
		rows = doubtful
	}
	return nil
}

// run adapts the ladders of a batch and measures them. It returns the results of all slots together.
func (b Batch) run(ctx context.Context, device *backend.Backend) (all Row, err error) {
	t, err := newTemperer(ctx, device, b.Config, b.Theta, b.Options)
	if err != nil {
		return all, err
	}
	defer t.close()
	if rungs, err := t.adapt(ctx, b.Regrow); err != nil {
		return all, err
	} else if rungs > 0 {
		t.close()
		b.Config.Spec.Rungs, b.Config.Tempering.Rungs = rungs, rungs
		return b.run(ctx, device)
	}
	all = Row{Betas: t.sampler.Adapted().Betas, Dim: t.sampler.Dim()}
	all.Recorder = ladder.NewRecorder(ladder.Options{Rungs: len(all.Betas), Ladders: b.Config.Spec.Chains, V: mixing.Thinning{Limit: math.MaxInt}})
	for scan := 1; scan <= b.Options.Scans; scan++ {
		v, restarted, err := t.sampler.Scan()
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return all, err
		}
		if b.RecordEvery == 0 || scan%b.RecordEvery != 0 {
			v = nil
		}
		all.Add(ladder.Scan{V: v, Restarted: restarted})
		t.countScan()
		if scan%b.Options.Gap == 0 {
			states, err := t.sampler.TargetChains()
			if err != nil {
				return all, err
			}
			all.States = append(all.States, states...)
		}
	}
	return all, nil
}

// A Row has the results of the ladders of one row.
type Row struct {
	// Recorder has their restarts, and V if the batch records it.
	*ladder.Recorder
	// Betas is the ladder of the batch.
	Betas []float64
	// States has the draws of the target rung, [draws·ladders·Dim].
	States []float32
	Dim    int
}

// slot returns the results of one slot from those of a whole batch.
func (r Row) slot(slot, slots int) Row {
	var own []int // The indices of the states of the first draw are those of the ladders.
	for i := slot; i < len(r.States)/r.Dim; i += slots {
		own = append(own, i)
	}
	return Row{r.Select(own[:r.Ladders()/slots]), r.Betas, rng.Rows(r.States, r.Dim, own), r.Dim}
}

// LogZ estimates log Z of the row. A jackknife over a few ladders would give a rough error, so it takes their halves as ladders.
func (r Row) LogZ() (tempering.LogZ, error) {
	halves, err := ladder.Merge(r.Halves())
	if err != nil {
		return tempering.LogZ{}, err
	}
	return halves.LogZ(r.Betas)
}

// ESS returns the effective sample size of the slowest of some coordinates. The lowest of many noisy estimates would be too low, so it is
// their first decile. A coordinate that never changes has the ESS 0, unless constants are allowed, as among discrete states.
func (r Row) ESS(coordinates []int, allowConstants bool) float64 {
	draws := len(r.States) / r.Dim
	var sizes []float64
	for _, j := range coordinates {
		values := Chainwise(backend.To64(rng.Column(r.States, r.Dim, j)), r.Ladders(), 1)
		chains := slices.Collect(slices.Chunk(values, draws/r.Ladders()))
		if ess, err := diagnostics.ESS(chains); err == nil && !math.IsNaN(ess) {
			sizes = append(sizes, min(ess, float64(draws)))
		} else if !allowConstants {
			sizes = append(sizes, 0)
		}
	}
	if sizes == nil {
		return float64(draws)
	}
	slices.Sort(sizes)
	return sizes[len(sizes)/10]
}

// Doubt says why the row, with this ESS and this error of log Z, does not meet a requirement; "" if it does.
func (r Row) Doubt(want mixing.Requirement, ess, logZError float64) string {
	switch want.Check(mixing.Evidence{Ladders: r.Ladders(), Restarts: r.TotalRestarts(), ESS: ess, LogZError: logZError}) {
	case mixing.FewRestarts:
		return fmt.Sprintf("its %d ladders had %d restarts, so modes may be missing", r.Ladders(), r.TotalRestarts())
	case mixing.LowESS:
		return fmt.Sprintf("its %d ladders have an ESS of only %.0f", r.Ladders(), ess)
	case mixing.LargeLogZError:
		return fmt.Sprintf("its log Z has a standard error of %.2g nats", logZError)
	}
	return ""
}
