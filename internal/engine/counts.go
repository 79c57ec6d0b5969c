package engine

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/energy/potts"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// counting has the data of a group that learns from counts of pairs, see [learn.Config.Counted].
type counting struct {
	batch func(step int) []uint8 // the values of the sites, [batch·sites]
	kept  []*potts.Counts        // for each place; nil unless all batches have the same rows
}

// Counted reports whether a step on this backend counts pairs of values on the host instead of running a program. It needs
// [TrainerConfig.PositiveStates] too.
func (s Spec) Counted(b *backend.Backend) bool {
	return s.explored().Indexed(b) && s.learning().Counted() && s.Loss.DataNoise == 0 && b.Kind() != backend.CUDA
}

// newCounting returns nil for a group that learns by programs.
func newCounting(b *backend.Backend, cfg TrainerConfig, places int) *counting {
	if cfg.PositiveStates == nil || !cfg.Spec.Counted(b) {
		return nil
	}
	c := &counting{batch: func(step int) []uint8 { return cfg.PositiveStates(cfg.batchNumber(step)) }}
	if cfg.SameRows {
		c.kept = make([]*potts.Counts, places)
	}
	return c
}

// learnCounts computes the part of shard i in a step: its gradient if several are combined, or else the whole optimizer step.
func (g *learningGroup) learnCounts(i, step int, lr float64, in stepInput) (_ []float32, err error) {
	var negatives []uint8
	if g.alone {
		negatives = g.shards[i].Indices(in.chosen)
	} else if negatives, err = g.spec.Space.Compact(in.negatives); err != nil {
		return nil, fmt.Errorf("engine: negatives: %w", err)
	}
	if !g.spec.Weighted && !g.onAll {
		in.weights = nil
	}
	data, err := g.countedData(i, step, in.positiveWeights)
	if err != nil {
		return nil, err
	}
	return g.theta.LearnCounts(lr, step, data, potts.Count(g.spec.Space, negatives, in.weights), g.onAll || g.sync)
}

// countedData returns the frequencies in the part of a batch that shard i learns from.
func (g *learningGroup) countedData(i, step int, weights []float32) (*potts.Counts, error) {
	kept, space := g.counting.kept, g.spec.Space
	if kept != nil {
		if kept[i] != nil {
			return kept[i], nil
		}
		step = 0 // whichever step comes first, so that a restored trainer has the same bits
	}
	rows := g.counting.batch(step)
	if err := space.Check(rows); err != nil {
		return nil, fmt.Errorf("engine: step %d: batch: %w", step+1, err)
	}
	if len(rows) != g.spec.Batch*space.Sites {
		return nil, fmt.Errorf("engine: step %d: batch: %d rows, want %d", step+1, len(rows)/space.Sites, g.spec.Batch)
	}
	if g.onAll {
		from, to := PartOf(g.spec.Batch, i, len(g.places))
		rows = rows[from*space.Sites : to*space.Sites]
	} else if !g.spec.WeightedRows {
		weights = nil
	}
	counts := potts.Count(space, rows, weights)
	if kept != nil {
		counts.Keep()
		kept[i] = counts
	}
	return counts, nil
}

// FreeTables returns the memory that a large pairwise model of categories needs only during scans, since another sampler may come next.
// No result changes.
func (t *TemperedChains) FreeTables() {
	if !t.hasLargeTables() {
		return
	}
	for _, s := range t.group.heldShards() {
		s.FreeTables()
	}
	hostmem.Release()
}

// FreeTables also returns the memory of the counted data.
func (t *Trainer) FreeTables() {
	if c := t.group.counting; c != nil && t.hasLargeTables() {
		clear(c.kept)
	}
	t.TemperedChains.FreeTables()
}

func (t *TemperedChains) hasLargeTables() bool {
	const large = 32 << 20 // bytes that are worth a garbage collection
	spec := t.cfg.Spec
	return spec.explored().Indexed(t.theta.Device.Backend) && spec.Cell == nil && potts.TableBytes(spec.Space) >= large
}
