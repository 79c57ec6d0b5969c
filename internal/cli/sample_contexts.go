package cli

import (
	"errors"
	"slices"
	"strconv"

	"github.com/spf13/pflag"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file is sample with --contexts.

// contextFlags are those that such a request takes, besides the flags of all commands.
var contextFlags = []string{"run", "params", "contexts", "samples", "seed", "scans", "out", "output", "verbose", "backend", "no-install", "events"}

// checkWithContexts refuses the flags and the formats that samples for contexts do not have.
func (r *sampleRequest) checkWithContexts(cmd console.Call) (err error) {
	if r.dir == "" {
		return console.FlagErrorf("--contexts", "works only with --run, of a model that was trained with data.context")
	}
	known := pflag.NewFlagSet("", pflag.ContinueOnError)
	(&sampleRequest{}).bind(sessionCall{flags: known})
	known.VisitAll(func(flag *pflag.Flag) {
		if err == nil && cmd.Flags().Changed(flag.Name) && !slices.Contains(contextFlags, flag.Name) {
			err = query.NotWithContexts(query.Option(flag.Name))
		}
	})
	if err != nil {
		return err
	}
	return console.CheckOutput("--out", r.out, "npz", "csv")
}

// drawForContexts writes samples for each context of a file, and prints whether they can be used.
func (r *sampleRequest) drawForContexts(cmd console.Call) (drawn drawnStates, err error) {
	if err := r.checkWithContexts(cmd); err != nil {
		return drawn, err
	}
	s, err := openSource(cmd, r.dir, &r.energy, r.backend, 0)
	if err != nil {
		return drawn, err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	x, err := readModelContexts(cmd, s.Model, r.contexts, nil)
	if err != nil {
		return drawn, err
	}
	effort := effortFlags{seed: r.options.Seed, scans: r.stop.scans}
	got, err := s.Predict(cmd.Context(), x, query.PredictRequest{Effort: effort.read(cmd), Samples: r.options.Samples})
	if err != nil {
		return drawn, err
	}
	out, summary := r.outFile(), summariseContexts(console.CallerOf(cmd), got.Integrals, x)
	if err := writeContextSamples(cmd, out, got, s.TargetNames()); err != nil {
		return drawn, err
	}
	drawn = drawnStates{Samples: len(got.Samples) / got.Dim, Out: out, Verdict: summary.Verdict, Status: summary.Status, Mixes: len(got.Unreliable) == 0, Contexts: &summary}
	console.ListenerOf(cmd).Feed.Tell("samples", drawn)
	if r.output == "json" {
		return drawn, console.WriteJSON(cmd.OutOrStdout(), []drawnStates{drawn})
	}
	return drawn, console.Printf(cmd.OutOrStdout(), "%s\n%d samples each for %s → %s\n", console.Wrap("verdict: ", summary.Verdict), r.options.Samples, countOfContexts(x.N()), out)
}

// writeContextSamples writes a table with the row of each sample's context, or an npz file with x [contexts, samples, dim].
func writeContextSamples(cmd console.Call, path string, p *query.Prediction, columns []string) error {
	n := len(p.LogZ)
	each := len(p.Samples) / (n * p.Dim)
	if console.FormatOf(path) != "csv" {
		arrays := []datasets.Array{{Name: "x", Shape: []int{n, each, p.Dim}, Data: p.Samples}, {Name: "columns", Shape: []int{p.Dim}, Data: columns}}
		return writeArrays(cmd, path, append(arrays, integralArrays(p.Integrals)...))
	}
	var records [][]string
	for sample := range slices.Chunk(p.Samples, p.Dim) {
		record := []string{strconv.Itoa(len(records)/each + 1)}
		for _, v := range sample {
			record = append(record, cellOf(v))
		}
		records = append(records, record)
	}
	return writeRecords(path, append([]string{"row"}, columns...), records, ',')
}
