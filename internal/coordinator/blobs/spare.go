package blobs

import (
	"errors"
	"fmt"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// This file finds the blobs that need not wait for the end of their grace period, such as those of a replaced checkpoint. Only uploads
// need it, since nothing else says that an entry will name them.

// noteUpload protects a blob until an entry has claimed it, for the grace period at most.
func (s *Store) noteUpload(digest ledger.Digest) {
	s.mu.Lock()
	defer s.mu.Unlock()
	e, ok := s.index[digest]
	if !ok {
		return
	}
	if time.Since(e.uploaded) >= s.grace {
		e.uploads = 0
	}
	e.uploads, e.uploaded = e.uploads+1, time.Now()
	s.index[digest] = e
}

// Claim tells the store that the entry has come for which blobs were uploaded. A blob that two clients have uploaded waits for two entries.
func (s *Store) Claim(digests ...ledger.Digest) {
	s.change(digests, func(e *entry) { e.uploads = max(0, e.uploads-1) })
}

// Recognize tells the store that blobs which [Open] has found are no uploads: it must assume that they are.
func (s *Store) Recognize(digests ...ledger.Digest) {
	s.change(digests, func(e *entry) { e.unknown = false })
}

func (s *Store) change(digests []ledger.Digest, edit func(*entry)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, d := range digests {
		if e, ok := s.index[d]; ok {
			edit(&e)
			s.index[d] = e
		}
	}
}

// Protects reports whether a blob is pinned or held, or may be an upload that waits for its entry.
func (s *Store) Protects(digest ledger.Digest) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.protects(digest)
}

// protects implements Protects. The caller must hold mu.
func (s *Store) protects(digest ledger.Digest) bool {
	e := s.index[digest]
	return s.holds > 0 || s.pins[digest] > 0 ||
		e.uploads > 0 && time.Since(e.uploaded) < s.grace || e.unknown && time.Since(s.started) < s.grace
}

// Mark is a moment in the life of a store.
type Mark uint64

// Mark returns the present moment.
func (s *Store) Mark() Mark {
	s.mu.Lock()
	defer s.mu.Unlock()
	return Mark(s.serial)
}

// Spare returns the blobs that are neither referenced nor protected. The store is locked while it calls referenced.
func (s *Store) Spare(referenced func(ledger.Digest) bool) (digests []ledger.Digest) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for d := range s.index {
		if !referenced(d) && !s.protects(d) {
			digests = append(digests, d)
		}
	}
	return digests
}

// Discard removes blobs, except those that are protected, or were put or required after a mark. The caller takes the mark before it finds
// out that nobody needs them.
func (s *Store) Discard(digests []ledger.Digest, since Mark) (removed int, err error) {
	var errs []error
	for _, d := range digests {
		gone, err := s.remove(d, func(e entry) bool { return e.used <= since && !s.protects(d) })
		if gone {
			removed++
		}
		if errs = append(errs, err); err != nil {
			break // the others would fail too
		}
	}
	s.mu.Lock()
	s.counts.Removed += uint64(removed)
	s.mu.Unlock()
	if err := errors.Join(errs...); err != nil {
		return removed, fmt.Errorf("blobs: discard: %w", err)
	}
	return removed, nil
}
