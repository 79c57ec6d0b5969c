package dashboard

import (
	"bytes"
	"slices"
	"sort"
)

// messages stores messages in order, for viewers that have not seen them.
type messages[T any] struct {
	seq  uint64
	kept []message[T]
}

type message[T any] struct {
	seq  uint64 // increases with every message
	kind string
	run  string // the run that the message is about
	what T
}

// The largest number of stored messages of each kind, for later viewers. The oldest event is dropped; of records and pictures every second
// one, see thin.
var limits = map[string]int{kindRecord: 4096, kindPicture: 24, kindEvent: 256}

// put adds a message. If sole is set, it replaces earlier messages of the same kind and run, since a slow viewer needs only the last
// message about a current state.
func (t *messages[T]) put(kind, run string, what T, sole bool) {
	if sole {
		t.kept = slices.DeleteFunc(t.kept, func(m message[T]) bool { return m.kind == kind && m.run == run })
	}
	t.seq++
	t.kept = append(t.kept, message[T]{t.seq, kind, run, what})
	if limit := limits[kind]; limit == 0 || len(t.kept) <= limit || t.count(kind) <= limit {
		return
	}
	if kind == kindEvent {
		oldest := slices.IndexFunc(t.kept, func(m message[T]) bool { return m.kind == kind })
		t.kept = slices.Delete(t.kept, oldest, oldest+1)
		return
	}
	t.thin(kind)
}

// thin removes one of every two neighbours of a kind, the one with less content, so that values that only some records have are kept. The
// first and the last message stay.
func (t *messages[T]) thin(kind string) {
	var of []message[T]
	for _, m := range t.kept {
		if m.kind == kind {
			of = append(of, m)
		}
	}
	gone := make(map[uint64]bool, len(of)/2)
	for i := 1; i+1 < len(of)-1; i += 2 {
		if keysOf(of[i].what) > keysOf(of[i+1].what) {
			gone[of[i+1].seq] = true
		} else {
			gone[of[i].seq] = true
		}
	}
	t.kept = slices.DeleteFunc(t.kept, func(m message[T]) bool { return gone[m.seq] })
}

// keysOf returns the number of keys in a line of JSON.
func keysOf(what any) int {
	line, _ := what.([]byte)
	return bytes.Count(line, []byte(`":`))
}

func (t *messages[T]) count(kind string) (n int) {
	for _, m := range t.kept {
		if m.kind == kind {
			n++
		}
	}
	return n
}

// forget drops all messages about a run.
func (t *messages[T]) forget(run string) {
	t.kept = slices.DeleteFunc(t.kept, func(m message[T]) bool { return m.run == run })
}

// since returns the messages after seq.
func (t *messages[T]) since(seq uint64) []message[T] {
	from := sort.Search(len(t.kept), func(i int) bool { return t.kept[i].seq > seq })
	return slices.Clone(t.kept[from:])
}
