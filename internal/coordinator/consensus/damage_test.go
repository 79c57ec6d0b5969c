package consensus

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	walfs "github.com/hashicorp/raft-wal/fs"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testwait"
)

// harm changes a file in place.
func harm(t *testing.T, pattern string, change func([]byte) []byte) {
	t.Helper()
	paths, err := filepath.Glob(pattern)
	if err != nil || len(paths) == 0 {
		t.Fatal(pattern, paths, err)
	}
	path := paths[len(paths)-1]
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, change(data), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestDamagedLogIsRefusedAndNothingIsLost(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := three(t)
		for i := range 10 {
			c.experiment(fmt.Sprint("x", i))
		}
		c.same()
		hurt := c.follower().cfg.Name
		c.kill(hurt)
		harm(t, filepath.Join(c.cfg[hurt].DataDir, "raft/log/*.wal"), func(b []byte) []byte {
			b[bytes.Index(b, []byte("name: x5"))] ^= 4
			return b
		})
		if n, err := Open(within(t), c.cfg[hurt]); !errors.Is(err, ErrCorrupt) {
			t.Fatalf("%v, %v, want an ErrCorrupt", n, err)
		}
		c.experiment("y")
		if err := os.RemoveAll(c.cfg[hurt].DataDir); err != nil { // what an operator does
			t.Fatal(err)
		}
		c.start(hurt)
		c.has("x0", "x9", "y")
	})
}

func TestDamagedSnapshotIsPutAside(t *testing.T) {
	simulate(t, func(t *testing.T) {
		dir := t.TempDir()
		cfg := Config{Name: "a", DataDir: dir, Log: testLog()}
		apply := func(n *Node, name string) {
			t.Helper()
			id := ledger.ID{}
			copy(id[:], name)
			leading, err := n.Leadership(within(t))
			if err != nil {
				t.Fatal(err)
			}
			if out, err := n.Apply(leading, id, createExperiment(name)); err != nil || out.Err != nil {
				t.Fatal(out, err)
			}
		}
		reopen := func(n *Node) *Node {
			t.Helper()
			if n != nil {
				if err := n.Close(); err != nil {
					t.Fatal(err)
				}
			}
			n, err := Open(within(t), cfg)
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { n.Close() })
			return n
		}
		n := reopen(nil)
		for _, name := range []string{"x", "y"} {
			apply(n, name)
			if err := n.Snapshot(); err != nil {
				t.Fatal(err)
			}
		}
		n.Close()
		harm(t, filepath.Join(dir, "raft/snapshots/*.snap"), func(b []byte) []byte { return b[:len(b)-1] })
		n = reopen(n)
		apply(n, "z")
		n.fsm.view(func(s *ledger.State) {
			if len(s.Experiments()) != 3 {
				t.Errorf("%d experiments, want 3", len(s.Experiments()))
			}
		})
		if bad, err := filepath.Glob(filepath.Join(dir, "raft/snapshots/*.bad")); err != nil || len(bad) != 1 {
			t.Errorf("put aside: %v, %v", bad, err)
		}

		// Where the log does not reach back before the damage, the node must not start, however often it is tried.
		n.Close()
		cfg.Trailing = 1
		n = reopen(n)
		apply(n, "w")
		if err := n.Snapshot(); err != nil {
			t.Fatal(err)
		}
		n.Close()
		harm(t, filepath.Join(dir, "raft/snapshots/*.snap"), func(b []byte) []byte { return b[:len(b)-1] })
		for range 2 {
			if n, err := Open(within(t), cfg); !errors.Is(err, ErrCorrupt) {
				t.Fatalf("damage that nothing makes good: %v, %v, want an ErrCorrupt", n, err)
			}
		}
	})
}

func TestFailedDiskEndsTheNode(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := newCluster(t, "a", "b", "c")
		disks := map[string]*faultFS{}
		for name, cfg := range c.cfg {
			disks[name] = &faultFS{VFS: walfs.New()}
			cfg.hooks.vfs = disks[name]
			c.cfg[name] = cfg
		}
		c.startAll()
		c.experiment("x")
		c.same()
		hurt := c.follower()
		disks[hurt.cfg.Name].set(nil, syscall.EIO)
		c.experiment("y")
		select {
		case err := <-hurt.Fatal():
			var fatal *FatalError
			if !errors.As(err, &fatal) || fatal.Code != 1 || !errors.Is(err, syscall.EIO) {
				t.Errorf("%v, want a FatalError of code 1 about EIO", err)
			}
		case <-time.After(patience):
			t.Fatal("nobody is told")
		}
		c.kill(hurt.cfg.Name)
		disks[hurt.cfg.Name].set(nil, nil)
		c.start(hurt.cfg.Name)
		c.has("x", "y")
	})
}

// A node whose folder was deleted, or put elsewhere, would confirm what the next start does not find.
func TestANodeWithoutItsFolderEnds(t *testing.T) {
	t.Parallel()
	for what, do := range map[string]func(dir string) error{
		"deleted": os.RemoveAll,
		"moved":   func(dir string) error { return os.Rename(dir, dir+"-old") },
		"replaced": func(dir string) error {
			return errors.Join(os.Rename(dir, dir+"-old"), os.CopyFS(dir, os.DirFS(dir+"-old")))
		},
	} {
		t.Run(what, func(t *testing.T) {
			simulate(t, func(t *testing.T) {
				c := newCluster(t)
				cfg := c.configure("a")
				cfg.DataDir = filepath.Join(cfg.DataDir, "data")
				c.cfg["a"] = cfg
				c.start("a")
				n := c.leader()
				if err := do(cfg.DataDir); err != nil {
					t.Fatal(err)
				}
				select {
				case err := <-n.Fatal():
					if !strings.Contains(err.Error(), cfg.DataDir) || !strings.Contains(err.Error(), "deleted or moved") {
						t.Errorf("%v, want the folder and what became of it", err)
					}
					if state := n.raft.State(); state != raft.Shutdown {
						t.Errorf("raft is %v, want it stopped: it may vote", state)
					}
				case <-within(t).Done():
					t.Fatal("it goes on without its folder")
				}
			})
		})
	}
}

func TestNodeThatAsksForARestartKeepsItsLog(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := newCluster(t, "a", "b", "c")
		for name, cfg := range c.cfg {
			cfg.Trailing, cfg.SegmentSize = 1, 4096
			c.cfg[name] = cfg
		}
		c.startAll()
		c.experiment("x")
		c.same()
		for _, n := range c.nodes {
			if err := n.Snapshot(); err != nil {
				t.Fatal(err)
			}
		}
		stuck := c.follower()
		last, _ := stuck.journal.LastIndex()
		stuck.stop(exitTemporary, errStaleLogEnd)
		if now, err := stuck.journal.LastIndex(); err != nil || now < last || stuck.Ready() == nil {
			t.Errorf("the log ends at %d (%v), ready: %v; want at least %d, and not ready", now, err, stuck.Ready(), last)
		}
		var fatal *FatalError
		if err := <-stuck.Fatal(); !errors.As(err, &fatal) || fatal.Code != 75 {
			t.Errorf("%v, want a FatalError of code 75", err)
		}
		c.experiment("y")
		c.kill(stuck.cfg.Name)
		c.start(stuck.cfg.Name)
		c.has("x", "y")
	})
}

func TestJournalKnowsOfSnapshotsThatAreGone(t *testing.T) {
	dir := t.TempDir()
	j := open(t, dir, nil)
	store(t, j, 1, 10)
	if err := j.noteSnapshot(50); err != nil { // installed
		t.Fatal(err)
	}
	if err := j.Wipe(); err != nil {
		t.Fatal(err)
	}
	j.Close()
	j = open(t, dir, nil)
	for snapshot, want := range map[uint64]error{0: ErrCorrupt, 49: ErrCorrupt, 50: nil, 51: nil} {
		if err := j.reaches(snapshot); !errors.Is(err, want) {
			t.Errorf("snapshots to %d: %v, want %v", snapshot, err, want)
		}
	}
	store(t, j, 51, 60)
	for snapshot, want := range map[uint64]error{0: ErrCorrupt, 49: ErrCorrupt, 50: nil, 55: nil} {
		if err := j.reaches(snapshot); !errors.Is(err, want) {
			t.Errorf("log from 51, snapshots to %d: %v, want %v", snapshot, err, want)
		}
	}
}

// The clock of a node can be set back before its disk is lost or replaced: its next life is still later than the one that others remember.
func TestTheNextLifeIsLaterWhateverTheClockShows(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	seen := peerMemory{Since: time.Now().Add(365 * 24 * time.Hour).UnixNano(), Start: "unknown here", Applied: 100}
	w, err := openRollbackDetector(dir, false, 0, time.Second)
	if err != nil {
		t.Fatal(err)
	}
	if w.lost(seen, 0) == "" {
		t.Fatal("a life that others remember as later was not noticed")
	}
	if err := w.write(wentFile, putAside{Since: seen.Since}); err != nil {
		t.Fatal(err)
	}
	went, err := putOldAside(dir)
	if err != nil {
		t.Fatal(err)
	}
	if w, err = openRollbackDetector(dir, false, went.Since, time.Second); err != nil {
		t.Fatal(err)
	}
	if lost := w.lost(seen, 0); lost != "" {
		t.Errorf("the next life has forgotten %s, want nothing", lost)
	}
}

// A node that has just started has applied little of its log. What it had before is still remembered, also if nobody saw most of its starts.
func TestAStartIsNoReasonToForget(t *testing.T) {
	t.Parallel()
	w := &rollbackDetector{others: map[string]peerMemory{}}
	see := func(start string, applied uint64) {
		w.see(&status{Name: "c", Applied: applied, Life: &life{Since: 7, Starts: []string{start}}})
	}
	see("first", 150)
	see("hundredth", 0)
	if got, want := w.of("c"), (peerMemory{Since: 7, Start: "hundredth", Applied: 150}); got != want {
		t.Errorf("remembers %+v, want %+v", got, want)
	}
}

// back puts the disk of a node that does not run back to a copy.
func (c *cluster) back(name, copied string) {
	c.t.Helper()
	if err := errors.Join(os.RemoveAll(c.cfg[name].DataDir), os.CopyFS(c.cfg[name].DataDir, os.DirFS(copied))); err != nil {
		c.t.Fatal(err)
	}
}

// image returns a copy of the disk of a node as it is now.
func (c *cluster) image(name string) string {
	c.t.Helper()
	dir := filepath.Join(c.t.TempDir(), "copy")
	if err := os.CopyFS(dir, os.DirFS(c.cfg[name].DataDir)); err != nil {
		c.t.Fatal(err)
	}
	return dir
}

// remembers waits until a node has written down what is wanted about another one.
func (c *cluster) remembers(name, about string, is func(peerMemory) bool) {
	c.t.Helper()
	testwait.Until(c.t, name+" to write down what it saw of "+about, func() bool {
		seen := map[string]peerMemory{}
		err := readJSON(filepath.Join(c.cfg[name].DataDir, peerMemoryFile), &seen)
		return err == nil && is(seen[about])
	})
}

// copied waits until the other running nodes have written down what a node has applied, and returns a copy of its disk from before more.
func (c *cluster) copied(name string, more func()) string {
	c.t.Helper()
	dir := c.image(name)
	more()
	c.same()
	last := c.nodes[name].raft.AppliedIndex()
	for other := range c.nodes {
		if other != name {
			c.remembers(other, name, func(seen peerMemory) bool { return seen.Applied >= last })
		}
	}
	return dir
}

// b was away when c confirmed an entry, and c has forgotten it: together they would elect a leader without it. a knows this, and c asks
// it before it uses raft with anybody, even if a cannot reach c.
func TestADiskThatWentBackAsksAllBeforeItVotes(t *testing.T) {
	t.Parallel()
	simulated(t, 1, []string{"a", "b", "c"}, func(t *testing.T, c *cluster) {
		c.startAll()
		c.experiment("before")
		c.same()
		c.kill("b")
		copied := c.copied("c", func() { c.experiment("acknowledged") }) // by a and c
		c.kill("c")
		c.back("c", copied)
		c.net.mute("a", "b", "c")
		c.start("b", "c")
		old, b := c.nodes["c"], c.nodes["b"]
		if err := old.meet(within(t), b.address); !errors.Is(err, ErrWentBack) {
			t.Errorf("c is about to use raft with b: %v, want an ErrWentBack", err)
		}
		if conn, err := b.peer.raft.Dial(raft.ServerAddress(old.address), patience); err == nil {
			conn.Close()
			t.Error("b uses raft with a disk that went back")
		}
		c.kill("c")
		c.net.isolate("a", false)
		c.start("c")
		c.experiment("after")
		c.has("before", "acknowledged", "after")
	})
}

// A disk from the time when its node was the only member: it would lead at once, without a question to anybody.
func TestADiskFromBeforeTheClusterGrewDoesNotLead(t *testing.T) {
	t.Parallel()
	simulated(t, 1, nil, func(t *testing.T, c *cluster) {
		c.configure("a")
		c.start("a")
		c.experiment("before")
		copied := c.copied("a", func() {
			for _, name := range []string{"b", "c"} {
				cfg := c.configure(name)
				cfg.Join = c.cfg["a"].Peer.Listen
				c.cfg[name] = cfg
				c.start(name)
			}
			testwait.Until(t, "three voters", func() bool {
				members, err := c.leader().Members(within(t))
				return err == nil && len(members) == 3 && !slices.ContainsFunc(members, func(m Member) bool { return !m.Voter })
			})
		})
		c.kill("a")
		c.experiment("acknowledged")
		c.back("a", copied)
		cfg := c.cfg["a"]
		cfg.Peers = []string{cfg.Peer.Listen, c.cfg["b"].Peer.Listen, c.cfg["c"].Peer.Listen}
		c.cfg["a"] = cfg
		c.net.mute("b", "a")
		c.net.mute("c", "a")
		c.start("a")
		old := c.nodes["a"]
		select {
		case err := <-old.Fatal():
			if !errors.Is(err, ErrWentBack) {
				t.Errorf("%v, want an ErrWentBack", err)
			}
		case <-time.After(patience):
			t.Fatal("nobody noticed that the disk went back")
		}
		if n := old.stats.reigns.Load(); n != 0 {
			t.Errorf("an old disk has led %d times, and accepted commands", n)
		}
		c.kill("a")
		c.net.isolate("a", false)
		c.start("a")
		c.has("before", "acknowledged")
	})
}

// A disk that is put back to an earlier copy has forgotten what its node confirmed. The others remember, and acknowledged experiments are
// not lost with its vote: neither where it was copied while its node was down, nor while that one ran.
func TestADiskThatWentBackHasNoVote(t *testing.T) {
	simulate(t, func(t *testing.T) {
		for _, running := range []bool{false, true} {
			c := newCluster(t, "a", "b", "c")
			c.startAll()
			c.experiment("before")
			c.has("before")
			var copied string
			if running {
				copied = c.image("c")
				c.experiment("later") // which b is to remember of c
			} else {
				c.kill("c")
				copied = c.image("c")
				c.start("c")
			}
			c.has("before")
			self, last := c.nodes["c"].rollback.self, c.nodes["c"].raft.AppliedIndex()
			c.remembers("b", "c", func(seen peerMemory) bool {
				return seen.Start == self.Starts[len(self.Starts)-1] && seen.Applied >= last
			})
			c.kill("b")
			c.experiment("acknowledged") // by a and c
			c.kill("c")
			c.kill("a")
			c.back("c", copied)
			c.start("b", "c")
			old := c.nodes["c"]
			select {
			case err := <-old.Fatal():
				if fatal := (*FatalError)(nil); !errors.As(err, &fatal) || fatal.Code != exitTemporary || !strings.Contains(err.Error(), "the disk went back: b remembers") {
					t.Errorf("%v, want that the disk went back", err)
				}
			case <-time.After(patience):
				t.Fatal("nobody noticed that the disk went back")
			}
			if c.nodes["b"].Leads() {
				t.Error("b leads by the vote of a disk that went back")
			}
			c.kill("c")
			c.start("c", "a")
			c.experiment("after")
			c.has("before", "acknowledged", "after")
			testwait.Until(t, "c to have its vote again", func() bool {
				members, err := c.leader().Members(within(t))
				return err == nil && !slices.ContainsFunc(members, func(m Member) bool { return !m.Voter })
			})
			for name := range c.nodes {
				c.kill(name)
			}
		}
	})
}

// A node that finds out that its disk went back votes no more, even while its process has not ended: the node that told it is not to lead by
// its vote. Nor does it vote for a node that ran all the time and knew its process before.
func TestNobodyUsesRaftWithADiskThatWentBack(t *testing.T) {
	simulate(t, func(t *testing.T) {
		for _, ran := range []bool{false, true} {
			c := newCluster(t, "a", "b", "c")
			c.startAll()
			c.experiment("before")
			c.has("before")
			c.kill("c")
			copied := c.image("c")
			c.start("c")
			c.has("before")
			starts := c.nodes["c"].rollback.self.Starts
			c.remembers("b", "c", func(seen peerMemory) bool { return seen.Start == starts[len(starts)-1] })
			if ran {
				c.net.isolate("b", true)
			} else {
				c.kill("b")
			}
			c.experiment("acknowledged") // by a and c
			c.kill("c")
			c.kill("a")
			c.back("c", copied)
			c.start("c")
			if ran {
				c.net.isolate("b", false)
			} else {
				c.start("b")
			}
			old, b := c.nodes["c"], c.nodes["b"]
			if err := old.meet(within(t), b.address); !errors.Is(err, ErrWentBack) { // after this, b has asked c, and c has nothing against b
				t.Errorf("c asks b: %v, want an ErrWentBack", err)
			}
			if conn, err := b.peer.raft.Dial(raft.ServerAddress(old.address), patience); err == nil {
				conn.Close()
				t.Error("b uses raft with a disk that went back")
			}
			testwait.Until(t, "the end of raft on c", func() bool { return old.raft.State() == raft.Shutdown })
			c.kill("c")
			c.start("c", "a")
			c.experiment("after")
			c.has("before", "acknowledged", "after")
			for name := range c.nodes {
				c.kill(name)
			}
		}
	})
}
