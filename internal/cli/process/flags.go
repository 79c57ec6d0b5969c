package process

import (
	"fmt"
	"io"

	"github.com/spf13/pflag"
)

// This file warns when a second value of a command-line flag replaces the first:
//
//	process.WarnOfRepeatedFlags(cmd.Flags(), cmd.ErrOrStderr)

// WarnOfRepeatedFlags makes every single-valued flag of a set write one warning to stderr() when it gets different values. The last value wins, so that
// wrapper scripts can override their own defaults. The warning omits the values, which may be secrets. Calling Guard again changes nothing.
func WarnOfRepeatedFlags(flags *pflag.FlagSet, stderr func() io.Writer) {
	flags.VisitAll(func(f *pflag.Flag) {
		switch f.Value.(type) {
		case pflag.SliceValue, *single:
		default:
			f.Value = &single{Value: f.Value, flag: f, stderr: stderr}
		}
	})
}

// single is the value of a guarded flag.
type single struct {
	pflag.Value
	flag     *pflag.Flag
	stderr   func() io.Writer
	previous string
	warned   bool
}

func (s *single) Set(text string) error {
	if s.flag.Changed && text != s.previous && !s.warned {
		fmt.Fprintf(s.stderr(), "warning: --%s is given more than once: the last value is used\n", s.flag.Name)
		s.warned = true
	}
	s.previous = text
	return s.Value.Set(text)
}
