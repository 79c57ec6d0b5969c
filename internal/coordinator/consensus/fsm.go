package consensus

import (
	"bytes"
	"io"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// fsm applies raft's log to the ledger. It never reads or writes the contents of blobs. A panic here ends the process, since the state may
// be changed only in part.
type fsm struct {
	// named is called with the blobs that the state now refers to. fsm is locked during the call, so named must not block.
	named func([]ledger.Digest)
	// claimed is called in the same way with the uploads that a new entry has named.
	claimed func(...ledger.Digest)

	restored atomic.Uint64 // number of snapshots that were loaded

	mu      sync.Mutex // only one goroutine may use the state at a time, even for reading
	state   *ledger.State
	index   uint64        // raft's index of the last command or change of members
	changed chan struct{} // closed when index changes
	parts   []byte        // the beginning of the state of an unfinished restore

	// past is the end of the log at the start of the node; it is reset when the log is applied up to there. No node still has most of the
	// blobs of the old cuts in this part of the log. Therefore named is only called at its end, with the blobs that the state refers to
	// then.
	past position
}

// position identifies an entry in the log.
type position struct{ index, term uint64 }

var _ raft.BatchingFSM = (*fsm)(nil)

func newFSM(named func([]ledger.Digest)) *fsm {
	return &fsm{named: named, claimed: func(...ledger.Digest) {}, state: ledger.New(), changed: make(chan struct{})}
}

// Apply implements [raft.FSM].
func (f *fsm) Apply(entry *raft.Log) any { return f.ApplyBatch([]*raft.Log{entry})[0] }

// ApplyBatch implements [raft.BatchingFSM].
func (f *fsm) ApplyBatch(entries []*raft.Log) []any {
	f.mu.Lock()
	defer f.mu.Unlock()
	outcomes := make([]any, len(entries))
	naming := map[ledger.ID]bool{} // experiments that may refer to new blobs; even a refused command may leave some references
	var data []ledger.FilePut      // accepted data files, which do not belong to an experiment
	var uploads []ledger.Digest
	replaced := false
	for i, e := range entries {
		f.index = e.Index
		if e.Type != raft.LogCommand {
			continue
		}
		if isRestorePart(e.Data) {
			done, err := f.applyPart(e)
			outcomes[i], replaced = ledger.Outcome{Err: err}, replaced || done
			continue
		}
		out := f.state.Apply(f.ledgerIndex(e), e.Data)
		outcomes[i] = out
		entry, err := ledger.Decode(e.Data)
		if err != nil {
			continue
		}
		if out.Err == nil && namesUploads(entry.Command) {
			uploads = append(uploads, ledger.Names(entry.Command)...)
		}
		switch command := entry.Command.(type) {
		case ledger.Noop: // a leadership begins, so no further part will come
			f.parts = nil
		case ledger.FilePut:
			if out.Err == nil {
				data = append(data, command)
			}
		default:
			if len(ledger.Names(command)) > 0 {
				naming[entry.Exp] = true
			}
		}
	}
	switch last := entries[len(entries)-1]; {
	case f.behind(position{last.Index, last.Term}):
	case f.past.index > 0, replaced:
		f.namesAll()
	default:
		for id := range naming {
			if e, ok := f.state.ByID(id); ok {
				f.named(slices.Collect(maps.Keys(e.References())))
			}
		}
		for _, put := range data {
			if _, there := f.state.DataFile(put.Hash); there {
				f.named(put.Parts)
			}
		}
	}
	if replaced {
		uploads = slices.Collect(maps.Keys(f.state.References()))
	}
	f.claimed(uploads...)
	f.wake()
	return outcomes
}

// ledgerIndex returns the index under which the ledger applies an entry. It is raft's, unless the state comes from a backup of a longer
// log: then the ledger counts on from there. The caller must hold f.mu.
func (f *fsm) ledgerIndex(e *raft.Log) uint64 { return max(e.Index, f.state.Index()+1) }

// behind reports whether an entry comes before past. If another leader has replaced the end of the log, the new entries have a later term.
// The caller must hold f.mu.
func (f *fsm) behind(at position) bool { return at.index < f.past.index && at.term <= f.past.term }

// namesAll calls named with all blobs of the state, when past is reached or the state is replaced. The caller must hold f.mu.
func (f *fsm) namesAll() {
	f.past = position{}
	f.named(slices.Collect(maps.Keys(f.state.References())))
}

// replaying reports whether the node is still applying entries from before its start: the state is then an old one.
func (f *fsm) replaying() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.past.index > 0
}

// wake wakes all goroutines that wait for a change. The caller must hold f.mu.
func (f *fsm) wake() {
	close(f.changed)
	f.changed = make(chan struct{})
}

// Snapshot implements [raft.FSM]. There is none between the parts of a restore: a node that started from it would lack the first parts.
func (f *fsm) Snapshot() (raft.FSMSnapshot, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.parts != nil {
		return nil, raft.ErrNothingNewToSnapshot
	}
	return fsmSnapshot(f.state.Snapshot()), nil
}

// Restore implements [raft.FSM]. After an error the state is unchanged.
func (f *fsm) Restore(r io.ReadCloser) error {
	data, err := io.ReadAll(r)
	if err != nil {
		return err
	}
	state, err := ledger.Restore(data)
	if err != nil {
		return err
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	end := snapshotEnd(r)
	f.state, f.index, f.parts = state, end.index, nil
	f.restored.Add(1)
	if !f.behind(end) {
		f.namesAll()
	}
	f.wake()
	return nil
}

// applied returns the index of the last entry, and a channel that is closed when the next entry is applied.
func (f *fsm) applied() (index uint64, changed <-chan struct{}) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.index, f.changed
}

// view calls read with the state, and returns an index that is at least that of every version in it.
func (f *fsm) view(read func(*ledger.State)) (index uint64) {
	f.mu.Lock()
	defer f.mu.Unlock()
	read(f.state)
	return max(f.index, f.state.Index())
}

// fsmSnapshot is the canonical encoding of a state.
type fsmSnapshot []byte

// Persist implements [raft.FSMSnapshot].
func (s fsmSnapshot) Persist(sink raft.SnapshotSink) error {
	if _, err := io.Copy(sink, bytes.NewReader(s)); err != nil {
		return err
	}
	return sink.Close()
}

// Release implements [raft.FSMSnapshot].
func (fsmSnapshot) Release() {}
