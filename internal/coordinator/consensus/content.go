package consensus

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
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
	return digest, n.replicator.PutQuorum(ctx, digest, int64(len(data)), func() (io.ReadCloser, error) {
		return io.NopCloser(bytes.NewReader(data)), nil
	})
}

// PutBlobs stores the blobs for a new entry, two at a time, on the leader. If the error is nil, all of them are durable on a quorum. All
// nodes keep them until release is called or the leadership ends; it may be called more than once. If too few nodes can store them,
// [blobs.IsDiskFault] is true for the error.
func (n *Node) PutBlobs(ctx context.Context, data ...[]byte) (release func(), err error) {
	sizes, contents := map[ledger.Digest]int64{}, map[ledger.Digest][]byte{}
	for _, d := range data {
		digest := sha256.Sum256(d)
		sizes[digest], contents[digest] = int64(len(d)), d
	}
	return n.PutStreams(ctx, sizes, uploads, func(digest ledger.Digest) (io.ReadCloser, error) {
		return io.NopCloser(bytes.NewReader(contents[digest])), nil
	})
}

// PutStreams is PutBlobs for blobs that are neither in memory nor cheap to read twice; sizes has their bytes. Up to parallel of them are
// written to the disk of this node at the same time, and copied from there to a quorum. open is only called for blobs that this node does
// not have, and for none unless there is room for all.
func (n *Node) PutStreams(ctx context.Context, sizes map[ledger.Digest]int64, parallel int, open func(ledger.Digest) (io.ReadCloser, error)) (release func(), err error) {
	// The largest first, so that they are not alone at the end.
	digests := slices.SortedFunc(maps.Keys(sizes), func(a, b ledger.Digest) int { return cmp.Compare(sizes[b], sizes[a]) })
	spreading := semaphore.NewWeighted(uploads)
	put := func(ctx context.Context, i int) error {
		digest := digests[i]
		content := &unopened{open: func() (io.ReadCloser, error) { return open(digest) }}
		err := n.blobs.PutPinned(ctx, digest, sizes[digest], content)
		content.close()
		if err != nil || len(n.peers()) == 0 {
			return err
		}
		if err := spreading.Acquire(ctx, 1); err != nil {
			return context.Cause(ctx)
		}
		defer spreading.Release(1)
		return n.replicator.SpreadPinned(ctx, digest)
	}
	release = n.pin(digests)
	err = n.unlessDiskHangs(ctx, func(ctx context.Context) error {
		if err := n.makeRoom(ctx, sizes); err != nil {
			return err
		}
		return upload{put: put, grace: n.blobs.Grace(), parallel: parallel}.run(ctx, len(digests))
	})
	if err != nil {
		release()
		return nil, err
	}
	return release, nil
}

// makeRoom returns an error unless the blobs that this node lacks fit on its disk, if necessary after a collection.
func (n *Node) makeRoom(ctx context.Context, sizes map[ledger.Digest]int64) error {
	var lacking int64
	for digest, size := range sizes {
		if !n.blobs.Has(digest) {
			lacking += size
		}
	}
	if lacking == 0 {
		return nil
	}
	fits, err := n.blobs.Fits(lacking)
	if err == nil && !fits && n.Collect(ctx) == nil {
		fits, err = n.blobs.Fits(lacking)
	}
	if err == nil && !fits {
		return n.blobs.Refuse(lacking)
	}
	return err
}

// unlessDiskHangs returns the result of write, or [blobs.ErrHangs] without waiting for it: a call of the disk cannot be interrupted.
func (n *Node) unlessDiskHangs(ctx context.Context, write func(context.Context) error) error {
	if n.blobs.Hangs() {
		return blobs.ErrHangs
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	done := make(chan error, 1)
	go func() { done <- write(ctx) }()
	look := time.NewTicker(tick / 4)
	defer look.Stop()
	for {
		select {
		case err := <-done:
			return err
		case <-look.C:
			if n.blobs.Hangs() {
				return blobs.ErrHangs
			}
		}
	}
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

// pin keeps blobs until release is called.
func (n *Node) pin(digests []ledger.Digest) (release func()) {
	pins := make([]func(), len(digests))
	for i, digest := range digests {
		pins[i] = n.blobs.Pin(digest)
	}
	return func() {
		for _, unpin := range pins {
			unpin()
		}
	}
}

// SpreadBlob copies a blob that was uploaded to this node to a quorum.
func (n *Node) SpreadBlob(ctx context.Context, digest ledger.Digest) error {
	return n.replicator.Spread(ctx, digest)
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
