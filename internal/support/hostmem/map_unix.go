//go:build linux || darwin

package hostmem

import "syscall"

func mapMemory(n int) (mapped []byte, free func([]byte), err error) {
	mapped, err = syscall.Mmap(-1, 0, n, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_ANON|syscall.MAP_PRIVATE)
	return mapped, func(mapped []byte) { _ = syscall.Munmap(mapped) }, err // it fails only for other slices
}
