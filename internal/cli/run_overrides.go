package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
)

// keyFlag is a flag that is short for --set with a key of a run's experiment.
type keyFlag struct{ flag, key string }

// The flags of sample --run and of evaluate that are keys.
var (
	samplingKeys = []keyFlag{{"chains", "tempering.chains"}, {"rungs", "tempering.rungs"}, {"sampler", "sampler.kind"}, {"steps", "sampler.steps"}, {"step-size", "sampler.step_size"}, {"noise-scale", "sampler.noise_scale"}}
	lengthKeys   = []keyFlag{{"chains", "tempering.chains"}, {"samples", "evaluate.samples"}, {"scans", "evaluate.scans"}, {"measure", "evaluate.measure"}, {"budget", "evaluate.budget"}}
)

// addLengthFlags adds the flags that make an evaluation shorter or longer, and --set.
func addLengthFlags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.Int("samples", 0, "samples to draw (default: evaluate.samples of the run)")
	f.Int("scans", 0, "scans of new chains before they count, in which a ladder adapts (default: evaluate.scans)")
	f.Int("measure", 0, "scans of a ladder that measure log Z, and up to four times as many if that makes it reliable; 0: none (default: evaluate.measure)")
	f.Int("chains", 0, "chains, or ladders, in parallel (default: tempering.chains)")
	f.Float64("budget", 0, "largest work, as a share of the training's; 0: no limit (default: evaluate.budget, or 0 with --scans or --measure)")
	f.StringArray("set", nil, "override a key of the sections sampler or evaluate, tempering.rungs, tempering.reference or model.blend: `a.b=c`; may be given several times")
}

// overrideSets returns the settings of the flags that are keys and of --set, each key=value.
func overrideSets(cmd console.Call, keys []keyFlag) (sets []string) {
	for _, k := range keys {
		if cmd.Flags().Changed(k.flag) {
			sets = append(sets, fmt.Sprintf("%s=%s", k.key, console.FlagValue(cmd, k.flag)))
		}
	}
	own, _ := cmd.Flags().GetStringArray("set") // every command with such keys has the flag
	return append(sets, own...)
}
