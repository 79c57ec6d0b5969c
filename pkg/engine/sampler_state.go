package engine

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"time"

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

// roundState has the fields of a [watch] that scans change.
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
	PairAttempts     []int
}

// Save returns the state of the sampler, between two rounds or from RoundOptions.Each of a measuring round. It lacks the scales that
// sampler.mass and slice steps have learnt for the next round that adapts.
func (s *Sampler) Save() ([]byte, error) { return s.save(true) }

// SaveChains is [Sampler.Save] without the parameters of the model, which no round changes, and which may be far larger than the rest.
// [Sampler.Load] then keeps those of its own sampler, so the caller must know that they are the same.
func (s *Sampler) SaveChains() ([]byte, error) { return s.save(false) }

// paramsFile is the file of a cut that has the parameters of the model.
const paramsFile = "params"

func (s *Sampler) save(withParams bool) ([]byte, error) {
	cut, err := s.t.Cut()
	if err != nil {
		return nil, err
	}
	if !withParams {
		delete(cut.Files, paramsFile)
	}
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
		state.Round = s.open.state()
	}
	var out bytes.Buffer
	err = gob.NewEncoder(&out).Encode(state)
	return out.Bytes(), err
}

// Load sets a started sampler with the same configuration to a state of Save or SaveChains. If that was within a round, the next call of
// Round continues it, and begins by calling RoundOptions.Each for the last scan again.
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
	if _, saved := state.Files[paramsFile]; !saved {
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
	if state.Round == nil {
		return nil
	}
	if s.open, err = s.newWatch(RoundOptions{Scans: state.Round.Scans}); err != nil {
		return err
	}
	s.open.restore(state.Round)
	return nil
}

func (w *watch) state() *roundState {
	r := &roundState{Elapsed: time.Since(w.began), Scans: w.scans, NonFinite: w.nonFinite, Stride: w.record.Stride(), Accept: w.accept, Sweeps: w.sweeps,
		Series: w.series, Kept: w.kept, IndexEvery: w.indexEvery, Index: w.index}
	for row := range w.rungs * w.chains {
		r.V = append(r.V, w.record.Chain(row/w.chains, row%w.chains))
	}
	if w.work != nil {
		r.Pairs, r.PairStride, r.PairAttempts = w.work.pairs, w.work.stride, w.work.attempts
	}
	return r
}

func (w *watch) restore(r *roundState) {
	w.began = time.Now().Add(-r.Elapsed)
	w.scans, w.nonFinite = r.Scans, r.NonFinite
	w.accept, w.sweeps = r.Accept, r.Sweeps
	w.series, w.kept = r.Series, r.Kept
	w.index, w.indexEvery = r.Index, r.IndexEvery
	v := make([]float64, len(r.V))
	for scan := range r.Scans { // the record drops the same scans again, so any values will do for them
		for row, kept := range r.V {
			v[row] = kept[scan/r.Stride]
		}
		w.record.Add(v)
	}
	if w.work != nil {
		w.work.pairs, w.work.stride, w.work.attempts = r.Pairs, r.PairStride, r.PairAttempts
	}
}
