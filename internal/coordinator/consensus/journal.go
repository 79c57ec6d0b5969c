package consensus

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	walfs "github.com/hashicorp/raft-wal/fs"
	"github.com/hashicorp/raft-wal/segment"
	"github.com/hashicorp/raft-wal/types"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// journal is the raft log and the votes of one node on disk: a write-ahead log that detects damage. Raft relies on nodes to remember what
// they have acknowledged; a node that has forgotten something must not take part. Therefore:
//   - every entry has a checksum over everything that raft reads from it,
//   - a separate file also records the end of the log: the write-ahead log mistakes a damaged end for an incomplete write and removes it,
//   - after the first failed write there are no more writes: it is impossible to know what a failed fsync has written.
type journal struct {
	wal   *wal.WAL
	meta  *metaStore
	fatal func(error)               // called at the first failed write
	added atomic.Uint64             // entries added since it was opened
	began atomic.Pointer[time.Time] // of the running write; nil without one

	mu     sync.Mutex // locked by the writer
	mark   *logEnd
	broken error // error of the first failed write
}

// journalOptions configures a journal.
type journalOptions struct {
	SegmentSize int         // bytes, allocated in advance
	VFS         types.VFS   // file system for the segments; nil: the disk
	WriteMeta   writeFunc   // of the file with term and vote; nil: atomic and synced
	Fatal       func(error) // called after a failed write, from any goroutine
	Log         hclog.Logger
}

var (
	_ raft.LogStore          = (*journal)(nil)
	_ raft.MonotonicLogStore = (*journal)(nil)
	_ raft.StableStore       = (*journal)(nil)
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// openJournal opens the journal in the existing folder dir, and reads and checks all of it. An [ErrCorrupt] names the damaged file.
func openJournal(dir string, o journalOptions) (*journal, error) {
	if o.VFS == nil {
		o.VFS = walfs.New()
	}
	if o.WriteMeta == nil {
		o.WriteMeta = files.WriteAtomic
	}
	meta, err := openMeta(filepath.Join(dir, "meta"), o.WriteMeta)
	if err != nil {
		return nil, err
	}
	segments, err := namesWith(dir, ".wal")
	if err != nil {
		return nil, err
	}
	if meta.fresh && len(segments) > 0 {
		return nil, fmt.Errorf("%w: %s is missing, and there are %d segments of a log", ErrCorrupt, meta.path, len(segments))
	}
	mark, err := openLogEnd(filepath.Join(dir, "mark"), meta.fresh)
	if err != nil {
		return nil, err
	}
	w, err := wal.Open(dir, wal.WithMetaStore(meta), wal.WithSegmentSize(o.SegmentSize),
		wal.WithSegmentFiler(segment.NewFiler(dir, o.VFS)), wal.WithLogger(o.Log))
	if err != nil {
		mark.Close()
		if errors.Is(err, wal.ErrCorrupt) || errors.Is(err, fs.ErrNotExist) {
			err = fmt.Errorf("%w: %w", ErrCorrupt, err)
		}
		return nil, fmt.Errorf("raft log in %s: %w", dir, err)
	}
	j := &journal{wal: w, meta: meta, mark: mark, fatal: o.Fatal}
	if err := j.verify(); err != nil {
		return nil, errors.Join(fmt.Errorf("raft log in %s: %w", dir, err), j.Close())
	}
	return j, nil
}

// verify reads every entry.
func (j *journal) verify() error {
	first, err := j.wal.FirstIndex()
	if err != nil {
		return err
	}
	last, err := j.wal.LastIndex()
	if err != nil {
		return err
	}
	if last < j.mark.last {
		return fmt.Errorf("%w: it ends with entry %d, want at least %d", ErrCorrupt, last, j.mark.last)
	}
	if last == 0 {
		return nil
	}
	var entry raft.Log
	for i := first; i <= last; i++ {
		if err := j.GetLog(i, &entry); err != nil {
			return err
		}
	}
	return nil
}

// IsMonotonic implements [raft.MonotonicLogStore]: raft must empty the log after it has installed a snapshot.
func (j *journal) IsMonotonic() bool { return j.wal.IsMonotonic() }

// FirstIndex implements [raft.LogStore].
func (j *journal) FirstIndex() (uint64, error) { return j.wal.FirstIndex() }

// LastIndex implements [raft.LogStore].
func (j *journal) LastIndex() (uint64, error) { return j.wal.LastIndex() }

// GetLog implements [raft.LogStore].
func (j *journal) GetLog(index uint64, entry *raft.Log) error {
	err := j.wal.GetLog(index, entry)
	if errors.Is(err, wal.ErrNotFound) {
		return raft.ErrLogNotFound
	}
	if errors.Is(err, wal.ErrClosed) {
		return err
	}
	if err == nil && (entry.Index != index || len(entry.Extensions) != 4 || binary.LittleEndian.Uint32(entry.Extensions) != checksum(entry)) {
		err = errors.New("checksum does not match")
	}
	if err != nil {
		return fmt.Errorf("%w: entry %d: %w", ErrCorrupt, index, err)
	}
	entry.Extensions = nil
	return nil
}

// StoreLog implements [raft.LogStore].
func (j *journal) StoreLog(entry *raft.Log) error { return j.StoreLogs([]*raft.Log{entry}) }

// StoreLogs implements [raft.LogStore].
func (j *journal) StoreLogs(entries []*raft.Log) error {
	if len(entries) == 0 {
		return nil
	}
	return j.write(func() error {
		sealed := make([]*raft.Log, len(entries))
		for i, e := range entries {
			c := *e // raft is still reading the original entry
			c.Extensions = binary.LittleEndian.AppendUint32(nil, checksum(e))
			sealed[i] = &c
		}
		if err := j.wal.StoreLogs(sealed); err != nil {
			return err
		}
		j.added.Add(uint64(len(entries)))
		return j.mark.set(entries[len(entries)-1].Index, j.mark.snapshot, false)
	})
}

// DeleteRange implements [raft.LogStore].
func (j *journal) DeleteRange(from, to uint64) error {
	return j.write(func() error {
		if to >= j.mark.last { // before the entries are removed: logEnd must never be beyond the real end
			first, err := j.wal.FirstIndex()
			if err != nil {
				return err
			}
			end := uint64(0)
			if from > first {
				end = from - 1
			}
			if err := j.mark.set(end, j.mark.snapshot, true); err != nil {
				return err
			}
		}
		return j.wal.DeleteRange(from, to)
	})
}

// Wipe removes all entries, but not the votes.
func (j *journal) Wipe() error {
	first, err := j.wal.FirstIndex()
	if err != nil {
		return err
	}
	last, err := j.wal.LastIndex()
	if err != nil || last == 0 {
		return err
	}
	return j.DeleteRange(first, last)
}

// noteSnapshot records that there is a snapshot that ends with the given entry.
func (j *journal) noteSnapshot(index uint64) error {
	return j.write(func() error { return j.mark.set(j.mark.last, max(j.mark.snapshot, index), false) })
}

// reaches checks that the log and a snapshot that ends with the entry snapshot (0: none) still contain everything that was written. If not,
// it returns an error.
func (j *journal) reaches(snapshot uint64) error {
	first, err := j.wal.FirstIndex()
	if err != nil {
		return err
	}
	last, err := j.wal.LastIndex()
	if err != nil {
		return err
	}
	if last > 0 && first > snapshot+1 {
		return fmt.Errorf("%w: the snapshots reach to entry %d, and the log begins with %d", ErrCorrupt, snapshot, first)
	}
	if max(last, snapshot) < j.mark.snapshot {
		return fmt.Errorf("%w: the snapshots reach to entry %d, the log to %d, want %d", ErrCorrupt, snapshot, last, j.mark.snapshot)
	}
	return nil
}

// Set implements [raft.StableStore].
func (j *journal) Set(key, value []byte) error {
	return j.write(func() error { return j.wal.Set(key, value) })
}

// Get implements [raft.StableStore].
func (j *journal) Get(key []byte) ([]byte, error) { return j.wal.Get(key) }

// SetUint64 implements [raft.StableStore].
func (j *journal) SetUint64(key []byte, value uint64) error {
	return j.write(func() error { return j.wal.SetUint64(key, value) })
}

// GetUint64 implements [raft.StableStore].
func (j *journal) GetUint64(key []byte) (uint64, error) { return j.wal.GetUint64(key) }

// write calls a function that changes the disk, unless an earlier write has failed.
func (j *journal) write(do func() error) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.broken != nil {
		return j.broken
	}
	j.began.Store(new(time.Now()))
	err := do()
	j.began.Store(nil)
	if err == nil || errors.Is(err, wal.ErrClosed) {
		return err
	}
	j.broken = fmt.Errorf("raft log: %w", err)
	j.fatal(j.broken)
	return j.broken
}

// writingFor returns how long the running write has lasted; 0 without one.
func (j *journal) writingFor() time.Duration {
	if began := j.began.Load(); began != nil {
		return time.Since(*began)
	}
	return 0
}

// lost reports whether the folder of the journal was deleted, moved or replaced. Writes to the open files would still succeed, but the next
// start would not find them.
func (j *journal) lost() (bool, error) {
	named, err := files.IsStillNamed(j.mark.f)
	return err == nil && !named, err
}

// Close closes the files.
func (j *journal) Close() error {
	return errors.Join(j.wal.Close(), j.meta.Close(), j.mark.Close())
}

// checksum returns a checksum over all parts of an entry that raft uses.
func checksum(e *raft.Log) uint32 {
	var head [17]byte
	binary.LittleEndian.PutUint64(head[0:], e.Index)
	binary.LittleEndian.PutUint64(head[8:], e.Term)
	head[16] = byte(e.Type)
	return crc32.Update(crc32.Checksum(head[:], castagnoli), castagnoli, e.Data)
}

// logEnd is a file with the end of the history on the disk: the last entry of the log, and the last entry of the newest snapshot. It is
// written after them, without a sync: if the process dies, the system still writes the file. After a power cut its numbers may be too low,
// but never too high.
type logEnd struct {
	f              *os.File
	seq            uint64
	last, snapshot uint64
}

const (
	// slotSize puts the two slots of a logEnd on different sectors, so that an incomplete write damages only one of them.
	slotSize  = 4096
	markBytes = 3*8 + 4
)

// openLogEnd opens a logEnd or, if fresh, creates it.
func openLogEnd(path string, fresh bool) (*logEnd, error) {
	flags := os.O_RDWR
	if fresh {
		flags |= os.O_CREATE
	}
	f, err := os.OpenFile(path, flags, 0o600)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%w: %s is missing", ErrCorrupt, path)
	}
	if err != nil {
		return nil, err
	}
	m := &logEnd{f: f}
	for slot := range int64(2) {
		var b [markBytes]byte
		if _, err := f.ReadAt(b[:], slot*slotSize); err != nil {
			continue // the file is too short: the slot was never written
		}
		seq := binary.LittleEndian.Uint64(b[0:])
		if crc32.Checksum(b[:markBytes-4], castagnoli) == binary.LittleEndian.Uint32(b[markBytes-4:]) && seq > m.seq {
			m.seq, m.last, m.snapshot = seq, binary.LittleEndian.Uint64(b[8:]), binary.LittleEndian.Uint64(b[16:])
		}
	}
	if fresh && m.seq == 0 {
		for range 2 { // both slots
			err = errors.Join(err, m.set(0, 0, true))
		}
	}
	if err == nil && m.seq == 0 {
		err = fmt.Errorf("%w: %s: neither of its two copies is whole", ErrCorrupt, path)
	}
	if err != nil {
		f.Close()
		return nil, err
	}
	return m, nil
}

// set writes both numbers. With sync it waits until they are on the disk.
func (m *logEnd) set(last, snapshot uint64, sync bool) error {
	var b [markBytes]byte
	binary.LittleEndian.PutUint64(b[0:], m.seq+1)
	binary.LittleEndian.PutUint64(b[8:], last)
	binary.LittleEndian.PutUint64(b[16:], snapshot)
	binary.LittleEndian.PutUint32(b[markBytes-4:], crc32.Checksum(b[:markBytes-4], castagnoli))
	if _, err := m.f.WriteAt(b[:], int64(m.seq+1)%2*slotSize); err != nil {
		return err
	}
	m.seq, m.last, m.snapshot = m.seq+1, last, snapshot
	if sync {
		return m.f.Sync()
	}
	return nil
}

func (m *logEnd) Close() error { return errors.Join(m.f.Sync(), m.f.Close()) }

// namesWith lists the files of a folder whose names end with suffix, in order.
func namesWith(dir, suffix string) ([]string, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	var names []string
	for _, e := range entries {
		if strings.HasSuffix(e.Name(), suffix) {
			names = append(names, e.Name())
		}
	}
	return names, nil
}
