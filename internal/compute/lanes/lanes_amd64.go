package lanes

import "golang.org/x/sys/cpu"

// call calls the code of n operations, each with its operation and the block's number, on 4 KiB of the goroutine's stack.
//
//go:noescape
func call(ops *Op, n, block int)

// Pause tells the processor that the caller waits for another thread by reading the same memory again and again.
func Pause()

func avx2Base() uintptr
func avx512Base() uintptr

func processor() (sets []*Set) {
	if cpu.X86.HasAVX2 && cpu.X86.HasFMA && cpu.X86.HasBMI1 && cpu.X86.HasBMI2 {
		sets = append(sets, set("avx2", 2, avx2Base(), avx2At))
		sets[0].Unpacked = true
	}
	if cpu.X86.HasAVX512F && cpu.X86.HasAVX512DQ && cpu.X86.HasAVX512BW && cpu.X86.HasAVX512VL && cpu.X86.HasAVX512CD && cpu.X86.HasFMA {
		sets = append(sets, set("avx512", 4, avx512Base(), avx512At))
	}
	return sets
}
