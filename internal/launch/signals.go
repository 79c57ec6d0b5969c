package launch

import (
	"context"
	"os"
	"os/signal"
)

// Warned returns a context that also ends at SIGUSR1 or SIGUSR2, with the cause [ErrWarned].
func Warned(ctx context.Context) (_ context.Context, stop func()) {
	ctx, cancel := context.WithCancelCause(ctx)
	heard := make(chan os.Signal, 1)
	for _, s := range warnings {
		signal.Notify(heard, s)
	}
	go func() {
		select {
		case <-heard:
			cancel(ErrWarned)
		case <-ctx.Done():
		}
	}()
	return ctx, func() {
		signal.Stop(heard)
		cancel(nil)
	}
}
