package runclock

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

func TestALongGapCountsAsOneTick(t *testing.T) {
	var g gaps
	now := time.Unix(1000, 0)
	for _, tc := range []struct{ gap, suspended time.Duration }{
		{0, 0}, {tick, 0}, {longestGap, 0}, {time.Hour, time.Hour - tick}, {0, time.Hour - tick}, {time.Second, time.Hour + time.Second - 2*tick},
	} {
		now = now.Add(tc.gap)
		if g.see(now); g.suspended != tc.suspended {
			t.Errorf("suspended for %v after a gap of %v, want %v", g.suspended, tc.gap, tc.suspended)
		}
	}
}

func TestATimerWaitsForTheRestAfterASuspension(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		called := make(chan time.Duration, 1)
		timer := AfterFunc(time.Minute, func() { called <- time.Since(began) })
		timer.mu.Lock()
		timer.due = timer.due.Add(time.Hour) // So it looks to the system's timer if the clock falls behind by an hour.
		timer.mu.Unlock()
		if took := <-called; took != time.Hour+time.Minute || timer.Stop() {
			t.Errorf("called after %v, want 1h1m, and no further call", took)
		}
		timer.Reset(time.Minute)
		if !timer.Stop() {
			t.Error("no call is pending after Reset")
		}
		select {
		case <-called:
			t.Error("called after Stop")
		case <-After(time.Hour):
		}
	})
}

func TestATimeoutHasTheErrorsOfADeadline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := Now()
		late, cancel := WithTimeout(t.Context(), time.Hour)
		defer cancel()
		<-late.Done()
		if Since(began) != time.Hour || late.Err() != context.DeadlineExceeded || context.Cause(late) != context.DeadlineExceeded {
			t.Errorf("ended after %v with %v and the cause %v", Since(began), late.Err(), context.Cause(late))
		}
		why := errors.New("asked to end")
		parent, end := context.WithCancelCause(t.Context())
		early, cancel := WithTimeout(parent, time.Hour)
		defer cancel()
		if end(why); early.Err() != context.Canceled || context.Cause(early) != why {
			t.Errorf("%v with the cause %v, want those of the parent", early.Err(), context.Cause(early))
		}
	})
}
