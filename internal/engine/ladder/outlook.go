package ladder

import (
	"context"
	"time"
)

// An Outlook tells a driver what its caller will ask during a round. Ladders are independent between two such questions, so the driver can
// let groups of them make a span of many scans by themselves, in any process, and record these scans afterwards. The results never depend
// on the spans. Scans are counted from 1 within the round.
type Outlook struct {
	// MayEnd reports whether the caller may end the round after a scan, by which the ladders have had at most so many restarts. Nil: never.
	MayEnd func(scan int, restarts uint64) bool
	// Draws reports whether the caller may read the states of the target rung after a scan. Nil: never.
	Draws func(scan int) bool
	// SpanTime is about the longest time of a span of several scans; 0 is [SpanTime].
	SpanTime time.Duration
	// Borrow places the spans; nil makes all in this process.
	Borrow Borrow
	// Compare is [diagnostics.Compared] in another process, while the driver does the rest of a long round's results; it may be nil.
	Compare func(names []string, series [][][]float64) (rhat, ess map[string]float64, err error)
	// OnlyRHat says that the caller needs nothing of the round's results but Scans and RHat.
	OnlyRHat bool

	// Ahead is set by the driver while it records a scan that is not the last of its span. The caller must then neither end the round nor
	// ask for more states than Draws has announced.
	Ahead bool
}

// SpanTime makes the messages of a span cheap, and lets progress, checkpoints and interrupts wait only briefly.
const SpanTime = time.Second

// Borrow calls work with a process for a shard, and again with another one if that fails. ask gets the answer of that process to a task,
// and is nil for this process. verify says that the process has not yet shown that it computes the same numbers as this one.
type Borrow func(shard int, work func(ask func(task []byte) ([]byte, error), verify bool) error) error

type outlookKey struct{}

// WithOutlook returns the context for one round.
func WithOutlook(ctx context.Context, o *Outlook) context.Context {
	return context.WithValue(ctx, outlookKey{}, o)
}

// OutlookOf returns the outlook of [WithOutlook], or nil.
func OutlookOf(ctx context.Context) *Outlook {
	o, _ := ctx.Value(outlookKey{}).(*Outlook)
	return o
}
