package consensus

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// This file removes the blobs that nobody needs. Only the leader knows which those are, since it pins what it is about to name and what
// is being read. So every node asks it. DESIGN.md says why that loses nothing.

const (
	// collectEvery is the time between two collections. A blob goes at the second that finds it spare, so that who has just read its
	// digest can still open or keep it.
	collectEvery = time.Second
	// sweepEvery is the time between two searches for old damaged files.
	sweepEvery = 5 * time.Minute
	// readersReturn is how long a new leader lets nothing be removed: readers tell it within that time what they still need.
	readersReturn = 10 * time.Second
	// maxAsked is the number of blobs in one question to the leader. Their JSON is shorter than maxBody.
	maxAsked = 400

	unneededPath = "/peer/unneeded"
)

// collector is the state of a node's collections.
type collector struct {
	turn    chan struct{}          // holds a value during a collection
	spare   map[ledger.Digest]bool // at the last one; guarded by turn
	unasked bool                   // the leader of the last one did not know the question; guarded by turn

	mu    sync.Mutex
	named map[ledger.Digest]uint64 // by the state at index; never changed
	index uint64
}

// listNamedBlobs returns the blobs that the state refers to, and raft's index of that state. The caller must not change them.
func (n *Node) listNamedBlobs() (named map[ledger.Digest]uint64, index uint64) {
	c := &n.collector
	c.mu.Lock()
	defer c.mu.Unlock()
	n.fsm.view(func(s *ledger.State) {
		if c.named == nil || c.index != n.fsm.index {
			c.named, c.index = s.References(), n.fsm.index
		}
	})
	return c.named, c.index
}

// collect removes blobs until the node is closed. It also ends the search for missing blobs that the state no longer refers to: a node
// finds such references while it catches up with the log, but no other node has these blobs any more.
func (n *Node) collect() {
	collect, sweep, forgo := time.NewTicker(collectEvery), time.NewTicker(sweepEvery), time.NewTicker(n.pace(tick))
	defer collect.Stop()
	defer sweep.Stop()
	defer forgo.Stop()
	for {
		var err error
		select {
		case <-n.ctx.Done():
			return
		case <-forgo.C:
			n.forgo()
		case <-sweep.C:
			err = n.sweep()
		case <-collect.C:
			err = n.collectWhere(n.ctx, func(d ledger.Digest) bool { return n.collector.spare[d] })
		}
		if err != nil && n.ctx.Err() == nil && n.DiskFault() == nil { // that is logged once
			n.log.Warn("collect blobs", "error", err)
		}
	}
}

func (n *Node) forgo() {
	if len(n.blobs.Missing()) == 0 {
		return
	}
	n.fsm.view(func(s *ledger.State) { // no new references can appear during this call
		refs := s.References()
		n.blobs.Forgo(func(d ledger.Digest) bool { _, named := refs[d]; return !named })
	})
}

// Collect removes the blobs that nobody needs from this node now. Otherwise that happens within seconds. It does nothing without a leader.
func (n *Node) Collect(ctx context.Context) error {
	if fault := n.DiskFault(); errors.Is(fault, blobs.ErrUnwritable) {
		return fault
	}
	return n.collectWhere(ctx, func(ledger.Digest) bool { return true })
}

// collectWhere removes the spare blobs that are due and that the leader does not need.
func (n *Node) collectWhere(ctx context.Context, due func(ledger.Digest) bool) error {
	c := &n.collector
	select {
	case c.turn <- struct{}{}:
		defer func() { <-c.turn }()
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	if n.fsm.replaying() || n.blobs.Stats().Blobs == 0 {
		return nil
	}
	mark := n.blobs.Mark()
	named, _ := n.listNamedBlobs()
	spare := n.blobs.Spare(func(d ledger.Digest) bool { _, is := named[d]; return is })
	asked := slices.DeleteFunc(slices.Clone(spare), func(d ledger.Digest) bool { return !due(d) })
	c.spare = map[ledger.Digest]bool{}
	for _, d := range spare {
		c.spare[d] = true
	}
	for some := range slices.Chunk(asked, maxAsked) {
		unneeded, err := n.askUnneeded(ctx, some)
		if c.unasked = errors.Is(err, errUnknownPath); err != nil {
			n.log.Debug("blobs stay until a leader answers", "error", err)
			return nil
		}
		if _, err := n.blobs.Discard(unneeded, mark); err != nil {
			return err
		}
	}
	return nil
}

// sweep removes old damaged files. Under a leader that cannot be asked, as during an upgrade, it also removes the blobs that nothing has
// named or stored for the whole grace period.
func (n *Node) sweep() error {
	n.collector.turn <- struct{}{}
	defer func() { <-n.collector.turn }()
	leader, _ := n.Leader()
	alone := n.collector.unasked && leader != ""
	named, _ := n.listNamedBlobs()
	_, err := n.blobs.GC(n.ctx, func(d ledger.Digest) bool { _, is := named[d]; return is || !alone })
	return err
}

// unneeded is the leader's answer about some blobs.
type unneeded struct {
	Blobs []ledger.Digest `json:"blobs"`
	Index uint64          `json:"index"` // raft's, of a state that does not name them
}

// askUnneeded returns those blobs that the leader does not need, once this node has applied what the leader had.
func (n *Node) askUnneeded(ctx context.Context, digests []ledger.Digest) (_ []ledger.Digest, err error) {
	ctx, cancel := context.WithTimeout(ctx, max(5*n.cfg.Heartbeat, time.Second))
	defer cancel()
	var answer unneeded
	switch leader, peer := n.Leader(); leader {
	case "":
		err = n.notLeader()
	case n.cfg.Name:
		answer, err = n.findUnneeded(ctx, digests)
	default:
		err = n.ask(ctx, http.MethodPost, peer, unneededPath, digests, &answer)
	}
	if err != nil {
		return nil, err
	}
	return answer.Blobs, n.waitApplied(ctx, answer.Index)
}

// findUnneeded answers on the leader. It looks at the pins before the state, since a pin ends after the entry that names its blob.
func (n *Node) findUnneeded(ctx context.Context, digests []ledger.Digest) (answer unneeded, err error) {
	term, err := n.currentTerm(ctx)
	if err != nil || time.Now().Before(term.collects) {
		return answer, err
	}
	free := slices.DeleteFunc(slices.Clone(digests), n.blobs.Protects)
	if len(free) == 0 {
		return answer, nil
	}
	if err := n.catchUp(ctx); err != nil { // no other leader has pinned anything
		return answer, err
	}
	named, index := n.listNamedBlobs()
	return unneeded{slices.DeleteFunc(free, func(d ledger.Digest) bool { _, is := named[d]; return is }), index}, context.Cause(term.ctx)
}

func (n *Node) serveUnneeded(w http.ResponseWriter, r *http.Request) {
	var digests []ledger.Digest
	if err := json.NewDecoder(io.LimitReader(r.Body, maxBody)).Decode(&digests); err != nil {
		http.Error(w, "want a list of digests", http.StatusBadRequest)
		return
	}
	answer, err := n.findUnneeded(r.Context(), digests)
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	json.NewEncoder(w).Encode(answer)
}

// namesUploads reports whether the blobs of a command come from a client. The leader pins those of the other commands.
func namesUploads(command ledger.Command) bool {
	switch command.(type) {
	case ledger.CutCommit, ledger.CutAttach, ledger.HistoryPut:
		return false
	}
	return true
}

// recognizeBlobs tells the store at the start which of its blobs are those of checkpoints in the log, which may never be replayed.
func (n *Node) recognizeBlobs() error {
	first, err := n.journal.FirstIndex()
	if err != nil {
		return err
	}
	last, err := n.journal.LastIndex()
	if err != nil || last == 0 {
		return err
	}
	for i := first; i <= last; i++ {
		var raw raft.Log
		if err := n.journal.GetLog(i, &raw); err != nil {
			return fmt.Errorf("raft log: %w", err)
		}
		if entry, err := ledger.Decode(raw.Data); raw.Type == raft.LogCommand && err == nil && !namesUploads(entry.Command) {
			n.blobs.Recognize(ledger.Names(entry.Command)...)
		}
	}
	return nil
}
