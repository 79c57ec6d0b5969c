package blobs

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"io"
	"path/filepath"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// Blobs are written in small pieces, so that a sync of the log on the same disk never takes long.
const (
	sliceSize  = 1 << 20
	syncEvery  = 8 << 20
	maxWriters = 2
	uncached   = 4 << 20 // blobs of at least this size bypass the page cache
)

var slices1M = sync.Pool{New: func() any { return new([sliceSize]byte) }}

// Put stores a blob; when it returns nil, the blob is durable on this node. If the blob already exists, Put does not read r: it verifies
// the existing copy and restarts its grace period. Errors: ErrMismatch if r does not have the given digest and size, ErrTooLarge, ErrFull,
// ErrUnwritable, errBroken, and those of r and of ctx. After an error no part of the blob is kept. The blob is an upload, see [Store.Claim].
func (s *Store) Put(ctx context.Context, digest ledger.Digest, size int64, r io.Reader) error {
	if err := s.upload(ctx, digest, size, r, nil); err != nil {
		return fmt.Errorf("blobs: put %s: %w", digest, err)
	}
	return nil
}

// PutPinned is Put for a blob that the caller has pinned. Nothing protects it after the pin.
func (s *Store) PutPinned(ctx context.Context, digest ledger.Digest, size int64, r io.Reader) error {
	if err := s.put(ctx, digest, size, r, nil); err != nil {
		return fmt.Errorf("blobs: put %s: %w", digest, err)
	}
	return nil
}

// upload implements Put; for step see verify.
func (s *Store) upload(ctx context.Context, digest ledger.Digest, size int64, r io.Reader, step func(context.Context, int) error) error {
	defer s.Pin(digest)()
	err := s.put(ctx, digest, size, r, step)
	if err == nil {
		s.noteUpload(digest)
	}
	return err
}

// put implements PutPinned; for step see verify.
func (s *Store) put(ctx context.Context, digest ledger.Digest, size int64, r io.Reader, step func(context.Context, int) error) error {
	if s.Hangs() {
		return ErrHangs
	}
	have, err := s.whole(ctx, digest, size, step)
	if have || err != nil {
		return err
	}
	in, err := s.begin(digest, size)
	if err != nil {
		return err
	}
	defer in.close()
	if err := in.readFrom(ctx, r); err != nil {
		return err
	}
	return in.commit(ctx)
}

// whole reports whether this node has the blob with the given size. It verifies the blob and restarts its grace period; for step see verify.
func (s *Store) whole(ctx context.Context, digest ledger.Digest, size int64, step func(context.Context, int) error) (bool, error) {
	s.mu.Lock()
	here := s.touch(digest)
	here = here && s.index[digest].size == size
	err := s.failure
	s.mu.Unlock()
	if !here || err != nil {
		return false, err
	}
	err = s.verify(ctx, digest, step)
	if errors.Is(err, ErrCorrupt) || errors.Is(err, ErrNotFound) {
		return false, nil
	}
	if err == nil {
		err = s.syncDir(digest)
	}
	return err == nil, err
}

// syncDir makes sure that the name of a blob that Open found is durable: the process may have crashed between the rename and its sync.
func (s *Store) syncDir(digest ledger.Digest) error {
	s.names.Lock()
	defer s.names.Unlock()
	if s.shards[digest[0]] == synced {
		return nil
	}
	dir := filepath.Dir(s.Path(digest))
	if err := s.fs.SyncDir(dir); err != nil {
		return s.fail("sync of "+dir, err)
	}
	s.shards[digest[0]] = synced
	return nil
}

// ingest is a blob that is being written. It must be closed, also after commit.
type ingest struct {
	s        *Store
	digest   ledger.Digest
	size     int64
	path     string // of the temporary file
	file     File
	sum      hash.Hash
	n        int64 // bytes written
	unsynced int64
	err      error // error of the disk; it ends the write, since sum may include bytes that are not in the file
}

// begin creates the temporary file of a blob.
func (s *Store) begin(digest ledger.Digest, size int64) (*ingest, error) {
	if size < 0 || size > s.maxBlob {
		return nil, fmt.Errorf("%w: %d bytes, want at most %d", ErrTooLarge, size, s.maxBlob)
	}
	if s.Hangs() {
		return nil, ErrHangs
	}
	dir, err := s.shard(digest)
	if err != nil {
		return nil, err
	}
	s.mu.Lock()
	s.serial++
	path := filepath.Join(dir, fmt.Sprintf("%s.%d%s", digest, s.serial, tempSuffix))
	s.pending += size
	s.mu.Unlock()
	in := &ingest{s: s, digest: digest, size: size, path: path, sum: sha256.New()}
	fits, err := s.Fits(0) // its size is pending
	if err == nil && !fits {
		err = s.Refuse(size)
	}
	if err == nil {
		if in.file, err = s.fs.Create(path, size >= uncached); err != nil {
			err = s.noteFailure(err, size)
		}
	}
	if err != nil {
		in.close()
		return nil, err
	}
	return in, nil
}

// shard returns the folder of a blob, and creates it if necessary.
func (s *Store) shard(digest ledger.Digest) (string, error) {
	dir := filepath.Dir(s.Path(digest))
	s.names.Lock()
	defer s.names.Unlock()
	if err := s.Err(); err != nil || s.shards[digest[0]] != absent {
		return dir, err
	}
	if err := s.fs.Mkdir(dir); err != nil {
		return "", s.noteFailure(err, 0)
	}
	if err := s.fs.SyncDir(s.dir); err != nil {
		return "", s.fail("sync of "+s.dir, err)
	}
	s.shards[digest[0]] = synced
	return dir, nil
}

// readFrom writes the content of r, which is the rest of the blob.
func (in *ingest) readFrom(ctx context.Context, r io.Reader) error {
	buffer := slices1M.Get().(*[sliceSize]byte)
	defer slices1M.Put(buffer)
	for in.n < in.size {
		n, readErr := fill(r, buffer[:min(sliceSize, in.size-in.n)])
		if n > 0 { // also after an error: a fetch continues at this position
			if err := in.write(ctx, buffer[:n]); err != nil {
				return err
			}
		}
		if readErr == io.EOF && in.n < in.size {
			return in.refuse(fmt.Errorf("%d bytes, want %d", in.n, in.size))
		}
		if readErr != nil && readErr != io.EOF {
			return readErr
		}
	}
	n, err := fill(r, buffer[:1])
	if n > 0 {
		return in.refuse(fmt.Errorf("more than %d bytes", in.size))
	}
	if err != io.EOF {
		return err
	}
	return nil
}

// fill is like io.ReadFull, but with other errors for content that ends early: io.EOF means the end, io.ErrUnexpectedEOF a broken connection.
func fill(r io.Reader, p []byte) (n int, err error) {
	for n < len(p) && err == nil {
		var m int
		m, err = r.Read(p[n:])
		n += m
	}
	return n, err
}

// refuse counts content with a wrong digest or size.
func (in *ingest) refuse(why error) error {
	in.s.mu.Lock()
	in.s.counts.Refused++
	in.s.mu.Unlock()
	return fmt.Errorf("%w: %w", ErrMismatch, why)
}

// write appends a slice. It limits the speed to that of the store.
func (in *ingest) write(ctx context.Context, slice []byte) error {
	if err := in.s.writes.take(ctx, len(slice)); err != nil {
		return err
	}
	if err := in.s.enter(ctx); err != nil {
		return err
	}
	defer in.s.leave()
	if in.unsynced >= in.s.unit {
		if err := in.file.Datasync(); err != nil {
			in.err = in.s.fail("sync of "+in.path, err)
			return in.err
		}
		in.unsynced = 0
	}
	hashed := make(chan struct{})
	go func() {
		in.sum.Write(slice)
		close(hashed)
	}()
	n, err := in.file.Write(slice)
	<-hashed
	if err == nil && n < len(slice) {
		err = io.ErrShortWrite
	}
	if err != nil {
		in.err = in.s.noteFailure(err, in.size)
		return in.err
	}
	in.n += int64(n)
	in.unsynced += int64(n)
	in.s.mu.Lock()
	in.s.pending -= int64(n)
	in.s.mu.Unlock()
	return nil
}

// enter waits for a free writer slot. A slot is taken for one slice, not for a whole blob, so that a sender that hangs does not stop the others.
func (s *Store) enter(ctx context.Context) error {
	select {
	case s.slots <- struct{}{}:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

func (s *Store) leave() { <-s.slots }

// commit gives the blob its name if its content has the correct digest and size.
func (in *ingest) commit(ctx context.Context) error {
	s := in.s
	if got := ledger.Digest(in.sum.Sum(nil)); in.n != in.size || got != in.digest {
		return in.refuse(fmt.Errorf("%d bytes with digest %s, want %d", in.n, got, in.size))
	}
	if err := s.enter(ctx); err != nil {
		return err
	}
	defer s.leave()
	if err := in.file.Sync(); err != nil {
		in.err = s.fail("sync of "+in.path, err)
		return in.err
	}
	file := in.file
	in.file = nil
	if err := file.Close(); err != nil {
		in.err = in.s.noteFailure(err, in.size)
		return in.err
	}
	if err := in.publish(); err != nil {
		in.err = err
		return err
	}
	return nil
}

// publish renames the temporary file, makes the name durable, and then adds the blob to the index.
func (in *ingest) publish() error {
	s := in.s
	final := s.Path(in.digest)
	s.names.Lock()
	defer s.names.Unlock()
	if err := s.Err(); err != nil {
		return err
	}
	if err := s.fs.Rename(in.path, final); err != nil {
		return s.noteFailure(err, in.size)
	}
	in.path = ""
	if err := s.fs.SyncDir(filepath.Dir(final)); err != nil {
		if failedToOpen(err) && !s.Has(in.digest) { // else another put of the same content was faster
			_ = s.fs.Remove(final) // if this fails, the next Open finds the file, and GC removes it
		}
		return s.fail("sync of "+filepath.Dir(final), err)
	}
	s.shards[in.digest[0]] = synced
	s.mu.Lock()
	defer s.mu.Unlock()
	s.serial++
	e := s.index[in.digest] // another put of the same content may have been an upload
	e.size, e.id, e.since, e.used = in.size, s.serial, time.Now(), Mark(s.serial)
	s.index[in.digest] = e
	delete(s.missing, in.digest)
	s.counts.Ingested++
	s.counts.IngestedBytes += uint64(in.size)
	return nil
}

// close removes the temporary file, if it still exists.
func (in *ingest) close() {
	in.s.mu.Lock()
	in.s.pending -= in.size - in.n
	in.s.mu.Unlock()
	if in.file != nil {
		_ = in.file.Close() // the file is removed anyway
	}
	if in.path != "" {
		_ = in.s.fs.Remove(in.path) // if this fails, the next Open removes it
	}
}

// bucket limits a speed, and allows bursts of up to a third of a second. A bucket with only a rate is full.
type bucket struct {
	rate int64 // bytes per second

	mu   sync.Mutex
	free time.Time // when the rate has made up for the bytes taken so far
}

const burst = time.Second / 3

// take waits until n more bytes are allowed.
func (b *bucket) take(ctx context.Context, n int) error {
	now := time.Now()
	b.mu.Lock()
	if b.free.Before(now) {
		b.free = now
	}
	b.free = b.free.Add(time.Duration(float64(n) / float64(b.rate) * float64(time.Second)))
	wait := b.free.Sub(now) - burst
	b.mu.Unlock()
	if wait <= 0 {
		return context.Cause(ctx)
	}
	timer := time.NewTimer(wait)
	defer timer.Stop()
	select {
	case <-timer.C:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}
