package lanes

import "unsafe"

// HugePage is the size of a huge page on x86-64, and on ARM64 with pages of 4 KiB.
const HugePage = 2 << 20

// OnHugePages returns zeroed memory without pointers that begins at a huge page, and asks for such pages: they need fewer translations, which
// are slow in a virtual machine, and spread evenly over the caches. The garbage collector frees it.
func OnHugePages(bytes int) unsafe.Pointer {
	bytes = (bytes + HugePage - 1) / HugePage * HugePage
	memory := make([]byte, bytes+HugePage)
	memory = memory[-uintptr(unsafe.Pointer(&memory[0]))%HugePage:][:bytes]
	preferHugePages(memory)
	return unsafe.Pointer(&memory[0])
}
