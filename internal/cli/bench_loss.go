package cli

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/bench"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

func newBenchLossCommand() *cobra.Command {
	result := bench.Loss{Program: "kelvin"}
	var output string
	var b backendFlags
	var sets *[]string
	cmd := &cobra.Command{
		Use:   "loss --loss KIND",
		Short: "Time one training step of a loss",
		Long: `Time one training step of a loss: the batch, the chains if the loss needs any, the loss, its gradient and Adam. The
experiment is two moons with a 128-128 perceptron, and ten Langevin steps if the loss uses the chains of a ladder or a
replay buffer. --set changes any of its keys.`,
		Example: `  coordinator bench loss --loss score_matching -o json
  coordinator bench loss --loss flow_matching --model transformer --batch 64 --set data.dataset=npz \
      --set data.path=data/digits.npz --set data.array=images --set model.depth=2
  python3 -m benchmarks.speed.losses   # every loss in TorchEBM for comparison`,
		Args: console.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if err := console.CheckPositive(map[string]int{"batch": result.Batch, "repeat": result.Repeat}); err != nil {
				return err
			}
			if !slices.Contains(losses.KindNames(), result.Loss) {
				return console.FlagErrorf("--loss", "%q, want one of %s", result.Loss, strings.Join(losses.KindNames(), ", "))
			}
			cfg, err := recipes.Parse("bench.yaml", []byte(result.Experiment(b.kind)), *sets)
			if err != nil {
				return console.UsageError{Err: err}
			}
			run, err := b.openTimed(cmd, cfg)
			if err != nil {
				return err
			}
			defer run.close(&err)
			describeLoss(&result, run.parts, run.device)
			if err := result.Run(run.learner); err != nil {
				return err
			}
			if output == "json" {
				return json.NewEncoder(cmd.OutOrStdout()).Encode(result)
			}
			return console.Printf(cmd.OutOrStdout(), "%s, %s of %d parameters on %s, batch %d × %d: median %.3f ms (p10 %.3f, p90 %.3f of %d), first call %.0f ms\n",
				result.Loss, result.Model, result.Params, result.Backend, result.Batch, result.Dim, result.MedianMS, result.P10MS, result.P90MS, result.Repeat, result.FirstMS)
		},
	}
	f := cmd.Flags()
	f.StringVar(&result.Loss, "loss", "", "kind of the loss: "+strings.Join(losses.KindNames(), ", "))
	f.StringVar(&result.Model, "model", "", "kind of the model (default mlp, or field_mlp for a loss of fields)")
	f.IntVar(&result.Batch, "batch", 256, "data rows per step")
	f.IntVar(&result.Repeat, "repeat", 200, "training steps to time")
	sets = console.AddSetFlag(cmd)
	b.add(cmd)
	console.AddOutputFlag(cmd, &output, "table", "table", "json")
	return cmd
}

// describeLoss records what is timed, after all overrides.
func describeLoss(r *bench.Loss, parts *model.Model, device *backend.Backend) {
	cfg := parts.Config
	r.Loss, r.Model, r.Batch, r.Dim = cfg.Loss.Kind, cfg.Model.Kind, cfg.Train.Batch, parts.Data.Dim
	r.Params = models.NumParams(parts.Network)
	r.Backend, r.Threads = device.Kind(), cfg.Backend.Threads
}
