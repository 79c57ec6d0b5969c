//go:build !amd64 && !arm64

package lanes

func processor() []*Set { return nil }

func call(*Op, int, int) { panic("lanes: no machine code for this processor") }

// Pause tells the processor that the caller waits for another thread by reading the same memory again and again.
func Pause() {}
