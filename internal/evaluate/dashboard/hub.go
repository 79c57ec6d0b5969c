package dashboard

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/summary"
)

// MaxWatchers is the largest number of simultaneous viewers of a hub. Others are refused.
const MaxWatchers = 512

// ErrFull is returned if there are already MaxWatchers viewers.
var ErrFull = fmt.Errorf("%d watch already, the most at a time: close a page that is not needed, or try again later", MaxWatchers)

const (
	pulse  = 500 * time.Millisecond // time between two questions to the source
	linger = 10 * time.Second       // how long a run is followed after its last viewer has left, so that a page can be reloaded
)

// Kinds of messages.
const (
	kindFigures  = "figures"  // those that runs can have, in the order of display
	kindReplaced = "replaced" // another run has the id of one that is followed
	kindReport   = "report"   // the report of a run, before the server ends
	kindLast     = "last"     // the server ends with this run
	kindRun      = "run"      // a row of the list
	kindGone     = "gone"     // a run is no longer in the list
	kindColumns  = "columns"  // those of the list
	kindSweep    = "sweep"    // the comparison of a sweep, whose name stands for the run
	kindCompared = "compared" // the comparison of the runs that a viewer follows
	kindAbout    = "about"    // what does not change
	kindState    = "state"    // the state of a run
	kindRecord   = "record"   // a record of its metrics
	kindEvent    = "event"    // something that happened
	kindPicture  = "picture"  // a picture of the model at a step
	kindNotes    = "notes"    // this viewer may write notes
	kindFault    = "fault"    // a run or the list is not available; with the text "": it is available again
)

// Hub sends the data of a source to all viewers. It is safe for concurrent use. Call Close at the end.
type Hub struct {
	source  Source
	figures []summary.Figure
	compare Comparer
	ended   context.Context
	end     context.CancelFunc
	pumped  chan struct{} // closed when the source is no longer asked
	wake    chan struct{} // gets a value when the source must be asked at once

	unsettled chan struct{} // gets a value when a comparison may have to be made
	compared  chan struct{} // closed when no more are made aside

	mu       sync.Mutex
	list     topic
	rows     map[string]Run // rows of the list, as they were last sent
	runs     map[string]*followed
	news     chan struct{} // closed and replaced when there are new messages
	watchers int
	left     chan struct{} // closed when the last viewer has left after the end; nil before

	comparisons map[string]*comparison // that have viewers, by the ids of their runs
	grouping    uint64                 // rises when runs join or leave comparisons

	key   string // see Key
	notes bool   // see AllowNotes
}

// followed is a run with viewers.
type followed struct {
	topic
	watch Watch // only used by pump
	users int
	idle  time.Time // since when there are no viewers
	about *About    // that was sent last
	state []byte    // that was sent last
}

// NewHub starts a hub for a source. Of the summaries of its runs, the page shows the given figures. Without compare its
// comparisons are empty.
func NewHub(source Source, figures []summary.Figure, compare Comparer) *Hub {
	h := &Hub{source: source, figures: figures, key: rand.Text(), pumped: make(chan struct{}), wake: make(chan struct{}, 1), rows: map[string]Run{}, runs: map[string]*followed{}, news: make(chan struct{})}
	h.compare, h.comparisons, h.unsettled, h.compared = compare, map[string]*comparison{}, make(chan struct{}, 1), make(chan struct{})
	h.list.put(kindFigures, "", frame(kindFigures, "", encode(figures)), true)
	h.ended, h.end = context.WithCancel(context.Background())
	go h.pump()
	go h.keepComparing()
	return h
}

// EndWith tells the viewers that the hub will be closed when a run has ended, so that those who show it stay connected in a hidden tab.
func (h *Hub) EndWith(id string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.list.put(kindLast, "", frame(kindLast, "", encode(id)), true)
}

// closeTimeout is the time in which viewers can receive the last messages.
const closeTimeout = 5 * time.Second

// Close sends the final state of the runs to all viewers, and disconnects them.
func (h *Hub) Close() {
	h.mu.Lock()
	if h.left == nil {
		h.left = make(chan struct{})
		if h.watchers == 0 {
			close(h.left)
		}
	}
	left := h.left
	h.mu.Unlock()
	h.end()
	<-h.pumped
	select {
	case <-left:
	case <-time.After(closeTimeout):
	}
}

// pump asks the source while there are viewers.
func (h *Hub) pump() {
	defer close(h.pumped)
	tick := time.NewTicker(pulse)
	defer tick.Stop()
	for {
		var next <-chan time.Time
		if h.busy() {
			next = tick.C
		}
		select {
		case <-next:
		case <-h.wake:
		case <-h.ended.Done():
			h.look(context.Background()) // gets the final state
			<-h.compared
			h.renewTables(true)
			h.mu.Lock()
			for _, f := range h.runs {
				if f.watch != nil {
					f.watch.Close()
				}
			}
			h.mu.Unlock()
			return
		}
		h.look(h.ended)
	}
}

// busy reports whether there is anything to ask the source about.
func (h *Hub) busy() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.watchers > 0 || len(h.runs) > 0
}

// patience is the timeout for one answer of the source.
const patience = 10 * time.Second

// look asks the source once about everything with viewers.
func (h *Hub) look(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	runs, err := h.source.Runs(ctx)
	h.mu.Lock()
	h.tellList(runs, err)
	ids := make(map[string]*followed, len(h.runs))
	for id, f := range h.runs {
		if f.users == 0 && time.Since(f.idle) > linger {
			delete(h.runs, id)
			if f.watch != nil {
				f.watch.Close()
			}
			continue
		}
		ids[id] = f
	}
	h.mu.Unlock()
	for id, f := range ids {
		update, err := f.next(ctx, h.source, id)
		h.mu.Lock()
		f.tell(id, update, err)
		h.mu.Unlock()
	}
	h.mu.Lock()
	h.announce()
	h.mu.Unlock()
	signal(h.unsettled)
}

// announce wakes the viewers. The caller holds the lock.
func (h *Hub) announce() {
	close(h.news)
	h.news = make(chan struct{})
}

// signal puts a value into a channel, unless one is waiting there.
func signal(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

func (f *followed) next(ctx context.Context, s Source, id string) (u Update, err error) {
	if f.watch == nil {
		if f.watch, err = s.Watch(ctx, id); err != nil {
			f.watch = nil
			return u, err
		}
	}
	return f.watch.Next(ctx)
}

// topic has the messages about the list of runs, or about one run, encoded as server-sent events.
type topic struct {
	messages[[]byte]
	trouble string // that was sent last, see fault
}

// tellList adds the changes in the list of runs to its topic.
func (h *Hub) tellList(runs []Run, err error) {
	if err != nil {
		h.list.fault("", err)
		return
	}
	h.list.fault("", nil)
	there := make(map[string]bool, len(runs))
	for _, r := range runs {
		there[r.ID] = true
		before, told := h.rows[r.ID]
		if !reflect.DeepEqual(r, before) { // quick where the details are shared
			h.rows[r.ID] = r
			if r.isComparable() != before.isComparable() || r.isComparable() && r.Details.Sweep != before.Details.Sweep {
				h.grouping++
			}
			h.list.put(kindRun, r.ID, frame(kindRun, r.ID, encode(formatRow(r, h.figures))), told) // a new run replaces nothing, which matters if a thousand appear at once
		}
	}
	for id := range h.rows {
		if !there[id] {
			delete(h.rows, id)
			h.grouping++
			h.list.forget(id)
			h.list.put(kindGone, id, frame(kindGone, id, nil), true)
		}
	}
}

// tell adds the changes of a run to its topic.
func (f *followed) tell(id string, u Update, err error) {
	if u.Replaced {
		f.forget(id)
		f.about, f.state, f.trouble = nil, nil, ""
		f.put(kindReplaced, id, frame(kindReplaced, id, nil), true)
	}
	f.fault(id, err)
	if u.About != nil && u.About != f.about {
		f.about = u.About
		f.put(kindAbout, id, frame(kindAbout, id, encode(u.About)), true)
	}
	for _, line := range u.Records {
		f.put(kindRecord, id, frame(kindRecord, id, line), false)
	}
	for _, e := range u.Events {
		f.put(kindEvent, id, frame(kindEvent, id, encode(e)), false)
	}
	for _, p := range u.Pictures {
		f.put(kindPicture, id, frame(kindPicture, id, encode(p)), false)
	}
	if u.State != nil {
		if state := encode(u.State); !bytes.Equal(state, f.state) {
			f.state = state
			f.put(kindState, id, frame(kindState, id, state), true)
		}
	}
}

// fault reports that something is not available, or is again.
func (t *topic) fault(run string, err error) {
	text := ""
	if err != nil {
		text = err.Error()
		if errors.Is(err, context.Canceled) {
			return
		}
	}
	if text == t.trouble {
		return
	}
	t.trouble = text
	t.put(kindFault, run, frame(kindFault, run, encode(text)), true)
}

func encode(v any) []byte {
	data, err := json.Marshal(v)
	if err != nil { // a number that JSON cannot express
		data, _ = json.Marshal(map[string]string{"fault": err.Error()})
	}
	return data
}

// frame returns a message as a server-sent event: https://html.spec.whatwg.org/multipage/server-sent-events.html.
func frame(kind, run string, value []byte) []byte {
	if value == nil {
		value = []byte("null")
	}
	out := make([]byte, 0, len(value)+len(run)+len(kind)+40)
	out = append(out, "event: "...)
	out = append(out, kind...)
	out = append(out, "\ndata: {\"run\":"...)
	out = append(out, encode(run)...)
	out = append(out, `,"value":`...)
	out = append(out, value...)
	return append(out, "}\n\n"...)
}
