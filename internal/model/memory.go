package model

import (
	"cmp"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// CheckMemory returns an error if the parameters and their gradient alone, in float32, need more than total bytes, or the rows of one
// shard do; 0 if not known. Without this check, the program would be killed without an explanation.
func (m *Model) CheckMemory(total int64) error {
	n := models.NumParams(m.Network)
	need := 2 * 4 * float64(n)
	if total == 0 || need <= float64(total) {
		return m.checkRowMemory(total)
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
