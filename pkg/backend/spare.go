package backend

import (
	"os"
	"runtime"
	"sync/atomic"
)

// Cores returns the number of cores that the process may use: Go follows its affinity, the limit of its container, and GOMAXPROCS.
func Cores() int { return max(1, runtime.GOMAXPROCS(0)-int(spared.Load())) }

// spared counts the processors that [spareProcessor] has added.
var spared atomic.Int32

// spareProcessor raises GOMAXPROCS by one if it equals the number of threads that compute, unless the environment sets it. The result undoes
// this.
//
// While one thread runs a small loss on XLA, the others wait for the next chain steps without sleeping. If none of its processors is idle,
// Go's scheduler takes that of a thread in C after 20 µs and wakes another thread for it (retake in runtime/proc.go). Its monitor then also
// keeps waking at that rate. Both take a core from the training, for a twentieth of a step (pkg/DESIGN.md).
func spareProcessor(threads int) (undo func()) {
	if os.Getenv("GOMAXPROCS") != "" || runtime.GOMAXPROCS(0) != threads {
		return func() {}
	}
	spared.Add(1)
	runtime.GOMAXPROCS(threads + 1)
	return func() {
		defer spared.Add(-1)
		if runtime.GOMAXPROCS(0) != threads+1 { // the program has set it since
			return
		}
		runtime.SetDefaultGOMAXPROCS() // which follows a container's limit again
		if runtime.GOMAXPROCS(0) != threads {
			runtime.GOMAXPROCS(threads)
		}
	}
}
