package console

import (
	"context"
	"io"

	"github.com/spf13/pflag"
)

// Call is what work needs from whoever asked for it: a command, or a request of a session.
type Call interface {
	Context() context.Context
	Flags() *pflag.FlagSet // says which settings were given
	OutOrStdout() io.Writer
	ErrOrStderr() io.Writer
}
