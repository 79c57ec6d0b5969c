package blobs

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// FS is the file system of a store. Its methods are safe for concurrent use.
type FS interface {
	Mkdir(dir string) error // creates a folder and its parents, unless it exists
	// Create creates a new file for writing, which others may only read; if it exists, the error is fs.ErrExist. If the file system
	// supports it, data in an uncached file do not fill the page cache.
	Create(path string, uncached bool) (File, error)
	Open(path string) (File, error)    // for reading
	List(dir string) ([]string, error) // the names in a folder
	Size(path string) (int64, error)
	Rename(from, to string) error
	Remove(path string) error
	Link(from, to string) error // gives a file a second name
	SyncDir(dir string) error   // makes the names in a folder durable
	// Usage returns the free bytes and the size of the file system that contains dir; total is 0 if it is unknown.
	Usage(dir string) (free, total uint64, err error)
}

// File is an open file of an [FS].
type File interface {
	io.Reader
	io.Writer
	io.Seeker
	io.Closer
	Datasync() error // makes the written data durable, possibly without the file's times
	Sync() error     // makes everything about the file durable
}

// System is the FS of the operating system.
type System struct{}

// Mkdir removes the permissions of other users, also from an existing folder: blobs contain weights and data. A folder that belongs to
// another user, such as the mount of a volume, keeps its permissions.
func (System) Mkdir(dir string) error {
	if err := os.MkdirAll(filepath.Dir(dir), 0o755); err != nil {
		return err
	}
	if err := os.Mkdir(dir, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	if err := os.Chmod(dir, 0o700); err != nil && !errors.Is(err, fs.ErrPermission) && !errors.Is(err, syscall.EROFS) {
		return err
	}
	return nil
}

func (System) Create(path string, uncached bool) (File, error) {
	const flags = os.O_RDWR | os.O_CREATE | os.O_EXCL
	if uncached {
		f, err := createUncached(path, flags, 0o444)
		if !errors.Is(err, errors.ErrUnsupported) {
			return f, err
		}
	}
	f, err := os.OpenFile(path, flags, 0o444)
	if err != nil {
		return nil, err
	}
	return diskFile{f}, nil
}

func (System) Open(path string) (File, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	return diskFile{f}, nil
}

func (System) List(dir string) ([]string, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	names := make([]string, len(entries))
	for i, e := range entries {
		names[i] = e.Name()
	}
	return names, nil
}

func (System) Size(path string) (int64, error) {
	info, err := os.Stat(path)
	if err != nil {
		return 0, err
	}
	return info.Size(), nil
}

func (System) Rename(from, to string) error                     { return os.Rename(from, to) }
func (System) Remove(path string) error                         { return os.Remove(path) }
func (System) Link(from, to string) error                       { return os.Link(from, to) }
func (System) SyncDir(dir string) error                         { return files.SyncDir(dir) }
func (System) Usage(dir string) (free, total uint64, err error) { return files.DiskUsage(dir) }

type diskFile struct{ *os.File }

func (f diskFile) Datasync() error { return datasync(f.File) }
