package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/bench"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/engine"
)

func newBenchSwapCommand() *cobra.Command {
	result := bench.Swap{Program: "kelvin"}
	var output string
	cmd := &cobra.Command{
		Use:   "swap",
		Short: "Time a swap sweep between replicas over a broker on this machine",
		Long: `Time the swaps of a ladder whose rungs are on separate replicas. Each replica sends the energies of its chains to the lead,
which sends all of them to everyone; then all replicas compute the same decisions. With --exchange state, they also exchange
the states that move. Coordinator, replicas and message server are the real ones, but in one process. Replicas reach the
server over the loopback interface (--link tcp) or within the process. Instead of chain steps, random energies are used,
with which a third of the swaps is accepted.`,
		Example: `  coordinator bench swap --rungs 8 --chains 1024 --exchange label -o json
  coordinator bench swap --rungs 32 --chains 64 --exchange state --dim 3072`,
		Args: console.NoArgs,
	}
	f := cmd.Flags()
	f.StringVar(&result.Exchange, "exchange", "label", "what an accepted swap moves: label or state")
	f.IntVar(&result.Rungs, "rungs", 8, "rungs, each a shard")
	f.IntVar(&result.Chains, "chains", 1024, "chains per rung")
	f.IntVar(&result.Dim, "dim", 2, "numbers of a state")
	f.IntVar(&result.Replicas, "replicas", 0, "replicas; 0 is one for each rung")
	f.StringVar(&result.Link, "link", "tcp", "how replicas reach the broker: tcp or process")
	f.IntVar(&result.Sweeps, "sweeps", 500, "sweeps to time")
	console.AddOutputFlag(cmd, &output, "table", "table", "json")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if result.Replicas == 0 {
			result.Replicas = result.Rungs
		}
		if err := console.CheckPositive(map[string]int{"rungs": result.Rungs, "chains": result.Chains, "dim": result.Dim, "replicas": result.Replicas, "sweeps": result.Sweeps}); err != nil {
			return err
		}
		switch {
		case result.Rungs < 2:
			return console.FlagErrorf("--rungs", "1, want at least 2")
		case result.Replicas > result.Rungs:
			return console.FlagErrorf("--replicas", "%d, want at most the %d of --rungs", result.Replicas, result.Rungs)
		case !slices.Contains(engine.Exchanges(), result.Exchange):
			return console.FlagErrorf("--exchange", "%q, want %s", result.Exchange, strings.Join(engine.Exchanges(), " or "))
		case result.Link != "tcp" && result.Link != "process":
			return console.FlagErrorf("--link", "%q, want tcp or process", result.Link)
		}
		if err := result.Run(cmd.Context()); err != nil {
			return err
		}
		if output == "json" {
			return console.WriteJSON(cmd.OutOrStdout(), result)
		}
		return console.Printf(cmd.OutOrStdout(), "exchange %s, %d rungs of %d chains × %d on %d replicas over %s: median %.3f ms (p90 %.3f, p99 %.3f of %d; %.3f of it decide), %.1f sweeps/s, acceptance %.2f, %.1f B of energies per chain and replica, %s of states per sweep\n",
			result.Exchange, result.Rungs, result.Chains, result.Dim, result.Replicas, result.Link, result.MedianMS, result.P90MS, result.P99MS, result.Sweeps, result.DecideMS, result.PerSecond, result.Acceptance, result.EnergyBytes, console.FormatSize(result.RowBytes))
	}
	return cmd
}
