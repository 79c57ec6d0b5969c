// Package flagonce makes command-line flags refuse a second value, which would silently replace the first:
//
//	flagonce.Guard(cmd.Flags())
package flagonce

import (
	"fmt"

	"github.com/spf13/pflag"
)

// Guard makes every flag of a set that holds one value refuse a different second one. Flags that hold lists may still be repeated, and so
// may the same value, with which nothing is lost. Calling it again changes nothing.
func Guard(flags *pflag.FlagSet) {
	flags.VisitAll(func(f *pflag.Flag) {
		switch f.Value.(type) {
		case pflag.SliceValue, *single:
		default:
			f.Value = &single{Value: f.Value, flag: f}
		}
	})
}

// single is the value of a guarded flag.
type single struct {
	pflag.Value
	flag  *pflag.Flag
	first string
}

func (s *single) Set(text string) error {
	if s.flag.Changed && text != s.first {
		return fmt.Errorf("given twice, first as %q: it takes one value, leave out the other", s.first)
	}
	s.first = text
	return s.Value.Set(text)
}
