package cli

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file has the commands that are another way to call one that exists. run_arguments.go lets all commands take a run in the same ways.

// newOutliersCommand is `energies --outliers`.
func newOutliersCommand() *cobra.Command {
	cmd := newEnergiesCommand()
	cmd.Use = "outliers FILE --run DIR"
	cmd.Short = "Score how unusual each row of a table is"
	cmd.Long = `Give each row of a table an outlier score under a trained model: about -log of the share of the model's rows that are as
unusual. --top lists the rows with the highest scores, and --odd-cells names the cell that fits least in each.

This is ` + "`coordinator energies --outliers`" + `, whose help describes the files. It needs the default model of tables; for other
models, rank rows with ` + "`coordinator energies --top`" + `.`
	cmd.Example = `  coordinator outliers orders.csv --run runs/orders --top 10
  coordinator outliers orders.csv --run runs/orders --odd-cells --out scores.csv`
	_ = cmd.Flags().Lookup("outliers").Value.Set("true") // a valid value; the flag itself does not count as given
	for _, name := range strings.Fields("outliers model energy params dim times weight any-units") {
		_ = cmd.Flags().MarkHidden(name) // they do not apply here, and energies explains why; a missing one needs no hiding
	}
	return cmd
}

// withLocalResume lets the cluster's command resume also continue the run in a folder, as `train --resume` does.
func withLocalResume(cmd *cobra.Command) *cobra.Command {
	cmd.Use = "resume DIR | NAME…"
	cmd.Short = "Continue an interrupted run, or a paused experiment of a cluster"
	cmd.Long = "Continue the run in the folder DIR from its last checkpoint, with its own settings; --set changes some, such as train.steps.\n" +
		"This is `coordinator train DIR/experiment.yaml --out DIR --resume`, which has more options.\n\nOn a cluster: " + cmd.Long
	cmd.Example = "  coordinator resume runs/two-moons\n  coordinator resume runs/two-moons --set train.steps=20000\n" + cmd.Example
	clusterOnly := flagNames(cmd.Flags())

	train := newTrainCommand()
	trainFlags := []string{"replicas", "backend", "quiet", "verbose"}
	for _, name := range append([]string{"set"}, trainFlags...) {
		cmd.Flags().AddFlag(train.Flags().Lookup(name)) // shared, so that train sees what was given
	}
	dir := cmd.Flags().String("run", "", "the `folder` of a run, instead of the argument DIR")

	checkNames, onCluster := cmd.Args, cmd.RunE
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if *dir == "" && !slices.ContainsFunc(args, func(arg string) bool { return meansFolder(cmd, arg) }) {
			if err := console.RefuseFlags(cmd, "is for the folder of a run, not for an experiment of a cluster", trainFlags...); err != nil {
				return err
			}
			return checkNames(cmd, args)
		}
		if len(args) > 1 || len(args) == 1 && *dir != "" {
			return console.UsageErrorf("%s: want one folder, since runs are resumed one at a time: %s", strings.Join(args, ", "), cmd.UseLine())
		}
		if len(args) == 1 {
			*dir = args[0]
		}
		return console.RefuseFlags(cmd, "is for experiments of a cluster, not for the folder of a run", clusterOnly...)
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if *dir == "" {
			return onCluster(cmd, args)
		}
		return resumeFolder(cmd, train, *dir)
	}
	return cmd
}

// resumeFolder continues the run in dir by the command train, with the context and the output of cmd.
func resumeFolder(cmd, train *cobra.Command, dir string) error {
	if !isRunFolder(dir) {
		return fmt.Errorf("%s: %w: want the --out of `coordinator train`; a sampling continues with `coordinator sample --resume`", dir, runs.ErrNoRun)
	}
	if info, err := runlog.ReadRunInfo(dir); err == nil && info.Replicas > 1 && !console.Changed(cmd, "replicas") {
		_ = console.Printf(cmd.ErrOrStderr(), "note: the run had %d replicas, and continues on one unless you give --replicas\n", info.Replicas)
	}
	train.SetContext(cmd.Context())
	train.SetOut(cmd.OutOrStdout())
	train.SetErr(cmd.ErrOrStderr())
	if err := errors.Join(train.Flags().Set("out", dir), train.Flags().Set("resume", "true")); err != nil {
		return err
	}
	err := train.RunE(train, []string{filepath.Join(dir, experimentFile)})
	if errors.Is(err, runs.ErrInterrupted) { // the advice of train names its own flag
		if info, readErr := runlog.ReadRunInfo(dir); readErr == nil {
			return fmt.Errorf("%w: step %s is saved in %s, and the same command continues", runs.ErrInterrupted, progress.FormatSteps(info.Steps, info.StepsWanted), dir)
		}
	}
	return err
}

func flagNames(flags *pflag.FlagSet) (names []string) {
	flags.VisitAll(func(f *pflag.Flag) { names = append(names, f.Name) })
	return names
}

// localEquivalents says, for commands of a cluster, what does the same for the folder DIR of a run.
var localEquivalents = map[string]string{
	"export": "it needs no download: `coordinator params export DIR --out FILE` writes its weights, and `coordinator checkpoint export DIR --out FOLDER` a checkpoint",
	"delete": "nothing of the run is stored elsewhere, so remove the folder as you would any other",
	"pause":  "Ctrl-C or SIGTERM saves and ends its training, and `coordinator resume DIR` continues it",
	"cancel": "Ctrl-C or SIGTERM saves and ends its training",
	"watch":  "`coordinator ui DIR` follows it",
	"logs":   "`coordinator ui DIR` follows it, and " + runlog.MetricsFile + " in it has the metrics",
	"wait":   "its " + runlog.RunInfoFile + " has the key ended once the training has ended",
}

// pointToLocalEquivalents makes the commands of [localEquivalents] refuse a folder, and say what to do instead.
func pointToLocalEquivalents(root *cobra.Command) {
	for _, cmd := range root.Commands() {
		advice, ok := localEquivalents[cmd.Name()]
		if !ok {
			continue
		}
		dir := cmd.Flags().String("run", "", "")
		cmd.Flags().Lookup("run").Hidden = true
		checkNames := cmd.Args
		cmd.Args = func(cmd *cobra.Command, args []string) error {
			folder := *dir
			if i := slices.IndexFunc(args, func(arg string) bool { return meansFolder(cmd, arg) }); i >= 0 {
				folder = args[i]
			}
			if folder == "" {
				return checkNames(cmd, args)
			}
			return console.UsageErrorf("%s: %s is for experiments of a cluster; for the folder of a run, %s", folder, cmd.Name(), strings.ReplaceAll(advice, "DIR", folder))
		}
	}
}
