package cli

import (
	"encoding/json"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/bench"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

func newBenchTrainCommand() *cobra.Command {
	var output string
	var repeat int
	var b backendFlags
	cmd := &cobra.Command{
		Use:   "train FILE [OTHER]",
		Short: "Time the training step of an experiment, or of two in turns",
		Long: `Time the training steps of an experiment. With two experiments the steps alternate, so that other load on the machine
affects both; the ratios are those of OTHER to FILE. If a ratio is close to 1, also run the two in the other order, because
the position of a program in memory can make a similar difference. Nothing is written.`,
		Example: `  coordinator bench train examples/two-moons.yaml
  coordinator bench train examples/two-moons.yaml examples/python/two-moons.yaml --repeat 1000`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) < 1 || len(args) > 2 {
				return console.UsageErrorf("%d files, want one or two: %s", len(args), cmd.UseLine())
			}
			return nil
		},
	}
	sets := console.AddSetFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		if err := console.CheckPositive(map[string]int{"repeat": repeat}); err != nil {
			return err
		}
		var configs []*experiment.Config
		for _, file := range args {
			cfg, err := console.LoadExperiment(cmd, file, *sets)
			if err != nil {
				return err
			}
			if err := b.override(cfg); err != nil {
				return err
			}
			configs = append(configs, cfg)
		}
		runs := make([]*bench.Train, len(configs))
		for i, cfg := range configs {
			run, failed := b.openTimed(cmd, cfg)
			if failed != nil {
				return failed
			}
			defer run.close(&err)
			runs[i] = &bench.Train{File: args[i], Model: cfg.Model.Kind, Params: models.NumParams(run.parts.Network), Backend: run.device.Kind(), Repeat: repeat, Learner: run.learner}
		}
		ratios, err := bench.InTurns(runs, repeat)
		if err != nil {
			return err
		}
		if output == "json" {
			return json.NewEncoder(cmd.OutOrStdout()).Encode(struct {
				Experiments []*bench.Train `json:"experiments"`
				Ratios      *bench.Ratios  `json:"ratios,omitempty"`
			}{runs, ratios})
		}
		for _, r := range runs {
			if err := console.Printf(cmd.OutOrStdout(), "%s, %s of %d parameters on %s: median %.3f ms (p10 %.3f of %d), processor time %.3f ms (p10 %.3f), first call %.0f ms\n",
				r.File, r.Model, r.Params, r.Backend, r.MedianMS, r.P10MS, r.Repeat, r.CPUMedianMS, r.CPUP10MS, r.FirstMS); err != nil {
				return err
			}
		}
		if ratios == nil {
			return nil
		}
		return console.Printf(cmd.OutOrStdout(), "the second to the first: %.3f of the time (p10 %.3f), %.3f of the processor time (p10 %.3f)\n", ratios.Median, ratios.P10, ratios.CPUMedian, ratios.CPUP10)
	}
	cmd.Flags().IntVar(&repeat, "repeat", 200, "training steps to time")
	b.add(cmd)
	console.AddOutputFlag(cmd, &output, "table", "table", "json")
	return cmd
}

// timed is a training whose steps are timed.
type timed struct {
	parts   *model.Model
	device  *backend.Backend
	learner engine.Learner
}

// openTimed makes the learner of an experiment, not yet started.
func (f *backendFlags) openTimed(cmd *cobra.Command, cfg *experiment.Config) (*timed, error) {
	parts, err := model.Build(cfg, nil, nil)
	if err != nil {
		return nil, err
	}
	device, learner, err := parts.Open(cmd.Context(), f.until(cmd))
	return &timed{parts, device, learner}, err
}

// close frees the device. Its error counts if there was none before.
func (t *timed) close(err *error) {
	t.learner.Close()
	if closing := t.device.Close(); *err == nil {
		*err = closing
	}
}
