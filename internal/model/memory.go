package model

import (
	"cmp"
	"context"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// CheckMemory returns an error if the parameters and their gradient alone, in float32, need more than total bytes, or the rows of one
// shard or their activations do; 0 if not known. Without this check, the program would be killed without an explanation.
func (m *Model) CheckMemory(total int64) error {
	n := models.NumParams(m.Network)
	need := 2 * 4 * float64(n)
	if total == 0 || need <= float64(total) {
		if err := m.checkRowMemory(total); err != nil {
			return err
		}
		return m.checkActivations(total)
	}
	way := "a smaller model"
	if m.Config.Model.Kind == "pairwise" && !m.Own {
		way = "fewer columns, or model.kind: rbm, whose parameters do not grow with their square"
	}
	return advice.Keyf("model", "%d parameters and their gradient take %.1f GiB, and this machine has %.1f GiB: want %s; coordinator plan shows what else a training takes",
		n, need/(1<<30), float64(total)/(1<<30), way)
}

// checkRowMemory is the part of CheckMemory for chains, the replay buffer and batches.
func (m *Model) checkRowMemory(total int64) error {
	cfg, t := m.Config, m.Config.Tempering
	bytes := 4 * m.Network.Dim()
	if m.Data != nil {
		bytes = cmp.Or(m.Data.Space.Sites, bytes) // A discrete state may take a byte a site.
	}
	shards, rungs := float64(max(1, t.Split, cfg.Train.Split)), float64(t.Rungs)
	if t.Placement == "rung" {
		rungs = 1
	}
	if err := hostmem.Check(float64(cfg.Train.Batch)/shards, bytes+hostmem.SampleOverhead, total); err != nil {
		return advice.Keyf("train.batch", "%d rows %w: want fewer", cfg.Train.Batch, err)
	}
	if err := hostmem.Check(rungs*float64(t.Chains)/shards, bytes+hostmem.ChainOverhead, total); err != nil {
		return advice.Keyf("tempering.chains", "%d on %d rungs %w: want fewer chains or rungs, or more shards on other machines (tempering.split)", t.Chains, t.Rungs, err)
	}
	if err := hostmem.Check(rungs*float64(cfg.Buffer.Size)/shards, bytes, total); err != nil {
		return advice.Keyf("buffer.size", "%d states on %d rungs %w: want fewer", cfg.Buffer.Size, t.Rungs, err)
	}
	return nil
}

// checkActivations is the part of CheckMemory for what a gradient keeps of each row and each negative. A GPU has them in its own memory,
// and reports if that is too small.
func (m *Model) checkActivations(total int64) error {
	cfg := m.Config
	key, rows := "train.batch", cfg.Train.Batch
	if cfg.Loss.Chains() && cfg.Tempering.Chains > rows {
		key, rows = "tempering.chains", cfg.Tempering.Chains
	}
	ofShard := float64(rows) / float64(max(1, cfg.Tempering.Split, cfg.Train.Split))
	onGPU := cfg.Backend.Kind == backend.CUDA || cfg.Backend.Kind == backend.Auto && backend.HasGPU()
	// Counting takes a moment. Even a convolution gives at most one value for each parameter and pixel.
	if onGPU || hostmem.Check(ofShard*float64(m.Network.Dim()), 4*models.NumParams(m.Network), total) == nil {
		return nil
	}
	work, err := CountWork(context.Background(), m)
	if err != nil || work.counted { // The training reports a network whose graph cannot be built.
		return nil
	}
	if err := hostmem.Check(ofShard, 4*work.ofNetwork, total); err != nil {
		return advice.Keyf(key, "%d rows with %d activations each %w: want fewer, or a narrower model; coordinator plan shows what else a training takes", rows, work.ofNetwork, err)
	}
	return nil
}
