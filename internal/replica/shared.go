package replica

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"io"
	"math/bits"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// sharedRoot is the file system in memory that the processes of a Linux machine or container have in common.
const sharedRoot = "/dev/shm"

const (
	// minSharedBytes is the size in bytes from which any blob takes shared memory, see [Mesh.shares].
	minSharedBytes = 64 << 10
	// abandonedAfter is the age at which a folder without a lock counts as left by replicas that were all killed. If they do live, they use messages.
	abandonedAfter = time.Hour
	// sharedLock is the file whose lock the live replicas of a folder share.
	sharedLock = "lock"
	// sharedFormat is part of the name of a folder, so that replicas with other files in it do not meet.
	sharedFormat = "pipes"
)

// sharedMemory is the folder in which the replicas of one machine pass the blobs of a generation, so that gradients and parameters need no
// trip through the message server. Each replica has a file for its blobs, whose pages it reuses, and a named pipe, which marks its presence
// and brings it a notice of each blob. Everything here may fail, for example if the memory is full: the blob is then sent as a message. A
// nil sharedMemory has no replicas and no blobs.
type sharedMemory struct {
	dir     string
	root    *os.Root
	inUse   *files.HeldLock
	blobs   *os.File // of this replica
	notices *os.File // for this replica
	reading sync.WaitGroup

	mu     sync.Mutex
	others map[string]*os.File // the pipes and the blobs of other replicas, by file name; nil once it is closed
	views  map[view][]byte     // mapped extents of other replicas
	posted map[transport.Key]extent
	free   map[int64][]int64 // offsets in blobs, by [extent.room]
	end    int64             // of the last extent
}

// extent is the place of a blob in the file of its sender.
type extent struct {
	offset, bytes int64
	// stamp follows the blob until it is released, so that a late reader notices that the place has been reused. It is 0 for blobs that
	// are borrowed, which are never read late and spare these writes.
	stamp uint64
}

// stampBytes is the size of a stamp.
const stampBytes = 8

// minRoom is a multiple of the page size of every system, at which a mapping must begin.
const minRoom = 64 << 10

// room returns the bytes that are reserved for the blob: a power of 2, so that few sizes serve all. Only written pages take memory.
func (e extent) room() int64 { return max(minRoom, int64(1)<<bits.Len64(uint64(e.bytes+stampBytes-1))) }

// view names the room of an extent in the file of another replica.
type view struct {
	sender       string
	offset, room int64
}

// A notice has seven little-endian uint64: kind, scan, shard and peer of the blob's key, and its extent. A pipe does not mix such
// short writes of several processes.
const noticeBytes = 7 * 8

// openShared joins the folder of a generation, which the message server and a subject of the generation identify: two trainings may have
// the same token. noticed is called for each blob that another replica puts there for this one, with a key that lacks the generation; it
// must not block. The result is nil if the machine has no shared memory.
func openShared(server, subject, self string, noticed func(transport.Key, extent)) *sharedMemory {
	if server == "" {
		return nil
	}
	prefix := filepath.Join(sharedRoot, fmt.Sprintf("kelvin-%d-", os.Getuid()))
	s := &sharedMemory{dir: fmt.Sprintf("%s%.16x", prefix, sha256.Sum256([]byte(server+" "+subject+" "+sharedFormat))),
		others: map[string]*os.File{}, views: map[view][]byte{}, posted: map[transport.Key]extent{}, free: map[int64][]int64{}}
	earlier, _ := filepath.Glob(prefix + "*")
	for _, dir := range earlier {
		if dir != s.dir && abandoned(dir) {
			_ = os.RemoveAll(dir) // the next generation tries again
		}
	}
	_ = os.Mkdir(s.dir, 0o700) // another replica may have made it
	var err error
	if s.root, err = os.OpenRoot(s.dir); err != nil {
		return nil
	}
	if info, err := s.root.Stat("."); err == nil && info.Mode().Perm() == 0o700 {
		s.inUse, _ = files.TryLock(filepath.Join(s.dir, sharedLock), true)
	}
	if s.inUse == nil {
		s.root.Close()
		return nil
	}
	if s.blobs, err = s.root.OpenFile(blobsOf(self), os.O_RDWR|os.O_CREATE|os.O_EXCL, 0o600); err == nil {
		err = makePipe(filepath.Join(s.dir, markOf(self)))
	}
	if err == nil { // open for writing too, so that reading does not end with the last sender
		s.notices, err = s.root.OpenFile(markOf(self), os.O_RDWR|syscall.O_NONBLOCK, 0)
	}
	if err != nil || s.notices.SetReadDeadline(time.Time{}) != nil { // without deadlines, closing would not end a read
		s.close()
		return nil
	}
	s.reading.Go(func() { s.read(noticed) })
	return s
}

// abandoned reports whether all replicas of a folder have ended without removing it.
func abandoned(dir string) bool {
	info, err := os.Lstat(dir)
	if err != nil || !info.IsDir() || info.Mode().Perm() != 0o700 {
		return false
	}
	lock := filepath.Join(dir, sharedLock)
	marks, _ := filepath.Glob(filepath.Join(dir, markOf("*")))
	if _, err := os.Lstat(lock); err != nil || len(marks) == 0 { // it may be about to be locked
		return time.Since(info.ModTime()) > abandonedAfter
	}
	held, err := files.TryLock(lock, false)
	return err == nil && held.Unlock() == nil
}

func markOf(replica string) string  { return "replica-" + replica }
func blobsOf(replica string) string { return "blobs-" + replica }

// read passes on the notices for this replica until its pipe is closed.
func (s *sharedMemory) read(noticed func(transport.Key, extent)) {
	in := bufio.NewReader(s.notices)
	var notice [noticeBytes]byte
	word := func(i int) uint64 { return binary.LittleEndian.Uint64(notice[8*i:]) }
	for {
		if _, err := io.ReadFull(in, notice[:]); err != nil {
			return
		}
		if word(5) <= transport.MaxBlob {
			noticed(transport.Key{Kind: transport.Kind(word(0)), Scan: word(1), Shard: uint32(word(2)), Peer: uint32(word(3))}, extent{int64(word(4)), int64(word(5)), word(6)})
		}
	}
}

// other returns a file of another replica, which stays open; nil if there is none.
func (s *sharedMemory) other(name string, flag int) *os.File {
	if s == nil {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.others == nil || s.others[name] != nil {
		return s.others[name]
	}
	file, err := s.root.OpenFile(name, flag, 0)
	if err != nil {
		return nil
	}
	s.others[name] = file
	return file
}

// pipe returns the pipe of a replica; nil if it does not use the folder.
func (s *sharedMemory) pipe(replica string) *os.File {
	return s.other(markOf(replica), os.O_WRONLY|syscall.O_NONBLOCK)
}

// has reports whether a replica uses the folder.
func (s *sharedMemory) has(replica string) bool { return s.pipe(replica) != nil }

// put stores a blob that is not empty for those of the replicas that use the folder, and returns the ones that have got its notice.
func (s *sharedMemory) put(key transport.Key, data []byte, replicas []string) (near []string) {
	if !slices.ContainsFunc(replicas, s.has) {
		return nil
	}
	at, stored := s.store(key, data)
	if !stored {
		return nil
	}
	return s.notify(key, at, replicas)
}

// notify tells those of the replicas that use the folder where a blob is stored, and returns the ones that have got the notice.
func (s *sharedMemory) notify(key transport.Key, at extent, replicas []string) (near []string) {
	notice := make([]byte, 0, noticeBytes)
	for _, word := range []uint64{uint64(key.Kind), key.Scan, uint64(key.Shard), uint64(key.Peer), uint64(at.offset), uint64(at.bytes), at.stamp} {
		notice = binary.LittleEndian.AppendUint64(notice, word)
	}
	for _, id := range replicas {
		pipe := s.pipe(id)
		if pipe == nil || pipe.SetWriteDeadline(time.Now().Add(meshGrace)) != nil { // a pipe holds the notices of many steps, but its replica may hang
			continue
		}
		if _, err := pipe.Write(notice); err == nil {
			near = append(near, id)
		}
	}
	return near
}

// store writes a blob to the file of this replica.
func (s *sharedMemory) store(key transport.Key, data []byte) (at extent, stored bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	at = extent{offset: s.end, bytes: int64(len(data))}
	free := s.free[at.room()]
	if len(free) > 0 {
		at.offset = free[len(free)-1]
	}
	_, err := s.blobs.WriteAt(data, at.offset)
	if err == nil && !ofOptimizerStep(key) {
		at.stamp = rand.Uint64() | 1
		err = s.writeStamp(at, at.stamp)
	}
	if err != nil {
		_ = s.blobs.Truncate(s.end) // frees a part that was written, at the latest with the folder
		return at, false
	}
	if len(free) > 0 {
		s.free[at.room()] = free[:len(free)-1]
	} else {
		s.end += at.room()
	}
	s.posted[key] = at
	return at, true
}

// source reads a blob of this replica back, for a request.
func (s *sharedMemory) source(at extent) (transport.Source, error) {
	data := make([]byte, at.bytes)
	if _, err := s.blobs.ReadAt(data, at.offset); err != nil {
		return transport.Source{}, fmt.Errorf("read a blob from %s: %w", s.dir, err)
	}
	return transport.Source{Offer: transport.Offer{Bytes: uint64(len(data)), Digest: sha256.Sum256(data)}, Content: bytes.NewReader(data)}, nil
}

// writeStamp writes a stamp after a blob of this replica.
func (s *sharedMemory) writeStamp(at extent, stamp uint64) error {
	_, err := s.blobs.WriteAt(binary.LittleEndian.AppendUint64(nil, stamp), at.offset+at.bytes)
	return err
}

// get returns a copy of a blob with a stamp; nil if it cannot be read, or has been released.
func (s *sharedMemory) get(sender string, at extent) []byte {
	file := s.other(blobsOf(sender), os.O_RDONLY)
	if file == nil {
		return nil
	}
	data := make([]byte, at.bytes)
	if _, err := file.ReadAt(data, at.offset); err != nil {
		return nil
	}
	var stamp [stampBytes]byte // read last, since it is removed before the place is reused
	if _, err := file.ReadAt(stamp[:], at.offset+at.bytes); err != nil || binary.LittleEndian.Uint64(stamp[:]) != at.stamp {
		return nil
	}
	return data
}

// borrow returns a blob without a copy; nil if it cannot be mapped. The result is valid until its sender releases the blob, and must not be read after [sharedMemory.unmap].
func (s *sharedMemory) borrow(sender string, at extent) []byte {
	file, name := s.other(blobsOf(sender), os.O_RDONLY), view{sender, at.offset, at.room()}
	if file == nil {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.others == nil {
		return nil
	}
	if s.views[name] == nil {
		mapped, err := mapRange(file, name.offset, int(name.room))
		if err != nil {
			return nil
		}
		s.views[name] = mapped
	}
	return s.views[name][:at.bytes:at.bytes]
}

// unmap ends all borrowing after close, which a running step outlives.
func (s *sharedMemory) unmap() {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, mapped := range s.views {
		unmapRange(mapped)
	}
	clear(s.views)
}

// release frees the places of the blobs of this replica for which drop returns true.
func (s *sharedMemory) release(drop func(transport.Key) bool) {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for key, at := range s.posted {
		if !drop(key) {
			continue
		}
		delete(s.posted, key)
		if at.stamp == 0 || s.writeStamp(at, 0) == nil {
			s.free[at.room()] = append(s.free[at.room()], at.offset)
		}
	}
}

// close removes the folder with the files of all replicas, also of those that were killed. It may be called again.
func (s *sharedMemory) close() {
	if s == nil {
		return
	}
	s.mu.Lock()
	others := s.others
	s.others = nil
	s.mu.Unlock()
	if others == nil {
		return
	}
	for _, file := range others {
		file.Close()
	}
	s.blobs.Close()
	s.notices.Close()
	s.reading.Wait()
	s.root.Close()
	_ = os.RemoveAll(s.dir) // it fails if another replica is joining, which then removes it itself
	_ = s.inUse.Unlock()    // nothing was written to it
}
