package files

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
)

// smallFile is the size in bytes up to which neither the memory nor the format is looked at.
const smallFile = 16 << 20

// CheckMemory returns an error that wraps [ErrTooLarge] if size bytes exceed a limit, or what the process can allocate.
func CheckMemory(size, limit int64) error {
	if size > limit {
		return fmt.Errorf("%w: %d bytes, want at most %d", ErrTooLarge, size, limit)
	}
	if size <= smallFile {
		return nil
	}
	if room := hostmem.Limit(); size > room {
		return fmt.Errorf("%w: %d bytes, and this process has memory for %d", ErrTooLarge, size, room)
	}
	return nil
}
