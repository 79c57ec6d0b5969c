package engine

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/compute/mixing"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// samplerState is what [Sampler.Save] writes, with package gob.
type samplerState struct {
	Files  map[string][]byte // of the cut, as safetensors
	Meta   []byte
	Noise  [][][]float32 // by shard, see [explore.NoiseChains.Arrays]
	Number int
	Still  []int
	Age    []uint64
	Round  *roundState // nil between rounds
}

// roundState has the fields of an [openRound] that scans change.
type roundState struct {
	Elapsed          time.Duration
	Scans, NonFinite int
	V                [][]float64 // [row][kept scan]
	Stride           int         // of V
	Accept, Sweeps   []float64
	Series           [][][]float64
	Kept, IndexEvery int
	Index            [][]int32
	Pairs            []tempering.Pair
	PairStride       int
	Invalid          mixing.Invalid // nil from earlier versions
}

// paramsFile is the file of a cut that has the parameters of the model.
const paramsFile = "params"

// Save returns the state of the sampler, between two rounds or from RoundOptions.Each of a measuring round. It lacks the scales that
// sampler.mass and slice steps have learnt for the next round that adapts. It also lacks the parameters of the model, which no round
// changes: [Sampler.Load] keeps those of its own sampler, so the caller must know that they are the same.
func (s *Sampler) Save() ([]byte, error) {
	if err := s.collect(); err != nil {
		return nil, err
	}
	cut, err := s.t.Cut()
	if err != nil {
		return nil, err
	}
	delete(cut.Files, paramsFile)
	state := samplerState{Files: map[string][]byte{}, Meta: cut.Meta, Number: s.number, Still: s.still, Age: s.age}
	for name, tensors := range cut.Files {
		var file bytes.Buffer
		if err := checkpoint.EncodeSafetensors(&file, tensors, nil); err != nil {
			return nil, err
		}
		state.Files[name] = file.Bytes()
	}
	for _, shard := range s.t.group.shards {
		arrays, err := shard.Noise().Arrays(false)
		if err != nil {
			return nil, err
		}
		state.Noise = append(state.Noise, arrays)
	}
	if s.open != nil {
		state.Round = s.roundState()
	}
	var out bytes.Buffer
	err = gob.NewEncoder(&out).Encode(state)
	return out.Bytes(), err
}

// Load sets a started sampler with the same configuration to a state of Save. If that was within a round, the next call of Round
// continues it, and begins by calling RoundOptions.Each for the last scan again.
func (s *Sampler) Load(data []byte) (err error) {
	var state samplerState
	if err := gob.NewDecoder(bytes.NewReader(data)).Decode(&state); err != nil {
		return fmt.Errorf("engine: state of a sampler: %w", err)
	}
	if n := len(s.t.group.shards); len(state.Noise) != n {
		return fmt.Errorf("engine: state of a sampler with %d shards, want %d", len(state.Noise), n)
	}
	cut := checkpoint.Cut{Files: map[string][]checkpoint.Tensor{}, Meta: state.Meta}
	for name, file := range state.Files {
		if cut.Files[name], _, err = checkpoint.DecodeSafetensors(bytes.NewReader(file), int64(len(file))); err != nil {
			return fmt.Errorf("engine: state of a sampler: %s: %w", name, err)
		}
	}
	if _, saved := state.Files[paramsFile]; !saved { // earlier versions saved them
		own, err := s.t.Cut()
		if err != nil {
			return err
		}
		cut.Files[paramsFile] = own.Files[paramsFile]
	}
	if err := s.t.Restore(&cut); err != nil {
		return err
	}
	for i, shard := range s.t.group.shards {
		if err := shard.Noise().SetArrays(state.Noise[i]); err != nil {
			return err
		}
	}
	s.number, s.open = state.Number, nil
	copy(s.still, state.Still)
	copy(s.age, state.Age)
	if state.Round != nil {
		s.reopenRound(state.Round)
	}
	return nil
}

// roundState returns the state of the open round.
func (s *Sampler) roundState() *roundState {
	open := s.open
	return &roundState{Elapsed: runclock.Since(open.began), Scans: open.Scans, NonFinite: open.nonFinite, Accept: open.accept, Sweeps: open.sweeps,
		V: slices.Concat(open.V.Values...), Stride: open.V.Stride, Invalid: open.Invalid, Pairs: open.Pairs(), PairStride: open.Work.Stride,
		Series: open.Statistics.Values, Kept: open.Statistics.Stride / s.t.cfg.Spec.statisticsStride(),
		Index: open.Walkers.Kept, IndexEvery: open.Walkers.Stride}
}

// reopenRound continues a measuring round, after its walkers have been restored.
func (s *Sampler) reopenRound(r *roundState) {
	open := s.newRound(false)
	open.began = open.began.Add(-r.Elapsed)
	open.Scans, open.nonFinite = r.Scans, r.NonFinite
	open.accept, open.sweeps = r.Accept, r.Sweeps
	open.Restarts = s.t.ensemble.Snapshot().Restarts
	open.V.Values, open.V.Stride = slices.Collect(slices.Chunk(r.V, open.Ladders())), r.Stride
	open.Statistics.Values, open.Statistics.Stride = r.Series, r.Kept*open.Statistics.Stride
	open.Walkers.Kept, open.Walkers.Stride = r.Index, r.IndexEvery
	open.Work.Stride = r.PairStride
	for i, pair := range r.Pairs {
		open.Work.Values[2*i], open.Work.Values[2*i+1] = pair.Up, pair.Down
	}
	copy(open.Invalid, r.Invalid)
	s.open = open
}
