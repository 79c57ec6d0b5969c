package launch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

const (
	// defaultGrace is that of [replica.Options].
	defaultGrace = 25 * time.Second
	// exitTimeout is how long a replica may take after its grace: a lease each to wait for its card, to report, and to free its memory.
	exitTimeout = 3 * replica.Lease
)

// Together runs the replicas of a process with run: one, or those of [replica.Options.OnDevices]. If one fails, the others hand their
// shards over and leave, so that the process can be started again; the error is that of the first. If all were only asked to leave, or
// some were, it is [replica.ErrPreempted].
//
// It returns when all have ended, and at the latest their grace and exitTimeout after a failure or the end of ctx. Calls into a driver
// cannot be interrupted, so some replicas may then still run, and the process must exit.
func Together(ctx context.Context, all []replica.Options, run func(context.Context, replica.Options) error) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	errs := make(chan error, len(all))
	for _, o := range all {
		go func() { errs <- run(ctx, o) }()
	}
	limit := cmp.Or(all[0].Grace, defaultGrace) + exitTimeout
	ending := ctx.Done()
	var deadline <-chan struct{}
	var failed, preempted error
	for running := len(all); running > 0; {
		select {
		case err := <-errs:
			running--
			if errors.Is(err, replica.ErrPreempted) {
				preempted = err
			} else if err != nil && failed == nil {
				failed = err
				stop(err)
			}
		case <-ending:
			ending = nil
			deadline = runclock.After(limit)
		case <-deadline:
			return fmt.Errorf("%w; %d of %d replicas have not ended within %v", cmp.Or(failed, replica.ErrPreempted), running, len(all), limit)
		}
	}
	return cmp.Or(failed, preempted)
}
