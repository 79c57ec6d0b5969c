package engine

import (
	"context"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// TrainerConfig has everything that a [Trainer] needs except for its backend.
type TrainerConfig struct {
	ChainsConfig
	// GradientOn says which shards compute the gradient of a step if the group has several: "cold", only the lead, which has chains of the
	// target rung, or "all", each a part of it. Both give the same up to rounding.
	GradientOn string
	// MaxScans is the number up to which the scans of a training step rise from Tempering.Scans while the chains lag; 0 for none.
	MaxScans int
	// Sync averages the gradients of all groups of the layout at every step.
	Sync bool
	// Averaging says how these gradients travel; only its Format, RoundGradients and Delay are read.
	Averaging averaging.Config
	// Positives writes batch number n, [batch·dim]; several groups use the batches in turn. It must depend only on the number. On
	// a GPU another goroutine calls it during the previous step, possibly at the same time as the trainer.
	Positives func(n int, into []float32)
	// SomePositives replaces Positives if it is set. It writes at least the rows from (included) to (excluded) of the batch, at their
	// places in into, so that a process makes only the rows that its shards learn from. Its error ends the step.
	SomePositives func(n, from, to int, into []float32) error
	// PositiveLabels returns the labels of batch number n, [batch], for an energy on the path noise that takes labels, and for a loss whose
	// Needs have Labels; else it is nil. A row without a label has the number of classes.
	PositiveLabels func(n int) []int32
	// PositiveStates returns batch number n of discrete data as the values of the sites, [batch·sites]. It replaces the two functions above
	// where [Spec.Counted] holds, and may be called from several goroutines. If it is nil, steps learn from one-hot rows.
	PositiveStates func(n int) []uint8
	// Contexts writes the contexts of batch number n, [batch·Spec.Context], for a conditional energy. Schedule then says which slots of the
	// replay buffer belong to the rows of a batch, unless the chains start at the data; the positives and contexts must be those of its rows.
	Contexts func(n int, into []float32) error
	Schedule *buffer.RowSchedule
	// Ahead prepares the next batch during a step on the CPU too, for rows that may have to come from a disk.
	Ahead bool
	// SameRows says that all batches have the same rows, in some order. A GPU then keeps the first one, unless noise is added to it.
	SameRows bool
	// PositiveWeights has the weights of the rows of every batch, [batch], with sum 1, if Spec.WeightedRows is set.
	PositiveWeights []float32
	// Facts returns what cuts contain about the data, see [cuts.FactsFile]; nil: nothing. Only cuts of the first group have them.
	Facts func() ([]checkpoint.Tensor, error)
	// Finish changes the averaged parameters in place at the end of step LastStep, counted from 1; nil for no change. Only the process with
	// the lead shard calls it, and only if the optimizer keeps an average.
	Finish   func(average []float32) error
	LastStep int
}

// Trainer trains one group from its chains: a step is an optimizer step and the scans after it. It depends only on the seed and the state,
// so a restored trainer continues bit for bit.
type Trainer struct {
	*TemperedChains
	cfg      TrainerConfig
	group    *learningGroup
	learning *learning

	positives, starts []float32
	batches           batches
	contextStep       int // the step whose batch has the contexts of the ladders; −1 for none
}

// NewTrainer creates the shards; programs are compiled at their first call.
func NewTrainer(b *backend.Backend, cfg TrainerConfig) (*Trainer, error) {
	cfg.Spec.Shard = uint32(cfg.Group) // with one shard per group; the numbers of columns always depend on it
	if cfg.Spec.Batch < 1 {
		return nil, fmt.Errorf("engine: train: batch %d, want at least 1", cfg.Spec.Batch)
	}
	if err := cfg.checkContexts(); err != nil {
		return nil, err
	}
	g, err := newLearningGroup(b, cfg)
	if err != nil {
		return nil, err
	}
	sp, t := cfg.Spec, &Trainer{cfg: cfg, group: g, learning: g.learning}
	if t.TemperedChains, err = chainsOf(g.group, &t.cfg.ChainsConfig); err != nil {
		return nil, err
	}
	t.nextDraw = func(given *buffer.Plan) (Draw, buffer.Plan, error) {
		defer g.ahead(0) // The first step is compiled during the first scans.
		return t.drawForStep(t.step, given)
	}
	t.forgetSteps()
	if g.counting == nil {
		t.positives = make([]float32, sp.Batch*sp.dim())
	}
	if sp.FromData {
		t.starts = make([]float32, sp.rows()*sp.dim())
	}
	return t, nil
}

// forgetSteps resets what the trainer has kept of earlier steps, apart from the chains.
func (t *Trainer) forgetSteps() {
	t.learning.pace, t.contextStep = newPace(t.cfg.Spec.Optimizer, t.cfg.MaxScans-t.cfg.Tempering.Scans), -1
}

// Close frees the device memory, and waits for the batch in preparation.
func (t *Trainer) Close() {
	_ = t.batches.wait() // no step needs it
	t.group.Close()
}

// Start draws the initial weights and chains and explores, so that the first training step has negatives.
func (t *Trainer) Start() error {
	t.forgetSteps()
	t.given = false
	return t.startAt(context.Background(), firstTheta(t.cfg.Spec.Network, t.cfg.Spec.Seed))
}

// StartAt is Start with given weights, see [TemperedChains.StartAt].
func (t *Trainer) StartAt(theta []float32) error {
	t.forgetSteps()
	return t.TemperedChains.StartAt(theta)
}

// firstTheta returns the initial weights. The couplings of a pairwise model start at 0, and are too many to pass through float64.
func firstTheta(network models.Network, seed uint64) []float32 {
	params := network.Params()
	if _, pairwise := network.(*models.Pairwise); !pairwise || len(params) > 2 {
		return backend.To32(models.InitParams(network, seed))
	}
	theta := make([]float32, models.NumParams(network))
	copy(theta, backend.To32(params[0].Init(params[0].Shape, nil)))
	return theta
}
