package engine

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
)

// batches has the batch that a [Trainer] prepares while its device works. On the CPU all cores compute the step, so there is one only
// with [TrainerConfig.Ahead].
type batches struct {
	step  int        // for which rows are prepared
	rows  []float32  // [batch·dim]
	ready chan error // gets one value when they are complete; nil if none are in preparation
	first bool       // the trainer has the batch that all steps use, see [TrainerConfig.SameRows]
}

// wait returns when no batch is in preparation.
func (b *batches) wait() (err error) {
	if b.ready != nil {
		err, b.ready = <-b.ready, nil
	}
	return err
}

// nextBatch puts the positives of a step in place, if this process needs them.
func (t *Trainer) nextBatch(step int) error {
	b, g := &t.batches, t.group
	if !g.onAll && !g.Lead() || g.counting != nil || g.early.sent != nil {
		return nil
	}
	defer t.computes("batch")()
	switch {
	case g.sameBatch:
		if !b.first { // whichever step comes first, so that a restored trainer has the same bits
			if err := t.batch(0, t.positives); err != nil {
				return err
			}
		}
		b.first = true
		return nil
	case !g.onGPU() && !t.cfg.Ahead:
		return t.batch(step, t.positives)
	}
	if b.ready == nil || b.step != step { // at the start, and after a restore
		_ = b.wait() // it belongs to another step
		t.prepareBatch(step)
	}
	if err := b.wait(); err != nil {
		return err
	}
	t.positives, b.rows = b.rows, t.positives
	t.prepareBatch(step + 1)
	return nil
}

// prepareBatch begins the batch of a step. A panic of the caller's function becomes an error, since nothing else would catch it.
func (t *Trainer) prepareBatch(step int) {
	b := &t.batches
	if b.rows == nil {
		b.rows = make([]float32, len(t.positives))
	}
	rows, ready := b.rows, make(chan error, 1)
	b.step, b.ready = step, ready
	go func() {
		defer close(ready)
		defer func() {
			if r := recover(); r != nil {
				ready <- fmt.Errorf("engine: step %d: batch: %v", step+1, r)
			}
		}()
		ready <- t.batch(step, rows)
	}()
}

// drawForStep is [TemperedChains.draw] for the chains that will be the negatives of a step. They get the contexts of its batch, if there
// are any, and its rows as their starts, if they start from the data.
func (t *Trainer) drawForStep(step int, given *buffer.Plan) (Draw, buffer.Plan, error) {
	if err := t.contextsOfStep(step); err != nil {
		return Draw{}, buffer.Plan{}, err
	}
	switch sp := &t.cfg.Spec; {
	case sp.FromData:
		return Draw{Perm: t.perm, Starts: t.starts}, buffer.Plan{}, t.batchRows(step, 0, sp.Batch, t.starts[:sp.Batch*sp.dim()])
	case sp.rowLadders():
		draw, plan := t.drawRows()
		return draw, plan, nil
	}
	return t.draw(given)
}

// batch writes the positives of a step that the shards of this process learn from.
func (t *Trainer) batch(step int, into []float32) error {
	g, rows := t.group, t.cfg.Spec.Batch
	if !g.onAll || t.cfg.SomePositives == nil {
		return t.batchRows(step, 0, rows, into)
	}
	from, to := heldRows(g.held, rows)
	if from == 0 {
		return t.batchRows(step, 0, max(1, to), into)
	}
	// The first row pads the inputs of every shard. It is made apart, since SomePositives may write more rows than it is asked for.
	if err := t.batchRows(step, 0, 1, into); err != nil {
		return err
	}
	first := slices.Clone(into[:t.cfg.Spec.dim()])
	err := t.batchRows(step, from, to, into)
	copy(into, first)
	return err
}

// heldRows returns the range of a batch that covers the parts of the local shards, which are usually neighbours.
func heldRows(held []bool, batch int) (from, to int) {
	from = batch
	for i := range held {
		if begin, end := PartOf(batch, i, len(held)); held[i] {
			from, to = min(from, begin), end
		}
	}
	return min(from, to), to
}

// batchNumber returns the batch that the group learns from in a step.
func (c *TrainerConfig) batchNumber(step int) int { return step*max(1, c.Layout.Groups) + c.Group }

// batchRows writes a range of the positives of a step, with their noise.
func (t *Trainer) batchRows(step, from, to int, into []float32) error {
	sp, n := &t.cfg.Spec, t.cfg.batchNumber(step)
	if t.cfg.SomePositives == nil {
		t.cfg.Positives(n, into)
	} else if err := t.cfg.SomePositives(n, from, to, into); err != nil {
		return fmt.Errorf("step %d: %w", step+1, err)
	}
	addNoise(into, from*sp.dim(), to*sp.dim(), sp.Loss.DataNoise, rng.New(sp.Seed, rng.DataNoise, uint64(step), sp.Shard))
	sp.Domain.Fold(into[from*sp.dim() : to*sp.dim()]) // The network must not tell rows from chains by their noise or their rounding.
	return nil
}

// addNoise adds sigma times the normal numbers from (included) to (excluded) of a new stream to those places of x.
func addNoise(x []float32, from, to int, sigma float64, z *rng.Stream) {
	if !(sigma > 0) {
		return
	}
	skipNormals(z, from)
	for i := from; i < to; i++ {
		x[i] += float32(sigma * z.Normal())
	}
}

// skipNormals moves a new stream past n normal numbers. They are made in pairs, from two uniform ones.
func skipNormals(z *rng.Stream, n int) {
	if z.Skip(n - n%2); n%2 == 1 {
		z.Normal()
	}
}
