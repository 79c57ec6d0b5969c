package consensus

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// A follower of raft v1.8.0 departs from the algorithm (Ongaro 2014, figures 3.1 and 5.3) in ways that matter once logs are compacted:
//
//   - It rejects entries whose predecessor is only in its snapshot. The leader goes back to the start of its log, and then either sends
//     snapshots without end, or entries that are rejected for ever.
//   - It installs every snapshot and empties its log, also if it has the snapshot's last entry and has acknowledged later ones.
//   - It commits up to the end of its own log, even beyond the entries that the request has shown to be the leader's.
//   - When it has emptied its log, it still remembers where that log ended.
//
// The functions of this file correct the first three before raft sees a request, and restart the node for the last.

// errDiverged means that the snapshot of a node is not a part of the cluster's history. Only raft's Restore makes such a snapshot.
var errDiverged = errors.New("the snapshot of this coordinator was never committed, as after an interrupted restore")

// errStaleLogEnd is the reason for a restart after a snapshot has replaced a longer log.
var errStaleLogEnd = errors.New("a snapshot of the leader has replaced entries that were never committed, and raft must read its log again")

// appendEntries passes entries of a leader to raft, without those that the snapshot covers.
func (n *Node) appendEntries(t filteredTransport, rpc raft.RPC, request *raft.AppendEntriesRequest) {
	snapshot := n.snapshots.end()
	sent := []position{{request.PrevLogEntry, request.PrevLogTerm}}
	for _, e := range request.Entries {
		sent = append(sent, position{e.Index, e.Term})
	}
	if err := n.checkHistory(snapshot, request.Term, sent...); err != nil {
		rpc.Respond(nil, err)
		return
	}
	leaderCommit := request.LeaderCommitIndex
	request.LeaderCommitIndex = min(leaderCommit, sent[len(sent)-1].index)
	if request.PrevLogEntry <= snapshot.index {
		// The snapshot is committed, so the leader's log agrees with it. Raft compares no predecessor of index 0.
		request.PrevLogEntry, request.PrevLogTerm = 0, 0
		request.Entries = slices.DeleteFunc(request.Entries, func(e *raft.Log) bool { return e.Index <= snapshot.index })
	}
	response := n.callRaft(t, rpc)
	if result, ok := response.Response.(*raft.AppendEntriesResponse); ok && result.Success {
		n.progress.accepted(leaderCommit)
	}
	rpc.RespChan <- response
}

// installSnapshot passes a snapshot of a leader to raft, unless this node has its last entry already.
func (n *Node) installSnapshot(t filteredTransport, rpc raft.RPC, request *raft.InstallSnapshotRequest) {
	snapshot, sent := n.snapshots.end(), position{request.LastLogIndex, request.LastLogTerm}
	respond := func(response any, err error) {
		n.wg.Go(func() { // other requests do not wait for a snapshot that is not needed
			_, _ = io.Copy(io.Discard, rpc.Reader) // if this fails, so does the response
			rpc.Respond(response, err)
		})
	}
	if err := n.checkHistory(snapshot, request.Term, sent); err != nil {
		respond(nil, err)
		return
	}
	var entry raft.Log
	if sent.index <= snapshot.index || n.journal.GetLog(sent.index, &entry) == nil && entry.Term == sent.term {
		// A later term is left to the leader's next heartbeat, after which it tries again.
		term := n.raft.CurrentTerm()
		respond(&raft.InstallSnapshotResponse{Term: term, Success: term == request.Term}, nil)
		return
	}
	logEnd := n.raft.LastIndex()
	response := n.callRaft(t, rpc)
	rpc.RespChan <- response
	if n.snapshots.end() != sent {
		return
	}
	if response.Error != nil {
		n.stop(exitTemporary, fmt.Errorf("a snapshot of the leader is stored, but was not loaded: %w", response.Error))
	} else if logEnd >= sent.index {
		n.stop(exitTemporary, errStaleLogEnd)
	}
}

// checkHistory compares the end of this node's snapshot with entries of the leader of a term. A current leader has every committed entry.
// If its log contradicts the snapshot, the node could never follow: it ends, and joins again without a state.
func (n *Node) checkHistory(snapshot position, term uint64, entries ...position) error {
	i := slices.IndexFunc(entries, snapshot.contradicts)
	if i < 0 || term < n.raft.CurrentTerm() {
		return nil
	}
	return n.giveUpState(divergence(snapshot, entries[i]), 0)
}

// contradicts reports whether no log can have both entries: its terms never decrease, and an index has one term.
func (p position) contradicts(q position) bool {
	return q.index <= p.index && q.term > p.term || q.index >= p.index && q.term < p.term
}

// divergence describes a snapshot that an entry of a leader contradicts.
func divergence(snapshot, entry position) error {
	return fmt.Errorf("%w: it ends with entry %d of term %d, and a leader has entry %d of term %d. "+
		"The state is put aside at the next start, and the others fill it again", errDiverged, snapshot.index, snapshot.term, entry.index, entry.term)
}

// progress records how a follower keeps up. Heartbeats do not count: raft accepts them whatever the log contains.
type progress struct {
	mu           sync.Mutex
	at           time.Time // of the last accepted request to append entries; a leader sends empty ones while it has no entries
	leaderCommit uint64    // the leader's commit index in that request
}

func (p *progress) accepted(leaderCommit uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.at, p.leaderCommit = time.Now(), leaderCommit
}

func (p *progress) last() (at time.Time, leaderCommit uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.at, p.leaderCommit
}
