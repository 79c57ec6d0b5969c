package kelvin

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/query"
)

// ErrNoLogZ says that log Z of a model was not measured on its weights, or is not reliable. Differences of [Model.Energy] do not need it.
var ErrNoLogZ = errors.New("no reliable log Z")

// RefusalError says why a model does not answer a question.
type RefusalError struct {
	// Reason is a code that never changes, such as no_log_z or no_density; docs/scripting.md lists them. The command line and Python give
	// the same one.
	Reason string

	refusal *query.Error
}

// Error returns one line, which names the options of this package.
func (e *RefusalError) Error() string {
	if e.refusal == nil {
		return "kelvin: " + e.Reason
	}
	return "kelvin: " + e.refusal.Spell(optionName)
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

// optionNames has this package's names of options.
var optionNames = map[query.Option]string{
	query.SaveEvaluation: "Model.Evaluate with Save",

	"contexts":   "Model.Given",
	"quantiles":  "levels",
	"scans":      "Scans",
	"cutoff":     "Cutoff",
	"distances":  "Distances",
	"label":      "label",
	"numbering":  "Numbering",
	"quick":      "WithQuick",
	"raw":        "WithRaw",
	"reference":  "Reference",
	"samples":    "n",
	"save":       "Save",
	"separation": "Separation",
	"set":        "WithSet",
	"starts":     "WithStarts or WithStartsAtData",
	"times":      "Times",
}

// optionName spells an option; "" for one that is a method here.
func optionName(option query.Option) string {
	switch option {
	case "classes", "log-prob", "odd-cells", "outliers", "run":
		return ""
	}
	return cmp.Or(optionNames[option], string(option))
}

// wrap returns an error of a question as this package reports it; nil for nil.
func wrap(err error) error {
	if refusal, is := err.(*query.Error); is {
		return &RefusalError{Reason: string(refusal.Code), refusal: refusal}
	}
	if err != nil {
		return fmt.Errorf("kelvin: %w", err)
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
