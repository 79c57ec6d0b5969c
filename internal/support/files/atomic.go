package files

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
)

// This file writes files that are either complete or do not exist, even if the process is killed: the content is written to a
// temporary file in the same folder, flushed to the disk, and renamed in one step.
//
//	err := files.WriteAtomic("run/run.json", data, 0o666)
//	err = files.StreamAtomic("run/samples.npz", 0o666, func(w io.Writer) error {
//		_, err := io.Copy(w, samples)
//		return err
//	})

// TempPrefix begins the names of temporary files. One that is left over after a crash may be removed.
const TempPrefix = ".tmp-"

// WriteAtomic writes data to path. After an error the old file is still at path, and no temporary file is left.
//
// The mode is perm without the bits of the umask, and without those that a replaced file lacks.
func WriteAtomic(path string, data []byte, perm fs.FileMode) error {
	return StreamAtomic(path, perm, func(w io.Writer) error {
		_, err := w.Write(data)
		return err
	})
}

// StreamAtomic writes what fill writes to path, as WriteAtomic does; an error of fill leaves path as it was. w is not buffered.
func StreamAtomic(path string, perm fs.FileMode, fill func(w io.Writer) error) (err error) {
	old, err := os.Stat(path)
	switch {
	case err != nil:
		old = nil
	case old.IsDir():
		return fmt.Errorf("write %s: is a folder, want a file", path)
	case !old.Mode().IsRegular():
		return fmt.Errorf("write %s: is a device or a pipe, want a file", path)
	default:
		perm &= old.Mode().Perm()
	}
	dir := filepath.Dir(path)
	// Unlike os.CreateTemp and Chmod, this lets the system apply the umask.
	f, err := os.OpenFile(filepath.Join(dir, TempPrefix+rand.Text()), os.O_WRONLY|os.O_CREATE|os.O_EXCL, perm)
	if err != nil {
		return fmt.Errorf("write %s: %w", path, cause(err))
	}
	temp := f.Name()
	defer func() {
		if err != nil {
			f.Close() // perhaps for the second time: only the first error counts
			err = fmt.Errorf("write %s: %w", path, cause(err))
			if temp != "" {
				err = errors.Join(err, os.Remove(temp))
			}
		}
	}()
	if old != nil {
		if err := KeepGroup(f, old); err != nil {
			return err
		}
	}
	if err := fill(f); err != nil {
		return err
	}
	if err := f.Sync(); err != nil {
		return err
	}
	if err := f.Close(); err != nil { // before the rename: some file systems report a full disk only here
		return err
	}
	if err := os.Rename(temp, path); err != nil {
		return err
	}
	// From here on the file exists; after an error below, only a power cut could still lose it.
	temp = ""
	return SyncDir(dir)
}

// SyncDir makes the names in a folder durable: files created, renamed and removed.
func SyncDir(dir string) error {
	if runtime.GOOS == "windows" { // it has no such call
		return nil
	}
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	err = d.Sync()
	if errors.Is(err, errors.ErrUnsupported) || errors.Is(err, syscall.EINVAL) { // a file system that cannot flush a folder, and need not
		err = nil
	}
	return errors.Join(err, d.Close())
}

// cause leaves out the name of the temporary file, which does not help a reader.
func cause(err error) error {
	switch e := err.(type) {
	case *fs.PathError:
		if strings.Contains(e.Path, TempPrefix) {
			return e.Err
		}
	case *os.LinkError:
		if strings.Contains(e.Old, TempPrefix) {
			return e.Err
		}
	}
	return err
}
