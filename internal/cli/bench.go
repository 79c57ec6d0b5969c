package cli

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/bench"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

func newBenchCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "bench",
		Short: "Measure the parts that determine the speed of a run",
	}
	cmd.AddCommand(newBenchStepCommand(), newBenchTrainCommand(), newBenchLossCommand(), newBenchSwapCommand(), newBenchAverageCommand())
	return cmd
}

func newBenchStepCommand() *cobra.Command {
	result := bench.Step{Program: "kelvin"}
	var output string
	var cfg backend.Config
	var opts backend.Options
	cmd := &cobra.Command{
		Use:   "step",
		Short: "Time one persistent-CD training step (Langevin, Adam) of a 2-H-H-1 MLP or a convolutional energy",
		Example: `  coordinator bench step --batch 128 --hidden 64 --steps 10 -o json
  coordinator bench step --image 28 --channels 16,32 --batch 16 --steps 5
  python3 -m benchmarks.speed.step   # the same steps in other programs for comparison`,
		Args: console.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if err := console.CheckPositive(map[string]int{"batch": result.Batch, "hidden": result.Hidden, "steps": result.Steps, "repeat": result.Repeat}); err != nil {
				return err
			}
			if images := cmd.Flags().Changed("image"); images && cmd.Flags().Changed("hidden") {
				return console.FlagErrorf("--image and --hidden", "want one of them, a convolutional energy or an MLP")
			} else if !images && cmd.Flags().Changed("channels") {
				return console.FlagErrorf("--channels", "is for a convolutional energy, which needs --image")
			} else if images {
				if err := checkImages(&result); err != nil {
					return err
				}
				result.Hidden = 0
			} else {
				result.Channels = nil
			}
			network, err := result.Network()
			if err != nil {
				return err
			}
			if err := cfg.Validate(); err != nil {
				return console.UsageError{Err: err}
			}
			opts.Progress = cmd.ErrOrStderr()
			b, err := backend.Open(cmd.Context(), cfg, opts)
			if err != nil {
				return err
			}
			defer func() {
				if closing := b.Close(); err == nil {
					err = closing
				}
			}()
			if b.Kind() != backend.CUDA && (cfg.Precision != backend.Float32 || cfg.Convolutions != backend.XLAConvolutions) {
				return console.FlagErrorf("--precision, --convolutions", "are for %s, and this is %s", backend.CUDA, b.Kind())
			}
			result.Backend, result.Threads = b.Kind(), cfg.Threads
			if err := result.Run(b, network); err != nil {
				return err
			}
			if output == "json" {
				return json.NewEncoder(cmd.OutOrStdout()).Encode(result)
			}
			_, err = fmt.Fprintf(cmd.OutOrStdout(), "%s, batch %d, %s, %d chain steps on %s: median %.3f ms (p10 %.3f, p90 %.3f of %d), processor time %.3f ms, %.0f %% of the peak, first call %.0f ms\n",
				result.Backend, result.Batch, result.Describe(), result.Steps, result.Chains, result.MedianMS, result.P10MS, result.P90MS, result.Repeat, result.CPUMS, 100*result.PeakShare, result.FirstMS)
			return err
		},
	}
	f := cmd.Flags()
	f.IntVar(&result.Batch, "batch", 128, "chains, and data rows per step")
	f.IntVar(&result.Hidden, "hidden", 64, "width of the two hidden layers")
	f.IntVar(&result.Image, "image", 0, "height and width of grey images, for a convolutional energy instead of an MLP")
	f.IntSliceVar(&result.Channels, "channels", []int{16, 32}, "channels of the stages of the convolutional energy")
	f.IntVar(&result.Steps, "steps", 10, "Langevin steps a training step")
	f.IntVar(&result.Repeat, "repeat", 200, "training steps to time")
	f.StringVar(&cfg.Kind, "backend", "auto", "auto, xla:cuda, xla:cpu or go")
	f.StringVar(&cfg.Chains, "chains", "auto", "where chain steps compute: auto, go or same")
	f.StringVar(&cfg.Precision, "precision", backend.Float32, "of products on a GPU: "+console.OneOf(backend.Precisions()))
	f.StringVar(&cfg.Convolutions, "convolutions", backend.XLAConvolutions, "how a GPU computes them: "+console.OneOf(backend.ConvolutionKinds()))
	f.IntVar(&cfg.Threads, "threads", 2, "threads on the CPU")
	f.BoolVar(&opts.NoInstall, "no-install", false, "never download the XLA plugin")
	console.AddOutputFlag(cmd, &output, "table", "table", "json")
	return cmd
}

// checkImages returns a usage error if no convolutional energy has this image and these channels.
func checkImages(r *bench.Step) error {
	if len(r.Channels) == 0 || slices.Min(r.Channels) < 1 {
		return console.FlagErrorf("--channels", "%v, want at least one number, each at least 1", r.Channels)
	}
	if halvings := len(r.Channels) - 1; r.Image < 1 || halvings > 16 || r.Image%(1<<halvings) != 0 {
		return console.FlagErrorf("--image", "%d, want a positive multiple of %d: the image is halved after each of --channels but the last", r.Image, 1<<min(halvings, 16))
	}
	return nil
}
