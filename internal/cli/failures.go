package cli

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Codes of errors that do not come from coordinators, in addition to those of package api.
const (
	codeInterrupted api.Code = "interrupted" // by a signal, or because the parent ended; the text says what was saved
	codeDiverged    api.Code = "diverged"    // a training had numbers that are not finite, a loss without bound, or no gradient left
)

// failure is one error for programs: a line of --errors json.
type failure struct {
	Exit int      `json:"exit,omitempty"` // exit code of the program
	Code api.Code `json:"code,omitempty"`
	place
	Text     string          `json:"text"`               // what is wrong, and what would be right
	Meant    string          `json:"meant,omitempty"`    // the key that was probably meant
	Next     string          `json:"next,omitempty"`     // solution: a command, a flag, or when to try again
	Remedies []advice.Remedy `json:"remedies,omitempty"` // those in Text, as data

	// For a question that a model refuses: why, and the text without its first flag, with {name} for each other one.
	Reason   query.Code `json:"reason,omitempty"`
	Template string     `json:"template,omitempty"`
}

// place is where the error is; fields that do not apply are left out.
type place struct {
	Key    string `json:"key,omitempty"`  // of the experiment, such as tempering.rungs
	File   string `json:"file,omitempty"` // file of the user
	Line   int    `json:"line,omitempty"` // from 1
	Column int    `json:"column,omitempty"`
	Flag   string `json:"flag,omitempty"` // --samples, or --set a.b=c
}

func placeOf(f experiment.Fault) place {
	return place{Key: f.Path, File: f.At.File, Line: f.At.Line, Column: f.At.Col, Flag: f.At.Flag}
}

// failures splits an error into its parts, at least one, in the words of a caller.
func failures(cmd *cobra.Command, c advice.Caller, err error) []failure {
	one := failure{Exit: console.ExitCode(err), Code: codeOf(err), Text: err.Error()}
	if faults, is := errors.AsType[*experiment.Error](err); is {
		all := make([]failure, len(faults.Faults))
		for i, f := range faults.Faults {
			all[i] = failure{Exit: one.Exit, Code: api.Invalid, place: placeOf(f), Text: c.RestateError(f.Text, nil), Meant: f.Meant}
			if all[i].File == "" && all[i].Flag == "" {
				all[i].File = faults.File
			}
		}
		return all
	}
	if misfit, is := errors.AsType[*experiment.Misfit](err); is {
		one.place = placeOf(misfit.Fault)
	}
	if file, is := errors.AsType[*datasets.FileError](err); is {
		one.place = place{Key: one.Key, File: file.Path, Line: file.Line, Column: file.Column}
	}
	if missing, is := errors.AsType[*fs.PathError](err); is && one.File == "" {
		one.File = missing.Path
	}
	if refused, is := errors.AsType[*api.Error](err); is {
		one.Code, one.Next = refused.Code, wayOut(cmd, refused)
		one.Text = strings.TrimSuffix(one.Text, ": "+refused.Next)
	}
	if question, is := errors.AsType[*query.Error](err); is {
		one.Reason = question.Code
		if question.Error() == one.Text { // no other error adds to it
			one.Template = question.Message.Template()
		}
		if question.Option != "" {
			one.Flag = question.Option.Flag()
		}
	}
	if one.place == (place{}) {
		one.Flag = flagOf(err)
	}
	one.Text = query.RestateError(c, one.Text, err)
	one.Next = c.RestateError(one.Next, nil)
	one.Remedies = advice.ListRemedies(advice.ListFindings(err)...)
	return []failure{one}
}

// flagOf returns the flag that an error is about; "" for none.
func flagOf(err error) string {
	if unknown, is := errors.AsType[*pflag.NotExistError](err); is && unknown.GetSpecifiedShortnames() == "" {
		return "--" + unknown.GetSpecifiedName()
	}
	if invalid, is := errors.AsType[*pflag.InvalidValueError](err); is {
		return "--" + invalid.GetFlag().Name
	}
	return advice.FlagOf(err)
}

// codeOf returns the code of an error that did not come from a coordinator.
func codeOf(err error) api.Code {
	_, misfit := errors.AsType[*experiment.Misfit](err)
	_, file := errors.AsType[*datasets.FileError](err)
	_, question := errors.AsType[*query.Error](err)
	_, diverged := errors.AsType[*engine.NonFiniteError](err)
	_, hopeless := errors.AsType[*progress.DivergedError](err)
	switch console.ExitCode(err) {
	case console.ExitUsage:
		return api.Invalid
	case console.ExitNotFound:
		return api.NotFound
	case console.ExitConflict:
		return api.Conflict
	case console.ExitUnauthorised:
		return api.Unauthorized
	case console.ExitUnavailable:
		return api.Unavailable
	case console.ExitTimeout:
		return api.Timeout
	case console.ExitInterrupt:
		return codeInterrupted
	}
	switch {
	case misfit, file, question:
		return api.Invalid
	case diverged, hopeless:
		return codeDiverged
	case errors.Is(err, advice.ErrWrongResult):
		return api.Invalid
	case errors.Is(err, fs.ErrNotExist):
		return api.NotFound
	}
	return api.Internal
}

// The forms of --errors.
const (
	errorsText = "text"
	errorsJSON = "json"
)

func addErrorsFlag(root *cobra.Command) {
	root.PersistentFlags().String("errors", errorsText, "how errors are written: "+console.OneOf([]string{errorsText, errorsJSON})+", one object on each line for each thing that is wrong")
}

// checkErrorsFlag refuses unknown forms.
func checkErrorsFlag(cmd *cobra.Command) error {
	if form := console.FlagValue(cmd, "errors"); form != "" && form != errorsText && form != errorsJSON {
		return console.FlagErrorf("--errors", "%q, want %s", form, console.OneOf([]string{errorsText, errorsJSON}))
	}
	return nil
}

// readForms reads the flags for the form of errors from the arguments, because parsing stops at a mistake in an earlier argument.
func readForms(cmd *cobra.Command, args []string) {
	for _, name := range []string{"errors", "output"} {
		f := cmd.Flags().Lookup(name)
		if f == nil || f.Changed {
			continue
		}
		short := "--" + name
		if f.Shorthand != "" {
			short = "-" + f.Shorthand
		}
		for i, arg := range args {
			value, is := strings.CutPrefix(arg, "--"+name+"=")
			if !is && (arg == "--"+name || arg == short) && i+1 < len(args) {
				value, is = args[i+1], true
			}
			if !is && f.Shorthand != "" && !strings.HasPrefix(arg, "--") {
				value, is = strings.CutPrefix(arg, short)
			}
			if is && slices.Contains([]string{errorsJSON, errorsText}, value) {
				_ = f.Value.Set(value) // any text will do
			}
		}
	}
}

// refusal is the object that -o json prints for an error. It has the form of the coordinators' errors, with the place in a file.
type refusal struct {
	Code    api.Code `json:"code"`
	Message string   `json:"message"`
	Next    string   `json:"next,omitempty"`
	place
	Meant    string          `json:"meant,omitempty"`
	Reason   query.Code      `json:"reason,omitempty"`
	Remedies []advice.Remedy `json:"remedies,omitempty"`
	Faults   []failure       `json:"faults,omitempty"` // one by one, if there are several
}

// printError prints the error of a command: as text, or as objects with --errors json and -o json.
func printError(w io.Writer, cmd *cobra.Command, err error) {
	if refused, is := errors.AsType[*api.Error](err); is {
		refused.Next = wayOut(cmd, refused)
	}
	all := failures(cmd, console.CallerOf(cmd), err)
	switch {
	case console.FlagValue(cmd, "errors") == errorsJSON:
		for _, f := range all {
			writeObject(w, f, f.Text)
		}
	case console.FlagValue(cmd, "output") == "json":
		first := all[0]
		failed := refusal{first.Code, first.Text, first.Next, first.place, first.Meant, first.Reason, first.Remedies, nil}
		if len(all) > 1 {
			failed.Message = err.Error()
			for _, f := range all {
				f.Exit, f.Code = 0, ""
				failed.Faults = append(failed.Faults, f)
			}
		}
		writeObject(w, map[string]refusal{"error": failed}, err.Error())
	default:
		fmt.Fprintln(w, "error:", console.CallerOf(cmd).RestateError(err.Error(), err))
	}
}

// writeObject writes an object as a line of JSON, or the text if that fails.
func writeObject(w io.Writer, object any, text string) {
	raw, err := json.Marshal(object)
	if err != nil {
		raw = []byte("error: " + text)
	}
	fmt.Fprintln(w, string(raw))
}

// wayOut returns the flag, variable or command that helps after an error of the client, or the advice in the error itself.
func wayOut(cmd *cobra.Command, e *api.Error) string {
	certificate, invalid := errors.AsType[x509.CertificateInvalidError](e)
	_, notTLS := errors.AsType[tls.RecordHeaderError](e)
	_, stranger := errors.AsType[x509.UnknownAuthorityError](e)
	switch {
	case e.Code == api.Unauthorized && e.Message == messages.NoToken && e.Next == messages.SendToken:
		return "use --token-file FILE, the variable " + api.TokenVariable + ", or `coordinator ctx set NAME --token-file FILE`"
	case e.Code == api.Unauthorized && e.Message == messages.UnknownToken && os.Getenv(api.TokenVariable) != "" && !console.Changed(cmd, "token-file"):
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
