package process

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	"time"
)

// This file turns Ctrl-C and SIGTERM into the end of a context, in the same way for all programs.

// interruptWindow is the time after a signal in which further signals count as the same one. A single request often arrives twice: timeout(1)
// signals the process and then its group, and launchers forward what the terminal or Slurm has already delivered.
const interruptWindow = time.Second

// WatchInterrupts returns a context that ends at the first SIGINT or SIGTERM, so that the program can save its state. A signal that comes at
// least [interruptWindow] later kills the process. Call stop when the program ends.
func WatchInterrupts() (ctx context.Context, stop func()) {
	ctx, release := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	unsignalled := context.AfterFunc(ctx, func() { time.AfterFunc(interruptWindow, release) })
	return ctx, func() {
		// After a signal the timer releases the handlers: until then, a repetition must not replace the program's exit code.
		if ctx.Err() == nil && unsignalled() {
			release()
		}
	}
}
