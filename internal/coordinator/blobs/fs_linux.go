package blobs

import (
	"errors"
	"os"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// blockSize is the unit of direct writes, in memory and in the file. Hardly any disk has larger blocks.
const blockSize = 4096

// directFile bypasses the page cache. So the kernel does not have to write the data later, and a sync of the log does not wait for it. As
// soon as data do not fill a whole block, for example at the end of a file, they and everything after them are written through the page
// cache.
type directFile struct {
	diskFile
	direct bool
}

func createUncached(path string, flags int, mode os.FileMode) (File, error) {
	f, err := os.OpenFile(path, flags|unix.O_DIRECT, mode)
	if errors.Is(err, unix.EINVAL) {
		_ = os.Remove(path) // some kernels refuse only after they have created the file
		return nil, errors.ErrUnsupported
	}
	if err != nil {
		return nil, err
	}
	return &directFile{diskFile{f}, true}, nil
}

func (f *directFile) Write(p []byte) (n int, err error) {
	if f.direct && len(p)%blockSize == 0 && uintptr(unsafe.Pointer(unsafe.SliceData(p)))%blockSize == 0 {
		n, err = f.File.Write(p)
		if !errors.Is(err, unix.EINVAL) { // otherwise its blocks are larger
			return n, err
		}
	}
	if f.direct {
		if err := f.usual(); err != nil {
			return n, err
		}
	}
	m, err := f.File.Write(p[n:])
	return n + m, err
}

// usual ends direct writes.
func (f *directFile) usual() error {
	flags, err := unix.FcntlInt(f.Fd(), unix.F_GETFL, 0)
	if err == nil {
		_, err = unix.FcntlInt(f.Fd(), unix.F_SETFL, flags&^unix.O_DIRECT)
	}
	f.direct = err != nil
	return os.NewSyscallError("fcntl", err)
}

func datasync(f *os.File) error {
	for {
		err := syscall.Fdatasync(int(f.Fd()))
		if err == syscall.EINTR { // a signal, not a failure of the disk
			continue
		}
		return os.NewSyscallError("fdatasync", err)
	}
}
