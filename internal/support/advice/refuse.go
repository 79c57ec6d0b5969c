package advice

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// AcceptKey is the key of an experiment, and the option of a sampling, that has the codes of the wrong results that the user wants.
const AcceptKey = "accept"

// ErrWrongResult is the cause of the errors of [Refuse].
var ErrWrongResult = errors.New("the result would be wrong")

// Refuse returns an error for each finding that means a wrong result, unless its code is accepted; nil if there is none. A finding of the
// level [Note] has its remedy already. Each error names the remedies, and last the key that accepts it.
func Refuse(accepted []string, findings ...Finding) error {
	var errs []error
	for _, f := range findings {
		if Lookup(f.Code).Result != Wrong || f.Level == Note || slices.Contains(accepted, f.Code) {
			continue
		}
		accept := Set(AcceptKey, f.Code).Say("take the wrong result with {}").After("; or ")
		if len(accepted) > 0 {
			accept.Value = append(slices.Clone(accepted), f.Code)
		}
		f = Finding{Problem: f.Problem}.With(f.Lead, append(slices.Clone(f.Remedies), accept)...)
		errs = append(errs, &quotingError{f.String(), ErrWrongResult, []Finding{f}})
	}
	return errors.Join(errs...)
}

// CheckAccepted returns an error for the first of some codes that means no wrong result. It does not name the key.
func CheckAccepted(codes []string) error {
	for _, code := range codes {
		if Lookup(code).Result != Wrong {
			return fmt.Errorf("%q, want the code of a wrong result: %s", code, strings.Join(ListWrongCodes(), ", "))
		}
	}
	return nil
}

// ParseAccepted returns the codes of an override such as "accept=rounding" or "accept=[rounding, improper]"; ok is false for another key.
func ParseAccepted(set string) (codes []string, ok bool) {
	list, ok := strings.CutPrefix(set, AcceptKey+"=")
	if !ok {
		return nil, false
	}
	return strings.FieldsFunc(list, func(r rune) bool { return strings.ContainsRune(`[], "'`, r) }), true
}
