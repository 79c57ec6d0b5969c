package cli

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/replica/launch"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// Exit codes, as the distributed specification lists them for the coordinator's commands.
const (
	exitFailure      = 1
	exitUsage        = 2
	exitNotFound     = 3
	exitConflict     = 4
	exitUnauthorised = 5 // the token is missing, or does not allow the request
	exitUnavailable  = 6 // no coordinator answers, none leads, or tasks stay missing
	exitTimeout      = 7
	exitPartial      = 8 // done only for some of the arguments
	exitInterrupt    = 130
)

// usageError is a mistake in flags or in an experiment file. Running the same command again would fail again.
type usageError struct{ error }

func (e usageError) Unwrap() error { return e.error }

func usageErrorf(format string, args ...any) error { return usageError{fmt.Errorf(format, args...)} }

// flagErrorf returns a usage error about a flag; see [advice.Flagf].
func flagErrorf(subject, format string, args ...any) error {
	return usageError{advice.Flagf(subject, format, args...)}
}

// noArgs checks the arguments of a command that only has flags or subcommands.
func noArgs(cmd *cobra.Command, args []string) error {
	switch {
	case len(args) == 0:
		return nil
	case cmd.HasSubCommands():
		meant := ""
		cmd.SuggestionsMinimumDistance = 2 // largest number of different letters
		if near := cmd.SuggestionsFor(args[0]); len(near) > 0 {
			meant = ", did you mean " + oneOf(near) + "?"
		}
		return usageErrorf("unknown command %q%s: `%s --help` lists those of %s", args[0], meant, cmd.CommandPath(), cmd.Name())
	case cmd.Flags().Lookup("run") != nil:
		if isFolder(args[0]) { // see moveRunsToFlag
			return usageErrorf("%s: a folder besides --run, give the run in one way: %s", args[0], cmd.UseLine())
		}
		return usageErrorf("%s: no such folder, want that of a run: %s", args[0], cmd.UseLine())
	}
	return usageErrorf("%s: one word too many, only flags are allowed: %s", args[0], cmd.UseLine())
}

// partialError is an error for some of the arguments.
type partialError struct{ error }

func (e partialError) Unwrap() error { return e.error }

func exitCode(err error) int {
	var usage usageError
	var partial partialError
	var refused *api.Error
	var fatal *consensus.FatalError
	question, asked := errors.AsType[*query.Error](err)
	switch {
	case errors.As(err, &usage), asked && question.Usage:
		return exitUsage
	case errors.As(err, &fatal):
		return fatal.Code
	case errors.Is(err, context.Canceled), errors.Is(err, runs.ErrInterrupted):
		return exitInterrupt
	case errors.Is(err, runs.ErrNoRun):
		return exitNotFound
	case errors.Is(err, runs.ErrRunExists), errors.Is(err, fs.ErrExist), errors.Is(err, launch.ErrTaken):
		return exitConflict
	case errors.Is(err, launch.ErrMissing):
		return exitUnavailable
	case errors.As(err, &partial):
		return exitPartial
	case errors.Is(err, context.DeadlineExceeded):
		return exitTimeout
	case errors.As(err, &refused):
		return refused.Code.Exit()
	default:
		return exitFailure
	}
}

// wayOut returns the flag, variable or command that helps after an error of the client, or the advice in the error itself.
func wayOut(cmd *cobra.Command, e *api.Error) string {
	certificate, invalid := errors.AsType[x509.CertificateInvalidError](e)
	_, notTLS := errors.AsType[tls.RecordHeaderError](e)
	_, stranger := errors.AsType[x509.UnknownAuthorityError](e)
	switch {
	case e.Code == api.Unauthorized && e.Message == messages.NoToken && e.Next == messages.SendToken:
		return "use --token-file FILE, the variable " + api.TokenVariable + ", or `coordinator ctx set NAME --token-file FILE`"
	case e.Code == api.Unauthorized && e.Message == messages.UnknownToken && os.Getenv(api.TokenVariable) != "" && !changed(cmd, "token-file"):
		return "it is that of the variable " + api.TokenVariable + ", which goes before a context's: unset it, or name the right one by --token-file FILE"
	case e.Next != "" || e.Code != api.Unavailable:
		return e.Next
	case invalid && certificate.Reason == x509.Expired: // certs.Explain has added the way out.
		return ""
	case stranger:
		return "use --ca FILE with the authority of the cluster, the ca.pem of `coordinator certs init`"
	case errors.Is(e, http.ErrSchemeMismatch):
		return "it speaks no TLS: use http:// in --server"
	case errors.Is(e, messages.ErrMayWantTLS):
		return "does it speak TLS? Then use https:// in --server, and --ca FILE"
	case errors.Is(e, messages.ErrNotHTTP), notTLS:
		return "is that the port of the message server? Commands want the one of `coordinator serve --listen`"
	case e.Status == 0:
		return "is a coordinator there? --server and `coordinator ctx set` name others"
	}
	return ""
}

func changed(cmd call, flag string) bool {
	f := cmd.Flags().Lookup(flag)
	return f != nil && f.Changed
}
