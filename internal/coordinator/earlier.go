package coordinator

import (
	"cmp"
	"context"
	"slices"
)

// This file has what only the stored data of earlier versions need: below feature level 3, the metrics were not in the ledger.

// Adopt adds records from the time before the experiment had a history. It has no effect if there already is one.
func (h *History) Adopt(lines []Line) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if len(h.known) == 0 && len(h.lines) == 0 {
		h.lines = lines
	}
}

// Merge adds records from another source for the steps so far, and returns how many were new. If both sides have a record of a step, the
// existing one is kept. The next write then contains the whole history.
func (h *History) Merge(ctx context.Context, more []Line) (added int, err error) {
	h.writing.Lock() // so that no segment is sealed during this call
	defer h.writing.Unlock()
	h.mu.Lock()
	sealed, first := h.sealed, uint64(0)
	if len(h.lines) > 0 {
		first = h.lines[0].Step
	}
	inMemory := len(h.lines) > 0
	h.mu.Unlock()
	var all []Line
	for _, s := range sealed {
		if inMemory && s.First >= first {
			continue
		}
		lines, err := h.read(ctx, s)
		if err != nil {
			return 0, err
		}
		all = append(all, slices.DeleteFunc(lines, func(l Line) bool { return inMemory && l.Step >= first })...)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	all = append(all, h.lines...)
	there := len(all)
	last := h.from
	if there > 0 {
		last = max(last, all[there-1].Step)
	}
	for _, l := range more {
		if l.Step <= last { // later steps will be repeated
			all = append(all, l)
		}
	}
	slices.SortStableFunc(all, func(a, b Line) int { return cmp.Compare(a.Step, b.Step) })
	all = slices.CompactFunc(all, func(a, b Line) bool { return a.Step == b.Step })
	if added = len(all) - there; added == 0 {
		return 0, nil
	}
	// Keep dropped + len(lines) unchanged, since a historyEnd from before this call counts from there.
	h.dropped -= len(all) - len(h.lines)
	h.sealed, h.lines, h.fresh = nil, all, 0
	return added, nil
}
