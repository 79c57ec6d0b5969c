package launch

import (
	"context"
	"os"
	"os/signal"
	"syscall"
)

// Warned returns a context that also ends at SIGUSR1 or SIGUSR2, with the cause [ErrWarned], and at SIGHUP, which
// torchrun forwards, unless the process runs under nohup.
func Warned(ctx context.Context) (_ context.Context, stop func()) {
	ctx, cancel := context.WithCancelCause(ctx)
	heard := make(chan os.Signal, 1)
	for _, s := range warnings {
		signal.Notify(heard, s)
	}
	if !signal.Ignored(syscall.SIGHUP) {
		signal.Notify(heard, syscall.SIGHUP)
	}
	go func() {
		select {
		case s := <-heard:
			if s == syscall.SIGHUP {
				cancel(nil)
			} else {
				cancel(ErrWarned)
			}
		case <-ctx.Done():
		}
	}()
	return ctx, func() {
		signal.Stop(heard)
		cancel(nil)
	}
}
