package launch

import (
	"context"
	"strconv"
	"strings"
	"time"
)

const (
	// pollEvery is the time between two questions to Slurm: a job's limit can change while it runs.
	pollEvery = 30 * time.Second
	// noLimit stands for the time that is left of a job without a limit.
	noLimit = 100 * 365 * 24 * time.Hour
)

// WithDeadline returns a context that also ends shortly before the time limit of the Slurm job, with the cause [ErrWarned]. It needs no
// signal, which not every launcher passes on. margin gets the time from now to the limit, and returns how much earlier the context ends.
func (p Place) WithDeadline(ctx context.Context, margin func(total time.Duration) time.Duration) (_ context.Context, stop func()) {
	if p.Job == "" {
		return ctx, func() {}
	}
	ctx, cancel := context.WithCancelCause(ctx)
	done := make(chan struct{})
	go func() {
		defer close(done)
		awaitDeadline(ctx, p.end, margin, func() (time.Duration, bool) { return p.timeLeft(ctx) })
		cancel(ErrWarned)
	}()
	return ctx, func() {
		cancel(nil)
		<-done
	}
}

// timeLeft asks Slurm for the time to the job's limit. ok is false without a readable answer.
func (p Place) timeLeft(ctx context.Context) (left time.Duration, ok bool) {
	lines, _ := slurm(ctx, "squeue", "--noheader", "--format=%L", "--jobs="+p.Job) // there are none after an error
	for _, line := range lines {
		if left, ok := parseTimeLeft(line); ok {
			return left, true
		}
	}
	return 0, false
}

// awaitDeadline returns when at most the margin is left, or ctx ends. While timeLeft fails, its last answer holds, or else end, which is
// zero if it is unknown.
func awaitDeadline(ctx context.Context, end time.Time, margin func(time.Duration) time.Duration, timeLeft func() (time.Duration, bool)) {
	began := time.Now()
	if end.IsZero() {
		end = began.Add(noLimit)
	}
	for {
		if left, ok := timeLeft(); ok {
			end = time.Now().Add(left)
		}
		wait := time.Until(end) - margin(end.Sub(began))
		if wait < time.Second { // Slurm counts whole seconds
			return
		}
		select {
		case <-time.After(min(wait, pollEvery)):
		case <-ctx.Done():
			return
		}
	}
}

// parseTimeLeft reads the field %L of squeue(1): [[days-]hours:]minutes:seconds, or a word.
func parseTimeLeft(text string) (left time.Duration, ok bool) {
	if text == "UNLIMITED" {
		return noLimit, true
	}
	units := []time.Duration{24 * time.Hour, time.Hour, time.Minute, time.Second}
	fields := strings.Split(strings.Replace(text, "-", ":", 1), ":")
	if len(fields) < 2 || len(fields) > len(units) {
		return 0, false
	}
	units = units[len(units)-len(fields):]
	for i, field := range fields {
		n, err := strconv.ParseUint(field, 10, 15)
		if err != nil {
			return 0, false
		}
		left += time.Duration(n) * units[i]
	}
	return left, true
}
