package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

func newBufferCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "buffer",
		Short: "Show, export or import the replay buffer",
		Long: `The replay buffer has the chains with which a training run continues: columns of states, one state on each rung. These commands
use the buffer in the last checkpoint of a run's folder (--run) or of an experiment in a cluster (NAME).`,
	}
	cmd.AddCommand(newBufferStatsCommand(), newBufferExportCommand(), newBufferImportCommand())
	return cmd
}

func newBufferStatsCommand() *cobra.Command {
	var from sourceFlags
	var out console.OutputFlag
	cmd := &cobra.Command{
		Use: "stats NAME | --run DIR", Short: "Summarise the states on every rung, and the ages of the columns",
		Long: `Summarise the states on every rung, over all coordinates and groups, and the ages of the columns: the scans since a column
last started from the reference. The states are in the model's coordinates; ` + "`coordinator buffer export`" + ` gives their units.`,
		Example: "  coordinator buffer stats --run runs/two-moons\n  coordinator buffer stats two-moons -o json",
	}
	from.add(cmd, "to read")
	out.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		cut, src, done, err := from.load(cmd, args)
		if err != nil {
			return err
		}
		defer done()
		buffer, err := cuts.ReadBuffer(cut)
		if err != nil {
			return err
		}
		stats := struct {
			api.Meta
			cuts.BufferStats
		}{api.Kind("BufferStats"), buffer.Stats()}
		return out.Print(cmd.OutOrStdout(), stats, func() *console.Sheet { return bufferSheet(src.Name(), stats.BufferStats) })
	}
	return cmd
}

func bufferSheet(name string, b cuts.BufferStats) *console.Sheet {
	s := &console.Sheet{Header: []string{"rung", "β", "mean", "std", "min", "max"}}
	s.Title = fmt.Sprintf("%s, step %d", name, b.Step)
	s.Notes = []string{
		fmt.Sprintf("%d %s of %d columns, %d live; %s", b.Groups, console.Plural(b.Groups, "group"), b.Columns, b.Live, console.FormatSize(float64(b.Bytes))),
		fmt.Sprintf("ages %d to %d scans, mean %.1f", b.AgeMin, b.AgeMax, b.AgeMean),
		fmt.Sprintf("%d drawn, %d refilled; %d restarts, %d round trips", b.Drawn, b.Refilled, b.Restarts, b.Trips),
	}
	for _, r := range b.Rungs {
		s.Row(r.Rung, fmt.Sprintf("%.4g", r.Beta), fmt.Sprintf("%.4g", r.Mean), fmt.Sprintf("%.4g", r.Std), fmt.Sprintf("%.4g", r.Min), fmt.Sprintf("%.4g", r.Max))
	}
	return s
}

// aboutArrays describes the file of export and import.
const aboutArrays = `rung0 to rungN [columns, dim] are the states, from the hottest rung to the target, and ages
[columns] are in scans. With a ladder there are also labels [rungs, columns], the walker on each rung, and betas [rungs]. With
several groups, the names start with group0_ and so on.

The states are in the model's coordinates: in the units of the data they are rung / data_scale + data_shift, both [dim]. If the
model maps the columns of a table or the channels of images, x [columns, dim] is the target rung in the units of the data, and
data_transform or data_channels has the map, for an import.`

func newBufferExportCommand() *cobra.Command {
	var from sourceFlags
	var out string
	cmd := &cobra.Command{
		Use:     "export NAME | --run DIR",
		Short:   "Write the buffer as an npz file",
		Long:    "Write the replay buffer of a checkpoint as an npz file: " + aboutArrays + "\n\nA new training starts from the file with --set buffer.file=FILE.",
		Example: "  coordinator buffer export --run runs/two-moons --out buffer.npz",
	}
	from.add(cmd, "to read")
	cmd.Flags().StringVar(&out, "out", "", "the npz `file`")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if out == "" {
			return console.FlagErrorf("--out", "missing, want the npz file to write")
		}
		if err := console.CheckOutput("--out", out, "npz"); err != nil {
			return err
		}
		cut, _, done, err := from.load(cmd, args)
		if err != nil {
			return err
		}
		defer done()
		buffer, err := cuts.ReadBuffer(cut)
		if err != nil {
			return err
		}
		facts, err := model.ReadFacts(cut)
		if err != nil {
			return err
		}
		if err := runs.WriteArrays(out, model.BufferArrays(buffer, facts)); err != nil {
			return err
		}
		if facts == nil {
			note := runlog.Note{Code: "buffer", Text: "the checkpoint is of an earlier version, and does not say the units of its states", Warning: true}
			if err := console.PrintNotes(cmd, []runlog.Note{note}); err != nil {
				return err
			}
		}
		s := buffer.Stats()
		return console.Printf(cmd.OutOrStdout(), "%d columns of %d rungs, step %d → %s\n", s.Groups*s.Columns, len(s.Rungs), s.Step, out)
	}
	return cmd
}

func newBufferImportCommand() *cobra.Command {
	var from sourceFlags
	var file string
	cmd := &cobra.Command{
		Use:   "import NAME | --run DIR",
		Short: "Put the buffer of an npz file into the last checkpoint",
		Long: `Replace the replay buffer of the last checkpoint by that of an npz file: ` + aboutArrays + `

States in other units than the model's are converted. For your own rows in the units of the data, give data_shift = 0 and
data_scale = 1; a file without units is taken to be in the model's coordinates.

The file must have every rung, with the shape of the training and finite numbers. Ages and labels do not change if the file
has none; betas and x are ignored. Each column must contain every walker once. After an error nothing is changed. A run must
not be training, and an experiment must be paused (` + "`coordinator pause NAME --wait`" + `).`,
		Example: "  coordinator buffer import --run runs/two-moons --from buffer.npz",
	}
	from.add(cmd, "")
	cmd.Flags().StringVar(&file, "from", "", "the npz `file`")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if file == "" {
			return console.FlagErrorf("--from", "missing, want the npz file to read")
		}
		arrays, err := datasets.ReadNPZ(file)
		if err != nil {
			return err
		}
		src, done, err := from.open(args)
		if err != nil {
			return err
		}
		defer done()
		version, err := src.Version(cmd.Context()) // before the cut is read
		if err != nil {
			return err
		}
		cut, err := src.Load(cmd.Context(), last)
		if err != nil {
			return err
		}
		buffer, err := cuts.ReadBuffer(cut)
		if err != nil {
			return err
		}
		facts, err := model.ReadFacts(cut)
		if err != nil {
			return err
		}
		arrays, notes, err := model.ConvertBuffer(arrays, facts)
		if err == nil {
			err = buffer.SetArrays(cut, arrays)
		}
		if err != nil {
			return console.UsageErrorf("%s: %w", file, err)
		}
		if err := console.PrintNotes(cmd, notes); err != nil {
			return err
		}
		if err := src.Replace(cmd.Context(), cut, version); err != nil {
			return err
		}
		s := buffer.Stats()
		return console.Printf(cmd.OutOrStdout(), "%d columns of %d rungs from %s are in the checkpoint of step %d; %s\n", s.Groups*s.Columns, len(s.Rungs), file, s.Step, src.HowToContinue())
	}
	return cmd
}
