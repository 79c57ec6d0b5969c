package files

import (
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"sync/atomic"
	"unsafe"
)

// This file reads files through the page cache. All processes of a machine share its pages, and the system drops them when memory is
// short, so a file may be larger than the memory:
//
//	file, err := files.Map(f)
//	file.Read(at, n, func(b []byte) { copy(row, b) })
//	err = file.Verify() // before the row is trusted
//
// A mapping shows what others write into the file, and reading beyond the end of a file that was truncated raises SIGBUS. Read survives
// that, and Verify reports both.

// Mapped is a mapped file. The mapping ends when nothing refers to it. It is safe for concurrent use.
type Mapped struct {
	path    string
	opened  os.FileInfo
	bytes   []byte
	faulted atomic.Bool
}

// Map maps a whole file, which may be closed afterwards. It fails for empty files and pipes, on file systems without mappings, and on
// systems other than Linux and macOS.
func Map(f *os.File) (*Mapped, error) {
	path, err := filepath.Abs(f.Name())
	if err != nil {
		return nil, err
	}
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() || info.Size() > math.MaxInt {
		return nil, errors.ErrUnsupported
	}
	bytes, err := mapFile(f, int(info.Size()))
	if err != nil {
		return nil, err
	}
	m := &Mapped{path: path, opened: info, bytes: bytes}
	runtime.AddCleanup(m, unmap, bytes)
	return m, nil
}

// Len is the length of the file when it was opened, in bytes.
func (m *Mapped) Len() int { return len(m.bytes) }

// Bytes returns the content, which is read-only and valid while m is reachable. Unlike with Read, a truncation ends the process, so it is
// for files that are only ever replaced as a whole.
func (m *Mapped) Bytes() []byte { return m.bytes }

// Read calls use with n bytes from the offset at. use must not keep or change them. If the bytes are no longer there, or the disk fails, use
// is cut short, Read returns false, and every later Verify fails.
func (m *Mapped) Read(at, n int, use func(b []byte)) (ok bool) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if ok {
			return
		}
		problem := recover()
		fault, is := problem.(interface{ Addr() uintptr })
		if !is || fault.Addr()-uintptr(unsafe.Pointer(&m.bytes[0])) >= uintptr(len(m.bytes)) {
			panic(problem)
		}
		m.faulted.Store(true)
	}()
	use(m.bytes[at : at+n])
	return true
}

// Prefetch asks the system to read n bytes from the offset at, and does not wait. Reads that were announced together run in parallel, and
// bring only their own pages instead of the megabytes around them.
func (m *Mapped) Prefetch(at, n int) {
	willNeed(m.bytes[at-at%os.Getpagesize() : at+n])
	runtime.KeepAlive(m)
}

// Verify returns a [*ChangedError] unless all that was read so far is what the file had when it was opened. The system sets the time of a change before
// it changes the bytes. A file that was deleted or moved keeps its content while it is mapped, so that is no error.
func (m *Mapped) Verify() error {
	problem := ""
	now, err := os.Stat(m.path)
	switch {
	case err == nil && !os.SameFile(now, m.opened):
		problem = "was replaced"
	case err == nil && now.Size() < m.opened.Size():
		problem = fmt.Sprintf("was truncated from %d to %d bytes", m.opened.Size(), now.Size())
	case err == nil && (now.Size() != m.opened.Size() || !now.ModTime().Equal(m.opened.ModTime())):
		problem = "was changed"
	case m.faulted.Load():
		problem = "became unreadable"
	default:
		return nil
	}
	return &ChangedError{m.path, problem}
}

// A ChangedError says that a mapped file no longer has the content with which it was opened.
type ChangedError struct {
	Path    string // absolute
	Problem string // such as "was replaced"
}

func (e *ChangedError) Error() string {
	return fmt.Sprintf("%s: %s while it was in use: large files are read as their rows are needed, and must stay as they are; restore it and start again", e.Path, e.Problem)
}
