package runclock

import (
	"context"
	"sync"
	"time"
)

// Timer is like [time.Timer], but only counts the time in which the process runs. It is safe for concurrent use.
type Timer struct {
	mu     sync.Mutex
	system *time.Timer
	due    time.Time // zero after the call, and after Stop
}

// AfterFunc calls f in a goroutine of its own when the process has run for d.
func AfterFunc(d time.Duration, f func()) *Timer {
	t := &Timer{due: Now().Add(d)}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.system = time.AfterFunc(d, func() {
		if t.expire() {
			f()
		}
	})
	return t
}

// expire reports whether the time is over. After a suspension it is not, and the system's timer is set to the rest.
func (t *Timer) expire() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.due.IsZero() {
		return false
	}
	if left := Until(t.due); left > 0 {
		t.system.Reset(left)
		return false
	}
	t.due = time.Time{}
	return true
}

// Stop prevents the call. It returns false if that has begun, or if the timer was stopped before.
func (t *Timer) Stop() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	pending := !t.due.IsZero()
	t.due = time.Time{}
	t.system.Stop()
	return pending
}

// Reset schedules the call for d from now, also if it has been made or stopped.
func (t *Timer) Reset(d time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.due = Now().Add(d)
	t.system.Reset(d)
}

// After returns a channel that gets one value when the process has run for d.
func After(d time.Duration) <-chan struct{} {
	over := make(chan struct{}, 1)
	AfterFunc(d, func() { over <- struct{}{} })
	return over
}

// WithTimeout is like [context.WithTimeout], but the context has no deadline of its own, since a suspension would move it. Contexts that are
// derived from it give [context.DeadlineExceeded] only as their cause.
func WithTimeout(parent context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(parent)
	timer := AfterFunc(d, func() { cancel(context.DeadlineExceeded) })
	return timeoutContext{ctx}, func() {
		timer.Stop()
		cancel(nil)
	}
}

// timeoutContext has the error of a deadline if that is why it was cancelled.
type timeoutContext struct{ context.Context }

func (c timeoutContext) Err() error {
	err := c.Context.Err()
	if err != nil && context.Cause(c.Context) == context.DeadlineExceeded {
		return context.DeadlineExceeded
	}
	return err
}
