package sampling

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// This file spreads the ladders on the device over the replicas of a job. A task is the shape of the ladders, as three uint32, followed by
// that of [engine.Sampler.Delegate].

// usualShards is the number of shards that ladders are divided into at most, unless tempering.split says so. It does not depend on the number
// of replicas, since each shard has its own random numbers.
const usualShards = 8

type ladderShape struct{ Rungs, Chains, Shards uint32 }

var errLearnsScales = errors.New("replicas: sampler.mass: adapt and slice steps learn from all ladders at once: leave out one of the two")

// shardsOf returns the number of shards for a job with replicas.
func shardsOf(cfg engine.SamplerConfig) (int, error) {
	if learnsScales(cfg.Spec.Sampler) {
		return 0, errLearnsScales
	}
	shards := usualShards
	if cfg.Tempering.Split > 1 {
		shards = cfg.Tempering.Split
	}
	for cfg.Spec.Chains%shards != 0 {
		shards--
	}
	return shards, nil
}

func learnsScales(s samplers.Config) bool {
	return s.Mass.Adapts() || s.Slices > 0 || s.Kind == "slice"
}

// delegate hands the scans of a sampler to the replicas of the job, if it has any.
func delegate(ctx context.Context, s *engine.Sampler, cfg engine.SamplerConfig) {
	job := jobOf(ctx)
	if job.Replicas == nil || job.Replicas.Size() == 1 {
		return
	}
	shape, _ := binary.Append(nil, binary.LittleEndian, ladderShape{uint32(cfg.Spec.Rungs), uint32(cfg.Spec.Chains), uint32(cfg.Shards)}) // of a fixed size
	kind := fmt.Sprint("ladder ", job.ladders.Add(1))
	local := func(_ context.Context, task []byte) ([]byte, error) { return s.ScanShard(task[len(shape):]) }
	ctx = context.WithoutCancel(ctx) // an interrupt ends a round between two scans
	s.Delegate(func(task []byte) ([]byte, error) {
		return job.Replicas.Do(ctx, kind, slices.Concat(shape, task), local)
	})
}

// AsReplica returns options with which [Temper] makes no rounds, but passes a worker for its distribution to serve. The result is empty.
func AsReplica(serve func(Worker) error) TemperOptions { return TemperOptions{serve: serve} }

// serveLadders calls serve with a worker that keeps a sampler for the shape of the last task.
func serveLadders(b *backend.Backend, cfg engine.SamplerConfig, theta []float32, serve func(Worker) error) error {
	var s *engine.Sampler
	var current ladderShape
	drop := func() {
		if s != nil {
			s.Close()
		}
		s = nil
	}
	defer drop()
	return serve(func(_ context.Context, task []byte) ([]byte, error) {
		var shape ladderShape
		n, err := binary.Decode(task, binary.LittleEndian, &shape)
		if err != nil {
			return nil, err
		}
		if s == nil || shape != current {
			drop()
			if s, err = engine.NewSampler(b, withoutRefit(shape.of(cfg))); err != nil {
				return nil, err
			}
			if err := s.Start(theta); err != nil {
				return nil, err
			}
			current = shape
		}
		return s.ScanShard(task[n:])
	})
}

// of returns a configuration with the shape. Its β do not matter, since every task has them.
func (shape ladderShape) of(cfg engine.SamplerConfig) engine.SamplerConfig {
	if int(shape.Rungs) != cfg.Spec.Rungs {
		cfg.Start, cfg.Tempering.Betas, cfg.Tempering.Ladder = engine.Adapted{}, nil, "adaptive"
	}
	cfg.Spec.Rungs, cfg.Tempering.Rungs = int(shape.Rungs), int(shape.Rungs)
	cfg.Spec.Chains, cfg.Tempering.Chains = int(shape.Chains), int(shape.Chains)
	cfg.Shards = int(shape.Shards)
	return cfg
}
