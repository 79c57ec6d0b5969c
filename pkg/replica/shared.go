package replica

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/disk"
	"github.com/kelvin-ebm/kelvin/pkg/transport"
)

// sharedRoot is the file system in memory that the processes of a Linux machine or container have in common.
const sharedRoot = "/dev/shm"

const (
	// minSharedBytes is the size in bytes from which a file in memory is faster than a message.
	minSharedBytes = 64 << 10
	// abandonedAfter is the age at which a folder without a lock counts as left by replicas that were all killed. If they do live, they use messages.
	abandonedAfter = time.Hour
	// sharedLock is the file whose lock the live replicas of a folder share.
	sharedLock = "lock"
)

// sharedMemory is the folder in which the replicas of one machine put the large blobs of a generation, so that parameters need no trip
// through the message server. Each replica marks its presence by a file, and so finds out which others are near. Everything here may fail,
// for example if the memory is full: the blob is then sent as a message. A nil sharedMemory has no replicas and no blobs.
type sharedMemory struct {
	dir   string
	root  *os.Root
	inUse *disk.Held

	mu     sync.Mutex
	posted []transport.Key // the files of this replica
}

// openShared joins the folder of a generation, which the message server and a subject of the generation identify: two trainings may have
// the same token. It returns nil if the machine has no shared memory.
func openShared(server, subject, self string) *sharedMemory {
	if server == "" {
		return nil
	}
	prefix := filepath.Join(sharedRoot, fmt.Sprintf("kelvin-%d-", os.Getuid()))
	s := &sharedMemory{dir: fmt.Sprintf("%s%.16x", prefix, sha256.Sum256([]byte(server+" "+subject)))}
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
		s.inUse, _ = disk.TryLock(filepath.Join(s.dir, sharedLock), true)
	}
	if s.inUse == nil {
		s.root.Close()
		return nil
	}
	if s.root.WriteFile(markOf(self), nil, 0o600) != nil {
		s.close()
		return nil
	}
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
	if _, err := os.Lstat(lock); err != nil || len(marks) == 0 { // of an earlier version, or about to be locked
		return time.Since(info.ModTime()) > abandonedAfter
	}
	held, err := disk.TryLock(lock, false)
	return err == nil && held.Unlock() == nil
}

func markOf(replica string) string { return "replica-" + replica }

func fileOf(k transport.Key) string {
	return fmt.Sprintf("%d-%d-%d-%d", k.Kind, k.Scan, k.Shard, k.Peer)
}

// has reports whether a replica uses the folder.
func (s *sharedMemory) has(replica string) bool {
	if s == nil {
		return false
	}
	_, err := s.root.Stat(markOf(replica))
	return err == nil
}

// put stores a large blob, and returns those of the replicas that can get it; nil if it is not stored.
func (s *sharedMemory) put(key transport.Key, data []byte, replicas []string) []string {
	if len(data) < minSharedBytes {
		return nil
	}
	near := slices.DeleteFunc(slices.Clone(replicas), func(id string) bool { return !s.has(id) })
	if len(near) == 0 {
		return nil
	}
	part := fileOf(key) + ".part" // a replica may look for the blob at any time
	if s.root.WriteFile(part, data, 0o600) != nil || s.root.Rename(part, fileOf(key)) != nil {
		_ = s.root.Remove(part) // at the latest with the folder
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.posted = append(s.posted, key)
	return near
}

// get returns a copy of a blob; nil if it is not there.
func (s *sharedMemory) get(key transport.Key) []byte {
	data, err := s.root.ReadFile(fileOf(key))
	if err != nil {
		return nil
	}
	return data
}

// release removes the blobs of this replica for which drop returns true.
func (s *sharedMemory) release(drop func(transport.Key) bool) {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.posted = slices.DeleteFunc(s.posted, func(k transport.Key) bool {
		if !drop(k) {
			return false
		}
		_ = s.root.Remove(fileOf(k)) // at the latest with the folder
		return true
	})
}

// close removes the folder with the files of all replicas, also of those that were killed.
func (s *sharedMemory) close() {
	if s != nil {
		s.root.Close()
		_ = os.RemoveAll(s.dir) // it fails if another replica is writing, which then removes it itself
		_ = s.inUse.Unlock()    // nothing was written to it
	}
}
