package blobs

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// Pin prevents GC from removing a blob until release is called. The blob does not have to exist yet, and release may be called more than once.
func (s *Store) Pin(digest ledger.Digest) (release func()) {
	s.mu.Lock()
	s.pins[digest]++
	s.mu.Unlock()
	return sync.OnceFunc(func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.pins[digest]--; s.pins[digest] == 0 {
			delete(s.pins, digest)
		}
	})
}

// Hold prevents GC from removing any blob until release is called, for example while a restore adds blobs that no log entry refers to yet.
func (s *Store) Hold() (release func()) {
	s.names.Lock() // waits until a removal that GC has started is finished
	s.mu.Lock()
	s.holds++
	s.mu.Unlock()
	s.names.Unlock()
	return sync.OnceFunc(func() {
		s.mu.Lock()
		s.holds--
		s.mu.Unlock()
	})
}

// GC removes blobs that are not referenced, not pinned, and were neither put nor required during the grace period. After [Store.Hold] it
// removes none. It also stops the search for unreferenced blobs that have been missing for the same time, and removes damaged files that
// are a week old. referenced may describe a state that is as old as the grace period; Require protects newer references.
func (s *Store) GC(ctx context.Context, referenced func(ledger.Digest) bool) (removed int, err error) {
	var errs []error
	old := time.Now().Add(-s.grace)
	for _, d := range s.digests() {
		if ctx.Err() != nil {
			return removed, fmt.Errorf("blobs: gc: %w", context.Cause(ctx))
		}
		if referenced(d) {
			continue
		}
		gone, err := s.remove(d, func(e entry) bool { return s.holds == 0 && s.pins[d] == 0 && !e.since.After(old) })
		if gone {
			removed++
		}
		if err != nil {
			errs = append(errs, err)
		}
	}
	for _, d := range s.Missing() {
		if !referenced(d) {
			s.mu.Lock()
			if a, ok := s.missing[d]; ok && !a.since.After(old) {
				delete(s.missing, d)
			}
			s.mu.Unlock()
		}
	}
	errs = append(errs, s.removeBad(time.Now().Add(-badAge)))
	s.mu.Lock()
	s.counts.Removed += uint64(removed)
	s.mu.Unlock()
	if err := errors.Join(errs...); err != nil {
		return removed, fmt.Errorf("blobs: gc: %w", err)
	}
	return removed, nil
}

// removeBad removes the damaged files from before a time.
func (s *Store) removeBad(before time.Time) error {
	s.names.Lock()
	defer s.names.Unlock()
	s.mu.Lock()
	var paths []string
	for path, since := range s.bad {
		if since.Before(before) {
			paths = append(paths, path)
		}
	}
	s.mu.Unlock()
	for _, path := range paths {
		if err := s.fs.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		s.mu.Lock()
		delete(s.bad, path)
		s.mu.Unlock()
	}
	return nil
}

// Scrub verifies all blobs once, at the speed Config.ScrubRate, and moves damaged ones away. If ctx ends first, the next Scrub continues at
// the same position, also after a restart. Only one Scrub may run at a time.
func (s *Store) Scrub(ctx context.Context) error {
	last, next := s.scrubState()
	digests := s.digests()
	from, _ := slices.BinarySearchFunc(digests, next, compareDigests)
	saved := time.Now()
	for _, d := range digests[from:] {
		err := s.verify(ctx, d, s.scrubs.take)
		if ctx.Err() != nil {
			s.saveScrub(last, d)
			return fmt.Errorf("blobs: scrub: %w", context.Cause(ctx))
		}
		if err != nil && !errors.Is(err, ErrNotFound) && !errors.Is(err, ErrCorrupt) {
			s.log.Warn("blob cannot be read", "blob", d, "err", err)
		}
		s.mu.Lock()
		s.counts.ScrubbedBytes += uint64(s.index[d].size)
		s.mu.Unlock()
		if time.Since(saved) > time.Minute {
			s.saveScrub(last, d)
			saved = time.Now()
		}
	}
	s.saveScrub(time.Now(), ledger.Digest{})
	return nil
}

// Scrubbed returns when Scrub last finished a pass over all blobs; zero: never.
func (s *Store) Scrubbed() time.Time {
	last, _ := s.scrubState()
	return last
}

// scrubFile contains the end of the last pass, in seconds since 1970, and the digest at which the current pass continues. It does not need
// to be durable: without it, the pass starts again from the beginning.
const scrubFile = "scrub"

func (s *Store) scrubState() (last time.Time, next ledger.Digest) {
	f, err := s.fs.Open(filepath.Join(s.dir, scrubFile))
	if err != nil {
		return last, next
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, 1024))
	if err != nil {
		return last, next
	}
	when, where, _ := strings.Cut(strings.TrimSpace(string(text)), " ")
	seconds, err := strconv.ParseInt(when, 10, 64)
	if err != nil {
		return last, next
	}
	if next, err = ParseDigest(where); err != nil {
		return last, ledger.Digest{}
	}
	return time.Unix(seconds, 0), next
}

func (s *Store) saveScrub(last time.Time, next ledger.Digest) {
	path := filepath.Join(s.dir, scrubFile)
	_ = s.fs.Remove(path + tempSuffix)
	f, err := s.fs.Create(path+tempSuffix, false)
	if err == nil {
		_, err = fmt.Fprintf(f, "%d %s\n", last.Unix(), next)
		err = errors.Join(err, f.Close())
	}
	if err == nil {
		err = s.fs.Rename(path+tempSuffix, path)
	}
	if err != nil {
		s.log.Warn("scrub's place is not saved", "err", err)
	}
}
