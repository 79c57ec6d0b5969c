package coordinator

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// Sizes of the segments of a history. New records are written again with each cut until they have sealBytes. Segments of similar size are
// joined until they have segmentBytes. So each record is written about ten times, and a history has few segments. If there are more
// segments than the ledger accepts, about a thousand, every second record is deleted where the records are densest.
const (
	sealBytes    = 64 << 10 // of lines
	splitBytes   = 4 << 20  // maximum size of the lines in one segment before segments are joined
	segmentBytes = 1 << 20  // maximum size of a packed segment that is joined with another one
	maxLost      = 8        // number of segments that may fail to load at one cut: other nodes may not answer for a long time
)

// Line is a record of an experiment's metrics.
type Line struct {
	Step uint64
	Text []byte // JSON without a newline
}

// History contains the metrics of an experiment: its records, and counts since its start. A [LedgerStore] writes it with every cut, so that
// the next leader has each earlier record exactly once. It is safe for concurrent use.
type History struct {
	blob func(context.Context, ledger.Digest) ([]byte, error)
	from uint64 // the step up to which it was opened

	writing sync.Mutex             // locked while the history is written
	lost    map[ledger.Digest]bool // segments that could not be read when records had to be deleted

	mu      sync.Mutex
	known   []ledger.Segment         // the segments in the ledger
	sealed  []ledger.Segment         // segments that do not change any more
	lines   []Line                   // the last records, in memory
	fresh   int                      // index in lines of the first one that is not in a sealed segment
	dropped int                      // number of lines that are no longer in memory
	totals  func() []byte            // returns the counts since the start of the experiment
	told    []byte                   // the counts in the ledger
	thinned map[ledger.Digest][]byte // sealed segments that the ledger only has in thinned form, and whose blobs may be gone
	more    chan struct{}            // closed at the next line; nil if nothing waits
}

// OpenHistory reads the history of an experiment up to a step; later steps will be repeated. blob reads a blob by its digest.
func OpenHistory(ctx context.Context, exp ledger.Experiment, step uint64, blob func(context.Context, ledger.Digest) ([]byte, error)) (*History, error) {
	h := &History{blob: blob, from: step, lost: map[ledger.Digest]bool{}, thinned: map[ledger.Digest][]byte{}, known: exp.History, totals: func() []byte { return exp.Totals }, told: exp.Totals}
	n := len(exp.History)
	for n > 0 && exp.History[n-1].First > step {
		n--
	}
	h.sealed = exp.History[:n:n]
	if n == 0 {
		return h, nil
	}
	last := h.sealed[n-1]
	lines, err := h.read(ctx, last)
	if err != nil { // the node that has them may only be unavailable: keep the segments, up to the step
		last.Last = min(last.Last, step)
		h.sealed = append(h.sealed[:n-1:n-1], last)
		return h, err
	}
	size := 0
	for _, l := range lines {
		size += len(l.Text)
	}
	if last.Last > step || size < sealBytes {
		h.sealed = h.sealed[: n-1 : n-1]
		lines = slices.DeleteFunc(lines, func(l Line) bool { return l.Step > step })
	} else {
		h.fresh = len(lines)
	}
	h.lines = lines
	return h, nil
}

// Write adds a record. Its step must be larger than that of the previous one.
func (h *History) Write(l Line) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if n := len(h.lines); n > 0 && l.Step <= h.lines[n-1].Step {
		return fmt.Errorf("coordinator: history: record of step %d after that of step %d", l.Step, h.lines[n-1].Step)
	}
	h.lines = append(h.lines, l)
	if h.more != nil {
		close(h.more)
		h.more = nil
	}
	return nil
}

// Count sets the function that returns the counts since the start of the experiment, in the caller's encoding. It is called whenever the
// history is written.
func (h *History) Count(totals func() []byte) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.totals = totals
}

// Last returns at most n of the last records, only from memory.
func (h *History) Last(n int) []Line {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Clone(h.lines[max(0, len(h.lines)-n):])
}

// Since returns records after a step (−1: from the start), oldest first. It may not return all of them, but at least one if there are any.
// The returned channel is closed when there are more records than at the time of the call.
func (h *History) Since(ctx context.Context, step int64) ([]Line, <-chan struct{}, error) {
	h.mu.Lock()
	sealed, lines := h.sealed, h.lines
	if h.more == nil {
		h.more = make(chan struct{})
	}
	more := h.more
	h.mu.Unlock()
	behind := func(l Line) bool { return step < 0 || l.Step > uint64(step) }
	if len(lines) == 0 || behind(lines[0]) { // older records may be needed
		for _, s := range sealed {
			if step >= 0 && s.Last <= uint64(step) || len(lines) > 0 && s.First >= lines[0].Step {
				continue
			}
			old, err := h.read(ctx, s)
			if err != nil {
				return nil, more, err
			}
			old = slices.DeleteFunc(old, func(l Line) bool { return !behind(l) || len(lines) > 0 && l.Step >= lines[0].Step })
			if len(old) > 0 {
				return old, more, nil
			}
		}
	}
	if first := slices.IndexFunc(lines, behind); first >= 0 {
		return lines[first:len(lines):len(lines)], more, nil
	}
	return nil, more, nil
}

// Before returns the step after which there are exactly n records, −1 if there are not more than n. It only reads the end of the history.
func (h *History) Before(ctx context.Context, n int) (int64, error) {
	h.mu.Lock()
	sealed, lines := h.sealed, h.lines
	h.mu.Unlock()
	for i := len(sealed) - 1; len(lines) <= n; i-- {
		if i < 0 {
			return -1, nil
		}
		s := sealed[i]
		if len(lines) > 0 && s.First >= lines[0].Step {
			continue // these are also in memory
		}
		old, err := h.read(ctx, s)
		if err != nil {
			return -1, err
		}
		lines = slices.Concat(slices.DeleteFunc(old, func(l Line) bool { return len(lines) > 0 && l.Step >= lines[0].Step }), lines)
	}
	return int64(lines[len(lines)-n-1].Step), nil
}

// All returns all records, oldest first.
func (h *History) All(ctx context.Context) (all []Line, err error) {
	for from := int64(-1); ; from = int64(all[len(all)-1].Step) {
		some, _, err := h.Since(ctx, from)
		if err != nil || len(some) == 0 {
			return all, err
		}
		all = append(all, some...)
	}
}

// read returns the records of a segment. Its blob may also contain later ones, whose steps were repeated.
func (h *History) read(ctx context.Context, s ledger.Segment) ([]Line, error) {
	data, err := h.load(ctx, s.Digest)
	var lines []Line
	if err == nil {
		lines, err = unpackLines(data)
	}
	if err != nil {
		return nil, fmt.Errorf("metrics of steps %d to %d: %w", s.First, s.Last, err)
	}
	return slices.DeleteFunc(lines, func(l Line) bool { return l.Step > s.Last }), nil
}

// load returns the blob of a segment.
func (h *History) load(ctx context.Context, digest ledger.Digest) ([]byte, error) {
	h.mu.Lock()
	data, kept := h.thinned[digest]
	h.mu.Unlock()
	if kept {
		return data, nil
	}
	return h.blob(ctx, digest)
}

// keepThinned keeps the sealed segments in memory that a write is about to replace without sealing others: the next one needs them again.
func (h *History) keepThinned(ctx context.Context, c *segmentWrite) error {
	if c.seal {
		return nil
	}
	for i, s := range h.sealed { // only the writer changes them
		if i < len(c.list) && c.list[i] == s || slices.Contains(c.list, s) {
			continue
		}
		data, err := h.load(ctx, s.Digest)
		if err != nil {
			return err
		}
		h.mu.Lock()
		h.thinned[s.Digest] = data
		h.mu.Unlock()
	}
	return nil
}

// segmentWrite is a write of the history: the command, and the blobs that must be durable before it.
type segmentWrite struct {
	cmd   ledger.HistoryPut
	blobs [][]byte
	list  []ledger.Segment
	taken int // number of lines in memory that it includes
	seal  bool
}

// historyEnd is the end of a history at some time.
type historyEnd struct {
	lines  int // number of lines that were ever written
	totals []byte
}

func (h *History) end() historyEnd {
	h.mu.Lock()
	lines, totals := h.dropped+len(h.lines), h.totals
	h.mu.Unlock()
	return historyEnd{lines, totals()}
}

// next returns the write that is necessary up to m; nil if there is none. The caller must hold h.writing.
func (h *History) next(ctx context.Context, m historyEnd) (*segmentWrite, error) {
	h.mu.Lock()
	taken := max(m.lines-h.dropped, h.fresh)
	known, list, fresh, told, totals := h.known, slices.Clone(h.sealed), h.lines[h.fresh:taken], h.told, m.totals
	h.mu.Unlock()
	c := &segmentWrite{taken: taken}
	packed := map[ledger.Digest][]byte{}
	add := func(lines []Line) ledger.Segment {
		data := packLines(lines)
		s := ledger.Segment{First: lines[0].Step, Last: lines[len(lines)-1].Step, Digest: sha256.Sum256(data), Bytes: uint64(len(data))}
		packed[s.Digest] = data
		return s
	}
	read := func(s ledger.Segment) ([]Line, error) {
		if data, is := packed[s.Digest]; is { // that is not stored yet
			return unpackLines(data)
		}
		return h.read(ctx, s)
	}
	for len(fresh) > 0 {
		n, size := 0, 0
		for n < len(fresh) && size < splitBytes {
			size += len(fresh[n].Text)
			n++
		}
		part := fresh[:n]
		fresh = fresh[n:]
		s := add(part)
		c.seal = c.seal || size >= sealBytes
		for c.seal && len(list) > 0 { // join it with segments of similar size
			before := list[len(list)-1]
			if before.Bytes > s.Bytes+s.Bytes/4 || before.Bytes+s.Bytes > segmentBytes {
				break
			}
			old, err := read(before)
			if err != nil { // then it is not joined
				break
			}
			part = slices.Concat(old, part)
			s, list = add(part), list[:len(list)-1]
		}
		list = append(list, s)
	}
	for tries := 0; len(list) > ledger.MaxSegments; {
		at := densest(list, h.lost)
		if at < 0 || tries == maxLost { // the new records remain in memory until the next time
			return nil, nil
		}
		var lines []Line
		for _, s := range list[at : at+2] {
			part, err := read(s)
			if err != nil {
				h.lost[s.Digest] = true
				tries++
				lines = nil
				break
			}
			lines = append(lines, part...)
		}
		if len(lines) > 0 {
			list = slices.Replace(list, at, at+2, add(thinned(lines)))
		}
	}
	keep := 0
	for keep < len(list) && keep < len(known) && list[keep] == known[keep] {
		keep++
	}
	if keep == len(list) && keep == len(known) && bytes.Equal(totals, told) {
		return nil, nil
	}
	for _, s := range list[keep:] {
		if data, is := packed[s.Digest]; is {
			c.blobs = append(c.blobs, data)
		}
	}
	c.list, c.cmd = list, ledger.HistoryPut{Keep: uint32(keep), Segments: list[keep:], Totals: totals}
	return c, h.keepThinned(ctx, c)
}

// written records that the ledger contains c.
func (h *History) written(c *segmentWrite) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.known, h.told = c.list, c.cmd.Totals
	if !c.seal {
		return
	}
	clear(h.thinned)
	// The lines that were sealed before this write are removed from memory.
	h.sealed, h.lines, h.dropped, h.fresh = c.list, slices.Clone(h.lines[h.fresh:]), h.dropped+h.fresh, c.taken-h.fresh
}

// densest returns the index of the two adjacent segments that span the fewest steps, −1 if one of each pair is lost.
func densest(list []ledger.Segment, lost map[ledger.Digest]bool) int {
	at := -1
	for i := range len(list) - 1 {
		if lost[list[i].Digest] || lost[list[i+1].Digest] {
			continue
		}
		if at < 0 || list[i+1].Last-list[i].First < list[at+1].Last-list[at].First {
			at = i
		}
	}
	return at
}

// thinned returns every second line, and the last one.
func thinned(lines []Line) []Line {
	var out []Line
	for i, l := range lines {
		if (len(lines)-1-i)%2 == 0 {
			out = append(out, l)
		}
	}
	return out
}

// zippers has writers for packLines, since a new one takes 800 kB.
var zippers = sync.Pool{New: func() any { return gzip.NewWriter(nil) }}

// packLines writes lines in the format of metrics.jsonl, compressed.
func packLines(lines []Line) []byte {
	var out bytes.Buffer
	z := zippers.Get().(*gzip.Writer)
	defer zippers.Put(z)
	z.Reset(&out)
	for _, l := range lines {
		_, _ = z.Write(l.Text) // writes to memory and never fails
		_, _ = z.Write([]byte{'\n'})
	}
	_ = z.Close()
	return out.Bytes()
}

// maxUnpacked is the largest size of an unpacked segment in memory.
const maxUnpacked = 256 << 20

func unpackLines(data []byte) ([]Line, error) {
	z, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	text, err := io.ReadAll(io.LimitReader(z, maxUnpacked+1))
	if err != nil {
		return nil, err
	}
	if len(text) > maxUnpacked {
		return nil, fmt.Errorf("more than %d bytes of records", maxUnpacked)
	}
	return ParseLines(text)
}

// ParseLines reads records in the format of metrics.jsonl.
func ParseLines(text []byte) (lines []Line, err error) {
	for line := range bytes.Lines(text) {
		line = bytes.TrimSuffix(line, []byte{'\n'})
		var at struct{ Step *uint64 }
		if err := json.Unmarshal(line, &at); err != nil {
			return nil, fmt.Errorf("record %d: %w", len(lines)+1, err)
		}
		if at.Step == nil {
			return nil, fmt.Errorf("record %d: no step", len(lines)+1)
		}
		lines = append(lines, Line{*at.Step, line})
	}
	return lines, nil
}

// Keep makes the store write a history with every cut and every generation.
func (j *LedgerStore) Keep(h *History) { j.history = h }

// flush notes the current end of the history; the returned function writes the history up to there.
func (j *LedgerStore) flush(generation uint64) (write func() error) {
	h := j.history
	if h == nil {
		return func() error { return nil }
	}
	m := h.end()
	return func() error {
		h.writing.Lock()
		defer h.writing.Unlock()
		c, err := h.next(j.lead, m)
		if err != nil || c == nil {
			return err
		}
		release, err := j.put(c.blobs)
		if err != nil {
			return fmt.Errorf("coordinator: metrics: %w", err)
		}
		defer release()
		c.cmd.Generation = generation
		out, err := j.apply(c.cmd)
		if errors.Is(err, ledger.ErrUnsupported) { // some coordinators do not support the command yet: the history remains in memory until they do
			return nil
		}
		if err = errors.Join(err, out.Err); err != nil {
			return fmt.Errorf("coordinator: metrics: %w", err)
		}
		h.written(c)
		return nil
	}
}

// Flush writes the current history.
func (j *LedgerStore) Flush(generation uint64) error { return j.flush(generation)() }
