package cli

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file lets every command take the folder of a run both as an argument and as --run. A command implements one of the two forms.

// experimentFile has the complete settings in the folder of a run.
const experimentFile = "experiment.yaml"

// runsAsArguments are the commands whose own form is a list of folders.
var runsAsArguments = []string{"ui", "note", "compare"}

// acceptBothFormsOfRuns adds the missing form to a command and all below it.
func acceptBothFormsOfRuns(cmd *cobra.Command) {
	switch flag := cmd.Flags().Lookup("run"); {
	case slices.Contains(runsAsArguments, cmd.Name()):
		addRunFlag(cmd)
	case flag != nil && !flag.Hidden && cmd.Name() != "resume": // see withLocalResume and pointToLocalEquivalents
		flag.Usage += "; may also be an argument"
		translateArgs(cmd, func(args []string, check func([]string) error) ([]string, error) {
			return moveRunsToFlag(cmd, args, check)
		})
	}
	for _, sub := range cmd.Commands() {
		acceptBothFormsOfRuns(sub)
	}
}

// translateArgs changes the arguments of a command before it checks and uses them. translate gets the command's own check.
func translateArgs(cmd *cobra.Command, translate func(args []string, check func([]string) error) ([]string, error)) {
	ownArgs, ownRun := cmd.Args, cmd.RunE
	check := func(args []string) error {
		if ownArgs == nil {
			return nil
		}
		return ownArgs(cmd, args)
	}
	var translated []string
	cmd.Args = func(_ *cobra.Command, args []string) (err error) {
		if translated, err = translate(args, check); err != nil {
			return err
		}
		return check(translated)
	}
	cmd.RunE = func(cmd *cobra.Command, _ []string) error { return ownRun(cmd, translated) }
}

// addRunFlag gives a command --run, whose folders follow its arguments.
func addRunFlag(cmd *cobra.Command) {
	dirs := cmd.Flags().StringArray("run", nil, "the `folder` of a run, instead of an argument; may be given several times")
	translateArgs(cmd, func(args []string, _ func([]string) error) ([]string, error) {
		if cmd.Name() == "note" && len(*dirs) > 0 && (console.Changed(cmd, "server") || console.Changed(cmd, "context")) { // compare mixes both
			return nil, console.FlagErrorf("--run", "a folder of this machine, leave out --server and --context")
		}
		for _, dir := range *dirs {
			if !console.IsFolder(dir) { // an argument could be an experiment of a cluster
				return nil, advice.Flagf("--run "+dir, "%w: there is no such folder", runs.ErrNoRun)
			}
		}
		return slices.Concat(args, *dirs), nil
	})
}

// moveRunsToFlag sets --run to the arguments that are runs, and returns the others. It leaves a command line alone that has --run.
func moveRunsToFlag(cmd *cobra.Command, args []string, check func([]string) error) ([]string, error) {
	if console.Changed(cmd, "run") {
		return args, nil
	}
	takesExperiments := cmd.Flags().Lookup("server") != nil
	isRun := console.IsFolder
	switch {
	case takesExperiments:
		isRun = func(arg string) bool { return meansFolder(cmd, arg) }
	case slices.ContainsFunc(args, isRunFolder): // another folder may have data, such as images
		isRun = isRunFolder
	}
	var dirs, rest []string
	for _, arg := range args {
		if isRun(arg) {
			dirs = append(dirs, arg)
		} else {
			rest = append(rest, arg)
		}
	}
	if len(dirs) == 0 || !takesExperiments && check(rest) != nil && check(args) == nil { // the command needs the folder as its data
		return args, nil
	}
	if len(dirs) > 1 && cmd.Flags().Lookup("run").Value.Type() == "string" {
		return nil, console.UsageErrorf("%s: %d folders, want one run: %s", strings.Join(dirs, ", "), len(dirs), cmd.UseLine())
	}
	for _, dir := range dirs {
		if err := cmd.Flags().Set("run", dir); err != nil {
			return nil, console.UsageError{Err: err}
		}
	}
	return rest, nil
}

// meansFolder reports whether an argument that may name an experiment of a cluster is a folder instead. A path always is, since no name
// has a separator. A bare name is only if it is the folder of a run and no cluster is known: `export NAME --out NAME` makes it both.
func meansFolder(cmd *cobra.Command, arg string) bool {
	if arg == "." || arg == ".." || strings.ContainsAny(arg, "/"+string(filepath.Separator)) {
		return true
	}
	if !isRunFolder(arg) || console.Changed(cmd, "server") || console.Changed(cmd, "context") {
		return false
	}
	return !clustercmd.HasDefault()
}

// isRunFolder reports whether a training run has written to a folder.
func isRunFolder(path string) bool {
	for _, name := range []string{runlog.RunInfoFile, experimentFile} {
		if _, err := os.Stat(filepath.Join(path, name)); err != nil {
			return false
		}
	}
	return true
}
