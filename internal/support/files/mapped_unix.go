//go:build linux || darwin

package files

import (
	"os"

	"golang.org/x/sys/unix"
)

func mapFile(f *os.File, size int) ([]byte, error) {
	return unix.Mmap(int(f.Fd()), 0, size, unix.PROT_READ, unix.MAP_SHARED)
}

func unmap(b []byte) { _ = unix.Munmap(b) } // it fails only for other slices

func willNeed(b []byte) { _ = unix.Madvise(b, unix.MADV_WILLNEED) } // without the advice, pages are read when they are touched
