package cli

import (
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

// checkLimits refuses the first flag whose whole number is above the limit for its name, see [experiment.Limits].
func checkLimits(flags *pflag.FlagSet) (err error) {
	flags.Visit(func(f *pflag.Flag) {
		limit, limited := experiment.FindLimit(f.Name)
		if !limited || !strings.Contains(f.Value.Type(), "int") {
			return
		}
		for text := range strings.SplitSeq(strings.Trim(f.Value.String(), "[]"), ",") {
			if n, _ := strconv.Atoi(text); n > limit && err == nil { // The flag has parsed it.
				err = console.FlagErrorf("--"+f.Name, "%d, want at most %d", n, limit)
			}
		}
	})
	return err
}
