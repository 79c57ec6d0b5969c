package main

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/local"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// trainBench has the times of the training steps of one experiment.
type trainBench struct {
	File     string  `json:"file"`
	Model    string  `json:"model"`
	Params   int     `json:"params"`
	Backend  string  `json:"backend"`
	Repeat   int     `json:"repeat"`
	FirstMS  float64 `json:"first_ms"` // with compiling
	MinMS    float64 `json:"min_ms"`
	P10MS    float64 `json:"p10_ms"`
	MedianMS float64 `json:"median_ms"`
	// Processor time of all threads of the process in a step.
	CPUP10MS    float64 `json:"cpu_p10_ms"`
	CPUMedianMS float64 `json:"cpu_median_ms"`

	learner    engine.Learner
	times, cpu []float64
}

// benchRatios has the figures of the second experiment divided by those of the first.
type benchRatios struct {
	P10       float64 `json:"p10"`
	Median    float64 `json:"median"` // of the pairs
	CPUP10    float64 `json:"cpu_p10"`
	CPUMedian float64 `json:"cpu_median"` // of the pairs
}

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
				return usageErrorf("%d files, want one or two: %s", len(args), cmd.UseLine())
			}
			return nil
		},
	}
	sets := addSetFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		if err := positive(map[string]int{"repeat": repeat}); err != nil {
			return err
		}
		var configs []*experiment.Config
		for _, file := range args {
			cfg, err := loadExperiment(cmd, file, *sets)
			if err != nil {
				return err
			}
			if err := b.override(cfg); err != nil {
				return err
			}
			configs = append(configs, cfg)
		}
		runs := make([]*trainBench, len(configs))
		for i, cfg := range configs {
			run, failed := b.openTimed(cmd, cfg)
			if failed != nil {
				return failed
			}
			defer run.close(&err)
			runs[i] = &trainBench{File: args[i], Model: cfg.Model.Kind, Params: models.NumParams(run.parts.Network), Backend: run.device.Kind(), Repeat: repeat, learner: run.learner}
		}
		ratios, err := timeInTurns(runs, repeat)
		if err != nil {
			return err
		}
		if output == "json" {
			return json.NewEncoder(cmd.OutOrStdout()).Encode(struct {
				Experiments []*trainBench `json:"experiments"`
				Ratios      *benchRatios  `json:"ratios,omitempty"`
			}{runs, ratios})
		}
		for _, r := range runs {
			if err := printf(cmd.OutOrStdout(), "%s, %s of %d parameters on %s: median %.3f ms (p10 %.3f of %d), processor time %.3f ms (p10 %.3f), first call %.0f ms\n",
				r.File, r.Model, r.Params, r.Backend, r.MedianMS, r.P10MS, r.Repeat, r.CPUMedianMS, r.CPUP10MS, r.FirstMS); err != nil {
				return err
			}
		}
		if ratios == nil {
			return nil
		}
		return printf(cmd.OutOrStdout(), "the second to the first: %.3f of the time (p10 %.3f), %.3f of the processor time (p10 %.3f)\n", ratios.Median, ratios.P10, ratios.CPUMedian, ratios.CPUP10)
	}
	cmd.Flags().IntVar(&repeat, "repeat", 200, "training steps to time")
	b.add(cmd)
	addOutputFlag(cmd, &output, "table", "table", "json")
	return cmd
}

// timed is a training whose steps are timed.
type timed struct {
	parts   *local.Parts
	device  *backend.Backend
	learner engine.Learner
}

// openTimed makes the learner of an experiment, not yet started.
func (f *backendFlags) openTimed(cmd *cobra.Command, cfg *experiment.Config) (*timed, error) {
	parts, err := local.Build(cfg, nil, nil)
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

// timeInTurns runs the steps of the experiments alternately. The ratios are nil for a single experiment.
func timeInTurns(runs []*trainBench, repeat int) (*benchRatios, error) {
	step := func(r *trainBench) (ms, cpu float64, err error) {
		before, start := processorTime(), time.Now()
		_, err = r.learner.TrainStep()
		ms, cpu = milliseconds(start), float64((processorTime()-before).Nanoseconds())/1e6
		return ms, cpu, err
	}
	var err error
	for _, r := range runs {
		if err := r.learner.Start(); err != nil {
			return nil, fmt.Errorf("%s: %w", r.File, err)
		}
		if r.FirstMS, _, err = step(r); err != nil {
			return nil, fmt.Errorf("%s: %w", r.File, err)
		}
	}
	start := time.Now()
	for i := 1; i < warmSteps+repeat; i++ {
		if i < warmSteps && time.Since(start) > warmTime {
			i = warmSteps
		}
		turn := slices.Clone(runs)
		if i%2 == 1 { // change the order, since the second finds the caches filled by the first
			slices.Reverse(turn)
		}
		for _, r := range turn {
			ms, cpu, err := step(r)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", r.File, err)
			}
			if i >= warmSteps {
				r.times, r.cpu = append(r.times, ms), append(r.cpu, cpu)
			}
		}
	}
	var ratios *benchRatios
	if len(runs) == 2 {
		ratios = &benchRatios{Median: medianRatio(runs[1].times, runs[0].times), CPUMedian: medianRatio(runs[1].cpu, runs[0].cpu)}
	}
	for _, r := range runs {
		r.MinMS = slices.Min(r.times)
		r.P10MS, r.MedianMS, _ = quantiles(r.times)
		r.CPUP10MS, r.CPUMedianMS, _ = quantiles(r.cpu)
	}
	if ratios != nil {
		ratios.P10, ratios.CPUP10 = runs[1].P10MS/runs[0].P10MS, runs[1].CPUP10MS/runs[0].CPUP10MS
	}
	return ratios, nil
}

// medianRatio is the median of a over b, pair by pair. Pairs that are too short for the clock are ignored.
func medianRatio(a, b []float64) float64 {
	var ratios []float64
	for i, v := range a {
		if b[i] > 0 {
			ratios = append(ratios, v/b[i])
		}
	}
	if len(ratios) == 0 {
		return 1
	}
	_, median, _ := quantiles(ratios)
	return median
}
