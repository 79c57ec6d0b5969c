package compiled

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// This file stores compiled programs in a folder, so that a machine compiles each of them only once. It only handles bytes and keys, not
// the compiler: the caller must include everything that the compiled program depends on in the key.
//
//	store, err := compiled.OpenStore(dir, compiled.DefaultStoreBytes)
//	if code, ok := store.Load(key); ok { ... }
//	err = store.Save(key, code)

// DefaultStoreBytes is the largest size of a folder in bytes: enough for some thousand programs.
const DefaultStoreBytes = 512 << 20

// extension is the end of the names of a store's files. Other files in the folder are not touched.
const extension = ".xla"

// Key identifies a program.
type Key [sha256.Size]byte

// Store is a folder of programs. Several processes may use one at the same time.
type Store struct {
	dir   string
	limit int64

	mu      sync.Mutex
	counted bool  // size is known
	size    int64 // bytes in all files, without those that other processes have written since the last count
}

// OpenStore creates the folder if it is missing. Since its files are executed, only the user may be able to write to it: otherwise Open returns
// an error.
func OpenStore(dir string, limit int64) (*Store, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("compiled programs: %w", err)
	}
	info, err := os.Stat(dir)
	if err != nil {
		return nil, fmt.Errorf("compiled programs: %w", err)
	}
	if info.Mode().Perm()&0o022 != 0 || !ownedByUser(info) {
		return nil, fmt.Errorf("compiled programs: %s: others may write there, and its files are executed: use a folder of your own, chmod 700", dir)
	}
	return &Store{dir: dir, limit: limit}, nil
}

// Load returns the program that was saved under a key. A damaged file is removed and counts as missing.
func (s *Store) Load(key Key) (code []byte, ok bool) {
	path := s.path(key)
	data, err := files.ReadModel(path)
	if err != nil {
		return nil, false
	}
	if len(data) > sha256.Size {
		code = data[sha256.Size:]
		if sum := sha256.Sum256(code); bytes.Equal(sum[:], data[:sha256.Size]) {
			now := time.Now()
			_ = os.Chtimes(path, now, now) // the least recently used programs are removed first; in a read-only folder this has no effect
			return code, true
		}
	}
	_ = os.Remove(path) // the next Save creates it again
	return nil, false
}

// Save stores a program. If the folder is then larger than its limit, it removes the least recently used programs.
func (s *Store) Save(key Key, code []byte) error {
	sum := sha256.Sum256(code)
	if err := s.write(key, append(sum[:], code...)); err != nil {
		return fmt.Errorf("compiled programs: %w", err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.size += int64(len(sum) + len(code)); s.size > s.limit || !s.counted {
		return s.shrink()
	}
	return nil
}

// write gives the file its name once it is complete. It does not wait for the disk: Load detects files that a power cut has damaged.
func (s *Store) write(key Key, data []byte) error {
	f, err := os.CreateTemp(s.dir, "*"+extension) // with the extension, so that a file left by a crash is removed later
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	if err = errors.Join(err, f.Close()); err == nil {
		err = os.Rename(f.Name(), s.path(key))
	}
	if err != nil {
		return errors.Join(err, os.Remove(f.Name()))
	}
	return nil
}

// Usage returns the number of programs and their size in bytes.
func (s *Store) Usage() (count int, size int64, err error) {
	files, err := s.files()
	for _, f := range files {
		size += f.Size()
	}
	return len(files), size, err
}

// Clear removes all programs.
func (s *Store) Clear() error {
	files, err := s.files()
	for _, f := range files {
		err = errors.Join(err, s.remove(f))
	}
	return err
}

// Remove deletes one program, which the next Load then misses.
func (s *Store) Remove(key Key) { _ = os.Remove(s.path(key)) }

// Dir returns the folder.
func (s *Store) Dir() string { return s.dir }

func (s *Store) path(key Key) string {
	return filepath.Join(s.dir, hex.EncodeToString(key[:])+extension)
}

// shrink counts the files again, since other processes write too. If they exceed the limit, it removes files until four fifths of it are left.
func (s *Store) shrink() error {
	files, err := s.files()
	if err != nil {
		return err
	}
	s.size, s.counted = 0, true
	for _, f := range files {
		s.size += f.Size()
	}
	if s.size <= s.limit {
		return nil
	}
	slices.SortFunc(files, func(a, b fs.FileInfo) int { return a.ModTime().Compare(b.ModTime()) })
	for _, f := range files {
		if s.size <= s.limit/5*4 {
			break
		}
		if err := s.remove(f); err != nil {
			return err
		}
		s.size -= f.Size()
	}
	return nil
}

func (s *Store) files() ([]fs.FileInfo, error) {
	entries, err := os.ReadDir(s.dir)
	if err != nil {
		return nil, fmt.Errorf("compiled programs: %w", err)
	}
	var files []fs.FileInfo
	for _, e := range entries {
		if filepath.Ext(e.Name()) != extension {
			continue
		}
		if info, err := e.Info(); err == nil { // otherwise another process has just removed it
			files = append(files, info)
		}
	}
	return files, nil
}

func (s *Store) remove(f fs.FileInfo) error {
	if err := os.Remove(filepath.Join(s.dir, f.Name())); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("compiled programs: %w", err)
	}
	return nil
}
