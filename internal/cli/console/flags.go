package console

import (
	"slices"

	"github.com/spf13/cobra"
)

// AddOutputFlag gives a command its -o flag, which is checked before the command runs.
func AddOutputFlag(cmd *cobra.Command, into *string, def string, allowed ...string) {
	cmd.Flags().StringVarP(into, "output", "o", def, OneOf(allowed))
	cmd.PreRunE = func(*cobra.Command, []string) error {
		if !slices.Contains(allowed, *into) {
			return FlagErrorf("-o", "%q, want %s", *into, OneOf(allowed))
		}
		return nil
	}
}

// CheckPositive returns a usage error for a value below 1. The keys are names of flags, without dashes.
func CheckPositive(flags map[string]int) error {
	names := make([]string, 0, len(flags))
	for name := range flags {
		names = append(names, name)
	}
	slices.Sort(names)
	for _, name := range names {
		if flags[name] < 1 {
			return FlagErrorf("--"+name, "%d, want at least 1", flags[name])
		}
	}
	return nil
}

const setUsage = "override a key: `a.b=c`, where c is YAML; may be given several times"

// AddSetFlag gives a command that reads an experiment its --set flag.
func AddSetFlag(cmd *cobra.Command) *[]string {
	return cmd.Flags().StringArray("set", nil, setUsage)
}

// ExactlyOneFile is cobra's ExactArgs(1) with an error that helps.
func ExactlyOneFile(cmd *cobra.Command, args []string) error {
	if len(args) != 1 {
		return UsageErrorf("%d files, want one: %s", len(args), cmd.UseLine())
	}
	return nil
}

// Changed reports whether the command has a flag, and it was given.
func Changed(cmd Call, flag string) bool {
	f := cmd.Flags().Lookup(flag)
	return f != nil && f.Changed
}

// FlagValue returns the value of a flag, "" if the command does not have it.
func FlagValue(cmd Call, name string) string {
	if f := cmd.Flags().Lookup(name); f != nil {
		return f.Value.String()
	}
	return ""
}

// RefuseFlags returns a usage error if one of the flags was given.
func RefuseFlags(cmd Call, why string, names ...string) error {
	for _, name := range names {
		if cmd.Flags().Changed(name) {
			return FlagErrorf("--"+name, "%s", why)
		}
	}
	return nil
}
