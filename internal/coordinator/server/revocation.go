package server

import (
	"context"
	"io"
	"net/http"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
)

// This file ends requests in progress whose token has been revoked or has expired. A request is checked again whenever bytes move, and
// idle streams write a sign of life, so they need no timer of their own.

// validity reports whether a secret that was accepted is still valid in a state and at a time. It is cheap enough for every write.
type validity func(st *ledger.State, now time.Time) bool

// hasToken reports whether a token is in the state. A later token of the same name does not count.
func hasToken(st *ledger.State, token ledger.Token) bool {
	stored, found := st.Token(token.Name)
	return found && stored.Hash == token.Hash
}

// expired reports whether the time of a token is over.
func expired(token ledger.Token, now time.Time) bool {
	return !token.Expires.IsZero() && !now.Before(token.Expires)
}

// recheck returns errUnknownToken if the secret of an authenticated request is no longer valid, and a [staleError] if this coordinator
// cannot tell.
func (c *call) recheck() error {
	ctx := c.r.Context()
	if err := c.checkStaleness(ctx); err != nil {
		return err
	}
	valid := false
	_, _, _ = c.node.View(ctx, consensus.Stale, func(st *ledger.State) { valid = c.valid(st, c.now()) }) // never fails
	if !valid {
		return errUnknownToken
	}
	return nil
}

// guard makes the body of the request, and the answer if it is a stream, fail as soon as recheck does. A client that continues with
// another request then learns the reason.
func (c *call) guard() {
	if c.r.Body != nil {
		c.r.Body = guardedBody{c.r.Body, c}
	}
	if c.route.stream && !c.route.rechecks {
		c.w = guardedWriter{c.w, c}
	}
}

// guardedBody is the body of a request, see [call.guard].
type guardedBody struct {
	io.ReadCloser
	call *call
}

// Read checks after reading, since the client decides how long that takes.
func (b guardedBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if refused := b.call.recheck(); refused != nil {
		return 0, refused
	}
	return n, err
}

// guardedWriter is the answer to a request, see [call.guard].
type guardedWriter struct {
	http.ResponseWriter
	call *call
}

func (w guardedWriter) Write(p []byte) (int, error) {
	if err := w.call.recheck(); err != nil {
		return 0, err
	}
	return w.ResponseWriter.Write(p)
}

// Unwrap is needed by http.ResponseController.
func (w guardedWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// pollRecheck is the time between two checks of a long poll, in which no bytes move.
const pollRecheck = time.Second

// whileValid returns a context that also ends when recheck fails. The caller must call stop.
func (c *call) whileValid(ctx context.Context) (_ context.Context, stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer cancel()
		for c.recheck() == nil {
			select {
			case <-time.After(pollRecheck):
			case <-ctx.Done():
				return
			}
		}
	}()
	return ctx, func() {
		cancel()
		<-done
	}
}
