package consensus

import (
	"errors"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/hashicorp/raft-wal/types"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testwait"
)

// testDisk is a disk of a gigabyte that is empty until a test says otherwise.
type testDisk struct {
	blobs.System
	used            atomic.Uint64
	errno           atomic.Uintptr // of the creation of a file
	hangs, logHangs atomic.Bool
}

const (
	testDiskBytes = 1e9
	testDiskRoom  = 0.9 * testDiskBytes
)

func (d *testDisk) Usage(string) (free, total uint64, err error) {
	return testDiskBytes - d.used.Load(), testDiskBytes, nil
}

func (d *testDisk) Create(path string, uncached bool) (blobs.File, error) {
	hangWhile(&d.hangs)
	if errno := d.errno.Load(); errno != 0 {
		return nil, syscall.Errno(errno)
	}
	return d.System.Create(path, uncached)
}

func (d *testDisk) heal() {
	d.used.Store(0)
	d.errno.Store(0)
	d.hangs.Store(false)
	d.logHangs.Store(false)
}

func hangWhile(hangs *atomic.Bool) {
	for hangs.Load() {
		time.Sleep(quick)
	}
}

// hangingLog is the file system of a log on a testDisk.
type hangingLog struct {
	types.VFS
	disk *testDisk
}

func (l hangingLog) Create(dir, name string, size uint64) (types.WritableFile, error) {
	f, err := l.VFS.Create(dir, name, size)
	return hangingSegment{f, l.disk}, err
}

type hangingSegment struct {
	types.WritableFile
	disk *testDisk
}

func (s hangingSegment) Sync() error {
	hangWhile(&s.disk.logHangs)
	return s.WritableFile.Sync()
}

func diskOf(n *Node) *testDisk { return n.cfg.hooks.blobFS.(*testDisk) }

// storesFine reports whether the members that a node lists say that all can store.
func storesFine(t *testing.T, n *Node) bool {
	members, err := n.Members(within(t))
	for _, m := range members {
		if !m.Reached || m.Disk != "" {
			return false
		}
	}
	return err == nil
}

func TestALeaderThatCannotStoreHandsOverAndRecovers(t *testing.T) {
	for says, spoil := range map[string]func(*testDisk){
		"disk is full":                   func(d *testDisk) { d.used.Store(testDiskRoom) },
		"disk is too full for 1 MB more": func(d *testDisk) { d.used.Store(testDiskRoom - 1500) }, // each file fits, but not both
		"out of inodes":                  func(d *testDisk) { d.errno.Store(uintptr(syscall.ENOSPC)) },
		"disk quota is used up":          func(d *testDisk) { d.errno.Store(uintptr(syscall.EDQUOT)) },
		"disk is read-only":              func(d *testDisk) { d.errno.Store(uintptr(syscall.EROFS)) },
		"disk fails: input/output error": func(d *testDisk) { d.errno.Store(uintptr(syscall.EIO)) },
		"disk hangs":                     func(d *testDisk) { d.hangs.Store(true) },
	} {
		t.Run(says, func(t *testing.T) {
			simulate(t, func(t *testing.T) {
				c := three(t)
				exp, old, began := c.begin("x"), c.leader(), time.Now()
				defer diskOf(old).heal()
				spoil(diskOf(old))
				if release, err := old.PutBlobs(within(t), partOf(1), partOf(2)); !blobs.IsDiskFault(err) || release != nil {
					t.Errorf("put: %v, want the fault of a disk", err)
				}
				testwait.Until(t, "another leader", func() bool { return !old.Leads() })
				if took := time.Since(began); c.leader() == old || took > diskPatience+probeEvery {
					t.Errorf("%s leads after %v", c.leader().cfg.Name, took)
				}
				members, err := c.leader().Members(within(t))
				for _, m := range members {
					if strings.Contains(m.Disk, says) != (m.Name == old.cfg.Name) || err != nil {
						t.Errorf("%s: %q (%v), want %q only from %s", m.Name, m.Disk, err, says, old.cfg.Name)
					}
				}
				if err := old.Ready(); err == nil || !strings.Contains(err.Error(), says) {
					t.Errorf("ready: %v, want %q", err, says)
				}
				c.checkpoints(exp, 1, 3)
				diskOf(old).heal()
				testwait.Until(t, "its recovery", func() bool { return old.Ready() == nil && storesFine(t, old) })
				c.wantCuts(moments, 1, 2, 3)
			})
		})
	}
}

func TestANewLeaderStaysUntilItMayRemoveReplacedCheckpoints(t *testing.T) {
	for _, tc := range []struct {
		name  string
		bytes int
		stays bool
	}{{"they make enough room", 3000, true}, {"they would not", 30_000, false}} {
		t.Run(tc.name, func(t *testing.T) {
			simulate(t, func(t *testing.T) {
				c := three(t)
				exp := c.begin("x")
				c.checkpoints(exp, 0, 0)
				if err := c.leader().stepDown(); err != nil {
					t.Fatal(err)
				}
				n := c.leader()
				c.checkpoints(exp, 1, 8)
				diskOf(n).used.Store(testDiskRoom - 500)
				if _, err := n.PutBlobs(within(t), randomBytes(tc.bytes)); !errors.Is(err, blobs.ErrFull) {
					t.Errorf("put: %v, want an ErrFull", err)
				}
				time.Sleep(readersReturn / 2)
				if n.Leads() != tc.stays {
					t.Errorf("it leads: %t, want %t", n.Leads(), tc.stays)
				}
				time.Sleep(readersReturn)
				if n.Leads() {
					t.Error("it still leads, though its disk has remained full")
				}
			})
		})
	}
}

// On the real clock, since a simulated one stands still while something waits for the lock of the log.
func TestALeaderWhoseLogHangsIsReplaced(t *testing.T) {
	t.Parallel()
	c := clusterOn(t, nil, "a", "b", "c")
	for name, cfg := range c.cfg {
		cfg.hooks.vfs, cfg.hooks.diskPatience = hangingLog{cfg.hooks.vfs, cfg.hooks.blobFS.(*testDisk)}, time.Second
		c.cfg[name] = cfg
	}
	c.startAll()
	c.experiment("x")
	old := c.leader()
	defer diskOf(old).heal()
	diskOf(old).logHangs.Store(true)
	old.raft.Barrier(patience) // a write
	testwait.Until(t, "another leader", func() bool {
		for _, n := range c.nodes {
			if n != old && n.Leads() {
				return !old.Leads() && errors.Is(old.Ready(), blobs.ErrHangs)
			}
		}
		return false
	})
	c.experiment("y")
	diskOf(old).heal()
	c.healthy("x", "y")
}

func TestWithoutRoomAnywhereTheLeaderStaysAndTakesSmallBlobs(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := three(t)
		exp, n := c.begin("x"), c.leader()
		for _, each := range c.nodes {
			diskOf(each).used.Store(testDiskRoom - 5000)
		}
		time.Sleep(probeEvery)
		if _, err := n.PutBlobs(within(t), randomBytes(10_000)); !errors.Is(err, blobs.ErrFull) {
			t.Errorf("a large blob: %v, want an ErrFull", err)
		}
		c.checkpoints(exp, 1, 1)
		time.Sleep(5 * probeEvery)
		if fault := n.DiskFault(); !n.Leads() || n.Stats().Reigns != 1 || !errors.Is(fault, blobs.ErrFull) || n.Ready() != nil {
			t.Errorf("leads: %t, with %v, ready: %v; want the same leader, full, and ready for who makes room", n.Leads(), fault, n.Ready())
		}
		time.Sleep(time.Minute)
		if fault := n.DiskFault(); fault != nil {
			t.Errorf("%v, though nobody wants the room any more", fault)
		}
	})
}
