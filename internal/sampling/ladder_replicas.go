package sampling

import (
	"bytes"
	"context"
	"errors"
	"fmt"

	"github.com/fxamacker/cbor/v2"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/states"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file divides the ladders on the device into shards, and lends these to the replicas of a job. The tasks are those of
// [engine.Sampler.ScanShard].

// usualShards is the number of shards of a job with replicas whose experiment has only one. It does not depend on the number of replicas,
// since each shard has its own random numbers.
const usualShards = 8

// smallShard is the number of rows below which a call of a network mostly reads its weights and waits for its message.
const smallShard = 64

// replicaShards returns the number of shards for the ladders of a model that was trained in one: the usual number, or half of it if the
// shards would be small.
func replicaShards(rungs, ladders int) int {
	if rungs*ladders < smallShard*usualShards {
		return largestDivisor(ladders, usualShards/2)
	}
	return largestDivisor(ladders, usualShards)
}

var errLearnsScales = errors.New("replicas: sampler.mass: adapt and slice steps learn from all ladders at once: leave out one of the two")

// Shards returns the number of shards into which the job of ctx divides the work on a model that was trained in so many.
func Shards(ctx context.Context, trained int) int {
	if trained <= 1 && jobOf(ctx).Divide {
		return usualShards
	}
	return max(trained, 1)
}

// LadderShards returns the divisor of a number of ladders that replaces a wanted number of shards. It is a larger one if that is near, so
// that no shard has more rows than wanted.
func LadderShards(ladders, wanted int) int {
	for shards := wanted; shards <= 2*wanted; shards++ {
		if ladders%shards == 0 {
			return shards
		}
	}
	return largestDivisor(ladders, wanted)
}

func largestDivisor(n, limit int) int {
	for n%limit != 0 {
		limit--
	}
	return limit
}

// Sharded returns options for a model that was trained in so many shards. Its ladders are divided likewise, with replicas or without.
func Sharded(o TemperOptions, trained int) TemperOptions {
	o.trainedShards = trained
	return o
}

// ByShard returns options for a network that depends on the number of ladders in a shard.
func ByShard(o TemperOptions, network func(ladders int) models.Energy) TemperOptions {
	o.network = network
	return o
}

// divide sets the shards of a ladder.
func (o *TemperOptions) divide(ctx context.Context, cfg *engine.SamplerConfig) error {
	job := jobOf(ctx)
	stored, resumes := readLadderState(job.Checkpoint.peek())
	legacy := resumes && stored.Shards == 0 // earlier versions divided only for replicas and always alike, and their states keep that
	switch learns := LearnsScales(cfg.Spec.Sampler); {
	case learns && job.Divide && o.trainedShards == 0:
		return errLearnsScales
	case learns:
	case o.trainedShards > 1 && !legacy:
		cfg.Shards = LadderShards(cfg.Spec.Chains, o.trainedShards)
		o.shardRows = cfg.Spec.Rungs * cfg.Spec.Chains / cfg.Shards
	case job.Divide && cfg.Tempering.Split > 1:
		cfg.Shards = largestDivisor(cfg.Spec.Chains, cfg.Tempering.Split)
	case job.Divide && o.trainedShards == 1 && !legacy:
		cfg.Shards = replicaShards(cfg.Spec.Rungs, cfg.Spec.Chains)
	case job.Divide:
		cfg.Shards = largestDivisor(cfg.Spec.Chains, usualShards)
	}
	if o.network != nil {
		cfg.Spec.Network, o.shardRows = o.network(cfg.Spec.Chains/max(1, cfg.Shards)), 0
	}
	return nil
}

// LearnsScales reports whether a kernel learns from all ladders at once, so that they cannot be divided into shards.
func LearnsScales(s samplers.Config) bool {
	return s.Mass.Adapts() || s.Slices > 0 || s.Kind == "slice"
}

// ladderSetupMagic begins the setup of a ladder's stage. A ladderSetup follows, in CBOR.
const ladderSetupMagic = "ladder\n"

// ladderSetup has everything in which the ladders of one model may differ. A replica has the rest of the [engine.Spec] itself.
type ladderSetup struct {
	Network  string // see networkName
	Theta    []byte
	Blending *flat.Blending `cbor:",omitempty"` // see [BlendingOfStage]

	Rungs, Chains int
	Seed          uint64
	Space         states.Space
	Aligned       bool
	Exchange      string
	Reference     *models.Gaussian // of a linear path of real states, see [engine.Spec.SetLinearPath]
	SiteReference *models.Sites
	Sampler       samplers.Config

	Tempering           tempering.Config
	Adapted             engine.Adapted
	Init                string
	Contexts            []float32
	Shards, StepsBefore int
}

// networkName tells a model's own network from others that are derived from it, such as a conditional one. The identity of stored
// ladders covers this text, so it must not follow a type that is renamed.
func networkName(e models.Energy) string {
	name := models.StoredName(e)
	switch e.(type) {
	case flat.Blend:
		name = "flat.Blend"
	case flat.Projected:
		name = "flat.Projected"
	}
	name += fmt.Sprintf(" of %d numbers with %d parameters", e.Dim(), models.NumParams(e))
	if blending := blendingOf(e); blending != nil {
		name += " and " + blending.String()
	}
	return name
}

// blendingOf returns that of a blend; nil for other energies.
func blendingOf(e models.Energy) *flat.Blending {
	if blend, ok := e.(flat.Blend); ok {
		return &blend.Blending
	}
	return nil
}

// BlendingOfStage returns that of a setup if it is of a blend's ladder; else nil. Like the weights, it is known only to the lead.
func BlendingOfStage(data []byte) *flat.Blending {
	var setup struct{ Blending *flat.Blending }
	data, ok := bytes.CutPrefix(data, []byte(ladderSetupMagic))
	if !ok || Decode(data, &setup) != nil { // The helper reports a damaged setup.
		return nil
	}
	return setup.Blending
}

// borrower returns what places the shards of a sampler with the weights theta on the replicas of the job; nil if it has none.
func borrower(ctx context.Context, cfg engine.SamplerConfig, theta []float32) (ladder.Borrow, error) {
	replicas := jobOf(ctx).Replicas
	if replicas == nil || replicas.Size() == 1 || cfg.Shards <= 1 {
		return nil, nil
	}
	cfg = withoutRefit(cfg)
	sp := cfg.Spec
	sites, _ := sp.Reference.(*models.Sites)
	var gaussian *models.Gaussian
	if sp.Reference != nil {
		gaussian = sp.Gaussian()
	}
	setup, err := cbor.Marshal(ladderSetup{
		Network: networkName(sp.Network), Theta: engine.Bytes(theta), Blending: blendingOf(sp.Network),
		Rungs: sp.Rungs, Chains: sp.Chains, Seed: sp.Seed, Space: sp.Space, Aligned: sp.Aligned, Exchange: sp.Exchange,
		Reference: gaussian, SiteReference: sites, Sampler: sp.Sampler,
		Tempering: cfg.Tempering, Adapted: cfg.Start, Init: cfg.Init, Contexts: cfg.Contexts, Shards: cfg.Shards, StepsBefore: cfg.StepsBefore,
	})
	if err != nil {
		return nil, err
	}
	stage := &Stage{Name: "ladder", Setup: append([]byte(ladderSetupMagic), setup...)}
	ctx = context.WithoutCancel(ctx) // an interrupt ends a round between two spans
	return func(shard int, work func(ask func([]byte) ([]byte, error), verify bool) error) error {
		return replicas.Borrow(ctx, stage, shard, func(remote Worker, fresh bool) error {
			if remote == nil {
				return work(nil, false)
			}
			return work(func(task []byte) ([]byte, error) { return remote(ctx, task) }, fresh)
		})
	}, nil
}

// LadderHelper returns the helper for the ladders of a distribution. derived returns the other networks that its ladders may have, see
// [ByShard].
func LadderHelper(b *backend.Backend, own engine.Spec, derived ...func(ladders int) models.Energy) Helper {
	return func(data []byte) (Worker, func(), error) {
		data, ok := bytes.CutPrefix(data, []byte(ladderSetupMagic))
		if !ok || own.Network == nil {
			return nil, nil, ErrOtherModel
		}
		var setup ladderSetup
		if err := decode(data, &setup, cbor.ExtraDecErrorUnknownField); err != nil {
			return nil, nil, err
		}
		cfg := setup.config(own)
		for _, network := range derived {
			if networkName(cfg.Spec.Network) != setup.Network {
				cfg.Spec.Network = network(setup.Chains / max(1, setup.Shards))
			}
		}
		if networkName(cfg.Spec.Network) != setup.Network {
			return nil, nil, ErrOtherModel
		}
		theta, err := engine.Numbers[float32](setup.Theta)
		if err != nil {
			return nil, nil, err
		}
		s, err := engine.NewSampler(b, cfg)
		if err != nil {
			return nil, nil, err
		}
		if err := s.StartAt(theta, cfg.Start, nil); err != nil {
			s.Close()
			return nil, nil, err
		}
		return ladderWorker(s), s.Close, nil
	}
}

// config completes the setup by a replica's own specification.
func (s ladderSetup) config(sp engine.Spec) engine.SamplerConfig {
	sp.Rungs, sp.Chains, sp.Seed = s.Rungs, s.Chains, s.Seed
	sp.Space, sp.Aligned, sp.Exchange, sp.Sampler = s.Space, s.Aligned, s.Exchange, s.Sampler
	switch {
	case s.Reference != nil:
		sp.SetLinearPath(s.Reference)
	case s.SiteReference != nil:
		sp.Reference = s.SiteReference
	default:
		sp.Reference = nil
	}
	return engine.SamplerConfig{Spec: sp, Tempering: s.Tempering, Start: s.Adapted, Init: s.Init, Contexts: s.Contexts, Shards: s.Shards, StepsBefore: s.StepsBefore}
}

// keepRows doubles the shards of a ladder that gets more rungs, as far as its ladders can be divided, so that its programs do not outgrow
// those of the training.
func (o TemperOptions) keepRows(cfg *engine.SamplerConfig, rungs int) {
	for o.shardRows > 0 && rungs*cfg.Spec.Chains > o.shardRows*cfg.Shards && cfg.Spec.Chains%(2*cfg.Shards) == 0 {
		cfg.Shards *= 2
	}
}
