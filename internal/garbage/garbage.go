// Package garbage keeps a process with large arrays of numbers from taking twice their size.
//
// Go's collector lets the heap double between two collections, so that its work stays in proportion to the allocations. But that work
// depends only on the memory with pointers: parameters cost nothing to mark (https://go.dev/doc/gc-guide).
package garbage

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
)

// leastRoom is the garbage in bytes up to which the heap may double as usual.
const leastRoom = 48 << 20

// Limit sets the collector's target after every collection, for the rest of the process, see [percent]. It does nothing if the environment
// variable GOGC is set.
var Limit = sync.OnceFunc(func() {
	if os.Getenv("GOGC") == "" {
		adjust(struct{}{})
	}
})

func adjust(struct{}) {
	samples := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/total:bytes"}}
	metrics.Read(samples)
	debug.SetGCPercent(percent(samples[0].Value.Uint64(), samples[1].Value.Uint64()))
	runtime.AddCleanup(new(*byte), adjust, struct{}{}) // the next collection frees it; with a pointer it shares no block with other objects
}

// percent returns the value of GOGC for a heap with some live bytes, of which the collector must scan some: the garbage may reach the size
// of these, a sixteenth of the heap, or leastRoom, and never more than by default.
func percent(live, scanned uint64) int {
	room := max(scanned, live/16, leastRoom)
	return int(100 * room / max(live, room))
}
