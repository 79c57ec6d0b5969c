package lanes

// call calls the code of n operations, each with its operation and the block's number, on 4 KiB of the goroutine's stack.
//
//go:noescape
func call(ops *Op, n, block int)

// Pause tells the processor that the caller waits for another thread by reading the same memory again and again.
func Pause()

func neonBase() uintptr

func processor() []*Set { return []*Set{set("neon", 2, neonBase(), neonAt)} }
