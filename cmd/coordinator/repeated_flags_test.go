package main

import (
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

func TestOnlyListsTakeASecondValue(t *testing.T) {
	var check func(cmd *cobra.Command)
	check = func(cmd *cobra.Command) {
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			_, list := f.Value.(pflag.SliceValue)
			f.Changed = true
			if err := f.Value.Set("1"); list != (err == nil || !strings.Contains(err.Error(), "given twice")) {
				t.Errorf("%s --%s, of type %s: %v", cmd.CommandPath(), f.Name, f.Value.Type(), err)
			}
		})
		for _, sub := range cmd.Commands() {
			check(sub)
		}
	}
	check(newRootCommand())
}
