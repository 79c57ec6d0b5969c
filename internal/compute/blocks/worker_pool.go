package blocks

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// workerPool has the goroutines that share a fused loop with its caller. Waking a sleeping thread takes up to 50 µs, as long as a small
// fused loop takes. So a helper that has finished waits without sleeping for the next fused loop, of this call or the next one, and ends
// after patience.
//
// Between two calls another backend may compute the loss, on one thread. The helper then waits for it too, if that has been quick in the
// last calls: other programs would have delayed some of them, and need the processor.
type workerPool struct {
	work    func(thread int) bool // the current fused loop
	helpers []*helper
	left    atomic.Int64 // helpers that have not finished it
	done    sync.WaitGroup

	ended    time.Time    // the last call
	quick    int          // how many calls in a row began within longPatience after the one before
	patience atomic.Int64 // of helpers, in nanoseconds
}

// helper is one goroutine, or the place for one.
type helper struct {
	state atomic.Int32
	_     [60]byte // states of several helpers are not in one line of the cache
	rest  time.Duration
	back  time.Time // from the last rest
}

// The states of a helper.
const (
	absent  = iota // there is no goroutine
	waiting        // for a fused loop
	called         // to a fused loop, which it has not begun
	working
)

// patience is how long somebody waits without sleeping: longer than what a training step does between two calls of a program. Helpers have
// longPatience after enough quick calls: longer than a small loss takes on XLA.
const (
	patience     = 100 * time.Microsecond
	longPatience = 500 * time.Microsecond
	enough       = 16
)

// begin gathers the helpers for a call.
func (c *workerPool) begin(threads int) {
	if time.Since(c.ended) < longPatience {
		c.quick++
	} else {
		c.quick = 0
	}
	if c.quick < enough {
		c.patience.Store(int64(patience))
	} else {
		c.patience.Store(int64(longPatience))
	}
	c.gather(threads)
}

// end says that a call has ended.
func (c *workerPool) end() { c.ended = time.Now() }

// gather starts the helpers for a number of threads, if they are not there. Their threads wake up while the caller goes on.
func (c *workerPool) gather(threads int) {
	for len(c.helpers) < threads-1 {
		c.helpers = append(c.helpers, new(helper))
	}
	for i, h := range c.helpers[:threads-1] {
		if h.state.CompareAndSwap(absent, waiting) {
			go c.help(h, i+1)
		}
	}
}

// share calls work(thread) for thread 0 here, and for threads 1 to threads−1 by helpers, and waits for those that have begun. work returns true when
// nothing is left to do, so that a helper whose thread has to wait for a processor is not needed any more. A helper for which work returns false lets
// others use its processor for a while, and then works again.
func (c *workerPool) share(threads int, work func(thread int) bool) {
	c.work = work
	c.left.Store(int64(threads - 1))
	c.done.Add(threads - 1)
	for _, h := range c.helpers[:threads-1] {
		for !h.state.CompareAndSwap(waiting, called) { // it has just ended
			c.gather(threads)
		}
	}
	work(0)
	soon(func() bool {
		for _, h := range c.helpers[:threads-1] {
			if h.state.CompareAndSwap(called, waiting) {
				c.finished()
			}
		}
		return c.left.Load() == 0
	}, patience)
	c.done.Wait()
}

// help works on one fused loop after another.
func (c *workerPool) help(h *helper, thread int) {
	for soon(func() bool { return h.state.Load() == called }, time.Duration(c.patience.Load())) || !h.state.CompareAndSwap(waiting, absent) {
		if h.state.CompareAndSwap(called, working) {
			if !c.work(thread) {
				h.state.Store(called)
				h.sleep()
				continue
			}
			h.state.Store(waiting)
			c.finished()
		}
	}
}

// sleep leaves the processor to others, for longer if the helper has not worked for long since the last time.
func (h *helper) sleep() {
	const minPause, maxPause = time.Millisecond, 32 * time.Millisecond
	if time.Since(h.back) > 10*h.rest {
		h.rest = minPause
	} else {
		h.rest = min(2*h.rest, maxPause)
	}
	time.Sleep(h.rest)
	h.back = time.Now()
}

// finished says that a helper is not needed any more for the current fused loop.
func (c *workerPool) finished() {
	c.left.Add(-1)
	c.done.Done()
}

// soon reports whether a condition becomes true within patience.
func soon(is func() bool, patience time.Duration) bool {
	for start := time.Now(); time.Since(start) < patience; {
		for range 32 {
			if is() {
				return true
			}
			lanes.Pause()
		}
	}
	return false
}
