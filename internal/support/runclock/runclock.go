// Package runclock is a clock that stands still while this process does not run, as after Ctrl-Z, SIGSTOP or `scontrol suspend`. Leases,
// patience, watchdogs and time budgets use it: a process that was suspended has neither heard others nor done any work.
//
//	heard := runclock.Now()
//	lost := runclock.Since(heard) > lease
//
// Its times lag behind those of package time by [Suspended]. Compare them only with each other, and neither show nor store them.
package runclock

import (
	"sync"
	"time"
)

const (
	// tick is the longest time between two readings while the process runs.
	tick = 100 * time.Millisecond
	// longestGap is how far apart two readings can be on a busy machine. A longer gap is a suspension, and counts as one tick.
	longestGap = 3 * tick
)

// gaps adds up the suspensions between readings of the system's clock. The zero value has had no reading.
type gaps struct {
	last      time.Time
	suspended time.Duration
}

// see takes a reading. Every caller makes one, since it may wake up before the ticker does.
func (g *gaps) see(now time.Time) {
	if gap := now.Sub(g.last); gap > longestGap && !g.last.IsZero() {
		g.suspended += gap - tick
	}
	g.last = now
}

// process is the clock of this process, whose goroutines are all suspended together.
var process struct {
	mu   sync.Mutex
	gaps gaps
}

// read returns the system's time, and for how long the process has been suspended. The first call starts the ticker.
func read() (now time.Time, suspended time.Duration) {
	process.mu.Lock()
	defer process.mu.Unlock()
	now = time.Now()
	if now == now.Round(0) { // Only the simulated time of testing/synctest lacks a monotonic reading, and its jumps are no suspensions.
		return now, 0
	}
	if process.gaps.last.IsZero() {
		time.AfterFunc(tick, keepReading)
	}
	process.gaps.see(now)
	return now, process.gaps.suspended
}

func keepReading() {
	read()
	time.AfterFunc(tick, keepReading)
}

// Now returns the time of the clock, which never decreases.
func Now() time.Time {
	now, suspended := read()
	return now.Add(-suspended)
}

// Since returns for how long the process has run since a time of [Now].
func Since(t time.Time) time.Duration { return Now().Sub(t) }

// Until returns for how long the process must run until a time of [Now].
func Until(t time.Time) time.Duration { return t.Sub(Now()) }

// Suspended returns for how long the process has not run since the clock was first read.
func Suspended() time.Duration {
	_, suspended := read()
	return suspended
}

// SystemTime converts a recent or coming time of [Now] to one of package time, provided that no suspension lies between it and the present.
func SystemTime(t time.Time) time.Time { return t.Add(Suspended()) }
