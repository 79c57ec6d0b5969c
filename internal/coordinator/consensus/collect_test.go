package consensus

import (
	"bytes"
	"errors"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/backups"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testwait"
)

func partOf(step int) []byte { return bytes.Repeat([]byte{byte(step)}, 1000) }

// checkpoints commits the cuts of the steps from first to last, as a driver does.
func (c *cluster) checkpoints(exp ledger.ID, first, last int) {
	c.t.Helper()
	for step := first; step <= last; step++ {
		c.commit(exp, uint64(step), partOf(step))
	}
}

// copies returns the number of running nodes that have some data.
func (c *cluster) copies(data []byte) (n int) {
	for _, node := range c.nodes {
		if node.blobs.Has(digestOf(data)) {
			n++
		}
	}
	return n
}

// wantCuts lets some simulated time pass, and checks that all nodes have the cuts of some steps, and none has another.
func (c *cluster) wantCuts(after time.Duration, steps ...int) {
	c.t.Helper()
	time.Sleep(after)
	want := map[int]int{}
	for _, step := range steps {
		want[step] = len(c.nodes)
	}
	for step := range 20 {
		if got := c.copies(partOf(step)); got != want[step] {
			c.t.Errorf("after %v: %d nodes have the cut of step %d, want %d", after, got, step, want[step])
		}
	}
}

// moments is the time within which a replaced checkpoint is gone.
const moments = 3 * collectEvery

func TestReplacedAndDeletedCheckpointsLeaveAllDisks(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := three(t)
		exp, upload := c.begin("x"), []byte("for an experiment that is not submitted yet")
		if _, err := c.leader().PutBlob(within(t), upload); err != nil {
			t.Fatal(err)
		}
		c.checkpoints(exp, 0, 2)
		for _, n := range c.nodes {
			c.snapshot(n) // keeps nothing: the log has all that follows
		}
		c.checkpoints(exp, 3, 8)
		c.wantCuts(moments, 6, 7, 8)
		for name := range c.cfg {
			c.kill(name)
		}
		c.startAll()
		c.healthy("x")
		c.checkpoints(exp, 9, 9)
		c.wantCuts(readersReturn+moments, 7, 8, 9)
		c.must(exp, ledger.ExpPhase{Phase: ledger.Failed})
		c.must(exp, ledger.ExpDelete{})
		if n := c.leader(); n.Collect(within(t)) != nil || n.blobs.Has(digestOf(partOf(9))) {
			t.Error("the leader has a deleted checkpoint after a collection")
		}
		c.wantCuts(moments)
		if n := c.copies(upload); n != 3 {
			t.Errorf("%d nodes have the upload, want all", n)
		}
	})
}

// Two experiments can have the same file. One replaces it while the other has stored it, but not committed its entry.
func TestFollowersKeepWhatTheLeaderIsAboutToName(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := three(t)
		exp := c.begin("x")
		c.checkpoints(exp, 0, 1)
		release, err := c.leader().PutBlobs(within(t), partOf(0))
		if err != nil {
			t.Fatal(err)
		}
		c.checkpoints(exp, 2, 4)
		c.wantCuts(time.Minute, 0, 2, 3, 4)
		release() // as after a failure
		c.wantCuts(moments, 2, 3, 4)
	})
}

func TestABackupKeepsItsCheckpointsAndNoOthers(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := three(t)
		exp := c.begin("x")
		c.checkpoints(exp, 0, 2)
		n := c.leader()
		moment, release, err := n.Moment(within(t))
		if err != nil {
			t.Fatal(err)
		}
		c.checkpoints(exp, 3, 8)
		c.wantCuts(moments, 0, 1, 2, 6, 7, 8)
		var backup bytes.Buffer
		err = moment.WriteTar(within(t), &backup, n.ForBackup)
		if _, _, damage := backups.VerifyTar(&backup); errors.Join(err, damage) != nil {
			t.Error(err, damage)
		}
		release()
		c.wantCuts(moments, 6, 7, 8)
	})
}

func TestANewLeaderWaitsForTheReadersOfTheLast(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := three(t)
		exp := c.begin("x")
		c.checkpoints(exp, 0, 0)
		old := c.leader()
		old.blobs.Pin(digestOf(partOf(0)))
		c.checkpoints(exp, 1, 3)
		c.kill(old.cfg.Name)
		next := c.leader()
		c.wantCuts(readersReturn/2, 0, 1, 2, 3)
		release := next.blobs.Pin(digestOf(partOf(0)))
		c.wantCuts(readersReturn, 0, 1, 2, 3)
		release()
		c.wantCuts(moments, 1, 2, 3)
	})
}

func TestAFollowerBehindTheCompactedLogGetsTheLastCheckpoints(t *testing.T) {
	simulate(t, func(t *testing.T) {
		c := compacting(t, newest)
		exp := c.begin("y")
		c.checkpoints(exp, 0, 2)
		c.wantCuts(moments, 0, 1, 2)
		late := c.follower().cfg.Name
		c.kill(late)
		c.checkpoints(exp, 3, 9)
		for _, n := range c.nodes {
			c.snapshot(n)
		}
		c.wantCuts(moments, 7, 8, 9)
		c.start(late)
		n := c.nodes[late]
		testwait.Until(t, "a snapshot, and that the follower is ready", func() bool { return n.Stats().Installs > 0 && n.Ready() == nil })
		c.wantCuts(moments, 7, 8, 9)
		c.kill(c.leader().cfg.Name) // now it is needed for a quorum
		c.checkpoints(exp, 10, 10)
		c.wantCuts(readersReturn+moments, 8, 9, 10)
	})
}
