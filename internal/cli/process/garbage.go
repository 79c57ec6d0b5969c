package process

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
)

// This file keeps a process with large arrays of numbers from taking twice their size.
//
// Go's collector lets the heap double between two collections, so that its work stays in proportion to the allocations. But that work
// depends only on the memory with pointers: parameters cost nothing to mark (https://go.dev/doc/gc-guide).

// minRoom is the garbage in bytes up to which the heap may double as usual.
const minRoom = 48 << 20

// LimitGarbage sets the collector's target after every collection, for the rest of the process, see [percent]. It does nothing if the environment
// variable GOGC is set.
func LimitGarbage() { follow(percent) }

// largeHeap is the live memory in bytes from which [LimitLargeGarbage] applies.
const largeHeap = 256 << 20

// LimitLargeGarbage is Limit for a process that trains, and lets a small heap double as usual: collections empty the backend's pools of buffers,
// which costs time. The first call of any of these functions counts.
func LimitLargeGarbage() {
	follow(func(live, scanned uint64) int {
		if live < largeHeap {
			return 100
		}
		return percent(live, scanned)
	})
}

// LimitReplicaGarbage is LimitLargeGarbage for a replica, and lets a very small heap grow by minRoom. A replica allocates a copy of the parameters in
// every step, and all others wait for each of its collections.
func LimitReplicaGarbage() { follow(replicaPercent) }

func replicaPercent(live, scanned uint64) int {
	const minHeap = 4 << 20 // of Go's collector, which the percentage also scales
	if live < largeHeap {
		return int(max(100, 100*minRoom/max(live, minHeap)))
	}
	return percent(live, scanned)
}

// A target returns the value of GOGC for a heap, see [percent].
type target func(live, scanned uint64) int

var limited sync.Once

func follow(t target) {
	if os.Getenv("GOGC") == "" {
		limited.Do(func() { adjust(t) })
	}
}

func adjust(t target) {
	samples := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/total:bytes"}}
	metrics.Read(samples)
	debug.SetGCPercent(t(samples[0].Value.Uint64(), samples[1].Value.Uint64()))
	runtime.AddCleanup(new(*byte), adjust, t) // the next collection frees it; with a pointer it shares no block with other objects
}

// percent returns the value of GOGC for a heap with some live bytes, of which the collector must scan some: the garbage may reach the size
// of these, a sixteenth of the heap, or minRoom, and never more than by default.
func percent(live, scanned uint64) int {
	room := max(scanned, live/16, minRoom)
	return int(100 * room / max(live, room))
}
