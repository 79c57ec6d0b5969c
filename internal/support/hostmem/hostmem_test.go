package hostmem

import (
	"math"
	"runtime"
	"testing"
	"testing/fstest"
)

func TestLargeBlocksAreNoHeap(t *testing.T) {
	heap := func() uint64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return m.HeapAlloc
	}
	before := heap()
	for _, n := range []int{0, 1, outside - 1, 64 << 20} {
		b := New(n)
		if len(b.Bytes) != n {
			t.Fatalf("%d bytes, want %d", len(b.Bytes), n)
		}
		if n == 0 {
			continue
		}
		b.Bytes[0], b.Bytes[n-1] = 1, 2
		if n > 2*outside && runtime.GOOS == "linux" && heap() > before+2*outside {
			t.Errorf("%d bytes lie on the heap", n)
		}
		runtime.KeepAlive(b)
	}
}

func TestTotal(t *testing.T) {
	if got := Total(); runtime.GOOS == "linux" && got < 64<<20 {
		t.Errorf("%d bytes of memory, want some", got)
	}
}

func TestTheLowestLimitOfTheControlGroupsCounts(t *testing.T) {
	mounted := fstest.MapFS{}
	for name, limit := range map[string]string{"memory.max": "900", "job/memory.max": "500", "job/step/memory.max": "max", "memory/old/memory.limit_in_bytes": "300"} {
		mounted[name] = &fstest.MapFile{Data: []byte(limit + "\n")}
	}
	for groups, want := range map[string]int64{"": 900, "0::/job/step\n": 500, "5:cpu:/job\n4:memory:/old/task\n0::/\n": 300} {
		if got := limitOf(mounted, groups); got != want {
			t.Errorf("%q: %d bytes, want %d", groups, got, want)
		}
	}
}

func TestTheLimitsOfTheAddressSpaceAndOfTheDataCount(t *testing.T) {
	const status = "VmSize:\t 2097152 kB\nVmData:\t 1048576 kB\n"
	for limits, want := range map[string]int64{
		"Max data size unlimited unlimited bytes\nMax address space unlimited unlimited bytes\n":   math.MaxInt64,
		"Max data size 3221225472 unlimited bytes\nMax address space unlimited unlimited bytes\n":  2<<30 - runtimeMargin,
		"Max data size 3221225472 unlimited bytes\nMax address space 3221225472 unlimited bytes\n": 1<<30 - runtimeMargin,
		"Max data size 1000 unlimited bytes\n":                                                     1,
	} {
		if got := leftByLimits(limits, status); got != want {
			t.Errorf("%q: %d bytes, want %d", limits, got, want)
		}
	}
}
