package coordinator

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// archive is a ledger's history with its blobs.
type archive struct {
	*testing.T
	exp   ledger.Experiment
	blobs map[ledger.Digest][]byte
	wrote int // bytes
}

func (s *archive) open(step uint64) *History {
	s.Helper()
	h, err := OpenHistory(s.Context(), s.exp, step, func(_ context.Context, d ledger.Digest) ([]byte, error) {
		if data, there := s.blobs[d]; there {
			return data, nil
		}
		return nil, errors.New("no such blob")
	})
	if err != nil {
		s.Fatal(err)
	}
	return h
}

// put writes a history down as a [LedgerStore] does.
func (s *archive) put(h *History) {
	s.Helper()
	c, err := h.next(s.Context(), h.end())
	if err != nil {
		s.Fatal(err)
	}
	if c == nil {
		return
	}
	for _, data := range c.blobs {
		s.blobs[sha256.Sum256(data)] = data
		s.wrote += len(data)
	}
	kept := s.exp.History[:c.cmd.Keep:c.cmd.Keep]
	if n := len(kept); n > 0 && len(c.cmd.Segments) > 0 && kept[n-1].Last >= c.cmd.Segments[0].First { // as the ledger has it
		s.Fatalf("records from step %d behind those up to step %d", c.cmd.Segments[0].First, kept[n-1].Last)
	}
	s.exp.History = append(kept, c.cmd.Segments...)
	h.written(c)
}

func record(step uint64) Line {
	return Line{step, fmt.Appendf(nil, `{"step":%d,"loss":%d,"rest":%q}`, step, step*7919%1000, strings.Repeat("x", 400))}
}

func (s *archive) expect(h *History, last uint64) {
	s.Helper()
	want, from := uint64(1), int64(-1)
	for {
		lines, _, err := h.Since(s.Context(), from)
		if err != nil {
			s.Fatal(err)
		}
		if len(lines) == 0 {
			break
		}
		for _, l := range lines {
			if l.Step != want {
				s.Fatalf("a record of step %d, want that of step %d next", l.Step, want)
			}
			want++
		}
		from = int64(want) - 1
	}
	if want != last+1 {
		s.Fatalf("%d records, want %d", want-1, last)
	}
}

// Leaders come and go, each from some cut, and every record is there once.
func TestHistoryHasEveryRecordOnce(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 2))
	s := &archive{T: t, blobs: map[ledger.Digest][]byte{}}
	step, durable := uint64(0), uint64(0)
	for range 12 {
		h := s.open(durable)
		step = durable
		for range rng.IntN(20) {
			for range rng.IntN(30) {
				step++
				if err := h.Write(record(step)); err != nil {
					t.Fatal(err)
				}
			}
			s.put(h)
			durable = step
		}
		s.expect(h, step)
		for range rng.IntN(20) { // after the last cut: these are lost with the leader
			step++
			if err := h.Write(record(step)); err != nil {
				t.Fatal(err)
			}
		}
		s.expect(h, step)
		if durable > 5 && rng.IntN(3) == 0 { // a cut was damaged: it continues from the one before
			durable -= uint64(rng.IntN(5))
		}
	}
	h := s.open(durable)
	s.expect(h, durable)
	if err := h.Write(record(durable)); durable > 0 && err == nil {
		t.Error("a record of a step that is there was taken")
	}
	if len(s.exp.History) > 40 {
		t.Errorf("%d segments for %d records, want few", len(s.exp.History), durable)
	}
}

// The end of a long history is found without reading the rest.
func TestTheEndOfAHistory(t *testing.T) {
	s := &archive{T: t, blobs: map[ledger.Digest][]byte{}}
	h := s.open(0)
	const steps = 20_000
	for step := uint64(1); step <= steps; step++ {
		if err := h.Write(record(step)); err != nil {
			t.Fatal(err)
		}
		if step%4000 == 0 {
			s.put(h)
		}
	}
	read := 0
	h, err := OpenHistory(t.Context(), s.exp, steps, func(ctx context.Context, d ledger.Digest) ([]byte, error) {
		read++
		return s.blobs[d], nil
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, n := range []int{0, 1, 5, 700} {
		if step, err := h.Before(t.Context(), n); err != nil || step != int64(steps-n) {
			t.Errorf("the last %d records are after step %d (%v), want %d", n, step, err, steps-n)
		}
	}
	if all := len(s.exp.History); all < 2 || read >= all {
		t.Errorf("%d of %d segments were read, want the last ones alone", read, all)
	}
	for _, n := range []int{steps, steps + 1} {
		if step, err := h.Before(t.Context(), n); err != nil || step != -1 {
			t.Errorf("the last %d of %d records are after step %d (%v), want −1", n, steps, step, err)
		}
	}
}

// While the coordinator is away that has the last records, the training continues from an earlier cut, and its history too.
func TestHistoryGoesOnWhileItsEndCannotBeRead(t *testing.T) {
	s := &archive{T: t, blobs: map[ledger.Digest][]byte{}}
	h := s.open(0)
	write := func(from, to uint64) {
		for step := from; step <= to; step++ {
			if err := h.Write(record(step)); err != nil {
				t.Fatal(err)
			}
		}
		s.put(h)
	}
	write(1, 20)
	away := s.blobs
	s.blobs = map[ledger.Digest][]byte{}
	h, err := OpenHistory(t.Context(), s.exp, 10, h.blob)
	if err == nil {
		t.Fatal("records that nobody has were read")
	}
	write(11, 15)
	write(16, 30)
	maps.Copy(s.blobs, away)
	s.expect(h, 30)
	s.expect(s.open(30), 30)
}

// full is a history of as many segments as the ledger takes, of two records each, and one more record, some
// steps later, that is not written down yet.
func (s *archive) full(gap uint64) (h *History, last uint64) {
	s.Helper()
	for range ledger.MaxSegments {
		lines := []Line{record(last + 1), record(last + 2)}
		last += 2
		data := packLines(lines)
		digest := ledger.Digest(sha256.Sum256(data))
		s.blobs[digest] = data
		// As large as can be, so that no two are put together but to thin them out.
		s.exp.History = append(s.exp.History, ledger.Segment{First: last - 1, Last: last, Digest: digest, Bytes: segmentBytes})
	}
	h = s.open(last)
	h.sealed, h.lines, h.fresh = s.exp.History, nil, 0
	last += gap
	if err := h.Write(record(last)); err != nil {
		s.Fatal(err)
	}
	return h, last
}

// The blobs that the ledger no longer names are removed within seconds.
func TestAThinnedHistoryNamesNoRemovedBlob(t *testing.T) {
	s := &archive{T: t, blobs: map[ledger.Digest][]byte{}}
	h, last := s.full(100)
	for step := last + 1; step < last+4; step++ {
		s.put(h)
		maps.DeleteFunc(s.blobs, func(d ledger.Digest, _ []byte) bool {
			return !slices.ContainsFunc(s.exp.History, func(segment ledger.Segment) bool { return segment.Digest == d })
		})
		if _, err := s.open(step).All(t.Context()); err != nil {
			t.Fatalf("before step %d: %v", step, err)
		}
		if err := h.Write(record(step)); err != nil {
			t.Fatal(err)
		}
	}
}

// Cuts continue whatever cannot be read of a history that has to be thinned out.
func TestAFullHistoryIsThinnedWhereItCanBeRead(t *testing.T) {
	for _, tc := range []struct {
		name string
		gap  uint64 // 1: the last records are the densest, else the first ones
		lost func(segment int) bool
	}{
		{"all, and the new record is among the densest", 1, func(int) bool { return false }},
		{"all", 100, func(int) bool { return false }},
		{"all but the first ones", 100, func(segment int) bool { return segment < 5 }},
		{"all but the second one", 100, func(segment int) bool { return segment == 1 }},
	} {
		t.Run(tc.name, func(t *testing.T) {
			s := &archive{T: t, blobs: map[ledger.Digest][]byte{}}
			h, last := s.full(tc.gap)
			for i, segment := range s.exp.History {
				if tc.lost(i) {
					delete(s.blobs, segment.Digest)
				}
			}
			before := slices.Clone(s.exp.History)
			s.put(h)
			if n := len(s.exp.History); n > ledger.MaxSegments || s.exp.History[n-1].Last != last {
				t.Errorf("%d segments up to step %d, want at most %d up to step %d", n, s.exp.History[n-1].Last, ledger.MaxSegments, last)
			}
			for i, segment := range before {
				if tc.lost(i) && !slices.Contains(s.exp.History, segment) {
					t.Errorf("segment %d is gone, want it kept: whoever has it may come back", i)
				}
			}
		})
	}
	t.Run("nothing", func(t *testing.T) {
		s := &archive{T: t, blobs: map[ledger.Digest][]byte{}}
		h, last := s.full(100)
		kept := s.blobs
		s.blobs = map[ledger.Digest][]byte{}
		s.put(h)
		if got := h.Last(1); len(got) != 1 || got[0].Step != last {
			t.Errorf("the last record is %v, want it still in memory", got)
		}
		maps.Copy(s.blobs, kept)
		s.put(h)
		if n := len(s.exp.History); s.exp.History[n-1].Last != last {
			t.Errorf("up to step %d once the others are back, want %d", s.exp.History[n-1].Last, last)
		}
	})
}

func TestThinnedHistoryKeepsItsEnd(t *testing.T) {
	list := []ledger.Segment{{First: 1, Last: 100}, {First: 101, Last: 110}, {First: 111, Last: 120}, {First: 121, Last: 300}}
	if at := densest(list, nil); at != 1 {
		t.Errorf("segment %d and the next are the densest, want 1", at)
	}
	lines := thinned([]Line{record(1), record(2), record(3), record(4)})
	if len(lines) != 2 || lines[1].Step != 4 {
		t.Errorf("%d lines to step %d, want 2 to step 4", len(lines), lines[len(lines)-1].Step)
	}
}

func FuzzParseLines(f *testing.F) {
	f.Add([]byte("{\"step\":1}\n{\"step\":2,\"loss\":0.5}\n"))
	f.Add([]byte("{\"loss\":1}"))
	f.Add([]byte("\n"))
	f.Fuzz(func(t *testing.T, text []byte) {
		lines, err := ParseLines(text)
		if err != nil {
			return
		}
		back, err := unpackLines(packLines(lines))
		if err != nil || len(back) != len(lines) {
			t.Fatalf("%d records come back as %d, %v", len(lines), len(back), err)
		}
	})
}

// some are records of steps, each with who saw it.
func some(who string, steps ...uint64) (lines []Line) {
	for _, step := range steps {
		lines = append(lines, Line{step, fmt.Appendf(nil, `{"step":%d,"who":%q}`, step, who)})
	}
	return lines
}

func steps(lines []Line) (out []uint64) {
	for _, l := range lines {
		out = append(out, l.Step)
	}
	return out
}

func TestHistoryTakesOverWhatOthersSaw(t *testing.T) {
	blobs := map[ledger.Digest][]byte{}
	read := func(_ context.Context, d ledger.Digest) ([]byte, error) { return blobs[d], nil }
	h, err := OpenHistory(t.Context(), ledger.Experiment{}, 30, read)
	if err != nil {
		t.Fatal(err)
	}
	h.Adopt(some("a", 20, 30))
	before := h.end()
	if err := h.Write(some("a", 40)[0]); err != nil {
		t.Fatal(err)
	}
	for range 2 { // the second time nothing is new
		if _, err := h.Merge(t.Context(), some("b", 10, 20, 25, 50)); err != nil { // 50 is made again
			t.Fatal(err)
		}
	}
	all, _, err := h.Since(t.Context(), -1)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := steps(all), []uint64{10, 20, 25, 30, 40}; !slices.Equal(got, want) || string(all[1].Text) != `{"step":20,"who":"a"}` {
		t.Errorf("records of the steps %v, the second %s, want %v, and that of a", got, all[1].Text, want)
	}
	c, err := h.next(t.Context(), before) // a cut that was under way has what there was then, and what came from others
	if err != nil {
		t.Fatal(err)
	}
	lines, err := unpackLines(c.blobs[0])
	if err != nil {
		t.Fatal(err)
	}
	if got, want := steps(lines), []uint64{10, 20, 25, 30}; !slices.Equal(got, want) {
		t.Errorf("a cut writes down the steps %v, want %v", got, want)
	}
}
