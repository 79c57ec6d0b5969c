package server

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/backups"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// Backups says where and how often the leader writes backups.
type Backups struct {
	Dir   string // a shared folder, or one for each coordinator; "" for no backups
	Every time.Duration
	Keep  time.Duration // backups are deleted when they are this much older than the newest one
	Rate  int64         // bytes per second; 0: 200 MB/s
}

// backupRetry is the pause after a failed backup.
const backupRetry = 10 * time.Minute

// lastBackup has the time of the last good backup, for the metrics.
type lastBackup struct {
	mu sync.Mutex
	at time.Time
}

func (l *lastBackup) set(at time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.at = at
}

// seconds returns that time in seconds since 1970; 0 before the first backup.
func (l *lastBackup) seconds() float64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.at.IsZero() {
		return 0
	}
	return float64(l.at.Unix())
}

// backUp writes backups while this coordinator leads, until ctx ends.
func (s *Server) backUp(ctx context.Context) {
	if s.backups.Dir == "" {
		return
	}
	var folder *backups.Folder
	for {
		wait, err := s.untilBackup(ctx)
		if errors.Is(err, errRestoreFirst) {
			s.log.Warn("backups wait", "folder", s.backups.Dir, "reason", err)
			if !s.awaitExperiment(ctx) {
				return
			}
			continue
		}
		if err == nil {
			select {
			case <-ctx.Done():
				return
			case <-time.After(wait):
			}
			if folder == nil {
				folder, err = backups.Create(s.backups.Dir, s.backups.Rate, s.log)
			}
		}
		if err == nil {
			err = s.backUpOnce(ctx, folder)
		}
		if err == nil {
			continue
		}
		if ctx.Err() != nil {
			return
		}
		s.log.Error("no backup was made", "folder", s.backups.Dir, "error", err)
		select {
		case <-ctx.Done():
			return
		case <-time.After(min(s.backups.Every, backupRetry)):
		}
	}
}

// awaitExperiment waits until the cluster has an experiment. It returns false if ctx ends first, as it does after a restore.
func (s *Server) awaitExperiment(ctx context.Context) bool {
	for {
		changed, some := s.node.Changed(), false
		_, _, _ = s.node.View(ctx, consensus.Stale, func(st *ledger.State) { some = len(st.Experiments()) > 0 }) // never fails
		if some {
			return true
		}
		select {
		case <-ctx.Done():
			return false
		case <-changed:
		}
	}
}

// errRestoreFirst is why a rebuilt cluster makes no backups yet: its empty state would be the newest backup in the folder.
var errRestoreFirst = errors.New("this cluster has no experiments, and the folder has only backups of others: `coordinator restore FOLDER` restores them; backups begin then, or with the first experiment")

// untilBackup returns the time until the next backup. It is at most the interval between two, in case the clock was changed.
func (s *Server) untilBackup(ctx context.Context) (time.Duration, error) {
	all, err := backups.List(s.backups.Dir)
	if err != nil {
		return 0, err
	}
	var cluster ledger.ID
	var empty bool
	if _, _, err := s.node.View(ctx, consensus.Stale, func(st *ledger.State) { cluster, _, _ = st.Cluster(); empty = len(st.Experiments()) == 0 }); err != nil {
		return 0, err
	}
	for _, one := range slices.Backward(all) {
		if one.Cluster == cluster.String() {
			s.backedUp.set(one.At)
			return min(one.At.Add(s.backups.Every).Sub(s.now()), s.backups.Every), nil
		}
	}
	s.backedUp.set(time.Time{}) // a restore may have changed the cluster's identity
	if empty && len(all) > 0 {
		return 0, errRestoreFirst
	}
	return 0, nil
}

// backUpOnce makes a backup, deletes old ones, and verifies files that were not read for a long time.
func (s *Server) backUpOnce(ctx context.Context, folder *backups.Folder) error {
	added, err := s.addBackup(ctx, folder)
	if err != nil {
		return err
	}
	for _, fault := range backups.Damaged(s.backups.Dir) {
		s.log.Warn("a backup is skipped: delete its folder, or repair it", "error", fault)
	}
	removed, err := folder.Prune(ctx, s.backups.Keep)
	if err != nil {
		return fmt.Errorf("old backups: %w", err)
	}
	s.log.Info("backup", "name", added.Name, "new blobs", added.Blobs, "bytes", added.Bytes, "removed", removed)
	checking, cancel := context.WithTimeout(ctx, s.backups.Every)
	defer cancel()
	broken, err := folder.Check(checking)
	if err != nil {
		return fmt.Errorf("check: %w", err)
	}
	if slices.Contains(broken, added.Name) { // the coordinators still have the blobs that it names
		if added, err = s.addBackup(ctx, folder); err != nil {
			return err
		}
	}
	if len(broken) > 0 {
		s.log.Warn("backups lack blobs that were damaged on their disk", "folder", s.backups.Dir, "backups", broken)
	}
	return nil
}

func (s *Server) addBackup(ctx context.Context, folder *backups.Folder) (added backups.Added, err error) {
	moment, open, release, err := s.moment(ctx)
	if err != nil {
		return added, err
	}
	defer release()
	if added, err = folder.Add(ctx, moment, open); err == nil {
		s.backedUp.set(moment.Manifest.At)
		if lack := moment.Manifest.Lack(); lack != "" {
			s.log.Error("the backup is not complete", "name", added.Name, "error", lack)
		}
	}
	return added, err
}

// moment returns the present state for a backup, and opens its blobs until release is called.
func (s *Server) moment(ctx context.Context) (m backups.Moment, open backups.Opener, release func(), err error) {
	node, ok := s.node.(momentary)
	if !ok {
		return m, nil, nil, errors.New("the node of this program only makes whole backups")
	}
	m, release, err = node.Moment(ctx)
	return m, node.ForBackup, release, err
}

// check returns an error for settings with which no backup can be made.
func (b Backups) check() error {
	if b.Dir != "" && (b.Every <= 0 || b.Keep < 0) {
		return errors.New("backups: want a positive time between two, and none negative to keep them")
	}
	return nil
}
