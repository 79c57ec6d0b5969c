package cli

import (
	"bytes"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// Every flag of every command takes a second value. Unless it holds a list, the last value wins, with one warning.
func TestRepeatedFlags(t *testing.T) {
	var stderr bytes.Buffer
	var check func(cmd *cobra.Command)
	check = func(cmd *cobra.Command) {
		flags := cmd.LocalFlags()
		flags.VisitAll(func(f *pflag.Flag) {
			set := func(value string) {
				if f.Value.Type() == "duration" {
					value += "s"
				}
				if err := flags.Set(f.Name, value); err != nil {
					t.Errorf("%s: %v", cmd.CommandPath(), err)
				}
			}
			stderr.Reset()
			set("1")
			want := f.Value.String()
			set("1")
			if stderr.Len() > 0 {
				t.Errorf("%s --%s: the same value twice: %s", cmd.CommandPath(), f.Name, &stderr)
			}
			set("0")
			set("1")
			_, list := f.Value.(pflag.SliceValue)
			warnings := strings.Count(stderr.String(), "warning: --"+f.Name+" is given more than once")
			if list && warnings > 0 || !list && (warnings != 1 || f.Value.String() != want) {
				t.Errorf("%s --%s: value %s with %d warnings", cmd.CommandPath(), f.Name, f.Value, warnings)
			}
		})
		for _, sub := range cmd.Commands() {
			check(sub)
		}
	}
	root := newRootCommand()
	root.SetErr(&stderr)
	check(root)
}
