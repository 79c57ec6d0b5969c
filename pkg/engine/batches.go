package engine

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/rng"
)

// batches has the batch that a [Trainer] prepares while its device works. On the CPU there is none, since all cores compute the step.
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

// nextBatch puts the positives of the current step in place, if this process needs them.
func (t *Trainer) nextBatch() error {
	b, g := &t.batches, t.group
	switch {
	case !g.onAll && !g.Lead():
		return nil
	case g.sameBatch:
		if !b.first { // whichever step comes first, so that a restored trainer has the same bits
			t.batch(0, t.positives)
		}
		b.first = true
		return nil
	case !g.onGPU():
		t.batch(t.step, t.positives)
		return nil
	}
	if b.ready == nil || b.step != t.step { // at the start, and after a restore
		_ = b.wait() // it belongs to another step
		t.prepareBatch(t.step)
	}
	if err := b.wait(); err != nil {
		return err
	}
	t.positives, b.rows = b.rows, t.positives
	t.prepareBatch(t.step + 1)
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
		t.batch(step, rows)
	}()
}

// batch writes the positives of a step, with their noise.
func (t *Trainer) batch(step int, into []float32) {
	sp := &t.cfg.Spec
	t.cfg.Positives(step*max(1, t.cfg.Layout.Groups)+t.cfg.Group, into)
	if sigma := sp.Loss.DataNoise; sigma > 0 {
		z := rng.New(sp.Seed, rng.DataNoise, uint64(step), sp.Shard)
		for i := range into {
			into[i] += float32(sigma * z.Normal())
		}
	}
}
