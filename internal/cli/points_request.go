package cli

import (
	"io"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
)

// pointsRequest has the settings that the commands energies and fill share: a file of rows, and the energy that is asked about them.
type pointsRequest struct {
	points, dir string
	readings    []string
	energy      energyFlags
	product     productFlags
	backend     backendFlags
}

// bindShared gives these settings but the file their names and defaults. dimUse and readUse are the help of --dim and --read, which name
// the command's argument.
func (r *pointsRequest) bindShared(cmd console.Call, dimUse, readUse string) {
	f := cmd.Flags()
	f.StringVar(&r.dir, "run", "", "the folder of a run")
	f.StringVar(&r.energy.name, "energy", "", "`name` of an analytic energy, see coordinator sample --help")
	f.StringVar(&r.energy.model, "model", "", modelUse)
	f.StringArrayVar(&r.energy.sets, "set", nil, "a parameter of the analytic energy, what a file leaves open, or model.blend of a run, `key=value`; may be given several times")
	f.IntVar(&r.energy.dim, "dim", 0, dimUse)
	f.StringArrayVar(&r.readings, "read", nil, readUse+", a `key=value` of the data section; may be given several times")
	r.product.add(cmd)
	r.backend.add(cmd)
	r.backend.addParams(cmd, "instead of the run's, with --run; those of the .mlir of JAX, with --model")
}

func (r *pointsRequest) setPoints(file string) { r.points = file }

// runSummarised lets a command do some work and print its summary as --output says. file gets the command's argument, if it has one.
func runSummarised[S interface{ print(io.Writer) error }](cmd *cobra.Command, file *string, work func(console.Call) (S, error)) {
	var output string
	console.AddOutputFlag(cmd, &output, "table", "table", "json")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if len(args) > 0 {
			*file = args[0]
		}
		summary, err := work(cmd)
		if err != nil {
			return err
		}
		if output == "json" {
			return console.WriteJSON(cmd.OutOrStdout(), summary)
		}
		return summary.print(cmd.OutOrStdout())
	}
}
