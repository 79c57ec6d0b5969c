package compute

import (
	"runtime"
	"sync"
	"sync/atomic"
)

// Parallel calls f once for each of 0 to n − 1, on all cores and in any order, and returns when all calls have.
func Parallel(n int, f func(i int)) {
	workers := min(n, runtime.GOMAXPROCS(0))
	if workers == 1 {
		for i := range n {
			f(i)
		}
		return
	}
	var group sync.WaitGroup
	var taken atomic.Int64
	for range workers {
		group.Go(func() {
			for i := int(taken.Add(1)) - 1; i < n; i = int(taken.Add(1)) - 1 {
				f(i)
			}
		})
	}
	group.Wait()
}
