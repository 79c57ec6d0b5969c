package hostmem

import (
	"cmp"
	"fmt"
	"math"
	"os"
	"strings"
)

// runtimeMargin is the address space in bytes that the runtime may need beside an allocation, since it reserves whole arenas.
const runtimeMargin = 128 << 20

// Limit returns the most bytes that this process can allocate: [Total], or what `ulimit -v` and `ulimit -d` leave. It is the largest
// number if none is known.
func Limit() int64 {
	limits, _ := os.ReadFile("/proc/self/limits") // Only Linux has these files.
	status, _ := os.ReadFile("/proc/self/status")
	return min(cmp.Or(Total(), math.MaxInt64), leftByLimits(string(limits), string(status)))
}

// Bytes that a sample and the state of a chain take at least beside their numbers, for energies, indices and statistics. The checks refuse only
// what is impossible, so these are well below the 200 and 480 bytes that were measured in two dimensions.
const SampleOverhead, ChainOverhead = 16, 100

// Check returns an error that begins with "take" if n items of a size in bytes exceed a limit; 0 stands for an unknown limit. Go cannot
// recover from a failed allocation, so sizes from users are checked before.
func Check(n float64, size int, limit int64) error {
	const gibibyte = 1 << 30
	if need := n * float64(size); limit > 0 && need > float64(limit) {
		return fmt.Errorf("take at least %.1f GiB, and this process may use %.1f GiB", need/gibibyte, float64(limit)/gibibyte)
	}
	return nil
}

// leftByLimits returns the bytes that the limits of the address space and of the data leave to a process, from the texts of its files
// limits and status, see proc(5). It is the largest number without such limits.
func leftByLimits(limits, status string) int64 {
	left := int64(math.MaxInt64)
	for ofLimit, ofUse := range map[string]string{"Max address space": "VmSize:", "Max data size": "VmData:"} {
		limit, limited := numberAfter(limits, ofLimit)
		if usedKiB, known := numberAfter(status, ofUse); limited && known {
			left = min(left, max(1, limit-usedKiB<<10-runtimeMargin)) // 0 would mean that it is not known
		}
	}
	return left
}

// numberAfter returns the number that follows a label in a text, and whether there is one.
func numberAfter(text, label string) (int64, bool) {
	_, rest, _ := strings.Cut(text, label)
	var n int64
	_, err := fmt.Sscan(rest, &n)
	return n, err == nil
}
