package console

import (
	"context"
	"errors"
	"fmt"
	"io/fs"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/replica/launch"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// Exit codes, as the distributed specification lists them for the coordinator's commands.
const (
	ExitFailure      = 1
	ExitUsage        = 2
	ExitNotFound     = 3
	ExitConflict     = 4
	ExitUnauthorised = 5 // the token is missing, or does not allow the request
	ExitUnavailable  = 6 // no coordinator answers, none leads, or tasks stay missing
	ExitTimeout      = 7
	ExitPartial      = 8 // done only for some of the arguments
	ExitInterrupt    = 130
)

// UsageError is a mistake in flags or in an experiment file. Running the same command again would fail again.
type UsageError struct{ Err error }

func (e UsageError) Error() string { return e.Err.Error() }
func (e UsageError) Unwrap() error { return e.Err }

// UsageErrorf formats a [UsageError]. For one about a flag, use [FlagErrorf].
func UsageErrorf(format string, args ...any) error {
	return UsageError{Err: fmt.Errorf(format, args...)}
}

// FlagErrorf returns a usage error about a flag; see [advice.Flagf].
func FlagErrorf(subject, format string, args ...any) error {
	return UsageError{Err: advice.Flagf(subject, format, args...)}
}

// NoArgs checks the arguments of a command that only has flags or subcommands.
func NoArgs(cmd *cobra.Command, args []string) error {
	switch {
	case len(args) == 0:
		return nil
	case cmd.HasSubCommands():
		meant := ""
		cmd.SuggestionsMinimumDistance = 2 // largest number of different letters
		if near := cmd.SuggestionsFor(args[0]); len(near) > 0 {
			meant = ", did you mean " + OneOf(near) + "?"
		}
		return UsageErrorf("unknown command %q%s: `%s --help` lists those of %s", args[0], meant, cmd.CommandPath(), cmd.Name())
	case cmd.Flags().Lookup("run") != nil:
		if IsFolder(args[0]) { // see moveRunsToFlag
			return UsageErrorf("%s: a folder besides --run, give the run in one way: %s", args[0], cmd.UseLine())
		}
		return UsageErrorf("%s: no such folder, want that of a run: %s", args[0], cmd.UseLine())
	}
	return UsageErrorf("%s: one word too many, only flags are allowed: %s", args[0], cmd.UseLine())
}

// PartialError is an error for some of the arguments.
type PartialError struct{ Err error }

func (e PartialError) Error() string { return e.Err.Error() }
func (e PartialError) Unwrap() error { return e.Err }

// ExitCode returns the code with which the program ends after an error.
func ExitCode(err error) int {
	var usage UsageError
	var partial PartialError
	var refused *api.Error
	var fatal *consensus.FatalError
	question, asked := errors.AsType[*query.Error](err)
	switch {
	case errors.As(err, &usage), asked && question.Usage:
		return ExitUsage
	case errors.As(err, &fatal):
		return fatal.Code
	case errors.Is(err, context.Canceled), errors.Is(err, runs.ErrInterrupted):
		return ExitInterrupt
	case errors.Is(err, runs.ErrNoRun):
		return ExitNotFound
	case errors.Is(err, runs.ErrRunExists), errors.Is(err, fs.ErrExist), errors.Is(err, launch.ErrTaken):
		return ExitConflict
	case errors.Is(err, launch.ErrMissing):
		return ExitUnavailable
	case errors.As(err, &partial):
		return ExitPartial
	case errors.Is(err, context.DeadlineExceeded):
		return ExitTimeout
	case errors.As(err, &refused):
		return refused.Code.Exit()
	default:
		return ExitFailure
	}
}
