package consensus

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/backups"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testwait"
)

// compacting starts three nodes at a feature level. Their snapshots leave one entry of the log, and they know the experiment x.
func compacting(t *testing.T, level uint32) *cluster {
	c := newCluster(t, "a", "b", "c")
	for name, cfg := range c.cfg {
		cfg.Trailing, cfg.SegmentSize = 1, 128 // a segment is removed as a whole
		cfg.hooks.feature = func() uint32 { return level }
		c.cfg[name] = cfg
	}
	c.startAll()
	c.experiment("x")
	c.has("x")
	return c
}

func knows(n *Node, name string) (ok bool) {
	n.fsm.view(func(s *ledger.State) { _, ok = s.Experiment(name) })
	return ok
}

// third returns the name of the node that is neither of two.
func (c *cluster) third(one, other *Node) string {
	return strings.NewReplacer(one.cfg.Name, "", other.cfg.Name, "").Replace("abc")
}

func (c *cluster) restart(name string) {
	c.t.Helper()
	c.kill(name)
	c.start(name)
}

func (c *cluster) snapshot(n *Node) {
	c.t.Helper()
	if err := n.Snapshot(); err != nil {
		c.t.Fatal(err)
	}
}

// restartAfter waits until a node ends for a reason that a restart removes, and restarts it.
func (c *cluster) restartAfter(n *Node, reason error) {
	c.t.Helper()
	select {
	case err := <-n.Fatal():
		if fatal := (*FatalError)(nil); !errors.As(err, &fatal) || fatal.Code != exitTemporary || !errors.Is(err, reason) || n.Ready() == nil {
			c.t.Fatalf("%v, ready: %v; want exit code 75 for %q, and not ready", err, n.Ready(), reason)
		}
	case <-time.After(patience):
		c.t.Fatalf("%s does not end, want: %v", n.cfg.Name, reason)
	}
	c.restart(n.cfg.Name)
}

// healthy waits until all running nodes are ready voters in the same state, which has the experiments.
func (c *cluster) healthy(names ...string) {
	c.t.Helper()
	testwait.Until(c.t, "ready voters", func() bool {
		for _, n := range c.nodes {
			if n.Ready() != nil || !allVote(n) {
				return false
			}
		}
		return true
	})
	c.has(names...)
}

// allVote reports whether a node knows three voters.
func allVote(n *Node) bool {
	servers, _ := n.servers()
	voters := 0
	for _, s := range servers {
		if s.Suffrage == raft.Voter {
			voters++
		}
	}
	return voters == 3
}

// depose cuts off the leader while it appends entries, and lets it return after the others have compacted their logs. Raft alone would
// install the same snapshot on it for ever.
func (c *cluster) depose() (deposed *Node) {
	deposed = c.leader()
	c.net.isolate(deposed.cfg.Name, true)
	for i := range 12 {
		go deposed.Apply(within(c.t), ledger.ID{byte(i + 1)}, createExperiment(fmt.Sprint("never-", i)))
	}
	testwait.Until(c.t, "the end of the leadership", func() bool { return !deposed.Leads() })
	c.experiment("p")
	c.experiment("q")
	c.snapshot(c.leader())
	c.net.isolate(deposed.cfg.Name, false)
	return deposed
}

// backup returns a backup of the leader.
func (c *cluster) backup() []byte {
	c.t.Helper()
	var backup bytes.Buffer
	if err := c.leader().Backup(within(c.t), &backup); err != nil {
		c.t.Fatal(err)
	}
	return backup.Bytes()
}

func (c *cluster) restore(backup []byte) {
	c.t.Helper()
	if err := c.ask(func(n *Node) error { return n.RestoreFrom(within(c.t), bytes.NewReader(backup), identity(n)) }); err != nil {
		c.t.Fatal(err)
	}
}

// interruptRestore cuts off the leader just as it restores a backup. The others continue without the restore, and create the experiment y.
func (c *cluster) interruptRestore() (old *Node) {
	old = c.leader()
	backup := c.backup()
	c.experiment("after-backup")
	c.net.isolate(old.cfg.Name, true)
	if err := old.RestoreFrom(within(c.t), bytes.NewReader(backup), identity(old)); !errors.Is(err, ErrUncertain) {
		c.t.Fatalf("restore without a quorum: %v, want an ErrUncertain", err)
	}
	c.experiment("y")
	return old
}

func TestRecoveryNeedsNoWipe(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := compacting(t, newest)
		deposed := c.depose()
		c.restartAfter(deposed, errStaleLogEnd)
		if installs := deposed.Stats().Installs; installs != 1 {
			t.Errorf("%d snapshots were installed, want 1", installs)
		}
		c.experiment("y")
		c.healthy("x", "p", "q", "y")
	})
}

// After its snapshot, the deposed node alone acknowledges y. Then the leader fails.
func TestRecoveryKeepsAcknowledgedEntries(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := compacting(t, newest)
		deposed := c.depose()
		leader := c.leader()
		third := c.third(deposed, leader)
		c.restartAfter(deposed, errStaleLogEnd)
		for i := range 4 {
			c.experiment(fmt.Sprint("r", i))
		}
		c.snapshot(leader)
		c.healthy()
		c.net.isolate(third, true)
		c.experiment("y")
		time.Sleep(2 * time.Second) // for whatever else the node may do about its snapshot
		c.kill(leader.cfg.Name)
		c.restart(deposed.cfg.Name)
		c.net.isolate(third, false)
		c.experiment("z")
		c.start(leader.cfg.Name)
		c.healthy("x", "y", "z")
	})
}

func TestRecoveryFromAnInterruptedRestore(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := compacting(t, newest)
		old := c.interruptRestore()
		if !knows(old, "after-backup") {
			t.Error("the state is replaced without a quorum")
		}
		c.net.isolate(old.cfg.Name, false)
		c.healthy("x", "after-backup", "y")
		c.restart(old.cfg.Name)
		c.experiment("z")
		c.healthy("x", "after-backup", "y", "z")
	})
}

// Versions below restoreLevel restored with raft's Restore. If that was interrupted, the leader's disk has a snapshot that was never
// committed, which is found after the upgrade.
func TestRecoveryFromAnInterruptedRestoreOfAnOlderCluster(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := compacting(t, restoreLevel-1)
		old := c.leader()
		var data []byte
		meta := raft.SnapshotMeta{Version: raft.SnapshotVersionMax}
		old.fsm.view(func(s *ledger.State) { data, meta.Index = s.Snapshot(), s.Index() })
		meta.Size = int64(len(data))
		c.experiment("after-backup")
		name := old.cfg.Name
		c.net.isolate(name, true)
		if err := old.raft.Restore(&meta, bytes.NewReader(data), time.Minute); err == nil {
			t.Fatal("restored without a quorum")
		}
		c.experiment("y")
		for other, cfg := range c.cfg {
			cfg.hooks.feature = nil
			c.cfg[other] = cfg
			c.restart(other)
		}
		c.net.isolate(name, false)
		c.restartAfter(c.nodes[name], errDiverged)
		c.healthy("x", "after-backup", "y")
	})
}

// send hands a request to a node as if its leader had sent it, and returns whether the node has accepted it.
func send(t *testing.T, leader, to *Node, request any, snapshot []byte) bool {
	t.Helper()
	header := raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(leader.cfg.Name), Addr: []byte(leader.address)}
	id, address := raft.ServerID(to.cfg.Name), raft.ServerAddress(to.address)
	var appended raft.AppendEntriesResponse
	var installed raft.InstallSnapshotResponse
	var err error
	switch request := request.(type) {
	case *raft.AppendEntriesRequest:
		request.RPCHeader, request.Term = header, leader.raft.CurrentTerm()
		err = leader.transport.AppendEntries(id, address, request, &appended)
	case *raft.InstallSnapshotRequest:
		request.RPCHeader, request.Term = header, leader.raft.CurrentTerm()
		err = leader.transport.InstallSnapshot(id, address, request, &installed, bytes.NewReader(snapshot))
	}
	if err != nil {
		t.Fatal(err)
	}
	return appended.Success || installed.Success
}

// A request whose answer was lost, or that was delayed, arrives after later entries. Raft would empty the log for a snapshot, and reject
// entries that begin in the follower's snapshot.
func TestRecoveryFromLateRequestsKeepsTheLog(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := compacting(t, newest)
		leader, follower := c.leader(), c.follower()
		c.snapshot(leader)
		ids, _ := leader.snapshots.ids()
		meta, state, err := leader.snapshots.read(ids[0])
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range []string{"y", "z"} { // the snapshot ends first in the follower's log, and then before its own snapshot
			c.experiment(name)
			c.same()
			last := follower.raft.LastIndex()
			accepted := send(t, leader, follower, &raft.InstallSnapshotRequest{
				SnapshotVersion: meta.Version, LastLogIndex: meta.Index, LastLogTerm: meta.Term, Size: meta.Size,
				Configuration: raft.EncodeConfiguration(meta.Configuration), ConfigurationIndex: meta.ConfigurationIndex,
			}, state)
			if now, _ := follower.journal.LastIndex(); !accepted || now < last || !knows(follower, name) {
				t.Errorf("accepted: %v, the log ends at %d, want an accepted snapshot that leaves %s and entry %d", accepted, now, name, last)
			}
			c.snapshot(follower)
		}
		if !send(t, leader, follower, &raft.AppendEntriesRequest{PrevLogEntry: meta.Index, PrevLogTerm: meta.Term, LeaderCommitIndex: meta.Index}, nil) {
			t.Error("a request that continues an entry of the follower's snapshot is rejected")
		}
		c.experiment("w")
		c.healthy("x", "y", "z", "w")
	})
}

// The leader has committed more than its request shows to be equal, and the deposed node has other entries there.
func TestAFollowerCommitsOnlyWhatItHasCompared(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := compacting(t, newest)
		deposed := c.leader()
		common := position{deposed.raft.LastIndex(), deposed.raft.CurrentTerm()}
		c.net.isolate(deposed.cfg.Name, true)
		if _, err := deposed.Apply(within(t), ledger.ID{1}, createExperiment("never")); !errors.Is(err, ErrUncertain) {
			t.Fatal(err)
		}
		c.experiment("y")
		leader := c.leader()
		request := &raft.AppendEntriesRequest{
			RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(leader.cfg.Name), Addr: []byte(leader.address)},
			Term:      leader.raft.CurrentTerm(), PrevLogEntry: common.index, PrevLogTerm: common.term, LeaderCommitIndex: leader.raft.CommitIndex(),
		}
		deposed.appendEntries(deposed.transport.(filteredTransport), raft.RPC{Command: request, RespChan: make(chan raft.RPCResponse, 1)}, request)
		if commit := deposed.raft.CommitIndex(); commit != common.index {
			t.Errorf("commit index %d, want %d", commit, common.index)
		}
		c.net.isolate(deposed.cfg.Name, false)
		c.healthy("x", "y")
	})
}

// The node gets heartbeats, which raft accepts whatever the log contains, and no entries.
func TestANodeThatCannotFollowIsNotReady(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := compacting(t, newest)
		c.healthy()
		leader, follower := c.leader(), c.follower()
		if err := leader.raft.RemoveServer(raft.ServerID(follower.cfg.Name), 0, 0).Error(); err != nil {
			t.Fatal(err)
		}
		for range 4 * (followWithin + 1) {
			time.Sleep(quick / 4)
			send(t, leader, follower, &raft.AppendEntriesRequest{}, nil)
		}
		if err := follower.Ready(); err == nil || !strings.Contains(err.Error(), "does not follow") {
			t.Errorf("ready: %v, want that the log does not follow", err)
		}
	})
}

// The process died between a snapshot of the leader and the removal of the log, or after an uncommitted restore of an earlier version.
func TestALogThatContradictsTheSnapshotIsNotUsed(t *testing.T) {
	for _, tc := range []struct {
		name     string
		snapshot position // the log has the entries 1 to 10 of term 5
		last     uint64
		err      error
	}{
		{"the snapshot ends in the log", position{7, 5}, 10, nil},
		{"the snapshot ends after the log", position{12, 6}, 0, nil},
		{"the log has an earlier term", position{7, 6}, 0, nil},
		{"the log has a later term", position{7, 4}, 10, errDiverged},
	} {
		t.Run(tc.name, func(t *testing.T) {
			n := &Node{cfg: Config{Name: "a", DataDir: t.TempDir()}, journal: open(t, t.TempDir(), nil)}
			for index := range uint64(10) {
				if err := n.journal.StoreLog(&raft.Log{Index: index + 1, Term: 5}); err != nil {
					t.Fatal(err)
				}
			}
			err := n.fitLog(&raft.SnapshotMeta{Index: tc.snapshot.index, Term: tc.snapshot.term})
			_, noNote := os.Stat(filepath.Join(n.cfg.DataDir, wentFile))
			if last, _ := n.journal.LastIndex(); !errors.Is(err, tc.err) || last != tc.last || (noNote == nil) != (tc.err != nil) {
				t.Errorf("%v, the log ends at %d, note for the next start: %v; want %v and %d", err, last, noNote, tc.err, tc.last)
			}
		})
	}
}

// The backup is of an earlier feature level and of a longer log than the cluster's, and needs several entries.
func TestARestoredStateCountsOnFromItsOwnIndex(t *testing.T) {
	simulate(t, func(t *testing.T) {
		const index = 1 << 30
		c := compacting(t, newest)
		late := c.follower().cfg.Name
		c.kill(late)
		c.restore(backupOf(t, largeState(t, index)))
		var first, second ledger.Experiment
		c.experiment("y")
		c.snapshot(c.leader())
		c.start(late) // from the snapshot
		c.experiment("z")
		c.healthy("large-0", "y", "z")
		for name := range c.cfg { // one from its log, two from snapshots
			c.restart(name)
		}
		c.experiment("w")
		c.healthy("large-0", "y", "z", "w")
		seen, _, err := c.leader().View(within(t), Linearizable, func(s *ledger.State) {
			first, _ = s.Experiment("y")
			second, _ = s.Experiment("w")
			if _, ok := s.Experiment("x"); ok || s.Feature() != newest || len(s.Nodes()) != 3 {
				t.Errorf("x is there: %v, level %d, coordinators %v; want no x, and the level and coordinators of the cluster", ok, s.Feature(), s.Nodes())
			}
		})
		if err != nil || first.Version <= index || second.Version <= first.Version || seen < second.Version {
			t.Errorf("versions %d and %d at index %d, %v; want them to increase from %d", first.Version, second.Version, seen, err, index)
		}
		for _, n := range c.nodes {
			if applied, _ := n.fsm.applied(); applied > n.raft.LastIndex() {
				t.Errorf("%s has applied entry %d of %d: linearizable reads would not wait", n.cfg.Name, applied, n.raft.LastIndex())
			}
		}
	})
}

func TestAnUnfinishedRestoreChangesNothing(t *testing.T) {
	entries := restoreEntries(largeState(t, 100).Snapshot())
	if len(entries) != 2 {
		t.Fatalf("%d entries, want 2", len(entries))
	}
	noop, err := ledger.Encode(ledger.Entry{At: time.Unix(1, 0), Command: ledger.Noop{}})
	if err != nil {
		t.Fatal(err)
	}
	f := newFSM(func([]ledger.Digest) {})
	apply := func(data []byte) error {
		return f.Apply(&raft.Log{Index: f.index + 1, Type: raft.LogCommand, Data: data}).(ledger.Outcome).Err
	}
	if err := apply(entries[0]); err != nil {
		t.Fatal(err)
	}
	if _, err := f.Snapshot(); err == nil {
		t.Error("a snapshot between two parts")
	}
	if err := errors.Join(apply(noop), apply(entries[1])); !errors.Is(err, ErrLeadershipLost) || len(f.state.Experiments()) > 0 {
		t.Errorf("the second part in another leadership: %v, %d experiments; want it refused", err, len(f.state.Experiments()))
	}
	if _, err := f.Snapshot(); err != nil {
		t.Errorf("snapshot after the restore was given up: %v", err)
	}
	if err := errors.Join(apply(entries[0]), apply(entries[0]), apply(nil), apply(entries[1])); !errors.Is(err, ledger.ErrInvalid) || len(f.state.Experiments()) == 0 {
		t.Errorf("a repeated restore with a bad entry between its parts: %v, %d experiments; want only that entry refused", err, len(f.state.Experiments()))
	}
	if err := apply(entries[0]); err != nil {
		t.Fatal(err)
	}
	if _, err := (recoveryFSM{f}).Snapshot(); err != nil {
		t.Errorf("snapshot for peers.json of a log that ends between two parts: %v", err)
	}
}

func TestAnOlderClusterRefusesARestore(t *testing.T) {
	simulate(t, func(t *testing.T) {
		backup := compacting(t, newest).backup()
		c := compacting(t, restoreLevel-1)
		if err := c.leader().RestoreFrom(within(t), bytes.NewReader(backup), identity(c.leader())); !errors.Is(err, ledger.ErrUnsupported) {
			t.Errorf("%v, want an ErrUnsupported", err)
		}
		c.healthy("x")
	})
}

// largeState returns a state of feature level 1 at an index, whose snapshot needs two entries.
func largeState(t testing.TB, index uint64) *ledger.State {
	t.Helper()
	state := ledger.New()
	err := applyAt(state, index, ledger.ClusterInit{Cluster: ledger.ID{7}}, ledger.NodePut{Name: "old", Feature: 1}, ledger.FeatureLevel{Level: 1})
	for i := 0; err == nil && i*ledger.MaxSpec <= partSize; i++ {
		create := createExperiment(fmt.Sprint("large-", i))
		create.Spec = append(create.Spec, bytes.Repeat([]byte{' '}, ledger.MaxSpec-len(create.Spec))...)
		var data []byte
		data, err = ledger.Encode(ledger.Entry{Exp: ledger.ID{0, byte(i + 1)}, At: time.Unix(1, 0), Command: create})
		err = errors.Join(err, state.Apply(index, data).Err)
	}
	if err != nil {
		t.Fatal(err)
	}
	return state
}

// backupOf returns the backup of a state without blobs.
func backupOf(t testing.TB, state *ledger.State) []byte {
	t.Helper()
	var backup bytes.Buffer
	if err := backups.Of(state).WriteTar(t.Context(), &backup, nil); err != nil {
		t.Fatal(err)
	}
	return backup.Bytes()
}
