package model

import (
	"bytes"
	"cmp"
	"context"

	"github.com/fxamacker/cbor/v2"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/internal/sampling/subfamily"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file divides the sampling of a model among replicas: ladders into shards, and samples that each have a chain, a flow or a descent
// of their own into parts.

// Sharded returns options whose ladders are divided like the work of the training, so that their programs have as many rows.
func (sm Sampler) Sharded(o sampling.TemperOptions) sampling.TemperOptions {
	return sampling.Sharded(o, sm.model.Layout().NumShards())
}

// WithShardRows returns a context in which a GPU evaluates no more energies at once than a shard of the training has rows, since a model
// that was divided into shards may leave no room for more.
func WithShardRows(ctx context.Context, m *Model, b *backend.Backend) context.Context {
	layout := m.Layout()
	if b.Kind() != backend.CUDA || layout.PerGroup() == 1 {
		return ctx
	}
	return engine.WithRowLimit(ctx, layout.Shards(0)[0].Rows())
}

// Helper returns the part of a replica in the samplings and evaluations of the model. It needs no weights: the lead sends them.
func Helper(m *Model, b *backend.Backend) sampling.Helper {
	var derived []func(ladders int) models.Energy
	if rbm, ok := m.Network.(*models.RBM); ok {
		derived = append(derived, func(ladders int) models.Energy { return LayersOf(rbm, ladders) })
	}
	ladders := sampling.LadderHelper(b, m.chains.Spec, derived...)
	if potts, ok := m.chains.Spec.Network.(*models.Pairwise); ok {
		ladders = subfamily.Helper(potts, m.Discrete().base(), ladders)
	}
	if m.Kind() == Conditional {
		ladders = contexts.Helper(func() (*contexts.Solver, error) { return m.Contexts().NewSolver(b, Snapshot{}) }, ladders)
	}
	ladders = m.drivenHelper(b, ladders)
	return func(setup []byte) (sampling.Worker, func(), error) {
		if blending := sampling.BlendingOfStage(setup); blending != nil && m.reference != nil {
			return sampling.LadderHelper(b, BlendSpec(m, m.chains.Spec, *blending))(setup)
		}
		encoded, ok := bytes.CutPrefix(setup, []byte(partsMagic))
		if !ok {
			return ladders(setup)
		}
		var p parts
		if err := cbor.Unmarshal(encoded, &p); err != nil {
			return nil, nil, err
		}
		theta, err := engine.Numbers[float32](p.Theta)
		if err != nil {
			return nil, nil, err
		}
		sampled := WithDuration(m, p.Duration)
		if p.Beta != nil {
			sampled = WithBlending(m, flat.Blending{Beta: *p.Beta, LogFactors: p.LogFactors})
		}
		compiled := &engine.Programs{}
		return sampling.PartWorker(sampled.Sampler().drawPart(b, compiled, Snapshot{Theta: theta, Step: p.Step, adapted: p.Adapted}, p)), compiled.Close, nil
	}
}

// coldRungs is the number of rungs that make additional sweeps on a ladder of both layers of a restricted Boltzmann machine.
const coldRungs = 2

// LayersOf returns the joint distribution of both layers of a machine, for the number of ladders in a shard.
func LayersOf(rbm *models.RBM, ladders int) *models.Layers {
	return models.NewLayers(rbm, coldRungs*ladders)
}

// partsMagic begins the setup of samples in parts. The parts follow, in CBOR.
const partsMagic = "parts\n"

// parts describes samples that are drawn in independent parts.
type parts struct {
	Theta      []byte
	Step       int
	Adapted    engine.Adapted
	Beta       *float64  `cbor:",omitempty"` // of a blend
	LogFactors []float32 `cbor:",omitempty"`
	Duration   float64   `cbor:",omitempty"` // see [WithDuration]

	Samples, Size int // in all, and in each part but the last
	Seed          uint64
	Quick         bool
	Burn, Gap     int
	Beyond        int
	Label         *int
	Guidance      *float64
	Starts        []byte `cbor:",omitempty"`
}

// count returns the number of parts.
func (p parts) count() int { return (p.Samples + p.Size - 1) / p.Size }

// part is the result of one.
type part struct {
	X       []byte
	Labels  []int32
	Halfway []byte
	Chains  int
	Accept  []float64
	Round   *tempering.Round
}

// partSize returns the number of samples in a part; 0 if the samples are not drawn in parts.
func (sm Sampler) partSize(ctx context.Context, o DrawOptions) int {
	shards := sampling.Shards(ctx, sm.model.Layout().NumShards())
	if !sm.model.recipe().features().separate || o.repulsive || o.Trajectory || shards == 1 {
		return 0
	}
	return min((o.Samples+shards-1)/shards, maxIndependentChains)
}

// drawPart returns the function that draws a part. Descents share compiled programs.
func (sm Sampler) drawPart(b *backend.Backend, compiled *engine.Programs, w Snapshot, p parts) sampling.Part {
	return func(ctx context.Context, number int) ([]byte, error) {
		if p.Quick {
			spec := sm.model.chains.Spec
			spec.Seed = p.Seed
			x, err := engine.DescendBatch(ctx, b, compiled, spec, w.Theta, quickLevels*spec.Rungs, p.Samples, number)
			if err != nil {
				return nil, err
			}
			return cbor.Marshal(part{X: engine.Bytes(x)})
		}
		o := DrawOptions{Samples: min(p.Size, p.Samples-number*p.Size), Seed: rng.Uint64(p.Seed, rng.Sample, 1, uint32(number), 0),
			Burn: p.Burn, Gap: p.Gap, Label: p.Label, Guidance: p.Guidance, parts: p.count(), first: number * p.Size}
		if len(p.Starts) > 0 {
			var err error
			if o.starts, err = engine.Numbers[float32](p.Starts); err != nil {
				return nil, err
			}
		}
		if number == 0 { // the chains of all parts are alike, so one verdict serves all
			o.Beyond = p.Beyond
		}
		s, err := sm.model.recipe().sample(ctx, b, w, o)
		if err != nil {
			return nil, err
		}
		return cbor.Marshal(part{X: engine.Bytes(s.X), Labels: s.Labels, Halfway: s.halfway, Chains: s.Chains, Accept: s.Accept, Round: s.Round})
	}
}

// sampleInParts draws independent samples in parts of a size, on the replicas of the job if it has any.
func (sm Sampler) sampleInParts(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions, size int) (*Samples, error) {
	p := parts{Theta: engine.Bytes(w.Theta), Step: w.Step, Adapted: w.adapted, Samples: o.Samples, Size: size, Seed: o.Seed, Quick: o.Quick,
		Burn: o.Burn, Gap: o.Gap, Beyond: o.Beyond, Label: o.Label, Guidance: o.Guidance, Starts: engine.Bytes(o.starts), Duration: sm.model.duration}
	if blending := BlendingOf(sm.model); blending != nil {
		p.Beta, p.LogFactors = &blending.Beta, blending.LogFactors
	}
	setup, err := cbor.Marshal(p)
	if err != nil {
		return nil, err
	}
	compiled := &engine.Programs{}
	defer compiled.Close()
	out, done := &Samples{}, 0
	err = sampling.InParts(ctx, append([]byte(partsMagic), setup...), p.count(), sm.drawPart(b, compiled, w, p), func(result []byte) error {
		var got part
		if err := sampling.Decode(result, &got); err != nil {
			return err
		}
		x, err := engine.Numbers[float32](got.X)
		if err != nil {
			return err
		}
		out.add(got, x)
		if done++; o.Scan != nil && !o.Quick {
			o.Scan(done*o.Burn/p.count(), o.Burn)
		}
		if o.streamed == nil {
			return nil
		}
		return o.streamed(out.X)
	})
	if err != nil {
		return nil, err
	}
	if out.Round != nil && out.Round.Ladders == min(size, o.Samples) && out.Round.Scans <= 1 { // it describes the chains of the first part
		out.Round.Ladders = out.Chains
	}
	return out, nil
}

// add appends a part, whose states are x [n·dim].
func (s *Samples) add(p part, x []float32) {
	s.X, s.Labels, s.halfway = append(s.X, x...), append(s.Labels, p.Labels...), append(s.halfway, p.Halfway...)
	s.Chains += p.Chains
	s.Round = cmp.Or(s.Round, p.Round)
	if s.Accept == nil {
		s.Accept = p.Accept
		return
	}
	share := float64(len(x)) / float64(len(s.X))
	for k, a := range p.Accept {
		s.Accept[k] += float64((a - s.Accept[k]) * share)
	}
}
