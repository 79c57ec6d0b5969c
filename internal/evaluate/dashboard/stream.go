package dashboard

import (
	"context"
	"io"
	"net/http"
	"slices"
	"time"
)

// Viewer describes a viewer, and what to send.
type Viewer struct {
	Runs []string // ids of the runs to follow, in addition to the list
	// May reports whether the viewer may see a run with this name; nil: all. Still reports whether the viewer may still watch, and is
	// called every few seconds; nil: always.
	May   func(name string) bool
	Still func() bool
	Notes bool // the viewer may write notes about the runs
}

const (
	signOfLife = 10 * time.Second // the longest time between two messages
	tooSlow    = 15 * time.Second // the longest time for a write: slower viewers are disconnected
	recheck    = 2 * time.Second  // time between two calls of Still
)

// Stream sends a viewer the current state and later changes as server-sent events, until the viewer disconnects, is too slow, may no longer
// watch, or the hub is closed. It returns [ErrFull] if there are too many viewers, before anything is written. A slow viewer misses states
// that have already been replaced, and does not delay others.
func (h *Hub) Stream(w http.ResponseWriter, r *http.Request, v Viewer) error {
	if v.May == nil {
		v.May = func(string) bool { return true }
	}
	runs := slices.DeleteFunc(slices.Clone(v.Runs), func(id string) bool { return !v.May(id) })
	slices.Sort(runs)
	runs = slices.Compact(runs)
	leave, err := h.enter(runs)
	if err != nil {
		return err
	}
	defer leave()
	tables := &comparing{hub: h, may: v.May, chosen: runs, sent: map[subject][]byte{}}
	defer tables.leave()
	header := w.Header()
	header.Set("Content-Type", "text/event-stream")
	header.Set("Cache-Control", "no-store")
	header.Set("X-Accel-Buffering", "no") // for proxies
	header.Set("X-Content-Type-Options", "nosniff")
	out := http.NewResponseController(w)
	seen := make([]uint64, len(runs)+1) // last seen message of the list, and of each run
	life, asked := time.Now(), time.Now()
	alive := time.NewTimer(signOfLife)
	defer alive.Stop()
	write := func(message []byte) error {
		_ = out.SetWriteDeadline(time.Now().Add(tooSlow)) // not every connection supports this
		_, err := w.Write(message)
		return err
	}
	if v.Notes {
		if err := write(frame(kindNotes, "", []byte("true"))); err != nil {
			return nil
		}
	}
	for first := true; ; first = false {
		messages, news, over := h.unseen(runs, seen)
		if v.Still != nil && time.Since(asked) >= recheck {
			if asked = time.Now(); !v.Still() {
				_ = write([]byte("event: refused\ndata: null\n\n"))
				return nil
			}
		}
		sent := first
		for _, m := range messages {
			if m.run != "" && !v.May(m.run) {
				continue
			}
			if err := write(m.what); err != nil {
				return nil // it has disconnected, or is too slow
			}
			sent = true
		}
		for _, m := range tables.unseen() {
			if err := write(m); err != nil {
				return nil
			}
			sent = true
		}
		switch {
		case over:
			if report := h.readReport(r.Context(), runs); report != "" {
				_ = write(frame(kindReport, runs[0], encode(report)))
			}
			_ = write([]byte("event: end\ndata: null\n\n"))
			return nil
		case !sent && time.Since(life) >= signOfLife:
			if err := write([]byte(": alive\n\n")); err != nil {
				return nil
			}
			sent = true
		}
		if sent {
			life = time.Now()
			if err := out.Flush(); err != nil {
				return nil
			}
		}
		alive.Reset(signOfLife)
		select {
		case <-news:
		case <-h.pumped:
		case <-alive.C:
		case <-r.Context().Done():
			return nil
		}
	}
}

// maxReport is the size of the largest report that a page keeps, in bytes.
const maxReport = 32 << 20

// readReport returns the report for a viewer of a single run, whose link to it ends with the server; "" if there is none.
func (h *Hub) readReport(ctx context.Context, runs []string) string {
	library, is := h.source.(Library)
	if !is || len(runs) != 1 {
		return ""
	}
	f, err := library.File(ctx, runs[0], "report.html")
	if err != nil {
		return ""
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, maxReport+1))
	if err != nil || len(text) > maxReport {
		return ""
	}
	return string(text)
}

// enter counts a viewer. leave must be called at the end.
func (h *Hub) enter(runs []string) (leave func(), err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.watchers >= MaxWatchers || h.left != nil {
		return nil, ErrFull
	}
	h.watchers++
	for _, id := range runs {
		f := h.runs[id]
		if f == nil {
			f = &followed{}
			h.runs[id] = f
		}
		f.users++
	}
	signal(h.wake) // the source has not been asked about runs without viewers
	return func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		for _, id := range runs {
			if f := h.runs[id]; f != nil {
				f.users--
				f.idle = time.Now()
			}
		}
		if h.watchers--; h.watchers == 0 && h.left != nil {
			close(h.left)
		}
	}, nil
}

// unseen returns the unseen messages about the list and some runs, and a channel that is closed when there are more. over says that there
// will be no more.
func (h *Hub) unseen(runs []string, seen []uint64) (found []message[[]byte], more <-chan struct{}, over bool) {
	select {
	case <-h.pumped:
		over = true
	default:
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	found, seen[0] = h.list.since(seen[0]), h.list.seq
	for i, id := range runs {
		if f := h.runs[id]; f != nil {
			found, seen[i+1] = append(found, f.since(seen[i+1])...), f.seq
		}
	}
	return found, h.news, over
}
