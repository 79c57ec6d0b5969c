package engine

import (
	"errors"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// learningGroup is a group whose parameters learn from its chains.
type learningGroup struct {
	*group
	learning *learning
	onAll    bool // every shard computes a part of the gradient
	prepared bool // the programs that are needed first have been requested
	joining  bool // the program of whole steps has been requested

	sameBatch   bool                   // every step learns from the first batch, see [TrainerConfig.SameRows]
	resident    []residentBatch        // for each place
	counting    *counting              // nil if programs compute the steps
	classes     func(step int) []int32 // the labels of the positives; nil if neither the energy nor the loss takes them
	rowContexts []float32              // of the batch that the next step learns from
}

func newLearningGroup(b *backend.Backend, cfg TrainerConfig) (*learningGroup, error) {
	chains, err := newGroup(b, cfg.ChainsConfig)
	if err != nil {
		return nil, err
	}
	spec, places := cfg.Spec, len(chains.places)
	if cfg.GradientOn == "all" && spec.Objective != nil && !spec.Objective.Needs(spec.Batch, spec.dim()).Weighted {
		return nil, errors.New("engine: group: gradient on all shards: want a loss whose Needs are Weighted")
	}
	g := &learningGroup{group: chains, onAll: cfg.GradientOn == "all" && places > 1, resident: make([]residentBatch, places),
		counting: newCounting(chains.theta.Device.Backend, cfg, places)}
	if spec.Batch == 0 { // A Shard may only scan.
		return g, nil
	}
	if g.learning, err = newLearning(g.parameters, cfg.Sync, cfg.Averaging); err != nil {
		return nil, err
	}
	g.learning.unshared = spec.Past && g.counting != nil && !slices.Contains(g.held, false)
	g.sharesV0 = cfg.MaxScans > cfg.Tempering.Scans // It decides the number of scans.
	g.sameBatch = cfg.SameRows && g.onGPU() && spec.Loss.DataNoise == 0 && !spec.FromData && spec.Context == 0
	if labels := cfg.PositiveLabels; labels != nil {
		g.classes = func(step int) []int32 { return labels(cfg.batchNumber(step)) }
	}
	for _, s := range g.heldShards() {
		s.StatesStay = g.keepsStatesOnDevice()
	}
	return g, nil
}

// keepsStatesOnDevice reports whether the scans should not bring their states to the host. One shard learns from them on its device. On noise
// levels the host reads them once in a step, which only for small ones takes longer than bringing them and their candidates in every scan.
func (g *learningGroup) keepsStatesOnDevice() bool {
	const maxSmall = 1 << 16
	return g.alone && (g.spec.noisy() == nil || g.spec.rows()*g.spec.dim() > maxSmall)
}

// Close frees the device memory.
func (g *learningGroup) Close() {
	for _, r := range g.resident {
		backend.Release(r.rows, r.weights)
	}
	g.group.Close()
}
