package replica

import (
	"os"
	"syscall"
)

// makePipe makes a named pipe that only this user can open.
func makePipe(path string) error { return syscall.Mkfifo(path, 0o600) }

// mapRange maps a range of a file for reading. It may reach beyond the end of the file, where it must not be read.
func mapRange(file *os.File, offset int64, bytes int) ([]byte, error) {
	return syscall.Mmap(int(file.Fd()), offset, bytes, syscall.PROT_READ, syscall.MAP_SHARED)
}

// unmapRange undoes mapRange.
func unmapRange(mapped []byte) {
	_ = syscall.Munmap(mapped) // it fails only for other slices
}
