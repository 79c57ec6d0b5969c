package server

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/backups"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// The leader makes a backup when it is due and records the time. The next one is due a day later, even if the clock is changed.
func TestLeaderMakesBackupsByItself(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "backups")
	c := startWith(t, nil, func(o *Options) { o.Backups = Backups{Dir: dir, Every: 24 * time.Hour, Keep: time.Hour} })
	ticks := time.NewTicker(10 * time.Millisecond)
	defer ticks.Stop()
	for c.backedUp.seconds() == 0 {
		select {
		case <-ticks.C:
		case <-t.Context().Done():
			t.Fatal("no backup")
		}
	}
	if _, numbers, _ := c.call(t, "GET", "/metrics", c.firstToken(t), nil); !strings.Contains(string(numbers), "kelvin_backup_interval_seconds 86400\n") {
		t.Errorf("%s", numbers)
	}
	wait, err := c.untilBackup(t.Context())
	if err != nil || wait < 23*time.Hour || wait > 24*time.Hour {
		t.Errorf("the next one after %v, %v, want a day", wait, err)
	}
	c.shift(-1000 * time.Hour)
	if wait, err := c.untilBackup(t.Context()); err != nil || wait != 24*time.Hour {
		t.Errorf("with a clock that was set back: %v, %v, want a day", wait, err)
	}
	_, id := submit(t, c.admin(t), "moons")
	c.atWork(t, id)
	c.cut(t, id, 1, 10)
	folder, err := backups.Create(dir, 0, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := c.backUpOnce(t.Context(), folder); err != nil {
		t.Fatal(err)
	}
	_, name, err := backups.Find(dir)
	if err != nil {
		t.Fatal(err)
	}
	m, open, err := backups.Read(dir, name)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := m.Verify(t.Context(), open); err != nil || len(m.Named) != 2 {
		t.Errorf("%d blobs, %v", len(m.Named), err)
	}
	state, err := ledger.Restore(m.State)
	if err != nil {
		t.Fatal(err)
	}
	if _, there := state.Experiment("moons"); !there {
		t.Error("the experiment is not in it")
	}
}

// A cluster that is rebuilt with the folder of a lost one does not bury those backups under its empty state. It begins its own with its
// first experiment, however recent the others are, and although one is damaged.
func TestRebuiltClusterWaitsWithItsBackups(t *testing.T) {
	dir := t.TempDir()
	lost := start(t, nil)
	submit(t, lost.admin(t), "thesis")
	folder, err := backups.Create(dir, 0, nil)
	if err != nil {
		t.Fatal(err)
	}
	theirs, err := lost.addBackup(t.Context(), folder)
	if err := errors.Join(err, os.Mkdir(filepath.Join(dir, "2020-01-01T00-00-00Z"), 0o700)); err != nil {
		t.Fatal(err)
	}
	c := startWith(t, nil, func(o *Options) { o.Backups = Backups{Dir: dir, Every: 24 * time.Hour} })
	admin := c.admin(t)
	if _, err := c.untilBackup(t.Context()); !errors.Is(err, errRestoreFirst) || c.backedUp.seconds() != 0 {
		t.Errorf("%v, last backup at %v; want none yet", err, c.backedUp.seconds())
	}
	if _, name, err := backups.Find(dir); err != nil || name != theirs.Name {
		t.Errorf("found %s, %v; want %s", name, err, theirs.Name)
	}
	submit(t, admin, "moons")
	for ticks := time.Tick(10 * time.Millisecond); c.backedUp.seconds() == 0; {
		<-ticks
	}
	if _, _, err := backups.Find(dir); err == nil || strings.Count(err.Error(), ", 1 experiment)") != 2 {
		t.Errorf("%v, want a choice between two clusters", err)
	}
}
