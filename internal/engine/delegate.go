package engine

import (
	"bytes"
	"encoding/binary"
	"encoding/gob"
	"fmt"
	"io"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
)

// This file has the messages by which other processes make the spans of a sampler's shards. Such a process gets the states once in a round,
// and keeps them. If it is lost, another one repeats the scans since the states that the sampler has.

// shardTask asks for the records of a span.
type shardTask struct {
	Shard      int
	Epoch      uint64
	Span       span
	State      *shardState // at the span's first scan or before; nil if the process should have the ladders
	WantsState bool        // after the span
}

// shardAnswer answers a shardTask.
type shardAnswer struct {
	Missing bool   // the process does not have the ladders, and has done nothing
	Records []byte // see packRecords
	State   *shardState
}

// ScanShard answers a task that another sampler has sent by [ladder.Outlook.Borrow], and replaces the states of that shard. Tasks for
// different shards may run at once. Their format is private to a version of this package.
func (s *Sampler) ScanShard(task []byte) (answer []byte, err error) {
	var t shardTask
	if err := gob.NewDecoder(bytes.NewReader(task)).Decode(&t); err != nil {
		return nil, fmt.Errorf("engine: task of a shard: %w", err)
	}
	if t.Shard < 0 || t.Shard >= len(s.kept) {
		return nil, fmt.Errorf("engine: task of shard %d, want one of %d", t.Shard, len(s.kept))
	}
	if s.t.perm == nil {
		return nil, ErrNotStarted
	}
	if s.kept[t.Shard] == nil {
		s.kept[t.Shard] = newShardLadders(s.t, t.Shard)
	}
	ladders := s.kept[t.Shard]
	if own := s.spans; own != nil && own.epoch == t.Epoch { // the device has room for only one copy
		ladders = own.shards[t.Shard].shardLadders
	}
	if t.State != nil {
		if err := ladders.restore(t.Epoch, t.State); err != nil {
			return nil, err
		}
	}
	if ladders.epoch != t.Epoch || ladders.t.scan > t.Span.From {
		return encodeGob(shardAnswer{Missing: true})
	}
	records, err := ladders.run(t.Span)
	if err != nil {
		return nil, err
	}
	var out shardAnswer
	if out.Records, err = ladders.t.cfg.Spec.packRecords(records); err == nil && t.WantsState {
		out.State, err = ladders.state()
	}
	if err != nil {
		return nil, err
	}
	return encodeGob(out)
}

func encodeGob(v any) ([]byte, error) {
	var out bytes.Buffer
	err := gob.NewEncoder(&out).Encode(v)
	return out.Bytes(), err
}

// askShard returns the answer of another process.
func askShard(ask func([]byte) ([]byte, error), t shardTask) (answer shardAnswer, err error) {
	data, err := encodeGob(t)
	if err != nil {
		return answer, err
	}
	if data, err = ask(data); err != nil {
		return answer, err
	}
	if err := gob.NewDecoder(bytes.NewReader(data)).Decode(&answer); err != nil {
		return answer, fmt.Errorf("engine: an answer of %d bytes is not that of a shard: %w", len(data), err)
	}
	return answer, nil
}

// packRecords encodes the records of a shard with this spec, one after the other.
func (s Spec) packRecords(records []scanRecord) (out []byte, err error) {
	var before []float64
	for _, r := range records {
		for _, v := range [][]float64{r.V, r.Below, r.Above, r.Accept, {float64(r.NonFinite)}} {
			out = append(out, Bytes(backend.To32(v))...)
		}
		out, before = s.appendV0(out, r, before), r.V
		out = append(out, Bytes(r.Statistics)...)
		if r.Targets == nil {
			continue
		}
		targets, err := s.stateBytes(r.Targets)
		if err != nil {
			return nil, err
		}
		out = append(out, targets...)
	}
	return out, nil
}

// unpackRecords is the inverse of packRecords.
func (s Spec) unpackRecords(data []byte, wants []recordKind) (records []scanRecord, err error) {
	in := &recordReader{data: data}
	statistics := s.Chains * (1 + len(diagnostics.NewStatistics(s.Seed, s.comparedDim()).Names()))
	var before []float64
	for _, want := range wants {
		r := scanRecord{V: in.singles(s.rows())}
		if s.noisy() != nil {
			r.Below, r.Above = in.singles(s.rows()), in.singles(s.rows())
		}
		r.Accept, r.NonFinite = in.singles(s.Rungs), int(in.singles(1)[0])
		if s.noisy() == nil {
			r.V0, before = s.readV0(in, r.V, before), r.V
		}
		switch want {
		case wantsStatistics:
			r.Statistics, err = Numbers[float64](in.next(statistics * size[float64]()))
		case wantsTargets:
			r.Targets, err = s.statesFrom(Key{Kind: StatesBlob, Shard: s.Shard}, in.next(s.Chains*cuts.StateSize(s.Space, s.dim())), s.Chains)
		}
		if err != nil {
			return nil, err
		}
		records = append(records, r)
	}
	if in.short || len(in.data) > 0 {
		return nil, fmt.Errorf("engine: %d bytes are not the records of %d scans of a shard", len(data), len(wants))
	}
	return records, nil
}

// V0 of a row is nearly always a number that is known already: V of the last scan on its own or a neighbouring rung, or on a drawn rung its
// new V. So a row has a code of four bits that says which, and only other numbers follow the codes.
const (
	v0FromBelow = iota
	v0FromSame
	v0FromAbove
	v0IsV
	v0Follows
)

// knownV0 returns the number that a code names for a row; NaN if there is none. before is V of the last scan, or nil.
func (s Spec) knownV0(code, row int, v, before []float64) float64 {
	if code == v0IsV {
		return v[row]
	}
	if from := row + (code-v0FromSame)*s.Chains; from >= 0 && from < len(before) {
		return before[from]
	}
	return math.NaN()
}

// appendV0 appends V0 of a record, if it has one.
func (s Spec) appendV0(out []byte, r scanRecord, before []float64) []byte {
	codes := len(out)
	out = append(out, make([]byte, (len(r.V0)+1)/2)...)
	for row, v0 := range r.V0 {
		code := v0FromBelow
		for code < v0Follows && !(v0 != 0 && s.knownV0(code, row, r.V, before) == v0) { // 0 has two signs
			code++
		}
		out[codes+row/2] |= byte(code) << (row % 2 * 4)
		if code == v0Follows {
			out = append(out, Bytes([]float32{float32(v0)})...)
		}
	}
	return out
}

// readV0 is the inverse of appendV0.
func (s Spec) readV0(in *recordReader, v, before []float64) []float64 {
	codes, v0 := in.next((len(v)+1)/2), make([]float64, len(v))
	for row := range v0 {
		if code := int(codes[row/2] >> (row % 2 * 4) & 0xf); code < v0Follows {
			v0[row] = s.knownV0(code, row, v, before)
		} else {
			v0[row] = in.singles(1)[0]
		}
	}
	return v0
}

// recordReader reads packed records. Beyond their end it gives zeros, and sets short.
type recordReader struct {
	data  []byte
	short bool
}

// next returns a copy of the next n bytes.
func (in *recordReader) next(n int) []byte {
	out := make([]byte, n)
	got := copy(out, in.data)
	in.data, in.short = in.data[got:], in.short || got < n
	return out
}

func (in *recordReader) singles(n int) []float64 {
	v, _ := Numbers[float32](in.next(n * size[float32]())) // the length is right
	return backend.To64(v)
}

// packArrays appends arrays, each after its size in bytes as a uint64.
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
