package blobs

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"path/filepath"
	"sync"
	"syscall"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// This file decides whether a store can write: see [Store.Fault].

// Faults of a disk. Every error of a write that the disk has caused is ErrFull or ErrUnwritable, unless it has closed [Store.Broken].
var (
	ErrFull       = errors.New("disk is full") // or nearly so, or it has no inodes left
	ErrUnwritable = errors.New("disk takes no writes")
	ErrHangs      = error(&diskFault{text: "disk hangs", is: ErrUnwritable})
)

// IsDiskFault reports whether a write has failed for a disk, of this node or of too many others. It may succeed later.
func IsDiskFault(err error) bool { return errors.Is(err, ErrFull) || errors.Is(err, ErrUnwritable) }

// diskFault is ErrFull or ErrUnwritable in other words, which stay the same while the fault lasts.
type diskFault struct {
	text      string
	is, cause error
	bytes     int64 // that were refused
}

func (f *diskFault) Error() string { return f.text }

func (f *diskFault) Is(target error) bool { return target == f.is }

func (f *diskFault) Unwrap() error { return f.cause }

const (
	defaultPatience = 10 * time.Second
	// failureLasts is the time from a failed write to the probe that can end the fault.
	failureLasts = 5 * time.Second
	// refusalLasts is how long the lack of room for a refused write is a fault. Who still needs the room asks again before that.
	refusalLasts = retryMax + 15*time.Second
	// After a failure, a probe writes as many files as a checkpoint has, and as many bytes as have failed, up to a limit.
	probeFiles    = 16
	maxProbeBytes = 64 << 20
)

// health has what is known about the disks of a store.
type health struct {
	mu      sync.Mutex
	calls   map[*time.Time]struct{} // when the running calls of the disk began
	room    int64                   // bytes above the reserve at the last look
	refused setback                 // the largest recent write for which there was no room
	failed  setback                 // the last write that failed, until a probe succeeds
	logDisk error                   // the fault of Config.LogDir
}

// setback is a write that did not succeed; zero for none.
type setback struct {
	err   error
	bytes int64
	at    time.Time
}

// Fault returns why this node cannot store, in words that can follow "its"; nil if it can. Refused and failed writes decide that, also those
// of [Store.Probe]. A store with a fault still tries every write, unless its disk hangs: a smaller one may succeed. Fault never waits for
// the disk.
func (s *Store) Fault() error {
	if s.Hangs() {
		return ErrHangs
	}
	h := &s.health
	h.mu.Lock()
	defer h.mu.Unlock()
	switch {
	case h.failed.err != nil:
		return h.failed.err
	case h.room <= 0:
		return ErrFull
	case time.Since(h.refused.at) < refusalLasts:
		return h.refused.err
	}
	return h.logDisk
}

// Hangs reports whether a call of the disk has lasted longer than Config.Patience, and has not returned.
func (s *Store) Hangs() bool {
	s.health.mu.Lock()
	defer s.health.mu.Unlock()
	for began := range s.health.calls {
		if time.Since(*began) > s.patience {
			return true
		}
	}
	return false
}

// Room returns how many bytes new blobs could take at the last look, and how many a recent write has needed in vain.
func (s *Store) Room() (room, wanted int64) {
	h := &s.health
	h.mu.Lock()
	defer h.mu.Unlock()
	if time.Since(h.refused.at) < refusalLasts {
		wanted = h.refused.bytes
	}
	return h.room, wanted
}

// Fits reports whether there is room for so many bytes, besides the blobs that are being written.
func (s *Store) Fits(bytes int64) (bool, error) {
	if s.Hangs() {
		return false, ErrHangs
	}
	room, err := s.roomIn(s.dir)
	if err != nil {
		return false, s.noteFailure(err, 0)
	}
	s.mu.Lock()
	pending := s.pending
	s.mu.Unlock()
	h := &s.health
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.room = room; room > h.refused.bytes {
		h.refused = setback{}
	}
	return room > pending+bytes, nil
}

// Refuse records that there is no room for so many bytes, and returns that as an ErrFull.
func (s *Store) Refuse(bytes int64) error {
	err := &diskFault{text: fmt.Sprintf("disk is too full for %.0f MB more", math.Ceil(float64(max(bytes, 1))/1e6)), is: ErrFull, bytes: bytes}
	h := &s.health
	h.mu.Lock()
	defer h.mu.Unlock()
	if bytes >= h.refused.bytes || time.Since(h.refused.at) >= refusalLasts {
		h.refused = setback{err, bytes, time.Now()}
	}
	return err
}

// RefusedBytes returns the bytes for which an error of [Store.Refuse] had no room; 0 for other errors, also those of peers.
func RefusedBytes(err error) int64 {
	if fault, is := errors.AsType[*diskFault](err); is {
		return fault.bytes
	}
	return 0
}

// maxReserve is the largest reserve on a large disk, in bytes.
const maxReserve = 20e9

// roomIn returns the free bytes above the reserve on the disk of a folder; the largest number if its size is unknown.
func (s *Store) roomIn(dir string) (int64, error) {
	free, total, err := s.fs.Usage(dir)
	if err != nil || total == 0 {
		return math.MaxInt64, err
	}
	return int64(min(free, math.MaxInt64)) - int64(min(s.reserve*float64(total), maxReserve)), nil
}

// noteFailure records the error of the disk in a write of so many bytes, and returns it as a fault.
func (s *Store) noteFailure(err error, bytes int64) error {
	if files.Crowded(err) { // says nothing of the disk
		return err
	}
	err = s.explain(s.dir, err)
	s.health.mu.Lock()
	defer s.health.mu.Unlock()
	s.health.failed = setback{err, bytes, time.Now()}
	return err
}

// explain returns an error of the disk of a folder as a fault.
func (s *Store) explain(dir string, err error) error {
	errno, _ := errors.AsType[syscall.Errno](err)
	switch errno {
	case syscall.EDQUOT:
		return &diskFault{text: "disk quota is used up", is: ErrFull, cause: err}
	case syscall.ENOSPC:
		if room, _ := s.roomIn(dir); room > 0 {
			return &diskFault{text: "disk has free bytes, but no room for another file: it may be out of inodes", is: ErrFull, cause: err}
		}
		return &diskFault{text: ErrFull.Error(), is: ErrFull, cause: err}
	case syscall.EROFS:
		return &diskFault{text: "disk is read-only", is: ErrUnwritable, cause: err}
	case 0:
		return &diskFault{text: "disk fails: " + err.Error(), is: ErrUnwritable, cause: err}
	}
	return &diskFault{text: "disk fails: " + errno.Error(), is: ErrUnwritable, cause: err} // without the name of a temporary file
}

// Probe measures the room and writes small files. So a fault is found before a blob needs the disk, and ends when the disk has recovered.
// It waits as long as the disk hangs. Only one Probe may run at a time.
func (s *Store) Probe() {
	h := &s.health
	_, _ = s.Fits(0) // records the room, or its error
	h.mu.Lock()
	failed, room := h.failed, h.room
	h.mu.Unlock()
	if time.Since(failed.at) >= failureLasts {
		n := 1
		if failed.err != nil {
			n = probeFiles
		}
		if err := s.probe(s.dir, n, min(failed.bytes, maxProbeBytes, max(0, room))); err != nil {
			_ = s.noteFailure(err, failed.bytes)
		} else {
			h.mu.Lock()
			if h.failed == failed {
				h.failed = setback{}
			}
			h.mu.Unlock()
		}
	}
	if s.logDir != "" {
		fault := s.probeLogDisk()
		h.mu.Lock()
		h.logDisk = fault
		h.mu.Unlock()
	}
}

func (s *Store) probeLogDisk() error {
	room, err := s.roomIn(s.logDir)
	if err == nil && room <= 0 {
		return fmt.Errorf("log's %w", ErrFull)
	}
	if err = cmp.Or(err, s.probe(s.logDir, 1, 0)); err == nil || files.Crowded(err) {
		return nil
	}
	return fmt.Errorf("log's %w", s.explain(s.logDir, err))
}

// probe writes n files with about so many bytes in all into a folder, and removes them.
func (s *Store) probe(dir string, n int, bytes int64) error {
	content := make([]byte, max(1, bytes/int64(n)))
	for i := range n {
		path := filepath.Join(dir, fmt.Sprintf("probe-%d%s", i, tempSuffix))
		f, err := s.fs.Create(path, false)
		if errors.Is(err, fs.ErrExist) && s.fs.Remove(path) == nil { // left by a process that crashed
			f, err = s.fs.Create(path, false)
		}
		if err != nil {
			return err
		}
		defer func() { _ = s.fs.Remove(path) }() // if this fails, so does the next probe
		_, err = f.Write(content)
		if err := cmp.Or(err, f.Close()); err != nil {
			return err
		}
	}
	return nil
}

// begin records the start of a call of the disk, and returns the function for its end.
func (h *health) begin() (end func()) {
	began := new(time.Now())
	h.mu.Lock()
	defer h.mu.Unlock()
	h.calls[began] = struct{}{}
	return func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		delete(h.calls, began)
	}
}

// timedFS tells a health how long its writes take.
type timedFS struct {
	FS
	health *health
}

func (t timedFS) Mkdir(dir string) error {
	defer t.health.begin()()
	return t.FS.Mkdir(dir)
}

func (t timedFS) Create(path string, uncached bool) (File, error) {
	defer t.health.begin()()
	f, err := t.FS.Create(path, uncached)
	if err != nil {
		return nil, err
	}
	return timedFile{f, t.health}, nil
}

func (t timedFS) Rename(from, to string) error {
	defer t.health.begin()()
	return t.FS.Rename(from, to)
}

func (t timedFS) Remove(path string) error {
	defer t.health.begin()()
	return t.FS.Remove(path)
}

func (t timedFS) SyncDir(dir string) error {
	defer t.health.begin()()
	return t.FS.SyncDir(dir)
}

func (t timedFS) Usage(dir string) (free, total uint64, err error) {
	defer t.health.begin()()
	return t.FS.Usage(dir)
}

// timedFile is a file that a timedFS has created.
type timedFile struct {
	File
	health *health
}

func (t timedFile) Write(p []byte) (int, error) {
	defer t.health.begin()()
	return t.File.Write(p)
}

func (t timedFile) Datasync() error {
	defer t.health.begin()()
	return t.File.Datasync()
}

func (t timedFile) Sync() error {
	defer t.health.begin()()
	return t.File.Sync()
}

func (t timedFile) Close() error {
	defer t.health.begin()()
	return t.File.Close()
}
