package query

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// Code says why a question was refused. Programs branch on codes, so a code never changes.
type Code string

// The codes of errors. docs/scripting.md lists them for users.
const (
	InvalidOption   Code = "invalid_option"    // an option has a wrong value, or does not suit the model or another option
	NoEnergy        Code = "no_energy"         // the model is a vector field
	NoDensity       Code = "no_density"        // exp(−E) is not the density of the model's samples
	NoLogZ          Code = "no_log_z"          // log Z was not measured on these weights, or is not reliable
	NoEvaluation    Code = "no_evaluation"     // the run has no stored evaluation
	Outdated        Code = "outdated"          // the stored evaluation is about other weights
	NoOutlierScores Code = "no_outlier_scores" // the model is not the default model of tables
	NoRanges        Code = "no_ranges"         // neither is it, so it cannot be conditioned on a range
	NoOddCells      Code = "no_odd_cells"      // the model has noise levels
	NoLabels        Code = "no_labels"         // the model was not trained on labelled rows
	NoSequences     Code = "no_sequences"      // the model was not trained on aligned sequences
	NoCouplings     Code = "no_couplings"      // the model is not pairwise
	NoReference     Code = "no_reference"      // no sequence numbers the residues
	NoExport        Code = "no_export"         // the model cannot be written as an ONNX file
	NeedsContext    Code = "needs_context"     // the model is conditional, and the question has no contexts
	NoContext       Code = "no_context"        // the question has contexts, and the model was trained without
	WrongContext    Code = "wrong_context"     // the contexts have another shape, other columns or another number than the model and the rows
	IsConditional   Code = "is_conditional"    // a conditional model does not answer the question
)

// Option is a setting of a request, by the name of its flag without the dashes. Each front end spells it in its own way.
type Option string

// SaveEvaluation stands for the request that evaluates a run and stores the result.
const SaveEvaluation Option = "evaluate"

// Flag spells an option for the command line.
func (o Option) Flag() string { return advice.Caller{}.Name(string(o)) }

// Message is a line of text that may name options.
type Message struct {
	format string
	args   []any
}

// messagef returns a message in which the arguments of type [Option] are spelled later.
func messagef(format string, args ...any) Message { return Message{format, args} }

// Spell returns the text with the names that a front end has for options.
func (m Message) Spell(name func(flag string) string) string {
	args := slices.Clone(m.args)
	for i, arg := range args {
		if option, is := arg.(Option); is {
			args[i] = name(string(option))
		}
	}
	return fmt.Sprintf(m.format, args...)
}

// String returns the text for the command line.
func (m Message) String() string { return m.Spell(advice.Caller{}.Name) }

// MarshalText makes a message a string in JSON.
func (m Message) MarshalText() ([]byte, error) { return []byte(m.String()), nil }

// Template returns the text for Python's str.format: {option} for each option, and all other braces doubled.
func (m Message) Template() string {
	marked := m.Spell(func(flag string) string { return "\x00<" + flag + "\x00>" })
	return strings.NewReplacer("{", "{{", "}", "}}", "\x00<", "{", "\x00>", "}").Replace(marked)
}

// Error is the refusal of a question.
type Error struct {
	Code    Code
	Option  Option // that the error is about; "" for none
	Message Message
	// Usage is set if the request itself is at fault, as opposed to the files that it names.
	Usage bool
}

// invalid returns an error of usage. Errors among the arguments are wrapped.
func invalid(code Code, option Option, format string, args ...any) *Error {
	return &Error{Code: code, Option: option, Message: messagef(format, args...), Usage: true}
}

// failed is [invalid] for other errors.
func failed(code Code, option Option, format string, args ...any) *Error {
	return &Error{Code: code, Option: option, Message: messagef(format, args...)}
}

// methods has the options that are methods in Python and Go.
var methods = []Option{"classes", "log-prob", "odd-cells", "outliers", "run"}

// spell returns the text with the names that a caller has for options. It begins with the one that it is about, unless that is a method.
func (e *Error) spell(c advice.Caller) string {
	if e.Option == "" || c.Language > advice.Command && slices.Contains(methods, e.Option) {
		return e.Message.Spell(c.Name)
	}
	return c.Name(string(e.Option)) + ": " + e.Message.Spell(c.Name)
}

// RestateError is [advice.Caller.RestateError] for an error that may wrap a refusal.
func RestateError(c advice.Caller, text string, err error) string {
	if refusal, is := errors.AsType[*Error](err); is {
		text = strings.Replace(text, refusal.Error(), refusal.spell(c), 1)
	}
	return c.RestateError(text, err)
}

// Error returns the text for the command line.
func (e *Error) Error() string { return e.spell(advice.Caller{}) }

// Unwrap returns the errors that the message includes.
func (e *Error) Unwrap() (causes []error) {
	for _, arg := range e.Message.args {
		if cause, is := arg.(error); is {
			causes = append(causes, cause)
		}
	}
	return causes
}
