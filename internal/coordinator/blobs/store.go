package blobs

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// Limit is the largest size of a blob in bytes, unless the configuration sets a smaller one.
const Limit = 4 << 30

// Errors that callers can check for.
var (
	ErrNotFound = errors.New("no such blob")
	ErrCorrupt  = errors.New("blob is damaged")                        // the copy was moved away, and the blob counts as missing
	ErrMismatch = errors.New("content is not what was announced")      // wrong digest or size; nothing is kept
	ErrTooLarge = errors.New("blob too large")                         //
	errBroken   = errors.New("disk failed to make a write durable")    // no more writes are possible: the process should end
	ErrNoQuorum = errors.New("no quorum of coordinators has the blob") // the blob may be on some of them
	ErrClosed   = errors.New("replicator is closed")
)

// Config configures a store.
type Config struct {
	Dir       string        // the folder, only for this store; created if necessary
	Rate      int64         // bytes per second for writing; 0: 200 MB/s
	ScrubRate int64         // bytes per second for verifying in the background; 0: 20 MB/s
	MaxBlob   int64         // largest blob in bytes; 0: Limit
	Reserve   float64       // fraction of the disk that new blobs must leave free, at most 20 GB; 0: 0.1
	Grace     time.Duration // grace period: how long GC keeps an unreferenced blob; 0: ten minutes
	Patience  time.Duration // how long a call of the disk may take before it counts as hanging; 0: ten seconds
	LogDir    string        // a folder whose disk this node needs too, for [Store.Probe]; "" for none
	FS        FS            // nil: the operating system's
	Log       *slog.Logger  // for damaged copies; nil: nothing is logged
}

// Defaults of a store.
const (
	defaultRate      = 200e6
	defaultScrubRate = 20e6
	defaultReserve   = 0.1
	defaultGrace     = 10 * time.Minute
	badAge           = 7 * 24 * time.Hour // age at which GC removes damaged files
)

// Suffixes of the files that are not blobs.
const (
	tempSuffix = ".tmp" // being written
	badSuffix  = ".bad" // damaged, kept for examination
)

// Store holds the blobs of one node, in <dir>/ab/<hex>. It is safe for concurrent use. Each folder may only be used by one store.
type Store struct {
	dir      string
	maxBlob  int64
	reserve  float64
	grace    time.Duration
	patience time.Duration
	logDir   string
	health   health
	fs       FS
	log      *slog.Logger
	writes   bucket
	scrubs   bucket
	stall    time.Duration // largest time without a byte in an upload
	unit     int64         // bytes between syncs
	slots    chan struct{} // slots for writers to the disk
	started  time.Time
	broken   chan struct{} // closed after a sync has failed
	wake     chan struct{} // gets a value when a blob is missing

	// names is locked while the name of a file and the index change together. It is locked before mu. mu is never locked for long: checking
	// whether a blob exists never waits for the disk.
	names  sync.Mutex
	shards [256]shardState

	mu      sync.Mutex
	index   map[ledger.Digest]entry
	missing map[ledger.Digest]absence
	pins    map[ledger.Digest]int
	holds   int
	bad     map[string]time.Time // paths of damaged files, with the time of their discovery
	pending int64                // remaining bytes of the blobs that are being written
	serial  uint64
	failure error
	counts  Stats
}

// shardState is the state of one of the folders that contain blobs.
type shardState uint8

const (
	absent shardState = iota
	found             // found by Open: its names may not be durable yet
	synced            // its names are durable
)

// entry is a blob that is complete and durable on this node.
type entry struct {
	size  int64
	id    uint64    // id of this copy: a new copy gets another one
	since time.Time // when it was last put or required
	used  Mark      // the same

	uploads  int       // number of uploads that no entry has claimed
	uploaded time.Time // when the last one came
	unknown  bool      // Open has found it, and it may be an upload
}

// absence is a blob that is missing.
type absence struct {
	since time.Time
	vain  int // number of searches in a row that did not find it on any node
}

// Open opens the store in a folder and removes incomplete files that a crash has left. The grace period of all blobs starts again.
func Open(c Config) (*Store, error) {
	if c.Dir == "" {
		return nil, errors.New("blobs: open: no folder, want one")
	}
	if c.Rate < 0 || c.ScrubRate < 0 || c.Grace < 0 {
		return nil, fmt.Errorf("blobs: open: rate %d, scrub rate %d, grace %v, want none negative", c.Rate, c.ScrubRate, c.Grace)
	}
	if c.MaxBlob < 0 || c.MaxBlob > Limit {
		return nil, fmt.Errorf("blobs: open: largest blob %d bytes, want at most %d", c.MaxBlob, int64(Limit))
	}
	if !(c.Reserve >= 0 && c.Reserve < 1) {
		return nil, fmt.Errorf("blobs: open: reserve %g, want a fraction in [0, 1)", c.Reserve)
	}
	s := &Store{
		dir:      c.Dir,
		maxBlob:  cmp.Or(c.MaxBlob, Limit),
		reserve:  cmp.Or(c.Reserve, defaultReserve),
		grace:    cmp.Or(c.Grace, defaultGrace),
		patience: cmp.Or(c.Patience, defaultPatience),
		logDir:   c.LogDir,
		health:   health{calls: map[*time.Time]struct{}{}, room: math.MaxInt64},
		log:      c.Log,
		writes:   bucket{rate: cmp.Or(c.Rate, defaultRate)},
		scrubs:   bucket{rate: cmp.Or(c.ScrubRate, defaultScrubRate)},
		stall:    stallTime,
		unit:     syncEvery,
		slots:    make(chan struct{}, maxWriters),
		started:  time.Now(),
		broken:   make(chan struct{}),
		wake:     make(chan struct{}, 1),
		index:    map[ledger.Digest]entry{},
		missing:  map[ledger.Digest]absence{},
		pins:     map[ledger.Digest]int{},
		bad:      map[string]time.Time{},
	}
	s.fs = timedFS{cmp.Or[FS](c.FS, System{}), &s.health}
	if s.log == nil {
		s.log = slog.New(slog.DiscardHandler)
	}
	if err := s.load(); err != nil {
		return nil, fmt.Errorf("blobs: open %s: %w", c.Dir, err)
	}
	return s, nil
}

// load creates the folder if necessary, and reads its contents.
func (s *Store) load() error {
	if err := s.fs.Mkdir(s.dir); err != nil {
		return err
	}
	if err := s.fs.SyncDir(filepath.Dir(s.dir)); err != nil {
		return err
	}
	shards, err := s.fs.List(s.dir)
	if err != nil {
		return err
	}
	for _, shard := range shards {
		b, err := hex.DecodeString(shard)
		if err != nil || len(b) != 1 {
			continue
		}
		dir := filepath.Join(s.dir, shard)
		files, err := s.fs.List(dir)
		if err != nil {
			return err
		}
		s.shards[b[0]] = found
		for _, file := range files {
			if err := s.loadFile(dir, file); err != nil {
				return err
			}
		}
	}
	return s.fs.SyncDir(s.dir)
}

func (s *Store) loadFile(dir, file string) error {
	path := filepath.Join(dir, file)
	if strings.HasSuffix(file, tempSuffix) {
		return s.fs.Remove(path)
	}
	if strings.HasSuffix(file, badSuffix) {
		s.bad[path] = s.started
		return nil
	}
	digest, err := ParseDigest(file)
	if err != nil || path != s.Path(digest) { // not a file of this store
		return nil
	}
	size, err := s.fs.Size(path)
	if err != nil {
		return err
	}
	s.serial++
	s.index[digest] = entry{size: size, id: s.serial, since: s.started, unknown: true}
	return nil
}

// ParseDigest reads a digest in the form that its String method writes.
func ParseDigest(text string) (d ledger.Digest, err error) {
	b, err := hex.DecodeString(text)
	if err != nil || len(b) != len(d) || text != strings.ToLower(text) {
		return d, fmt.Errorf("digest %.80q, want %d lower-case hex digits", text, 2*len(d))
	}
	copy(d[:], b)
	return d, nil
}

// Path returns the path of a blob, if it exists. A caller that reads this file must verify the content itself.
func (s *Store) Path(digest ledger.Digest) string {
	name := digest.String()
	return filepath.Join(s.dir, name[:2], name)
}

// Grace returns how long GC keeps an unreferenced blob after it was last put or required.
func (s *Store) Grace() time.Duration { return s.grace }

// Has reports whether this node has a copy that is not known to be damaged.
func (s *Store) Has(digest ledger.Digest) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	_, ok := s.index[digest]
	return ok
}

// Require tells the store that blobs are referenced. For an existing blob it restarts the grace period. Any other blob counts as missing
// until it is stored, or until GC finds that no log entry needs it any more. Require must be called for every new reference before GC can
// see it.
func (s *Store) Require(digests ...ledger.Digest) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, d := range digests {
		if !s.touch(d) {
			s.miss(d)
		} else if e := s.index[d]; e.unknown {
			e.unknown = false
			s.index[d] = e
		}
	}
}

// Forgo removes blobs that no log entry needs from the list of missing ones. A later Require adds them again.
func (s *Store) Forgo(unneeded func(ledger.Digest) bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	maps.DeleteFunc(s.missing, func(d ledger.Digest, _ absence) bool { return unneeded(d) })
}

func (s *Store) misses(digest ledger.Digest) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	_, missing := s.missing[digest]
	return missing
}

// sought reports whether a blob is still missing after a search for it. nowhere means that no node has it.
func (s *Store) sought(digest ledger.Digest, nowhere bool) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	a, ok := s.missing[digest]
	if a.vain++; !nowhere {
		a.vain = 0
	}
	if ok {
		s.missing[digest] = a
	}
	return ok
}

// Awaited returns the number of missing blobs that may still be found. The others are not on any node: they were searched for twice, since
// a node that has just joined may not know all other nodes at the first search.
func (s *Store) Awaited() (n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, a := range s.missing {
		if a.vain < 2 {
			n++
		}
	}
	return n
}

// touch restarts the grace period of a blob and reports whether it exists. The caller must hold mu.
func (s *Store) touch(digest ledger.Digest) bool {
	e, ok := s.index[digest]
	if ok {
		s.serial++
		e.since, e.used = time.Now(), Mark(s.serial)
		s.index[digest] = e
	}
	return ok
}

// miss records that a blob is missing. The caller must hold mu.
func (s *Store) miss(digest ledger.Digest) {
	if _, ok := s.missing[digest]; !ok {
		s.missing[digest] = absence{since: time.Now()}
	}
	select {
	case s.wake <- struct{}{}:
	default:
	}
}

// Missing returns the blobs that were required or found damaged and that this node does not have, in order.
func (s *Store) Missing() []ledger.Digest {
	s.mu.Lock()
	digests := slices.Collect(maps.Keys(s.missing))
	s.mu.Unlock()
	slices.SortFunc(digests, compareDigests)
	return digests
}

func compareDigests(a, b ledger.Digest) int { return bytes.Compare(a[:], b[:]) }

// digests returns the blobs of this node, in order.
func (s *Store) digests() []ledger.Digest {
	s.mu.Lock()
	digests := slices.Collect(maps.Keys(s.index))
	s.mu.Unlock()
	slices.SortFunc(digests, compareDigests)
	return digests
}

// Remove removes a blob, even if it is referenced. It is not an error if the blob does not exist.
func (s *Store) Remove(digest ledger.Digest) error {
	if _, err := s.remove(digest, func(entry) bool { return true }); err != nil {
		return fmt.Errorf("blobs: remove %s: %w", digest, err)
	}
	return nil
}

// remove removes a blob if it exists and mayGo allows it.
func (s *Store) remove(digest ledger.Digest, mayGo func(entry) bool) (bool, error) {
	s.names.Lock()
	defer s.names.Unlock()
	s.mu.Lock()
	e, ok := s.index[digest]
	ok = ok && mayGo(e)
	if ok {
		delete(s.index, digest)
	}
	s.mu.Unlock()
	if !ok {
		return false, nil
	}
	err := s.fs.Remove(s.Path(digest))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		s.mu.Lock()
		s.index[digest] = e // the file still exists
		s.mu.Unlock()
		return false, err
	}
	return true, nil
}

// setAside moves a damaged copy away, unless another copy has replaced it.
func (s *Store) setAside(digest ledger.Digest, id uint64, why error) {
	s.names.Lock()
	defer s.names.Unlock()
	s.mu.Lock()
	e, ok := s.index[digest]
	if !ok || e.id != id {
		s.mu.Unlock()
		return
	}
	path := s.Path(digest)
	delete(s.index, digest)
	s.counts.Corrupt++
	s.bad[path+badSuffix] = time.Now()
	s.miss(digest)
	s.mu.Unlock()
	err := s.fs.Rename(path, path+badSuffix)
	if err != nil { // the file remains, and is verified again if it is ever found
		s.mu.Lock()
		delete(s.bad, path+badSuffix)
		s.mu.Unlock()
	}
	s.log.Error("blob is damaged", "blob", digest, "why", why, "kept", path+badSuffix, "rename", err)
}

// Stats counts the blobs of a store and its operations since Open.
type Stats struct {
	Blobs   int   // blobs on this node
	Bytes   int64 // of those
	Missing int
	Bad     int // damaged files that were moved away

	Corrupt       uint64 // copies that were found damaged or missing
	Ingested      uint64 // blobs that were written to this node
	IngestedBytes uint64 // of those
	Fetched       uint64 // written blobs that were fetched from peers
	Refused       uint64 // contents with a wrong digest or size
	Removed       uint64 // blobs removed by GC
	ScrubbedBytes uint64 // bytes read by Scrub
}

// Stats returns the current numbers.
func (s *Store) Stats() Stats {
	s.mu.Lock()
	defer s.mu.Unlock()
	st := s.counts
	st.Blobs, st.Missing, st.Bad = len(s.index), len(s.missing), len(s.bad)
	for _, e := range s.index {
		st.Bytes += e.size
	}
	return st
}

// Broken returns a channel that is closed when the disk has failed to make a write durable. It is then unknown how much of the write the
// disk has, so the store accepts no more writes: the process should end.
func (s *Store) Broken() <-chan struct{} { return s.broken }

// Err returns the failure that closed Broken, an errBroken; nil before that.
func (s *Store) Err() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.failure
}

// fail handles the error of a sync. It closes Broken, since the system may have dropped what it could not write, so that a later sync
// proves nothing. If the folder could not be opened, no sync has begun, and that is an ordinary fault.
func (s *Store) fail(what string, err error) error {
	if failedToOpen(err) {
		return s.noteFailure(err, 0)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.failure == nil {
		s.failure = fmt.Errorf("%w: %s: %w", errBroken, what, err)
		close(s.broken)
	}
	return s.failure
}

// failedToOpen reports whether an error is that of opening a file or a folder.
func failedToOpen(err error) bool {
	failure, is := errors.AsType[*fs.PathError](err)
	return is && failure.Op == "open"
}
