package process

import (
	"runtime"
	"runtime/metrics"
	"testing"
	"time"
)

func TestPercent(t *testing.T) {
	const mib = 1 << 20
	for _, c := range []struct {
		live, scanned uint64
		want          int
	}{{0, 0, 100}, {20 * mib, 10 * mib, 100}, {192 * mib, 10 * mib, 25}, {400 * mib, 200 * mib, 50}, {400 * mib, 410 * mib, 100}, {16000 * mib, 10 * mib, 6}} {
		if got := percent(c.live, c.scanned); got != c.want {
			t.Errorf("%d bytes, %d with pointers: %d, want %d", c.live, c.scanned, got, c.want)
		}
	}
}

func TestASmallReplicaHasRoomForGarbage(t *testing.T) {
	const mib = 1 << 20
	for live, want := range map[uint64]int{0: 1200, 12 * mib: 400, 100 * mib: 100, 480 * mib: 10} {
		if got := replicaPercent(live, 0); got != want {
			t.Errorf("%d bytes: %d, want %d", live, got, want)
		}
	}
}

func TestTheTargetFollowsTheHeap(t *testing.T) {
	t.Setenv("GOGC", "")
	LimitGarbage()
	await := func(what string, reached func(percent uint64) bool) {
		sample := []metrics.Sample{{Name: "/gc/gogc:percent"}}
		for end := time.Now().Add(time.Minute); time.Now().Before(end); runtime.GC() {
			if metrics.Read(sample); reached(sample[0].Value.Uint64()) {
				return
			}
		}
		t.Fatalf("GOGC %d %s", sample[0].Value.Uint64(), what)
	}
	numbers := make([]byte, 4*minRoom)
	await("with a large array, want at most 25", func(percent uint64) bool { return percent <= 25 })
	runtime.KeepAlive(numbers)
	await("without it, want 100", func(percent uint64) bool { return percent == 100 })
}
