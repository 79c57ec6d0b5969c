package replica

import (
	"context"
	"errors"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// closeTimeout is how long a replica that is about to exit waits for its running command and its card. Neither can be interrupted. It is
// longer than probeEvery and probeTick together, so that a card that has made the command hang is found.
const closeTimeout = Lease

// endWork closes a worker whose lease has ended with err, and returns the error of the replica. If closed is false, the backend is still in
// use and must stay open, and the process should exit.
//
// A replica that is about to exit waits for closeTimeout. One that stays, in a pool or with the backend or the server of its caller, waits as
// long as [Status.Live] allows.
func (o Options) endWork(ctx context.Context, w *worker, err error) (closed bool, _ error) {
	done := make(chan error, 1)
	go func() { done <- w.close() }()
	for {
		select {
		case bad := <-done:
			if bad != nil {
				return false, bad
			}
			return true, err
		case <-runclock.After(closeTimeout):
		}
		if bad := w.cardError(); bad != nil {
			return false, bad
		}
		embedded := o.Opened != nil || o.Server != nil
		exits := o.backends == nil || ctx.Err() != nil || o.last && err == nil
		if errors.Is(err, errStuck) || exits && !embedded {
			return false, err
		}
		if what, ok := w.status.Live(); !ok {
			return false, stuckError(what)
		}
	}
}

// stuckError returns the error of a replica whose command does not end.
func stuckError(what string) error { return fmt.Errorf("%w: %w: %s", ErrTemporary, errStuck, what) }
