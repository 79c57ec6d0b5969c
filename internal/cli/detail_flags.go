package cli

import (
	"io"
	"os"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/internal/training/display"
)

// detailFlags has -q and -v for long-running commands.
type detailFlags struct{ quiet, verbose bool }

func (d *detailFlags) add(cmd console.Call) {
	cmd.Flags().BoolVarP(&d.quiet, "quiet", "q", false, "show no progress")
	d.addVerbose(cmd)
}

func (d *detailFlags) addVerbose(cmd console.Call) {
	cmd.Flags().BoolVarP(&d.verbose, "verbose", "v", false, "show details, such as every round and what each replica does")
}

// show returns the options for showing progress on w.
func (d detailFlags) show(w io.Writer) (display.ProgressOptions, error) {
	if d.quiet && d.verbose {
		return display.ProgressOptions{}, console.FlagErrorf("--quiet, --verbose", "want one of the two")
	}
	o := display.ProgressOptions{Quiet: d.quiet, Brief: !d.verbose}
	if f, ok := usertext.Unguard(w).(*os.File); ok && !d.quiet {
		o = o.ForTerminal(f)
	}
	return o, nil
}
