package plan

import "math"

// This file turns estimates into the memory that a job asks its scheduler for.

const (
	// GiB is the unit of requests, in bytes.
	GiB = 1 << 30
	// memoryHeadroom covers the error of the estimates, see "Memory of processes" in docs/benchmarks/cluster.md.
	memoryHeadroom = 1.25
)

// RequestMemory returns the whole GiB to request for a process with an estimate in bytes.
func RequestMemory(estimate int) int {
	return int(math.Ceil(memoryHeadroom * float64(estimate) / GiB))
}

// LargestReplica returns the bytes of the largest process among the replicas of a plan.
func LargestReplica(p *Plan) int {
	largest := 0
	for _, r := range p.Replicas {
		largest = max(largest, r.Process)
	}
	return largest
}
