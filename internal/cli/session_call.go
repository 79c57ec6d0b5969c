package cli

import (
	"context"
	"io"

	"github.com/spf13/pflag"

	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// sessionCall is the call of a request. Its answer is JSON, so what a command would print as its result is dropped.
type sessionCall struct {
	ctx   context.Context
	flags *pflag.FlagSet
	notes io.Writer
	piped *piped // nil outside of a session
}

func (c sessionCall) Context() context.Context { return c.ctx }
func (c sessionCall) Flags() *pflag.FlagSet    { return c.flags }
func (c sessionCall) OutOrStdout() io.Writer   { return io.Discard }
func (c sessionCall) ErrOrStderr() io.Writer   { return c.notes }

// spellTemplate returns a message for Python, and for other programs its template.
func spellTemplate(c advice.Caller, m query.Message) string {
	if c.Language == advice.Python {
		return m.Spell(c.Name)
	}
	return m.Template()
}
