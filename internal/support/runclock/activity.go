package runclock

import (
	"sync"
	"time"
)

// This file tells a watchdog about long work that shows no other sign of progress, such as a compilation:
//
//	defer tracker.Begin()()

// Activity follows pieces of work that may overlap. It is safe for concurrent use, and a nil Tracker records nothing.
type Activity struct {
	mu      sync.Mutex
	running int
	changed time.Time
	busy    time.Duration // up to changed
}

// Begin records a piece of work until end is called.
func (t *Activity) Begin() (end func()) {
	t.add(1)
	return func() { t.add(-1) }
}

func (t *Activity) add(n int) {
	if t == nil {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	now := Now()
	if t.running > 0 {
		t.busy += now.Sub(t.changed)
	}
	t.running += n
	t.changed = now
}

// Busy returns for how long any work has run, up to the last time at which a piece began or ended.
func (t *Activity) Busy() time.Duration {
	if t == nil {
		return 0
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.busy
}

// State reports whether work is running, and when a piece last began or ended, by [runclock.Now]; that is the zero time if none has.
func (t *Activity) State() (running bool, changed time.Time) {
	if t == nil {
		return false, time.Time{}
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.running > 0, t.changed
}
