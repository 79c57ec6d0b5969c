package cli

import (
	"bufio"
	"context"
	"io"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// callbackFlag is hidden: with it the Python package answers every event of metrics with a line on standard input, for which the training
// waits. So a callback stops a run at the step that it has seen, however long it takes.
const callbackFlag = "callback"

// Answers to a record. Any other line continues the training.
const (
	replyStop      = "stop"      // finish the run at this step
	replyInterrupt = "interrupt" // save and end, as for Ctrl-C
)

// hasCallback reports whether a command reads answers from standard input.
func hasCallback(cmd console.Call) bool {
	given, _ := cmd.Flags().GetBool(callbackFlag)
	return given
}

// awaitAnswers returns a function for runs.Options.Stop that reads its answers from in, and a context that ends with in.
func awaitAnswers(parent context.Context, in io.Reader) (context.Context, func(runlog.Record) bool) {
	ctx, cancel := context.WithCancelCause(parent)
	answers := make(chan string)
	go func() {
		defer cancel(errParent)
		for lines := bufio.NewScanner(in); lines.Scan() && lines.Text() != replyInterrupt; {
			select {
			case answers <- lines.Text():
			case <-ctx.Done():
				return
			}
		}
	}()
	return ctx, func(runlog.Record) bool {
		select {
		case answer := <-answers:
			return answer == replyStop
		case <-ctx.Done():
			return false
		}
	}
}
