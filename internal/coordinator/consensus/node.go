package consensus

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// Node is one coordinator's part in the consensus. Its methods are safe for concurrent use. It must be closed.
type Node struct {
	cfg     Config
	log     *slog.Logger
	opened  time.Time
	address string // address of the peer port for the other nodes

	dir        *files.HeldLock
	journal    *journal
	snapshots  *snapshotStore
	blobs      *blobs.Store
	replicator *blobs.Replicator
	peer       *peerPort // nil without a peer port
	transport  raft.Transport
	raft       *raft.Raft
	started    chan struct{} // closed when raft is set
	fsm        *fsm

	ctx       context.Context // ends with Close
	cancel    context.CancelCauseFunc
	wg        sync.WaitGroup
	waiting   sync.WaitGroup // calls that wait for an answer of raft
	renew     chan struct{}  // gets a value when the state was replaced: the leadership then begins again
	restoring chan struct{}  // holds a value during a restore
	fatal     chan error
	failed    atomic.Pointer[FatalError] // the first reason why the node cannot continue
	progress  progress
	seen      atomic.Bool // see status.Seen
	collector collector
	rollback  *rollbackDetector // nil without a peer port
	asked     chan struct{}     // closed when this node has asked all others what they remember about it, see askAll
	went      putAside          // about an older copy of the disk that was moved away; empty without one
	stats     counters

	closing sync.Once
	closed  error

	stopping sync.Once
	stopped  raft.Future // of raft, after stopRaft

	mu          sync.Mutex
	term        *leaderTerm // nil while this node does not lead
	termChanged chan struct{}
}

// ErrClosed is the cause of contexts and calls that end because the node was closed.
var ErrClosed = errors.New("coordinator is closed")

// Open starts a node with the contents of its data directory, which may be empty. It does not wait for a leader. ctx only applies to Open
// itself. If the disk is damaged and cannot be repaired from the other files, the error is [ErrCorrupt]: an operator can then empty the
// directory, and the node joins the cluster again.
func Open(ctx context.Context, cfg Config) (_ *Node, err error) {
	if err := cfg.Validate(); err != nil {
		return nil, fmt.Errorf("coordinator: %w", err)
	}
	cfg = cfg.withDefaults()
	n := &Node{
		cfg: cfg, log: cfg.Log.With("node", cfg.Name), opened: time.Now(),
		renew: make(chan struct{}, 1), restoring: make(chan struct{}, 1), fatal: make(chan error, 1),
		started: make(chan struct{}), termChanged: make(chan struct{}), asked: make(chan struct{}),
		collector: collector{turn: make(chan struct{}, 1)},
	}
	n.ctx, n.cancel = context.WithCancelCause(context.Background())
	defer func() {
		if err != nil {
			err = fmt.Errorf("coordinator %s: %w", cfg.Name, errors.Join(err, n.shut()))
		}
	}()
	if err := n.openDisk(); err != nil {
		return nil, err
	}
	if err := n.openPeers(); err != nil {
		return nil, err
	}
	if err := ctx.Err(); err != nil {
		return nil, context.Cause(ctx)
	}
	if err := n.start(); err != nil {
		return nil, err
	}
	return n, nil
}

// openDisk opens all files in the data directory.
func (n *Node) openDisk() error {
	logDir, snapDir := filepath.Join(n.cfg.DataDir, "raft", "log"), filepath.Join(n.cfg.DataDir, "raft", "snapshots")
	err := os.MkdirAll(n.cfg.DataDir, 0o700)
	if err != nil {
		return err
	}
	if n.dir, err = lockDir(n.cfg.DataDir); err != nil {
		return err
	}
	if err := n.claimName(); err != nil {
		return err
	}
	if n.went, err = putOldAside(n.cfg.DataDir); err != nil {
		return err
	}
	for _, dir := range []string{logDir, snapDir} {
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return err
		}
	}
	n.journal, err = openJournal(logDir, journalOptions{
		SegmentSize: n.cfg.SegmentSize, VFS: n.cfg.hooks.vfs, WriteMeta: n.cfg.hooks.writeMeta, Log: n.raftLog(),
		Fatal: func(err error) { n.fail(exitFailed, err) },
	})
	if err != nil {
		return err
	}
	n.snapshots = &snapshotStore{dir: snapDir, retain: 2, note: n.journal.noteSnapshot}
	if err := n.fitSnapshots(); err != nil {
		return err
	}
	reserve := 0.0 // the default
	if n.cfg.FillDisk {
		reserve = math.SmallestNonzeroFloat64
	}
	n.blobs, err = blobs.Open(blobs.Config{
		Dir: n.cfg.BlobDir, LogDir: n.cfg.DataDir, Rate: n.cfg.BlobRate, Reserve: reserve, Patience: n.cfg.hooks.diskPatience,
		Grace: n.cfg.hooks.grace, FS: n.cfg.hooks.blobFS, Log: n.log,
	})
	if err != nil {
		return err
	}
	n.fsm = newFSM(func(d []ledger.Digest) { n.blobs.Require(d...) })
	n.fsm.claimed = n.blobs.Claim
	n.blobs.Probe()
	return n.recognizeBlobs()
}

// NameIn returns the name of the node that a data directory belongs to; "" if the directory is new or damaged. [Open] reports the damage.
func NameIn(dataDir string) string {
	var is struct {
		Name string `json:"name"`
	}
	data, err := files.ReadText(filepath.Join(dataDir, nodeFile))
	if err != nil || json.Unmarshal(data, &is) != nil {
		return ""
	}
	return is.Name
}

// nodeFile is the file in a data directory that contains the name of its node.
const nodeFile = "node.json"

// claimName checks that the data directory belongs to this node. A new directory is given to it.
func (n *Node) claimName() error {
	path := filepath.Join(n.cfg.DataDir, nodeFile)
	var is struct {
		Name string `json:"name"`
	}
	data, err := files.ReadText(path)
	if errors.Is(err, fs.ErrNotExist) {
		is.Name = n.cfg.Name
		if data, err = json.Marshal(is); err != nil {
			return err
		}
		return files.WriteAtomic(path, append(data, '\n'), 0o600)
	}
	if err == nil {
		err = json.Unmarshal(data, &is)
	}
	if err != nil {
		return fmt.Errorf("%w: %s: %w", ErrCorrupt, path, err)
	}
	if is.Name != n.cfg.Name {
		return fmt.Errorf("%s belongs to %q, want a data directory of %q or a new one", n.cfg.DataDir, is.Name, n.cfg.Name)
	}
	return nil
}

// fitSnapshots renames damaged snapshots if the other snapshots and the log contain the whole history.
func (n *Node) fitSnapshots() error {
	newest, bad, err := n.snapshots.survey(func(state []byte) error {
		_, err := ledger.Restore(state)
		return err
	})
	if err != nil {
		return err
	}
	var have uint64
	if newest != nil {
		have = newest.Index
		n.snapshots.advance(newest)
	}
	if err := n.journal.reaches(have); err != nil {
		return errors.Join(append([]error{err}, slices.Collect(maps.Values(bad))...)...)
	}
	for id, err := range bad {
		n.log.Error("snapshot put aside; an older one and the log have all that was in it", "error", err)
		if err := n.snapshots.putAside(id); err != nil {
			return err
		}
	}
	if newest == nil {
		return nil
	}
	return n.fitLog(newest)
}

// fitLog empties the log if the process died after it had installed a snapshot and before raft emptied the log. Raft would continue after
// the snapshot, and leave a gap or entries of another history. Such a log has no committed entry that the snapshot lacks.
func (n *Node) fitLog(snapshot *raft.SnapshotMeta) error {
	last, err := n.journal.LastIndex()
	if err != nil {
		return err
	}
	if last < snapshot.Index {
		return n.journal.Wipe()
	}
	var entry raft.Log
	switch err := n.journal.GetLog(snapshot.Index, &entry); {
	case errors.Is(err, raft.ErrLogNotFound): // the log begins right after the snapshot
		return nil
	case err != nil || entry.Term == snapshot.Term:
		return err
	case entry.Term < snapshot.Term:
		return n.journal.Wipe()
	}
	// Here it may be the snapshot that was never committed, and the log may have acknowledged entries: only the others can tell.
	why := divergence(position{snapshot.Index, snapshot.Term}, position{entry.Index, entry.Term})
	return errors.Join(why, n.notePutAside(snapshot.Configuration.Servers, 0))
}

// openPeers opens the peer port and, over it, raft.
func (n *Node) openPeers() error {
	n.address = n.cfg.Name
	if n.cfg.alone() {
		_, n.transport = raft.NewInmemTransport(raft.ServerAddress(n.address))
	} else {
		var err error
		if n.peer, err = listenPeers(n.cfg); err != nil {
			return err
		}
		n.address = n.peer.advertise
		network := raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
			Stream: n.peer.raft, MaxPool: 3, Timeout: max(10*n.cfg.Heartbeat, time.Second), Logger: n.raftLog(), MsgpackUseNewTimeFormat: true,
			// No pipelines: in raft v1.8.0, the writer of a pipeline continues after its reader has ended because of a newer term. The
			// writer then waits forever, and so does the shutdown of raft. This happened once in 200 histories of the linearizability test.
			MaxRPCsInFlight: 1,
		})
		n.transport = filteredTransport{network, make(chan raft.RPC), new(atomic.Bool)}
	}
	n.replicator = blobs.NewReplicator(blobs.ReplicatorConfig{Store: n.blobs, Peers: n.peers, Log: n.log})
	return nil
}

// start starts raft and the node's own goroutines.
func (n *Node) start() error {
	cfg := raft.DefaultConfig()
	cfg.LocalID = raft.ServerID(n.cfg.Name)
	cfg.HeartbeatTimeout, cfg.ElectionTimeout, cfg.LeaderLeaseTimeout = n.cfg.Heartbeat, n.cfg.Election, n.cfg.Lease
	cfg.CommitTimeout = min(cfg.CommitTimeout, n.cfg.Heartbeat/4)
	cfg.SnapshotThreshold, cfg.TrailingLogs = n.cfg.SnapshotThreshold, n.cfg.Trailing
	cfg.ShutdownOnRemove = false
	cfg.NoLegacyTelemetry = true
	cfg.Logger = n.raftLog()
	store, err := raft.NewLogCache(512, n.journal)
	if err != nil {
		return err
	}
	if err := n.recoverPeers(cfg, store); err != nil {
		return err
	}
	if n.fsm.past, err = n.past(); err != nil {
		return err
	}
	known, err := raft.HasExistingState(store, n.journal, n.snapshots)
	if err != nil {
		return err
	}
	if n.peer != nil {
		if n.rollback, err = openRollbackDetector(n.cfg.DataDir, known, n.went.Since, n.pace(keepPeers)); err != nil {
			return err
		}
		n.peer.meet = n.meet
	}
	if known {
		n.went = putAside{} // the node has joined, and the file about its old disk is no longer needed
		if err := os.Remove(filepath.Join(n.cfg.DataDir, wentFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	if n.raft, err = raft.NewRaft(cfg, n.fsm, store, n.journal, n.snapshots, n.transport); err != nil {
		return err
	}
	close(n.started)
	if t, ok := n.transport.(filteredTransport); ok {
		n.wg.Go(func() { n.passRequests(t) })
	}
	n.wg.Go(n.lead)
	n.wg.Go(n.care)
	n.wg.Go(n.collect)
	n.wg.Go(n.probeDisks)
	n.wg.Go(n.watchFitness)
	if n.peer != nil {
		n.peer.mux.HandleFunc("GET "+statusPath, n.serveStatus)
		n.peer.mux.HandleFunc("POST "+joinPath, n.serveJoin)
		n.peer.mux.HandleFunc("POST "+unneededPath, n.serveUnneeded)
		n.peer.mux.Handle("/blobs/", n.blobs.Handler())
		n.peer.serve()
		n.wg.Go(n.watch)
	}
	n.wg.Go(func() {
		n.askAll()
		if !known {
			n.found()
		} else if n.peer != nil && n.checked(n.ctx) == nil {
			n.peer.admitRaft()
		}
	})
	return nil
}

// past returns the end of the log if it is beyond the snapshots: at first, raft does not know how much of the log is committed.
func (n *Node) past() (end position, err error) {
	snapshots, err := n.snapshots.List()
	if err != nil {
		return end, err
	}
	last, err := n.journal.LastIndex()
	if err != nil || last == 0 || len(snapshots) > 0 && last <= snapshots[0].Index {
		return end, err
	}
	var entry raft.Log
	if err := n.journal.GetLog(last, &entry); err != nil {
		return end, err
	}
	return position{entry.Index, entry.Term}, nil
}

// raftLog returns the logger for the raft libraries. A single node holds an election at every start, which does not deserve a warning.
func (n *Node) raftLog() hclog.Logger {
	if n.cfg.alone() {
		return hcLogger(n.log, slog.LevelDebug)
	}
	return hcLogger(n.log, slog.LevelInfo)
}

// Close transfers the leadership if this node leads, and stops the node. Running calls fail.
func (n *Node) Close() error {
	n.closing.Do(func() {
		if n.raft != nil && n.raft.State() == raft.Leader {
			if err := n.raft.LeadershipTransfer().Error(); err != nil {
				n.log.Debug("leadership is not handed over", "error", err) // there may not be another node
			}
		}
		n.closed = n.shut()
	})
	return n.closed
}

// quiet ends the node's own goroutines and calls. This must happen before raft is stopped: there must be no new calls, and all waiting
// calls must have their answer from raft.
func (n *Node) quiet() {
	n.mu.Lock()
	n.cancel(ErrClosed)
	n.mu.Unlock()
	n.waiting.Wait()
}

// stopRaft lets this node take no more part in raft. The future waits for the end of raft's goroutines: raft's own Shutdown would only do so
// for its first caller.
func (n *Node) stopRaft() raft.Future {
	n.stopping.Do(func() { n.stopped = n.raft.Shutdown() })
	return n.stopped
}

// shut stops everything that was started. It also works if Open has failed.
func (n *Node) shut() error {
	n.quiet()
	var errs []error
	if n.raft != nil {
		errs = append(errs, n.stopRaft().Error())
	}
	if t, ok := n.transport.(raft.WithClose); ok {
		errs = append(errs, t.Close())
	}
	if n.replicator != nil {
		n.replicator.Close()
	}
	if n.peer != nil {
		errs = append(errs, n.peer.Close())
	}
	n.wg.Wait()
	if n.journal != nil {
		errs = append(errs, n.journal.Close())
	}
	if n.dir != nil {
		errs = append(errs, n.dir.Unlock())
	}
	return errors.Join(errs...)
}
