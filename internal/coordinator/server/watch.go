package server

import (
	"cmp"
	"encoding/json"
	"net/http"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// watch sends changes after an index of the log, as far as this coordinator knows them. It compares successive states: a client sees the
// last state of every experiment, and every event that is kept.
func (c *call) watch() (any, error) {
	since, err := c.number("since", 0)
	if err != nil || since < 0 {
		return nil, api.Errorf(api.Invalid, "since: %q, want an index of the log", c.r.URL.Query().Get("since"))
	}
	leave, err := enter(c.streams, "streams")
	if err != nil {
		return nil, err
	}
	defer leave()
	w := &watcher{call: c, only: c.r.URL.Query().Get("experiment"), since: uint64(since), known: map[ledger.ID]api.Ref{}}
	if w.only != "" {
		if err := c.mayTouch(w.only); err != nil {
			return nil, err
		}
	}
	now, changed, err := c.feed.look(c.r.Context(), w.only)
	if err != nil {
		return nil, err
	}
	stream := c.lines()
	tick := func() any { return api.Change{Index: w.since, Kind: api.KindTick} }
	for now.index < w.since { // the client has already seen a later state at another coordinator
		if err := stream.wait(changed, tick); err != nil {
			return handled{}, nil
		}
		if now, changed, err = c.feed.look(c.r.Context(), w.only); err != nil {
			return handled{}, nil
		}
	}
	if err := stream.send(w.inventory(now)); err != nil {
		return handled{}, nil
	}
	for {
		for _, change := range w.compare(now) {
			if err := stream.send(change); err != nil {
				return handled{}, nil // the client has disconnected, or is too slow
			}
		}
		if err := stream.wait(changed, tick); err != nil {
			return handled{}, nil
		}
		if now, changed, err = c.feed.look(c.r.Context(), w.only); err != nil {
			return handled{}, nil
		}
	}
}

// watcher tracks what a client has seen.
type watcher struct {
	*call
	only  string // name of the only experiment that the client watches; "" for all
	since uint64
	known map[ledger.ID]api.Ref
	nodes []ledger.Node
}

func (w *watcher) wants(e ledger.Experiment) bool {
	return w.may(e.Name) && (w.only == "" || w.only == e.Name)
}

// inventory returns the first message: the names of everything that exists.
func (w *watcher) inventory(now *look) api.Change {
	inv := api.Inventory{Meta: api.Kind(api.KindInventory), Experiments: []api.Ref{}}
	for _, e := range now.experiments {
		if w.wants(e) {
			ref := api.Ref{Name: e.Name, UID: e.ID.String()}
			inv.Experiments = append(inv.Experiments, ref)
			w.known[e.ID] = ref
		}
	}
	return change(w.since, api.KindInventory, inv)
}

// compare returns the changes since the last state, in order. If a log entry has several changes, all except the last one carry the index
// before it, so that a client that was disconnected between them gets them again.
func (w *watcher) compare(now *look) []api.Change {
	var found []api.Change // each with its index in the log
	there := map[ledger.ID]bool{}
	for _, e := range now.experiments {
		if !w.wants(e) {
			continue
		}
		there[e.ID] = true
		w.known[e.ID] = api.Ref{Name: e.Name, UID: e.ID.String()}
		if e.Version <= w.since {
			continue
		}
		gap := e.Gap(w.since)
		for _, event := range e.Events {
			if event.Index > w.since {
				one := change(event.Index, api.KindEvent, eventOf(e.Name, event))
				one.Gap, gap = gap, false
				found = append(found, one)
			}
		}
		found = append(found, change(e.Version, api.KindExperiment, w.experiment(e)))
	}
	for id, ref := range w.known {
		if !there[id] {
			gone := change(now.index, api.KindExperiment, ref)
			gone.Deleted = true
			found = append(found, gone)
			delete(w.known, id)
		}
	}
	if w.only == "" && !slices.Equal(w.nodes, now.nodes) {
		found = append(found, w.members(now)...)
		w.nodes = now.nodes
	}
	slices.SortStableFunc(found, func(a, b api.Change) int { return cmp.Compare(a.Index, b.Index) })
	before := w.since
	for i := range found {
		own := found[i].Index
		if i+1 < len(found) && found[i+1].Index == own {
			found[i].Index = before
		} else {
			before = own
		}
	}
	w.since = max(w.since, now.index)
	return found
}

// members returns the coordinators that have changed or were removed.
func (w *watcher) members(now *look) (found []api.Change) {
	for _, n := range now.nodes {
		if !slices.Contains(w.nodes, n) {
			found = append(found, change(now.index, api.KindMember, memberOf(n)))
		}
	}
	for _, n := range w.nodes {
		if !slices.ContainsFunc(now.nodes, func(other ledger.Node) bool { return other.Name == n.Name }) {
			gone := change(now.index, api.KindMember, api.Member{Meta: api.Kind(api.KindMember), Name: n.Name})
			gone.Deleted = true
			found = append(found, gone)
		}
	}
	return found
}

func memberOf(n ledger.Node) api.Member {
	return api.Member{Meta: api.Kind(api.KindMember), Name: n.Name, Peer: n.Peer, API: n.API, NATS: n.NATS, Feature: n.Feature}
}

func change(index uint64, kind string, object any) api.Change {
	data, err := json.Marshal(object)
	if err != nil {
		panic(err) // impossible: all types of package api can be encoded
	}
	return api.Change{Index: index, Kind: kind, Object: data}
}

// followMetrics sends the existing records of an experiment and, with follow, later ones.
func (c *call) followMetrics() (any, error) {
	from, err := c.number("from", -1)
	if err != nil {
		return nil, err
	}
	follow, err := c.number("follow", 0)
	if err != nil {
		return nil, err
	}
	tail, err := c.number("tail", -1)
	if err != nil {
		return nil, err
	}
	e, err := c.experimentOfPath()
	if err != nil {
		return nil, err
	}
	leave, err := enter(c.streams, "streams")
	if err != nil {
		return nil, err
	}
	defer leave()
	if tail >= 0 {
		if h, is := c.work.(tailer); is {
			after, err := h.Before(c.r.Context(), e, int(tail))
			if err != nil {
				return nil, err
			}
			from = max(from, after)
		}
	}
	stream := c.lines()
	for {
		over := c.final(e.ID) // read this before the records, so that none is missed
		changed := c.node.Changed()
		if now, ok := c.present(e.ID); ok {
			e = now
		}
		records, more, err := c.records(e, from)
		if err != nil && !stream.sent {
			return nil, err
		}
		if err != nil { // the client will ask again, and get the error
			return handled{}, nil
		}
		for _, line := range records {
			if err := stream.send(json.RawMessage(line)); err != nil {
				return handled{}, nil
			}
			var at struct{ Step int64 }
			if json.Unmarshal(line, &at) == nil {
				from = max(from, at.Step)
			}
		}
		if len(records) > 0 { // there may be more already
			continue
		}
		if over || follow == 0 {
			stream.end()
			return handled{}, nil
		}
		if !c.node.Leads() { // another coordinator has the later records
			return handled{}, nil
		}
		either, stop := first(more, changed)
		err = stream.wait(either, nil)
		stop()
		if err != nil {
			return handled{}, nil
		}
	}
}

// records returns some records after a step, if there are any.
func (c *call) records(e ledger.Experiment, from int64) (lines [][]byte, more <-chan struct{}, err error) {
	if h, is := c.work.(historian); is {
		return h.Records(c.r.Context(), e, from)
	}
	lines, more = c.work.Metrics(e.ID, from)
	return lines, more, nil
}

// present returns an experiment in the state of this coordinator; false if it was deleted.
func (c *call) present(id ledger.ID) (e ledger.Experiment, ok bool) {
	_, _, err := c.node.View(c.r.Context(), consensus.Stale, func(st *ledger.State) { e, ok = st.ByID(id) })
	return e, ok && err == nil
}

// first returns a channel that is closed when one of two channels is closed.
func first(a, b <-chan struct{}) (either <-chan struct{}, stop func()) {
	out, over := make(chan struct{}), make(chan struct{})
	go func() {
		select {
		case <-a:
		case <-b:
		case <-over:
		}
		close(out)
	}()
	return out, func() { close(over) }
}

// lineStream sends lines of JSON, each at once.
type lineStream struct {
	c     *call
	flush *http.ResponseController
	sent  bool      // something was sent
	last  time.Time // time of the last line, or of the start
}

func (c *call) lines() *lineStream {
	h := c.w.Header()
	h.Set("Content-Type", lines)
	h.Set("Cache-Control", "no-store")
	h.Set("X-Accel-Buffering", "no") // tells proxies not to buffer
	h.Set("Trailer", api.EndTrailer)
	return &lineStream{c: c, flush: http.NewResponseController(c.w), last: c.now()}
}

func (l *lineStream) send(v any) error {
	data, err := json.Marshal(v)
	if err != nil {
		return err
	}
	return l.write(append(data, '\n'))
}

func (l *lineStream) write(line []byte) error {
	l.sent, l.last = true, l.c.now()
	if _, err := l.c.w.Write(line); err != nil {
		return err
	}
	return l.flush.Flush()
}

// end marks the end of a complete stream.
func (l *lineStream) end() { l.c.w.Header().Set(api.EndTrailer, "end") }

// wait waits until more is closed, and a moment longer, so that several quick changes are sent together. After a long silence, also over
// several calls, it sends the result of alive, or an empty line, to keep the connection open.
func (l *lineStream) wait(more <-chan struct{}, alive func() any) error {
	done := l.c.r.Context().Done()
	for {
		silent := l.c.now().Sub(l.last)
		if silent >= signOfLife {
			err := error(nil)
			if alive != nil {
				err = l.send(alive())
			} else {
				err = l.write([]byte("\n"))
			}
			if err != nil {
				return err
			}
			continue
		}
		select {
		case <-more:
			select {
			case <-time.After(lookPause):
				return nil
			case <-done:
				return l.c.r.Context().Err()
			}
		case <-done:
			return l.c.r.Context().Err()
		case <-time.After(signOfLife - max(silent, 0)):
		}
	}
}
