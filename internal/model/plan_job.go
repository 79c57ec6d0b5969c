package model

import (
	"context"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/plan"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// LadderStage returns how the replicas share a number of ladders in an evaluation, without their work.
func LadderStage(m *Model, name string, rungs, ladders int) plan.Stage {
	shards := sampling.LadderShards(ladders, m.Layout().NumShards())
	if sampling.LearnsScales(m.Config.Sampler) {
		shards = 1
	}
	return plan.Stage{Name: name, Shards: shards, Rows: rungs * ladders / shards}
}

// SampleStage is [LadderStage] for n samples, however they are drawn.
func SampleStage(ctx context.Context, m *Model, n int) plan.Stage {
	t := m.Config.Tempering
	stage := plan.Stage{Name: "samples", Shards: 1, Rows: t.Chains}
	switch {
	case m.recipe().features().separate:
		stage.Rows, stage.InTurn = n, true
		if size := m.Sampler().partSize(ctx, DrawOptions{Samples: n}); size > 0 {
			stage.Rows, stage.Shards = size, engine.LargestPart(n, size)
		}
		if m.IsShortRun() { // its samples are drawn in batches
			stage.Rows = engine.LargestPart(t.Chains, stage.Shards)
		}
	case t.Rungs > 1:
		return LadderStage(m, stage.Name, t.Rungs, m.Config.MeasuringChains())
	}
	return stage
}

// plannedParts says where the parts of the training and of the evaluation are computed.
func (m *Model) plannedParts(e plan.Experiment) (parts []plan.Part) {
	cfg, phase := m.Config, "training"
	add := func(exists bool, name string, onGPU bool) {
		if exists {
			parts = append(parts, plan.Part{Phase: phase, Name: name, OnGPU: onGPU})
		}
	}
	chains := cfg.Loss.Chains()
	chainsOnGPU := e.OnGPU && cfg.Backend.Chains != backend.Go
	add(m.Mixture != nil, "fitting the mixture", false)
	components, _ := m.studentMixtures().planLarge()
	add(components > 0, fmt.Sprintf("fitting the large mixture of up to %d components", components), false)
	add(m.Noise.Covariance() != nil, "fitting the covariance", false)
	add(true, "batches", false)
	add(cfg.Loss.Paired(), "couplings", false)
	add(chains, "chains", chainsOnGPU)
	add(chains && cfg.Tempering.Rungs > 1, "swap decisions and adaptation", false)
	add(true, "loss and optimizer", e.OnGPU)
	add(e.OnAll && e.Layout.PerGroup() > 1, "summing gradients", e.OnGPU)
	add(e.Layout.Groups > 1, "averaging", false)
	if e.Job == nil || len(e.Job.Stages) == 0 {
		return parts
	}

	phase = "evaluation"
	byChains := m.Field() == nil && !cfg.Sampler.IsFlow() && !cfg.Sampler.Settles()
	add(true, e.Job.Stages[0].Name, chainsOnGPU || e.OnGPU && !byChains)
	add(len(e.Job.Stages) > 1, "the ladder for log Z", chainsOnGPU)
	add(m.Field() == nil && m.Test.N() > 0, "energies of held-out rows", e.OnGPU)
	add(m.Test.N() > 0, "baselines and distances", false)
	add(true, "the report", false)
	return parts
}
