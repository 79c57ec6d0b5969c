package lanes

import "syscall"

// preferHugePages advises the kernel about memory that has not been used yet. Without transparent huge pages it fails, and nothing changes.
func preferHugePages(memory []byte) { _ = syscall.Madvise(memory, syscall.MADV_HUGEPAGE) }
