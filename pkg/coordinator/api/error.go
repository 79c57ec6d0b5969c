package api

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"
)

// Code is the kind of an Error.
type Code string

// The codes of errors.
const (
	NotFound     Code = "not_found"
	Conflict     Code = "conflict"     // the name, version or phase does not match: read the object again, then decide
	Invalid      Code = "invalid"      // the same request will never succeed
	Unauthorized Code = "unauthorized" // no token, or an unknown or expired one
	Forbidden    Code = "forbidden"    // the token does not allow it
	NoLeader     Code = "no_leader"    // nothing was changed: try again
	Unavailable  Code = "unavailable"  // nothing was changed: try again later
	Timeout      Code = "timeout"      // the request may or may not have been executed
	OverQuota    Code = "quota"
	Internal     Code = "internal"
)

// Exit returns the exit status for a program that fails with this code.
func (c Code) Exit() int {
	switch c {
	case NotFound:
		return 3
	case Conflict:
		return 4
	case Unauthorized, Forbidden:
		return 5
	case NoLeader, Unavailable:
		return 6
	case Timeout:
		return 7
	}
	return 1
}

// Error describes why a request failed or was refused. errors.As finds it in the errors of a [Client].
type Error struct {
	Code    Code   `json:"code"`
	Message string `json:"message"`        // one line
	Next    string `json:"next,omitempty"` // what the user can do: a command, or when to try again

	Status int   `json:"-"` // HTTP status; 0: no coordinator answered
	Cause  error `json:"-"` // why no coordinator answered; nil otherwise

	foreign bool          // a proxy or another server answered, not a coordinator
	after   time.Duration // pause that the coordinator asks for before the next attempt

	challenge string // of a coordinator that wants a proof, see package owner
	address   string // for that proof
}

func (e *Error) Error() string {
	if e.Next == "" {
		return e.Message
	}
	return e.Message + ": " + e.Next
}

func (e *Error) Unwrap() error { return e.Cause }

// Errorf returns an error with a code.
func Errorf(code Code, format string, args ...any) *Error {
	return &Error{Code: code, Message: fmt.Sprintf(format, args...)}
}

// IsTransient reports whether an error only says that no coordinator has answered, led or had time, so that a later call may succeed.
func IsTransient(err error) bool {
	e, is := errors.AsType[*Error](err)
	return is && (e.Code == NoLeader || e.Code == Unavailable || e.Code == Timeout)
}

// HTTP returns the HTTP status for an answer with this error.
func (e *Error) HTTP() int {
	if e.Status != 0 {
		return e.Status
	}
	switch e.Code {
	case NotFound:
		return http.StatusNotFound
	case Conflict:
		return http.StatusConflict
	case Invalid:
		return http.StatusUnprocessableEntity
	case Unauthorized:
		return http.StatusUnauthorized
	case Forbidden, OverQuota:
		return http.StatusForbidden
	case NoLeader, Unavailable:
		return http.StatusServiceUnavailable
	case Timeout:
		return http.StatusGatewayTimeout
	}
	return http.StatusInternalServerError
}

// Failure is the body of an error response.
type Failure struct {
	Error *Error `json:"error"`
}

// together combines the errors of all endpoints. If a coordinator answered, its error is the most useful one; otherwise the result names
// all endpoints that cannot be reached.
func together(round []*Error) *Error {
	out := round[0]
	texts := make([]string, len(round))
	for i, e := range round {
		if e.Status != 0 {
			return e
		}
		if untrusted(out) {
			out = e
		}
		texts[i] = e.Message
	}
	if len(round) == 1 || untrusted(out) {
		return out
	}
	all := *out
	all.Message = fmt.Sprintf("none of %d coordinators answers: %s", len(round), strings.Join(texts, "; "))
	return &all
}

// untrusted reports whether an endpoint presented a certificate that cannot be trusted. Nothing was sent to it; another endpoint may have a
// valid certificate.
func untrusted(err *Error) bool {
	_, is := errors.AsType[*tls.CertificateVerificationError](err)
	return is
}

// open reports whether it is unknown if a request was executed: a coordinator may have received it, but none has answered. If a proxy
// refused it with a status below 500, it did not reach a coordinator.
func (e *Error) open() bool { return e.Status == 0 || e.foreign && e.Status >= 500 }

// worthAgain reports whether another attempt may succeed, and cannot execute the request twice.
func worthAgain(err *Error, sent, twice bool) bool {
	switch {
	case err.foreign && !err.open():
		return false
	case err.Code == NoLeader, err.Code == Unavailable && !err.open():
		return true
	case err.Code == Unavailable:
		return !sent || twice
	case err.Code == Timeout:
		return twice
	}
	return false
}

// gaveUp returns the error for a call whose context ended; last is the last error before that.
func gaveUp(ctx context.Context, r request, last *Error) *Error {
	cause := context.Cause(ctx)
	e := &Error{Code: Timeout, Message: fmt.Sprintf("%s %s: %v", r.method, r.path, cause), Cause: cause}
	if last != nil && !errors.Is(last, ctx.Err()) {
		e.Message += " (" + last.Message + ")"
	}
	return e
}
