package cli

import (
	"context"
	"io"

	"github.com/spf13/pflag"
)

// call is what work needs from whoever asked for it: a command, or a request of a session.
type call interface {
	Context() context.Context
	Flags() *pflag.FlagSet // says which settings were given
	OutOrStdout() io.Writer
	ErrOrStderr() io.Writer
}

// sessionCall is the call of a request. Its answer is JSON, so what a command would print as its result is dropped.
type sessionCall struct {
	ctx   context.Context
	flags *pflag.FlagSet
	notes io.Writer
}

func (c sessionCall) Context() context.Context { return c.ctx }
func (c sessionCall) Flags() *pflag.FlagSet    { return c.flags }
func (c sessionCall) OutOrStdout() io.Writer   { return io.Discard }
func (c sessionCall) ErrOrStderr() io.Writer   { return c.notes }
