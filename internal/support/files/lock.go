package files

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"syscall"
	"time"
)

// ErrHeld says that another process has the lock.
var ErrHeld = errors.New("in use by another process")

// errNoLocks says that a file system has no flock, as Lustre without that mount option, or NFS without its lock service.
var errNoLocks = errors.New("the file system cannot lock files")

// Crowded reports whether an error is that the process, or the machine, has too many files open. The disk is fine, nothing was written, and
// the same call may succeed in a moment.
func Crowded(err error) bool { return errors.Is(err, syscall.EMFILE) || errors.Is(err, syscall.ENFILE) }

// HeldLock is a lock. The end of the process releases it, if Unlock has not.
type HeldLock struct{ file *os.File }

// lookEvery is the time between two attempts to get a lock that another process has.
const lookEvery = 50 * time.Millisecond

// TryLock takes the lock of a file, which it creates. Either one process has the lock, or any number of processes share it. The error is
// [ErrHeld] if others have it now. On systems that cannot lock files every process gets it.
func TryLock(path string, shared bool) (*HeldLock, error) {
	for {
		f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
		if err != nil {
			return nil, err
		}
		if err := flock(f, shared); err != nil {
			f.Close()
			return nil, err
		}
		named, err := IsStillNamed(f)
		if named {
			return &HeldLock{f}, nil
		}
		f.Close()
		if err != nil {
			return nil, err
		} // otherwise the last holder has removed the file
	}
}

// Lock is like TryLock, but waits for the lock.
func Lock(ctx context.Context, path string, shared bool) (*HeldLock, error) {
	for {
		held, err := TryLock(path, shared)
		if !errors.Is(err, ErrHeld) {
			return held, err
		}
		select {
		case <-time.After(lookEvery):
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}

// Unlock releases the lock.
func (h *HeldLock) Unlock() error { return h.file.Close() }

// IsStillNamed reports whether the path of an open file still leads to this file. A process can still write to a file that was deleted, or whose
// folder was deleted or moved, but everything is lost when the process ends.
func IsStillNamed(f *os.File) (bool, error) {
	mine, err := f.Stat()
	if err != nil {
		return false, err
	}
	there, err := os.Stat(f.Name())
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil && os.SameFile(mine, there), err
}
