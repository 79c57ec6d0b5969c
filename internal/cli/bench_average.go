package cli

import (
	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/bench"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
)

func newBenchAverageCommand() *cobra.Command {
	result := bench.Average{Program: "kelvin"}
	var output string
	cmd := &cobra.Command{
		Use:   "average",
		Short: "Time an averaging round in every wire format",
		Long: `Time an averaging round (outer: mean) with every number format, in GB of float32 parameters per second and core. There are
three times: a group encodes its contribution; the leader checks it; the leader decodes all contributions, computes their
mean and makes the outer step.`,
		Example: "  coordinator bench average --params 4194304 --groups 8 -o json",
		Args:    console.NoArgs,
	}
	f := cmd.Flags()
	f.IntVar(&result.Params, "params", 1<<20, "parameters of a group")
	f.IntVar(&result.Groups, "groups", 8, "groups")
	f.IntVar(&result.Rounds, "rounds", 20, "rounds to time, of each format")
	console.AddOutputFlag(cmd, &output, "table", "table", "json")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if err := console.CheckPositive(map[string]int{"params": result.Params, "groups": result.Groups, "rounds": result.Rounds}); err != nil {
			return err
		}
		if result.Groups < 2 {
			return console.FlagErrorf("--groups", "1, want at least 2: one group has nothing to average")
		}
		for _, format := range averaging.Formats {
			if err := cmd.Context().Err(); err != nil {
				return err
			}
			got, err := result.Run(format)
			if err != nil {
				return err
			}
			result.Formats = append(result.Formats, got)
		}
		if output == "json" {
			return console.WriteJSON(cmd.OutOrStdout(), result)
		}
		for _, r := range result.Formats {
			if err := console.Printf(cmd.OutOrStdout(), "%s, %d groups of %d parameters: encode %.2f GB/s, check %.2f GB/s, mean %.2f GB/s; the leader takes %.1f ms per round\n",
				r.Format, result.Groups, result.Params, r.EncodeGBps, r.CheckGBps, r.MeanGBps, r.RoundMS); err != nil {
				return err
			}
		}
		return nil
	}
	return cmd
}
