package wholefile

import (
	"fmt"
	"math"
	"os"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
)

const (
	// smallFile is the size in bytes up to which neither the memory nor the format is looked at.
	smallFile = 16 << 20
	// runtimeMargin is the address space in bytes that the runtime may need beside an allocation, since it reserves whole arenas.
	runtimeMargin = 128 << 20
)

// Check returns an error that wraps [ErrTooLarge] if size bytes exceed a limit, or what the process can allocate.
func Check(size, limit int64) error {
	if size > limit {
		return fmt.Errorf("%w: %d bytes, want at most %d", ErrTooLarge, size, limit)
	}
	if size <= smallFile {
		return nil
	}
	room := freeAddressSpace()
	if total := hostmem.Total(); total > 0 {
		room = min(room, total)
	}
	if size > room {
		return fmt.Errorf("%w: %d bytes, and this process has memory for %d", ErrTooLarge, size, room)
	}
	return nil
}

// freeAddressSpace returns the bytes that `ulimit -v` leaves to this process. It is the largest number without such a limit, and on
// systems other than Linux.
func freeAddressSpace() int64 {
	limit, limited := numberAfter("/proc/self/limits", "Max address space")
	usedKiB, known := numberAfter("/proc/self/status", "VmSize:")
	if !limited || !known {
		return math.MaxInt64
	}
	return max(0, limit-usedKiB<<10-runtimeMargin)
}

// numberAfter returns the number that follows a label in a file of the kernel, and whether there is one.
func numberAfter(path, label string) (int64, bool) {
	text, _ := os.ReadFile(path) // without the file there is no number
	_, rest, _ := strings.Cut(string(text), label)
	var n int64
	_, err := fmt.Sscan(rest, &n)
	return n, err == nil
}
