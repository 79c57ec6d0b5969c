package cli

import (
	"errors"
	"fmt"

	"github.com/jedib0t/go-pretty/v6/table"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// errInvariance is returned if a sampler changes the distribution of a rung.
var errInvariance = errors.New("the scans change the distribution of a rung")

// testInvariance tests the sampler and the ladder of the flags on distributions that are known
// exactly.
func testInvariance(cmd console.Call, e *energyFlags, l *ladderFlags, seed uint64, flags backendFlags) (err error) {
	params, overrides, err := e.overrides(cmd)
	if err != nil {
		return err
	}
	if len(params) > 0 {
		return console.FlagErrorf("--set", "the invariance test has its own distribution, give only keys of the sampler, sampler.key=value")
	}
	cfg := engine.InvarianceConfig{Seed: seed}
	if cfg.Sampler, err = sampling.SamplerConfig(overrides); err != nil {
		return console.UsageError{Err: err}
	}
	if cfg.Sampler.IsFlow() || cfg.Sampler.Settles() {
		return console.FlagErrorf("--sampler", "%s does not keep a distribution, use one that does", e.sampler)
	}
	const usual = 5 // rungs
	if !cmd.Flags().Changed("rungs") {
		l.rungs = usual
	}
	if cmd.Flags().Changed("chains") {
		cfg.Ladders = l.chains
	}
	l.noise = true
	if cfg.Tempering, err = l.config(cmd, usual); err != nil {
		return err
	}
	if cfg.Tempering.Rungs < 2 {
		return console.FlagErrorf("--rungs", "%d, want at least 2", cfg.Tempering.Rungs)
	}
	b, err := flags.open(cmd)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	report, err := engine.Invariance(cmd.Context(), b, cfg)
	if err != nil {
		return err
	}
	w := cmd.OutOrStdout()
	place, places := "β", make([]float64, len(report.Rungs))
	for k, r := range report.Rungs {
		places[k] = r.Beta
	}
	if c := cfg.Tempering; c.Path == tempering.PathNoise {
		place, places = "σ", tempering.Sigmas(places, c.SigmaMin, c.SigmaMax)
	}
	t := console.NewTable(w, "rung", place, "KS distance", "p", "distribution")
	t.SetTitle("%s, %s, %s path, on %s", cfg.Sampler.Kind, cfg.Tempering.Schedule, cfg.Tempering.Path, b.Kind())
	for k, r := range report.Rungs {
		remark := "kept"
		if !(r.P >= report.Level) {
			remark = "changed"
		}
		t.AppendRow(table.Row{k, fmt.Sprintf("%.4g", places[k]), fmt.Sprintf("%.4f", r.D), fmt.Sprintf("%.3g", r.P), remark})
	}
	t.Render()
	if !report.Passed {
		return fmt.Errorf("%w: p below %.2g, want a sampler with a Metropolis test, or smaller steps", errInvariance, report.Level)
	}
	return console.Printf(w, "passed: every rung keeps its distribution, no p below %.2g\n", report.Level)
}
