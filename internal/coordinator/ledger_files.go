package coordinator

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
	"strings"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/replica/cutfiles"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"golang.org/x/sync/errgroup"
)

var _ fileStore = (*LedgerStore)(nil)

// commitFiles implements [fileStore].
func (j *LedgerStore) commitFiles(generation uint64, gather func() (cutfiles.Source, error)) Commitment {
	return j.begin(generation, gather, nil)
}

// begin writes a cut in the background. whole is the same cut if it is in memory anyway.
func (j *LedgerStore) begin(generation uint64, gather func() (cutfiles.Source, error), whole *checkpoint.Cut) Commitment {
	c := &ledgerCommitment{done: make(chan struct{})}
	flush := j.flush(generation) // the history up to the cut
	attachments := j.attachments()
	go func() {
		defer close(c.done)
		defer func() { c.ended = runclock.Now() }()
		start := runclock.Now()
		if c.err = flush(); c.err != nil {
			return
		}
		var source cutfiles.Source
		if source, c.err = gather(); c.err != nil {
			return
		}
		var books *checkpoint.Cut
		if books, c.err = j.commit(generation, source, attachments); c.err == nil && j.cost != nil {
			j.cost(*cmp.Or(whole, books), runclock.Since(start))
		}
	}()
	return c
}

// commit makes the files of a cut durable, and then writes its entry. It returns the chains of the cut without their states.
func (j *LedgerStore) commit(generation uint64, source cutfiles.Source, attachments []*attachment) (books *checkpoint.Cut, err error) {
	manifest, err := source.Manifest()
	if err != nil {
		return nil, err
	}
	exp, err := j.experiment()
	if err != nil {
		return nil, err
	}
	cmd := ledger.CutCommit{Generation: generation, Step: uint64(source.Step), Manifest: sha256.Sum256(manifest)}
	data := map[ledger.Digest][]byte{cmd.Manifest: manifest}
	if text := []byte(PlatformOf(exp.Replicas)); len(text) > 0 {
		part := ledger.Part{Name: PlatformPart, Digest: sha256.Sum256(text), Bytes: uint64(len(text))}
		cmd.Parts, data[part.Digest] = append(cmd.Parts, part), text
	}
	for _, a := range attachments {
		cmd.Parts = append(cmd.Parts, a.Part)
		if fresh := a.data.Load(); fresh != nil {
			data[a.Digest] = *fresh
		}
	}
	for name, file := range source.Files {
		cmd.Parts = append(cmd.Parts, ledger.Part{Name: name + fileEnding, Digest: file.SHA256, Bytes: uint64(file.Bytes)})
	}
	slices.SortFunc(cmd.Parts, func(a, b ledger.Part) int { return strings.Compare(a.Name, b.Name) })
	release, err := j.putFiles(source, data)
	if err != nil {
		return nil, fmt.Errorf("coordinator: cut of step %d: %w", source.Step, err)
	}
	defer release()
	// The walkers are counted in what was stored.
	books, err = cuts.Only(source.Index, cuts.ChainsFile).Load(j.readFile, cutfiles.Parallel, func(tensor string) bool { return tensor != "live" && tensor != "pool" })
	if err == nil {
		cmd.Conservation, err = CountWalkers(books)
	}
	if err != nil {
		return nil, j.deposed(err)
	}
	out, err := j.apply(cmd)
	switch {
	case err != nil:
		return nil, err
	case errors.Is(out.Err, ledger.ErrInconsistent):
		return nil, fmt.Errorf("%w: step %d, generation %d: %w", ErrInconsistent, source.Step, generation, out.Err)
	case out.Err != nil:
		return nil, fmt.Errorf("coordinator: cut of step %d: %w", source.Step, out.Err)
	}
	for _, a := range attachments {
		a.data.Store(nil)
	}
	return books, nil
}

// putFiles is put for the files of a cut and further data. It reads identical files once, and none that this node has.
func (j *LedgerStore) putFiles(source cutfiles.Source, data map[ledger.Digest][]byte) (release func(), err error) {
	sizes := map[ledger.Digest]int64{}
	for digest, blob := range data {
		sizes[digest] = int64(len(blob))
	}
	for _, file := range source.Files {
		sizes[file.SHA256] = file.Bytes
	}
	return j.durably(func() (func(), error) {
		return j.node.PutStreams(j.lead, sizes, cutfiles.Parallel, func(digest ledger.Digest) (io.ReadCloser, error) {
			if blob, ok := data[digest]; ok {
				return io.NopCloser(bytes.NewReader(blob)), nil
			}
			return source.Open(checkpoint.File{Bytes: sizes[digest], SHA256: digest})
		})
	})
}

// readFile implements [fileReader].
func (j *LedgerStore) readFile(file checkpoint.File) (io.ReadCloser, error) {
	content, _, err := j.node.OpenBlob(j.lead, file.SHA256)
	return content, err
}

// openFiles implements [fileReader]. Damaged and missing copies are fetched from other nodes.
func (j *LedgerStore) openFiles(index checkpoint.Index) (contents map[checkpoint.File]io.ReaderAt, done func(), err error) {
	var mu sync.Mutex
	opened := map[checkpoint.File]io.ReaderAt{}
	var closers []io.Closer
	done = func() {
		for _, c := range closers {
			_ = c.Close() // it was only read
		}
	}
	names := map[checkpoint.File]string{}
	for _, name := range slices.Sorted(maps.Keys(index.Files)) {
		names[index.Files[name]] = name
	}
	opening, ctx := errgroup.WithContext(j.lead)
	opening.SetLimit(cutfiles.Parallel)
	for file, name := range names {
		opening.Go(func() error {
			content, err := j.verified(ctx, file.SHA256)
			if err != nil {
				return fmt.Errorf("checkpoint: step %d: %s: %w", index.Step, name+fileEnding, err)
			}
			mu.Lock()
			defer mu.Unlock()
			opened[file], closers = &seeking{content: content}, append(closers, content)
			return nil
		})
	}
	if err := opening.Wait(); err != nil {
		done()
		return nil, nil, j.deposed(err)
	}
	return opened, done, nil
}

// verified opens a blob and reads it to its end. The error is a [*messages.UnreachableError] unless no node has an undamaged copy.
func (j *LedgerStore) verified(ctx context.Context, digest ledger.Digest) (io.ReadSeekCloser, error) {
	for {
		content, _, err := j.node.OpenBlob(ctx, digest)
		if err != nil {
			return nil, orUnreachable(err)
		}
		if _, err = io.Copy(io.Discard, content); err == nil {
			return content, nil
		}
		_ = content.Close()
		if !errors.Is(err, blobs.ErrCorrupt) { // a damaged copy has been moved away, and is fetched again
			return nil, orUnreachable(err)
		}
	}
}

// seeking lets several goroutines read a blob at any offsets.
type seeking struct {
	mu      sync.Mutex
	content io.ReadSeeker
}

// ReadAt implements [io.ReaderAt].
func (s *seeking) ReadAt(p []byte, off int64) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, err := s.content.Seek(off, io.SeekStart); err != nil {
		return 0, err
	}
	return io.ReadFull(s.content, p)
}
