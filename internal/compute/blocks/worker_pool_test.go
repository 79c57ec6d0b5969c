package blocks

import (
	"sync/atomic"
	"testing"
	"time"
)

// Every part of every fused loop is done once when it ends, also after the helpers have ended, and with more or fewer threads than before.
func TestWorkerPoolSharesEveryFusedLoop(t *testing.T) {
	var c workerPool
	for i := range 3000 {
		threads := 2 + i%4
		parts, next := make([]int, 20), atomic.Int32{}
		c.begin(threads)
		c.share(threads, func(int) bool {
			for part := next.Add(1) - 1; int(part) < len(parts); part = next.Add(1) - 1 {
				parts[part]++
			}
			return true
		})
		for part, n := range parts {
			if n != 1 {
				t.Fatalf("fused loop %d of %d threads: part %d was done %d times, want once", i, threads, part, n)
			}
		}
		if i%1000 == 999 {
			for _, h := range c.helpers { // they end without work
				for end := time.Now().Add(10 * time.Second); h.state.Load() != absent; {
					if time.Now().After(end) {
						t.Fatal("a helper without work does not end")
					}
				}
			}
		}
		c.end()
	}
}

// A helper waits longer only if the last calls came quickly: on a busy machine others need its processor.
func TestWorkerPoolWaitsLongerForQuickCalls(t *testing.T) {
	var c workerPool
	call := func(quick bool) time.Duration {
		c.ended = time.Time{}
		if quick {
			c.ended = time.Now().Add(time.Hour)
		}
		c.begin(1)
		return time.Duration(c.patience.Load())
	}
	for range 2 {
		for i := range enough - 1 {
			if got := call(true); got != patience {
				t.Fatalf("after %d quick calls: patience %v, want %v", i+1, got, patience)
			}
		}
		if got := call(true); got != longPatience {
			t.Errorf("after %d quick calls: patience %v, want %v", enough, got, longPatience)
		}
		if got := call(false); got != patience {
			t.Errorf("after a late call: patience %v, want %v", got, patience)
		}
	}
}

// A helper whose thread gets no processor does not hold up the others.
func TestWorkerPoolDoesNotWaitForWhoHasNotBegun(t *testing.T) {
	c := workerPool{helpers: []*helper{new(helper)}}
	c.helpers[0].state.Store(waiting) // but nobody is there
	for range 3 {
		worked := false
		c.share(2, func(thread int) bool { worked = thread == 0; return true })
		if !worked {
			t.Fatal("nobody has worked")
		}
	}
}

// barrierOf returns a barrier with two pieces in each step, of which it counts the runs.
func barrierOf(steps int) (j *stageBarrier, runs *[2]atomic.Int64) {
	runs = new([2]atomic.Int64)
	j = &stageBarrier{wake: make(chan struct{}, 1), steps: steps, pieces: 2, emptyPieces: []uint64{0}, spinLimits: []time.Duration{patience}, run: func(_, piece int) { runs[piece].Add(1) }}
	j.beginStep(0)
	return j, runs
}

// All pieces of a step run once, after those of the step before, by any threads.
func TestBarrierGoesStepByStep(t *testing.T) {
	var c workerPool
	for range 200 {
		j, _ := barrierOf(30)
		var finished atomic.Int64
		j.run = func(step, piece int) {
			if before := finished.Load(); int(before)/2 != step {
				t.Errorf("step %d begins after %d pieces", step, before)
			}
			finished.Add(1)
		}
		c.begin(3)
		c.share(3, func(thread int) bool { return j.work(thread%2, thread == 0) })
		if n := finished.Load(); n != 60 {
			t.Fatalf("%d pieces have run, want 60", n)
		}
		c.end()
	}
}

// A helper does not wait for long, and can come back. The caller sleeps until the others are ready.
func TestBarrierWithoutAThread(t *testing.T) {
	j, runs := barrierOf(3)
	j.state.Add(1) // somebody has taken the first piece
	if j.work(1, false) {
		t.Fatal("a helper has finished steps in which another thread still works")
	}
	go func() {
		for !j.callerParked.Load() {
			time.Sleep(time.Microsecond)
		}
		j.finishPiece(0)
	}()
	if !j.work(0, true) || !j.work(1, false) {
		t.Error("not all steps are finished")
	}
	if a, b := runs[0].Load(), runs[1].Load(); a != 2 || b != 3 {
		t.Errorf("%d and %d pieces have run here, want 2 and 3", a, b)
	}
}
