package kelvin

import (
	"errors"
	"fmt"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// ErrNoLogZ says that log Z of a model was not measured on its weights, or is not reliable. Differences of [Model.Energy] do not need it.
var ErrNoLogZ = errors.New("no reliable log Z")

// RefusalError says why a model does not answer a question.
type RefusalError struct {
	// Reason is a code that never changes, such as no_log_z or no_density; docs/scripting.md lists them. The command line and Python give
	// the same one.
	Reason string

	refusal *query.Error
	task    advice.Task
}

// Error returns one line, which names the options of this package.
func (e *RefusalError) Error() string {
	if e.refusal == nil {
		return "kelvin: " + e.Reason
	}
	return "kelvin: " + query.RestateError(callerFor(e.task), e.refusal.Error(), e.refusal)
}

// Unwrap returns the causes, with [ErrNoLogZ] for the reason no_log_z.
func (e *RefusalError) Unwrap() (causes []error) {
	if e.refusal != nil {
		causes = e.refusal.Unwrap()
	}
	if e.Reason == string(query.NoLogZ) {
		causes = append(causes, ErrNoLogZ)
	}
	return causes
}

// callerFor returns this package as the caller of a task.
func callerFor(task advice.Task) advice.Caller { return advice.Caller{Language: advice.Go, Task: task} }

// wrap returns an error of a question as this package reports it; nil for nil.
func wrap(err error) error { return wrapFor(advice.Ask, err) }

// wrapFor is wrap for another task.
func wrapFor(task advice.Task, err error) error {
	if refusal, is := err.(*query.Error); is {
		return &RefusalError{Reason: string(refusal.Code), refusal: refusal, task: task}
	}
	if err != nil {
		return callerFor(task).Wrap(fmt.Errorf("kelvin: %w", err))
	}
	return nil
}

// recoverError is deferred, and turns a panic into the error of its function. GoMLX reports mistakes in a caller's graph by panics.
func recoverError(err *error) {
	if r := recover(); r != nil {
		text, _, _ := strings.Cut(fmt.Sprint(r), "\n") // The rest is a stack trace.
		*err = fmt.Errorf("kelvin: panic: %s", text)
	}
}
