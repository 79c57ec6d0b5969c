package model

import (
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
)

// IsValidatedByLoss reports whether held-out rows judge a model by its loss, in place of a likelihood: a field, an energy of equilibrium
// matching, or one of score matching on images without a base.
func IsValidatedByLoss(m *Model) bool {
	return m.Field() != nil || m.Config.Loss.Teaches() == losses.Descent || m.Config.Recipe().IsUnconfined && m.whitener().readsImages()
}

// CountHeldOutBatches returns the batches of [NewHeldOutLoss]. Each costs about a third of a training step.
func CountHeldOutBatches(m *Model) int {
	const enoughRows, maxBatches = 8192, 32
	return max(1, min(maxBatches, enoughRows/m.Config.Train.Batch))
}

// NewHeldOutLoss returns the loss of the training, with its coupling, its labels and its terms, on at least one held-out row. Rows are drawn
// by their weights. The result depends only on the rows and the experiment, and must be closed.
func NewHeldOutLoss(m *Model, b *backend.Backend, rows *datasets.Dataset) (*engine.FixedLoss, error) {
	const heldOutStream = 47 // under rng.Evaluate
	cfg, heldOut := m.dataConfig(b), *m
	cfg.Seed = rng.Uint64(cfg.Seed, rng.Evaluate, heldOutStream, 0, 0)
	heldOut.Data, heldOut.batches = rows, datasets.NewBatcher(rows.N(), cfg.Batch, cfg.Seed)
	if rows.Weights != nil {
		heldOut.batches = datasets.NewWeightedBatcher(rows.Weights, cfg.Batch, cfg.Seed)
	}
	cfg.SomeRows, cfg.Contexts = heldOut.writeBatch, heldOut.Contexts().writeBatch
	return engine.NewFixedLoss(b, cfg, CountHeldOutBatches(m))
}
