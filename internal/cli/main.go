package cli

import (
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	_ "github.com/kelvin-ebm/kelvin/internal/cli/hugepages"
	"github.com/kelvin-ebm/kelvin/internal/cli/process"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Main runs the command that the process was given, and exits with its code.
func Main() { os.Exit(run(os.Args[1:])) }

func run(args []string) int {
	ctx, stop := process.WatchInterrupts()
	defer stop()
	root := newRootCommand()
	root.SetArgs(args)
	root.SetOut(usertext.Guard(os.Stdout))
	root.SetErr(usertext.Guard(os.Stderr))
	datasets.Tell(func(line string) { _ = console.Printf(root.ErrOrStderr(), "%s\n", line) })
	cmd, err := checkCommand(root, args)
	if err == nil {
		cmd, err = root.ExecuteContextC(ctx)
	}
	if err != nil {
		readForms(cmd, args)
		printError(root.ErrOrStderr(), cmd, err)
		return console.ExitCode(err)
	}
	return 0
}

func newRootCommand() *cobra.Command {
	cobra.EnableCommandSorting = false // commands are listed in the order of use
	root := &cobra.Command{
		Use:   "coordinator",
		Short: "Train energy-based models and sample posteriors with parallel tempering",
		Long: `Train energy-based models, and sample Bayesian posteriors, with parallel tempering.

To start: ` + "`coordinator train examples/particles.yaml`" + ` in Kelvin's checkout trains the example of the README; elsewhere,
` + "`coordinator init particles`" + ` writes it. ` + "`coordinator train FILE`" + ` models a table, an alignment or images of your own.
` + "`coordinator sample --model FILE`" + ` samples a posterior or another energy of your own, and estimates its log Z.

The folder of a run may be an argument or --run DIR, in every command that takes one.`,
		Example: `  coordinator train examples/particles.yaml
  coordinator init particles && coordinator train particles.yaml
  coordinator train examples/data/orders.csv
  coordinator sample --model posterior.onnx --report posterior`,
		SilenceUsage:  true,
		SilenceErrors: true,
		Version:       replica.Version(),
	}
	addCommonFlags(root)
	root.SetFlagErrorFunc(func(_ *cobra.Command, err error) error { return console.UsageError{Err: err} })
	for _, g := range []struct {
		id, title string
		commands  []*cobra.Command
	}{
		{"begin", "To begin:", []*cobra.Command{newDemoCommand(), newInitCommand(), newDoctorCommand()}},
		{"train", "Train a model:", []*cobra.Command{newTrainCommand(), withLocalResume(clustercmd.NewResumeCommand()), newRunCommand(), newSweepCommand()}},
		{"use", "Use a trained model, or sample a posterior:", []*cobra.Command{newSampleCommand(), newEnergiesCommand(), newPredictCommand(), newOutliersCommand(), newProbeCommand(), newFillCommand(), newMutantsCommand(), newContactsCommand()}},
		{"inspect", "Inspect and compare runs:", []*cobra.Command{newEvaluateCommand(), newPlotCommand(), newUICommand(), newNoteCommand(), newCompareCommand()}},
		{"ladder", "Ladders and checkpoints:", []*cobra.Command{newTemperingCommand(), newCutCommand(), newBufferCommand(), newParamsCommand()}},
		{"files", "Experiments and data:", []*cobra.Command{newConfigCommand(), newDataCommand(), newPlanCommand()}},
		{"cluster", "Experiments on a cluster:", append(clustercmd.NewExperimentCommands(readSampling), newExportCommand())},
		{"operate", "Run a cluster:", clustercmd.NewOperatorCommands(readSampling, compareForPage)},
		{"machine", "This machine, and other programs:", []*cobra.Command{newBackendCommand(), newBenchCommand(), newSessionCommand(), newChainsCommand(), clustercmd.NewReplicaCommand(), newVersionCommand()}},
	} {
		root.AddGroup(&cobra.Group{ID: g.id, Title: g.title})
		for _, cmd := range g.commands {
			cmd.GroupID = g.id
			root.AddCommand(cmd)
		}
	}
	pointToLocalEquivalents(root)
	acceptBothFormsOfRuns(root)
	groupFlags(root)
	console.FitHelp(root)
	helpWithoutCommand(root)
	warnOfRepeatedFlags(root)
	root.SetHelpCommandGroupID("machine")
	root.SetCompletionCommandGroupID("machine")
	return root
}

// checkCommand returns the error for a command that does not exist, with the command in which it was looked for. Cobra reads the flags
// first, so it would blame them, or answer --help as if the command existed.
func checkCommand(root *cobra.Command, args []string) (*cobra.Command, error) {
	if len(args) > 0 && strings.HasPrefix(args[0], cobra.ShellCompRequestCmd) { // a shell completes a word
		return root, nil
	}
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd(args...)
	if len(args) > 0 && args[0] == "help" {
		args = args[1:]
	}
	cmd, rest, err := root.Find(args)
	if err != nil || !cmd.HasSubCommands() {
		return cmd, nil
	}
	for i := 0; i < len(rest); i++ {
		word := rest[i]
		if !strings.HasPrefix(word, "-") {
			if slices.ContainsFunc(cmd.Commands(), func(sub *cobra.Command) bool { return sub.Name() == word || sub.HasAlias(word) }) {
				break // after a flag that Cobra adds later
			}
			return cmd, cmd.ValidateArgs([]string{word}) // backup also takes a file here
		}
		name, _, hasValue := strings.Cut(strings.TrimLeft(word, "-"), "=")
		f := cmd.Flag(name)
		if f == nil && name != "help" && name != "h" {
			break // the flag is the first mistake
		}
		if f != nil && f.NoOptDefVal == "" && !hasValue {
			i++
		}
	}
	return cmd, nil
}

// warnOfRepeatedFlags warns when a second value of a flag replaces the first, in a command and all below it.
func warnOfRepeatedFlags(cmd *cobra.Command) {
	process.WarnOfRepeatedFlags(cmd.Flags(), cmd.ErrOrStderr)
	process.WarnOfRepeatedFlags(cmd.PersistentFlags(), cmd.ErrOrStderr)
	for _, sub := range cmd.Commands() {
		warnOfRepeatedFlags(sub)
	}
}

// helpWithoutCommand makes commands with subcommands show these if none is given. An unknown subcommand is a usage error with exit code 2.
func helpWithoutCommand(cmd *cobra.Command) {
	if cmd.HasSubCommands() && cmd.RunE == nil {
		cmd.Args, cmd.RunE = console.NoArgs, func(cmd *cobra.Command, _ []string) error { return cmd.Help() }
	}
	for _, sub := range cmd.Commands() {
		helpWithoutCommand(sub)
	}
}
