package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file has what all commands share: how errors are written, the events for programs, and interrupts.

// addCommonFlags adds the flags that all commands take.
func addCommonFlags(root *cobra.Command) {
	addErrorsFlag(root)
	root.PersistentFlags().Bool("end-with-parent", false, "save and end when standard input is closed, which happens when the program that started this one ends")
	root.PersistentPreRunE = func(cmd *cobra.Command, _ []string) error {
		if err := checkErrorsFlag(cmd); err != nil {
			return err
		}
		if check, own := cmd.PreRunE, cmd.RunE; own != nil { // cobra reads these fields after this function has returned
			cmd.PreRunE = nil
			cmd.RunE = func(cmd *cobra.Command, args []string) error {
				return around(cmd, args, func(cmd *cobra.Command, args []string) error {
					if check != nil {
						if err := check(cmd, args); err != nil {
							return err
						}
					}
					return own(cmd, args)
				})
			}
		}
		return nil
	}
}

// errParent is the cause of a context that was cancelled because the parent program ended.
var errParent = errors.New("standard input was closed, and --end-with-parent ends with it")

// around runs the work of a command.
func around(cmd *cobra.Command, args []string, own func(*cobra.Command, []string) error) error {
	cmd.SetContext(advice.WithCaller(cmd.Context(), console.CallerOf(cmd)))
	if err := checkLimits(cmd.Flags()); err != nil && !strings.HasSuffix(cmd.CommandPath(), "quota set") { // a quota allocates nothing
		return err
	}
	if err := checkCommandOutputs(cmd, args); err != nil {
		return err
	}
	if isOtherReplica(cmd) { // standard input and the events belong to replica 0
		return own(cmd, args)
	}
	if end, _ := cmd.Flags().GetBool("end-with-parent"); end {
		defer endWithParent(cmd)()
	}
	if computes(cmd) {
		defer answerInterrupt(cmd)()
	}
	if keepsNothing(cmd) {
		work := own
		own = func(cmd *cobra.Command, args []string) error {
			return leave(cmd, func() error { return work(cmd, args) })
		}
	}
	return withEvents(cmd, func() error { return inWords(cmd, own(cmd, args)) })
}

// endWithParent ends the command's context when standard input is closed, as by Ctrl-C.
func endWithParent(cmd *cobra.Command) (stop func()) {
	// If the reader of the output has ended, writing must return an error instead of killing this process before it has saved.
	signal.Ignore(syscall.SIGPIPE)
	if cmd.Name() == sessionName || cmd.Name() == chainsName || hasCallback(cmd) { // these read standard input themselves
		return func() {}
	}
	ctx, cancel := context.WithCancelCause(cmd.Context())
	cmd.SetContext(ctx)
	go func() {
		_, _ = io.Copy(io.Discard, cmd.InOrStdin())
		cancel(errParent)
	}()
	return func() { cancel(nil) }
}

// computes reports whether a command uses a device, so that an interrupt may take a while.
func computes(cmd *cobra.Command) bool { return cmd.Flags().Lookup("backend") != nil }

// answerAfter is how long a command may take to end after an interrupt before it shows a message.
const answerAfter = 300 * time.Millisecond

// answerInterrupt confirms an interrupt if the command does not end immediately.
func answerInterrupt(cmd *cobra.Command) (stop func()) {
	ended := make(chan struct{})
	heard := context.AfterFunc(cmd.Context(), func() {
		select {
		case <-ended:
		case <-time.After(answerAfter):
			fmt.Fprintln(cmd.ErrOrStderr(), "interrupted: saving the state; a second interrupt ends at once, without")
		}
	})
	return func() {
		heard()
		close(ended)
	}
}

// keepsNothing reports whether a command has nothing to save when it is interrupted, because it only writes results at its end.
func keepsNothing(cmd *cobra.Command) bool {
	name := cmd.Name()
	if parent := cmd.Parent(); parent != nil && parent.HasParent() {
		name = parent.Name() + " " + name
		if parent.Name() == "plot" {
			return true
		}
	}
	return slices.Contains([]string{"energies", "outliers", "plan", "compare", "data show"}, name)
}

// errNothingKept is returned for a command that was interrupted before there was anything to keep.
var errNothingKept = fmt.Errorf("%w: nothing was written", runs.ErrInterrupted)

// leave runs work, but returns if work continues for long after an interrupt. The process then ends.
func leave(cmd *cobra.Command, work func() error) error {
	done := make(chan error, 1)
	go func() { done <- work() }()
	select {
	case err := <-done:
		return err
	case <-cmd.Context().Done():
	}
	select {
	case err := <-done:
		return err
	case <-time.After(answerAfter):
		return errNothingKept
	}
}

// inWords replaces "context canceled" in an error by the reason.
func inWords(cmd *cobra.Command, err error) error {
	if cmd.Context().Err() == nil || !errors.Is(err, context.Canceled) || errors.Is(err, runs.ErrInterrupted) {
		return err
	}
	if computes(cmd) || keepsNothing(cmd) {
		return errNothingKept
	}
	return runs.ErrInterrupted
}

// withEvents runs the work of a command and reports how it ended.
func withEvents(cmd *cobra.Command, work func() error) error {
	file := ""
	if f := cmd.Flags().Lookup("events"); f != nil {
		file = f.Value.String()
	}
	if file == "" {
		return work()
	}
	to := cmd.OutOrStdout()
	if file == "-" {
		if console.FlagValue(cmd, "output") == "json" {
			return console.FlagErrorf("--events", "-, but -o json writes its object to standard output: give a file")
		}
		cmd.SetOut(cmd.ErrOrStderr()) // the readable output
	} else {
		if err := console.CheckFreeName("--events", file, "jsonl", "ndjson", "json"); err != nil {
			return err
		}
		f, err := os.Create(file)
		if err != nil {
			return console.FlagErrorf("--events", "%w", err)
		}
		defer f.Close() // errors do not matter, since every event was already written
		to = f
	}
	l := &console.Listener{Feed: runlog.NewFeed(to)}
	cmd.SetContext(context.WithValue(cmd.Context(), console.ListenerKey{}, l))
	err := work()
	end := struct {
		Exit   int       `json:"exit"`
		Run    string    `json:"run,omitempty"`
		Errors []failure `json:"errors,omitempty"`
	}{Run: l.Run}
	if err != nil {
		end.Exit, end.Errors = console.ExitCode(err), failures(cmd, console.CallerOf(cmd), err)
		for i := range end.Errors {
			end.Errors[i].Exit = 0
		}
	}
	l.Feed.Tell("end", end)
	return err
}
