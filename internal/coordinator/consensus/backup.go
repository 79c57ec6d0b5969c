package consensus

import (
	"archive/tar"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/backups"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// Backup writes the state of this node and all blobs that it refers to, which it verifies.
func (n *Node) Backup(ctx context.Context, w io.Writer) error {
	if err := n.backup(ctx, w); err != nil {
		return fmt.Errorf("backup: %w", err)
	}
	return nil
}

func (n *Node) backup(ctx context.Context, w io.Writer) error {
	moment, release, err := n.Moment(ctx)
	if err != nil {
		return err
	}
	defer release()
	return moment.WriteTar(ctx, w, n.ForBackup)
}

// Moment returns the current state of this node, for a backup. Every blob that the backup names can be opened, and is kept until release is
// called. A blob that no coordinator can send is left out, and the manifest says so.
func (n *Node) Moment(ctx context.Context) (m backups.Moment, release func(), err error) {
	var free func()
	defer func() {
		if err != nil {
			free()
		}
	}()
	owner := map[ledger.Digest]string{} // the experiment that refers to a blob
	n.fsm.view(func(s *ledger.State) {
		m = backups.Of(s)
		free = n.pin(m.Named)
		for _, e := range s.Experiments() {
			for d := range e.References() {
				owner[d] = e.Name
			}
		}
	})
	var missing []backups.Missing
	for _, d := range m.Named { // before anything is written, so that the user can still get an error message
		content, _, err := n.OpenBlob(ctx, d)
		switch {
		case err == nil:
			content.Close()
		case ctx.Err() != nil, errors.Is(err, blobs.ErrClosed), blobs.IsDiskFault(err), files.Crowded(err): // it may be there
			return m, nil, err
		default:
			missing = append(missing, backups.Missing{Blob: d.String(), Experiment: owner[d], Why: err.Error()})
		}
	}
	if len(missing) > 0 {
		m.Leave(missing)
	}
	return m, free, nil
}

// ForBackup is [Node.OpenBlob] in the form of a [backups.Opener].
func (n *Node) ForBackup(ctx context.Context, digest ledger.Digest) (io.ReadCloser, int64, error) {
	return n.OpenBlob(ctx, digest)
}

// RestoreFrom replaces the state by that of a backup, on the leader. If the cluster has experiments, they are lost, and force must be the
// identity of the cluster. Before anything changes, the whole backup is verified and durable on a quorum. After [ErrUncertain] the
// cluster has either the old state or the whole backup.
func (n *Node) RestoreFrom(ctx context.Context, r io.Reader, force string) error {
	if err := n.restoreFrom(ctx, r, force); err != nil {
		return fmt.Errorf("restore: %w", err)
	}
	return nil
}

func (n *Node) restoreFrom(ctx context.Context, r io.Reader, force string) error {
	if _, err := n.currentTerm(ctx); err != nil {
		return err
	}
	var identity ledger.ID
	experiments := 0
	n.fsm.view(func(s *ledger.State) { identity, _, _ = s.Cluster(); experiments = len(s.Experiments()) })
	if experiments > 0 && force != identity.String() {
		return fmt.Errorf("%w: this cluster has %d experiments, which would be lost: give its identity, %s, to force it", ledger.ErrConflict, experiments, identity)
	}
	defer n.blobs.Hold()()
	state, err := n.readBackup(ctx, tar.NewReader(r))
	if err != nil {
		return err
	}
	err = n.replaceState(ctx, state)
	if errors.Is(err, ErrNotLeader) { // callers forward after that error, but the backup has been read
		return ErrLeadershipLost
	}
	return err
}

// overtaking returns a number for a generation that is larger than any that a replica can have seen, even if a lost cluster ran the
// experiment after the backup. It comes from the clock: there are always fewer generations than milliseconds.
func (n *Node) overtaking() uint64 {
	above := uint64(time.Now().UnixMilli())
	n.fsm.view(func(s *ledger.State) {
		for _, e := range s.Experiments() {
			above = max(above, e.Generation)
		}
	})
	return above
}

// readBackup stores the blobs of a backup on a quorum and returns its state.
func (n *Node) readBackup(ctx context.Context, in *tar.Reader) (*ledger.State, error) {
	moment, state, err := backups.ReadMoment(in)
	if err != nil {
		return nil, damaged(err)
	}
	want := map[ledger.Digest]bool{}
	for _, d := range moment.Named {
		want[d] = true
	}
	came := map[ledger.Digest]time.Time{}
	for {
		digest, size, err := backups.NextBlob(in)
		if err == io.EOF {
			break
		}
		if err != nil {
			return nil, damaged(err)
		}
		came[digest] = time.Now()
		err = n.blobs.Put(ctx, digest, size, in)
		if errors.Is(err, blobs.ErrMismatch) || errors.Is(err, io.ErrUnexpectedEOF) {
			err = fmt.Errorf("%w: %w", ErrCorrupt, err)
		}
		if err != nil {
			return nil, err
		}
		if err := n.SpreadBlob(ctx, digest); err != nil {
			return nil, err
		}
		delete(want, digest)
	}
	if len(want) > 0 {
		return nil, fmt.Errorf("%w: %d blobs that the state names are not in it", ErrCorrupt, len(want))
	}
	for digest, at := range came { // the other nodes delete blobs that no entry refers to after some time
		if time.Since(at) > n.blobs.Grace()/2 {
			if err := n.SpreadBlob(ctx, digest); err != nil {
				return nil, err
			}
		}
	}
	return state, nil
}

// damaged converts an error of package backups to one of this package.
func damaged(err error) error {
	if errors.Is(err, backups.ErrDamaged) {
		return fmt.Errorf("%w: %w", ErrCorrupt, err)
	}
	return err
}
