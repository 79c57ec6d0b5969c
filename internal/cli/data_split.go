package cli

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

func newDataSplitCommand() *cobra.Command {
	var dir, out string
	cmd := &cobra.Command{
		Use:   "split --run DIR",
		Short: "Write the indices of a run's training, validation and test rows",
		Long: `Write the indices of a run's rows, from 0, as the arrays train, validation and test of an npz file, so that a control can get
the same rows. With data.test_path, test has the indices in that file. The run's data must be there, and unchanged.`,
		Example: `  coordinator data split --run runs/cells --out split.npz`,
		Args:    console.NoArgs,
	}
	cmd.Flags().StringVar(&dir, "run", "", "the run's folder")
	cmd.Flags().StringVar(&out, "out", "split.npz", "npz `file`")
	cmd.RunE = func(cmd *cobra.Command, _ []string) (err error) {
		if err := errors.Join(needRun(dir), console.CheckOutput("--out", out, "npz")); err != nil {
			return err
		}
		run, err := openRun(cmd, dir, backendFlags{})
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, run.Close()) }()
		m := run.Parts
		if m.Missing != nil || m.Changed != "" {
			return fmt.Errorf("run %s: no split: %s; restore the data", dir, m.RowsNote())
		}
		if m.Config.Data.Path == "" {
			return fmt.Errorf("run %s: its rows are not from a file, so they have no indices: want a run with data.path", dir)
		}
		var arrays []datasets.Array
		for i, d := range []*datasets.Dataset{m.Data, m.Data.Validation, m.Test} {
			indices := []int32{}
			if d != nil {
				positions, err := d.Positions()
				if err != nil {
					return err
				}
				for _, position := range positions {
					indices = append(indices, int32(position))
				}
			}
			arrays = append(arrays, datasets.Array{Name: []string{"train", "validation", "test"}[i], Shape: []int{len(indices)}, Data: indices})
		}
		if err := writeArrays(cmd, out, arrays); err != nil {
			return err
		}
		return console.Printf(cmd.OutOrStdout(), "%d training, %d validation and %d test rows → %s\n", arrays[0].Shape[0], arrays[1].Shape[0], arrays[2].Shape[0], out)
	}
	return cmd
}
