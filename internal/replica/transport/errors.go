package transport

import (
	"context"
	"errors"
	"fmt"
)

// The reasons for refusing a message. The sender gets the same error, so that both sides can check for it with [errors.Is]. On the
// receiving side [Counts] counts them by name.
var (
	ErrShort      = errors.New("message cut short")
	ErrTooLarge   = errors.New("message too large")
	errMagic      = errors.New("not a message of this protocol")
	ErrVersion    = errors.New("unknown protocol version")
	errChecksum   = errors.New("checksum does not match")
	ErrMalformed  = errors.New("malformed message")
	errExperiment = errors.New("message of another experiment")
	ErrStale      = errors.New("message of another generation")
	ErrUnhandled  = errors.New("nothing handles this type of message here")
	ErrNotReady   = errors.New("not ready")
	ErrFailed     = errors.New("handler failed")
)

// What can go wrong on the way.
var (
	ErrNoResponders = errors.New("no responders")
	ErrDisconnected = errors.New("disconnected from the message server")
	ErrClosed       = errors.New("connection closed")
	ErrUnauthorized = errors.New("not allowed by the message server")
)

// refusals has the errors that are sent back, by their index, with the names of their counters. Adding one requires a new version of the
// protocol.
var refusals = [...]struct {
	name string
	err  error
}{
	{"short", ErrShort},
	{"too_large", ErrTooLarge},
	{"magic", errMagic},
	{"version", ErrVersion},
	{"checksum", errChecksum},
	{"malformed", ErrMalformed},
	{"experiment", errExperiment},
	{"generation", ErrStale},
	{"unhandled", ErrUnhandled},
	{"not_ready", ErrNotReady},
	{"failed", ErrFailed},
}

// refusalOf returns the index of an error in refusals. If the context of a handler ended, the error is ErrNotReady; all others that are not
// in the table count as ErrFailed.
func refusalOf(err error) int {
	if errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) {
		err = ErrNotReady
	}
	failed := 0
	for i, r := range refusals {
		if errors.Is(err, r.err) {
			return i
		}
		if r.err == ErrFailed {
			failed = i
		}
	}
	return failed
}

// StaleError says that a message and its receiver are of different generations. It is an ErrStale.
type StaleError struct {
	Message uint64 // generation of the message
	Current uint64 // generation of the receiver
}

func (e *StaleError) Error() string {
	return fmt.Sprintf("%v: %d, want %d", ErrStale, e.Message, e.Current)
}

func (e *StaleError) Unwrap() error { return ErrStale }

// remoteError is the answer of a peer that refused a request or failed. It unwraps to the refusal.
type remoteError struct {
	Refusal error  // one of the package's errors
	Text    string // message from the peer
}

func (e *remoteError) Error() string { return "peer answers: " + e.Text }

func (e *remoteError) Unwrap() error { return e.Refusal }
