package consensus

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"

	"github.com/hashicorp/raft"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"golang.org/x/sync/errgroup"
	"golang.org/x/sync/semaphore"
)

// Blobs returns the blob store of this node. Close also closes the store.
func (n *Node) Blobs() *blobs.Store { return n.blobs }

// PutBlob stores data. If the error is nil, they are durable on a quorum. They are deleted after ten minutes unless an entry refers to them
// or they are stored again.
func (n *Node) PutBlob(ctx context.Context, data []byte) (ledger.Digest, error) {
	digest := ledger.Digest(sha256.Sum256(data))
	return digest, n.putBlobFrom(ctx, digest, int64(len(data)), func() (io.ReadCloser, error) {
		return io.NopCloser(bytes.NewReader(data)), nil
	})
}

// PutBlobs stores the blobs for a new entry, two at a time. If the error is nil, all of them are durable on a quorum and are kept for at
// least half as long as with PutBlob. This node keeps them until release is called; it may be called more than once.
func (n *Node) PutBlobs(ctx context.Context, data ...[]byte) (release func(), err error) {
	digests := make([]ledger.Digest, len(data))
	for i, d := range data {
		digests[i] = sha256.Sum256(d)
	}
	return n.putPinned(ctx, digests, uploads, func(ctx context.Context, i int) error {
		return n.putBlobFrom(ctx, digests[i], int64(len(data[i])), func() (io.ReadCloser, error) {
			return io.NopCloser(bytes.NewReader(data[i])), nil
		})
	})
}

// PutStreams is PutBlobs for blobs that are neither in memory nor cheap to read twice; sizes has their bytes. Up to parallel of them are
// written to the disk of this node at the same time, and copied from there to a quorum. open is only called for blobs that this node does
// not have.
func (n *Node) PutStreams(ctx context.Context, sizes map[ledger.Digest]int64, parallel int, open func(ledger.Digest) (io.ReadCloser, error)) (release func(), err error) {
	// The largest first, so that they are not alone at the end.
	digests := slices.SortedFunc(maps.Keys(sizes), func(a, b ledger.Digest) int { return cmp.Compare(sizes[b], sizes[a]) })
	spreading := semaphore.NewWeighted(uploads)
	return n.putPinned(ctx, digests, parallel, func(ctx context.Context, i int) error {
		digest := digests[i]
		if n.disk.full.Load() {
			return fmt.Errorf("blob %s: %w", digest, ErrFull)
		}
		content := &unopened{open: func() (io.ReadCloser, error) { return open(digest) }}
		err := n.blobs.Put(ctx, digest, sizes[digest], content)
		content.close()
		if err != nil || len(n.peers()) == 0 {
			return n.known(err)
		}
		if err := spreading.Acquire(ctx, 1); err != nil {
			return context.Cause(ctx)
		}
		defer spreading.Release(1)
		return n.SpreadBlob(ctx, digest)
	})
}

// unopened opens its content at the first read.
type unopened struct {
	open    func() (io.ReadCloser, error)
	content io.ReadCloser
}

func (u *unopened) Read(p []byte) (int, error) {
	if u.content == nil {
		content, err := u.open()
		if err != nil {
			return 0, err
		}
		u.content = content
	}
	return u.content.Read(p)
}

func (u *unopened) close() {
	if u.content != nil {
		_ = u.content.Close() // it was only read
	}
}

// putPinned stores blobs with put, and keeps them on this node until release is called.
func (n *Node) putPinned(ctx context.Context, digests []ledger.Digest, parallel int, put func(ctx context.Context, i int) error) (release func(), err error) {
	pins := make([]func(), len(digests))
	for i, digest := range digests {
		pins[i] = n.blobs.Pin(digest)
	}
	release = func() {
		for _, unpin := range pins {
			unpin()
		}
	}
	if err := (upload{put: put, grace: n.blobs.Grace(), parallel: parallel}).run(ctx, len(digests)); err != nil {
		release()
		return nil, err
	}
	return release, nil
}

// putBlobFrom is like PutBlob, for data that are too large for the memory. open is called once for every node that gets the data, possibly
// at the same time. If the disk is nearly full, the error is ErrFull.
func (n *Node) putBlobFrom(ctx context.Context, digest ledger.Digest, size int64, open func() (io.ReadCloser, error)) error {
	if n.disk.full.Load() {
		return fmt.Errorf("blob %s: %w", digest, ErrFull)
	}
	return n.known(n.replicator.PutQuorum(ctx, digest, size, open))
}

// SpreadBlob copies a blob of this node to a quorum.
func (n *Node) SpreadBlob(ctx context.Context, digest ledger.Digest) error {
	return n.known(n.replicator.Spread(ctx, digest))
}

// known converts errors of the blob store to those of this package.
func (n *Node) known(err error) error {
	if errors.Is(err, blobs.ErrFull) {
		return fmt.Errorf("%w: %w", ErrFull, err)
	}
	return err
}

// Blob verifies a blob and returns it. If this node does not have it, it fetches it first.
func (n *Node) Blob(ctx context.Context, digest ledger.Digest) ([]byte, error) {
	for {
		data, err := n.blobs.Read(digest)
		if err == nil || !absent(err) {
			return data, err
		}
		if err := n.replicator.Fetch(ctx, digest); err != nil {
			return nil, err
		}
	}
}

// OpenBlob opens a blob as [blobs.Store.Open] does. If this node does not have it, it fetches it first.
func (n *Node) OpenBlob(ctx context.Context, digest ledger.Digest) (io.ReadSeekCloser, int64, error) {
	for {
		content, size, err := n.blobs.Open(digest)
		if err == nil || !absent(err) {
			return content, size, err
		}
		if err := n.replicator.Fetch(ctx, digest); err != nil {
			return nil, 0, err
		}
	}
}

func absent(err error) bool {
	return errors.Is(err, blobs.ErrNotFound) || errors.Is(err, blobs.ErrCorrupt)
}

// peers returns the other coordinators, for the replicator.
func (n *Node) peers() []blobs.Peer {
	select {
	case <-n.started: // raft loads a snapshot while it starts, and the replicator at once looks for its missing blobs
	case <-n.ctx.Done():
		return nil
	}
	servers, err := n.servers()
	if err != nil {
		return nil
	}
	var out []blobs.Peer
	for _, s := range servers {
		if string(s.ID) != n.cfg.Name && n.peer != nil {
			out = append(out, blobs.Peer{Name: string(s.ID), URL: "http://" + string(s.Address), Voter: s.Suffrage == raft.Voter, Client: n.peer.blobs})
		}
	}
	return out
}

// collectEvery is the time between two searches for blobs that no entry refers to.
const collectEvery = 5 * time.Minute

// collect removes the blobs that neither the state nor a snapshot refers to. Snapshots count because a node may have to return to them.
// collect also ends the search for missing blobs that the state no longer refers to: a node finds such references while it catches up with
// the log, but no other node has these blobs any more.
func (n *Node) collect() {
	collect, forgo := time.NewTicker(n.cfg.hooks.collectEvery), time.NewTicker(n.pace(tick))
	defer collect.Stop()
	defer forgo.Stop()
	for {
		select {
		case <-n.ctx.Done():
			return
		case <-forgo.C:
			n.forgo()
			continue
		case <-collect.C:
		}
		removed, err := n.collectOnce()
		if err != nil && n.ctx.Err() == nil {
			n.log.Warn("collect blobs", "error", err)
		}
		if removed > 0 {
			n.log.Info("removed blobs that no entry names", "blobs", removed)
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

// collectOnce does nothing while the node may be missing many entries: it already has blobs for entries that it has not applied yet.
func (n *Node) collectOnce() (removed int, err error) {
	if leader, _ := n.Leader(); leader == "" || n.fsm.replaying() {
		return 0, nil
	}
	named := map[ledger.Digest]bool{}
	note := func(s *ledger.State) {
		for d := range s.References() {
			named[d] = true
		}
	}
	// Read the snapshots first: a blob that gets a reference between the two steps is then found in the state.
	ids, err := n.snapshots.ids()
	if err != nil {
		return 0, err
	}
	for _, id := range ids {
		_, data, err := n.snapshots.read(id)
		if err != nil {
			return 0, err
		}
		state, err := ledger.Restore(data)
		if err != nil {
			return 0, err
		}
		note(state)
	}
	n.fsm.view(note)
	return n.blobs.GC(n.ctx, func(d ledger.Digest) bool { return named[d] })
}

// upload stores several blobs so that the grace periods of all of them have only just begun at its end, even if it takes long.
type upload struct {
	put   func(ctx context.Context, i int) error // stores one blob; if it exists, its grace period starts again
	grace time.Duration                          // how long nodes keep blobs that no entry refers to

	parallel int // how many are stored at the same time; 0: uploads
}

// uploads is how many blobs are sent to other nodes at the same time.
const uploads = 2

// run stores n blobs, and repeats this for those whose grace period is half over.
func (u upload) run(ctx context.Context, n int) error {
	begun := make([]time.Time, n) // when each blob was last stored
	for {
		var old []int
		for i, at := range begun {
			if time.Since(at) > u.grace/2 {
				old = append(old, i)
			}
		}
		if len(old) == 0 {
			return nil
		}
		group, ctx := errgroup.WithContext(ctx)
		group.SetLimit(cmp.Or(u.parallel, uploads))
		for _, i := range old {
			group.Go(func() error {
				if ctx.Err() != nil { // another upload has failed
					return context.Cause(ctx)
				}
				begun[i] = time.Now()
				return u.put(ctx, i)
			})
		}
		if err := group.Wait(); err != nil {
			return err
		}
	}
}
