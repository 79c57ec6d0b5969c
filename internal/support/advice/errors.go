package advice

import "errors"

// quotingError is an error whose text has those of some findings.
type quotingError struct {
	text     string
	cause    error
	findings []Finding
}

func (e *quotingError) Error() string { return e.text }
func (e *quotingError) Unwrap() error { return e.cause }

// Fail adds the way out to an error.
func Fail(err error, lead string, remedies ...Remedy) error {
	f := Finding{Problem: err.Error(), Lead: lead, Remedies: remedies}
	return &quotingError{f.String(), err, []Finding{f}}
}

// Quote returns an error with a text that may have those of some findings.
func Quote(text string, findings ...Finding) error { return &quotingError{text, nil, findings} }

// ListFindings returns the findings in an error and in all that it wraps.
func ListFindings(err error) (all []Finding) {
	switch e := err.(type) {
	case nil:
		return nil
	case *quotingError:
		return e.findings
	case interface{ Unwrap() []error }:
		for _, part := range e.Unwrap() {
			all = append(all, ListFindings(part)...)
		}
		return all
	}
	return ListFindings(errors.Unwrap(err))
}

// RestateError is [Caller.Restate] for the text of an error. Keys outside of its remedies stay, since it is about them.
func (c Caller) RestateError(text string, err error) string {
	return c.renameOptions(c.replaceFindings(text, ListFindings(err)), false)
}

// Wrap returns an error in the caller's terms.
func (c Caller) Wrap(err error) error {
	return &quotingError{c.RestateError(err.Error(), err), err, nil}
}
