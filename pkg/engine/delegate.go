package engine

import (
	"bytes"
	"encoding/binary"
	"encoding/gob"
	"fmt"
	"io"
	"math"

	"github.com/kelvin-ebm/kelvin/pkg/explore"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file lets other processes make the scans of a sampler's shards. Unlike the shards of a training they keep nothing: a task has the
// states, and the answer brings them back. That costs bandwidth, and makes the loss of a process harmless.

// shardTask is everything that a scan of a shard depends on, besides the configuration and the weights.
type shardTask struct {
	Shard        int
	Scan, Seed   uint64
	Betas, Steps []float32        // by row
	Reference    *models.Gaussian // nil unless it moves
	Draw         explore.Draw
	Offered      []float32 // with From, see [explore.NoiseChains.Propose]
	From         []int32
	Arrays       []byte // see shardArrays
}

// scanShard makes the scan of a task here, or through the delegate. work is that of noise levels.
func (g *group) scanShard(t shardTask) (found explore.Found, work []float64, err error) {
	s := g.shards[t.Shard]
	if g.delegate == nil {
		return t.run(s)
	}
	arrays, err := shardArrays(s, false)
	if err != nil {
		return found, nil, err
	}
	t.Seed, t.Reference, t.Arrays = s.Seed, g.reference, packArrays(nil, arrays...)
	t.Betas, t.Steps = g.byRow(g.betas)[t.Shard], g.byRow(g.steps)[t.Shard]
	var task bytes.Buffer
	if err := gob.NewEncoder(&task).Encode(t); err != nil {
		return found, nil, err
	}
	answer, err := g.delegate(t.Shard, task.Bytes())
	if err != nil {
		return found, nil, err
	}
	const results = 5 // arrays that ScanShard puts first
	numbers, rest, err := unpackArrays[float64](answer, results)
	if err != nil || len(numbers) != results || len(numbers[4]) != 1 {
		return found, nil, fmt.Errorf("engine: an answer of %d bytes is not that of a shard", len(answer))
	}
	found = explore.Found{V: numbers[0], V0: numbers[1], Accept: numbers[2], NonFinite: int(numbers[4][0])}
	return found, numbers[3], g.loadShard(t.Shard, rest)
}

func (t shardTask) run(s *explore.Chains) (found explore.Found, work []float64, err error) {
	if s.Noise() != nil {
		return s.Noise().Propose(t.Scan, t.Offered, t.From)
	}
	_, found, err = s.Scan(t.Scan, t.Draw, nil)
	return found, nil, err
}

// Delegate hands the scans of the shards to do from now on, see SamplerConfig.Shards. do is called for all shards at once. It must return what
// [Sampler.ScanShard] returns for the task: of this sampler, or of a started one with the same configuration and weights.
func (s *Sampler) Delegate(do func(task []byte) (answer []byte, err error)) {
	if do == nil {
		s.DelegateShards(nil)
		return
	}
	s.DelegateShards(func(_ int, task []byte) ([]byte, error) { return do(task) })
}

// DelegateShards is [Sampler.Delegate] for a caller that places tasks by the number of their shard.
func (s *Sampler) DelegateShards(do func(shard int, task []byte) (answer []byte, err error)) {
	s.t.group.delegate = do
}

// ScanShard answers a task of [Sampler.Delegate], and replaces the states of that shard. Tasks for different shards may run at once. Their
// format is private to a version of this package.
func (s *Sampler) ScanShard(task []byte) (answer []byte, err error) {
	g := s.t.group
	var t shardTask
	if err := gob.NewDecoder(bytes.NewReader(task)).Decode(&t); err != nil {
		return nil, fmt.Errorf("engine: task of a shard: %w", err)
	}
	if t.Shard < 0 || t.Shard >= len(g.shards) {
		return nil, fmt.Errorf("engine: task of shard %d, want one of %d", t.Shard, len(g.shards))
	}
	shard := g.shards[t.Shard]
	shard.Seed = t.Seed
	shard.SetRows(t.Betas, t.Steps)
	if t.Reference != nil && g.spec.Variational {
		shard.SetReference(*t.Reference)
	}
	if err := g.loadShard(t.Shard, t.Arrays); err != nil {
		return nil, err
	}
	found, work, err := t.run(shard)
	if err != nil {
		return nil, err
	}
	arrays, err := shardArrays(shard, true)
	answer = packArrays(nil, found.V, found.V0, found.Accept, work, []float64{float64(found.NonFinite)})
	return packArrays(answer, arrays...), err
}

// shardArrays returns the states of a shard, followed by [explore.NoiseChains.Arrays].
func shardArrays(s *explore.Chains, candidates bool) ([][]float32, error) {
	live, err := s.Live()
	if err != nil {
		return nil, err
	}
	others, err := s.Noise().Arrays(candidates)
	return append([][]float32{live}, others...), err
}

// loadShard is the inverse of shardArrays and packArrays.
func (g *group) loadShard(shard int, packed []byte) error {
	arrays, _, err := unpackArrays[float32](packed, math.MaxInt)
	if want := g.places[shard].Rows() * g.spec.dim(); err != nil || len(arrays) == 0 || len(arrays[0]) != want {
		return fmt.Errorf("engine: shard %d: %d bytes do not have its %d numbers", shard, len(packed), want)
	}
	g.shards[shard].Load(arrays[0], nil)
	return g.shards[shard].Noise().SetArrays(arrays[1:])
}

// packArrays appends arrays, each after its size in bytes as a uint64. Unlike those of package gob, these bytes are the same in every process.
func packArrays[T float32 | float64](to []byte, arrays ...[]T) []byte {
	for _, a := range arrays {
		to = binary.LittleEndian.AppendUint64(to, uint64(len(a)*size[T]()))
		to = append(to, Bytes(a)...)
	}
	return to
}

// unpackArrays reads up to n arrays of packArrays.
func unpackArrays[T float32 | float64](data []byte, n int) (arrays [][]T, rest []byte, err error) {
	const header = 8
	for len(data) > 0 && len(arrays) < n {
		if len(data) < header || binary.LittleEndian.Uint64(data) > uint64(len(data)-header) {
			return nil, nil, io.ErrUnexpectedEOF
		}
		end := header + binary.LittleEndian.Uint64(data)
		a, err := Numbers[T](data[header:end])
		if err != nil {
			return nil, nil, err
		}
		arrays, data = append(arrays, a), data[end:]
	}
	return arrays, data, nil
}
