package cli

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/training/display"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// This file is sample with --given, with --times, and with the --label of an energy.

// conditionalFlags are those that such a request takes, besides the flags of all commands.
var conditionalFlags = slices.Concat([]string{"run", "model", "energy", "dim", "set", "params", "given", "missing", "times", "weight", "any-units", "label", "guidance", "samples", "seed", "accept", "out",
	"figure", "output", "burn", "gap", "min-scans", "rungs", "chains", "tempering", "sampler", "steps", "step-size", "tempering-out", "verbose", "backend", "no-install", "events"}, paperFlagNames)

// conditional reports whether the request is for a conditional distribution or a product.
func (r *sampleRequest) conditional(cmd console.Call) bool {
	if len(r.given) > 0 || r.product.asked() {
		return true
	}
	if r.dir == "" || !cmd.Flags().Changed("label") {
		return false
	}
	cfg, err := runs.LoadExperiment(r.dir)
	return err == nil && r.request(cmd).IsConditional(cfg)
}

// checkMissing refuses --missing where it could have no effect.
func (r *sampleRequest) checkMissing() error {
	if !r.missing {
		return nil
	}
	if format := console.FormatOf(r.out); r.dir == "" || format != "csv" && format != "parquet" {
		return console.FlagErrorf("--missing", "needs --run, and --out with a csv or parquet file; an npz file marks such cells in its array missing")
	}
	if cfg, err := runs.LoadExperiment(r.dir); err == nil && cfg.Data.Missing != "keep" {
		return console.FlagErrorf("--missing", "%s was trained on complete rows, want a run with data.missing: keep", r.dir)
	}
	return nil
}

// ofConditional returns such a request without its further factors, and refuses the flags that it does not take.
func (r *sampleRequest) ofConditional(cmd console.Call) (asked query.SampleRequest, err error) {
	known := pflag.NewFlagSet("", pflag.ContinueOnError)
	(&sampleRequest{}).bind(sessionCall{flags: known})
	known.VisitAll(func(flag *pflag.Flag) {
		if err == nil && cmd.Flags().Changed(flag.Name) && !slices.Contains(conditionalFlags, flag.Name) {
			err = query.NotInConditional(query.Option(flag.Name))
		}
	})
	asked = r.request(cmd)
	for _, key := range r.ladder.keys(cmd) {
		asked.Set = append(asked.Set, "tempering."+key)
	}
	r.energy.sets = slices.DeleteFunc(r.energy.sets, func(set string) bool { // The others are about the energy or the sampler.
		isOfLadder := strings.HasPrefix(set, "tempering.")
		if isOfLadder {
			asked.Set = append(asked.Set, set)
		}
		return isOfLadder
	})
	for _, key := range r.energy.samplerKeys(cmd) {
		asked.Set = append(asked.Set, "sampler."+key)
	}
	if codes := r.posterior.accepted; codes != nil {
		asked.Set = append(asked.Set, "accept="+strings.Join(codes, ","))
	}
	return asked, err
}

// drawConditional writes the samples of such a request, and prints what is known about them.
func (r *sampleRequest) drawConditional(cmd console.Call, show display.ProgressOptions) (drawn drawnStates, err error) {
	asked, err := r.ofConditional(cmd)
	if err != nil {
		return drawn, err
	}
	s, err := openSource(cmd, r.dir, &r.energy, r.backend, 0)
	if err != nil {
		return drawn, err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	out := r.outFile()
	if s.Run() != nil {
		if err := checkSamplesOf(s.Run(), out); err != nil {
			return drawn, err
		}
	}
	product, err := r.product.read(cmd, s.Model)
	if err != nil {
		return drawn, err
	}
	asked.Product.Weight, asked.Product.Times = product.Weight, product.Times
	samples, err := sampleWithProgress(cmd, show, s.SampleConditional, asked)
	if err != nil {
		return drawn, err
	}
	got := samples.Conditional
	if len(got.Rows) == 0 {
		return drawn, interrupted(got.Tempering)
	}
	if err := r.writeConditional(cmd, out, got); err != nil {
		return drawn, err
	}
	name, about, conditions := r.product.name(s.Name()), "", slices.Clone(r.given)
	if got.Class >= 0 {
		conditions = append(conditions, "label "+got.ClassName)
	}
	if len(conditions) > 0 {
		about = "given " + console.OneLine(strings.Join(conditions, ", "))
	}
	if err := r.figure.save(func() (*plots.Figure, error) { return got.Figure(name, about) }); err != nil {
		return drawn, err
	}
	c := console.CallerOf(cmd).For(cmp.Or(got.Task, advice.SampleGiven))
	got.LogZDoubt = ladder.Restate(c, got.LogZDoubt, got.Round)
	drawn = drawnStates{Samples: len(got.Rows), Out: out, Doubt: got.LogZDoubt, Status: samples.Status, Mixes: got.Reliable, Normalised: &got.Normalised}
	drawn.Verdict, drawn.Advice = samples.Describe(c)
	if got.LogZDoubt == "" {
		drawn.LogZ = &estimate{finite(got.LogZ), finite(got.LogZError)}
	}
	lines := []string{console.Wrap("log Z ", logZOfConditional(got, r.product.asked() || r.guidance != 1)), console.Wrap("verdict: ", drawn.Verdict)}
	if t := got.Tempering; t != nil {
		drawn.Warnings = c.RenderAll(t.Final().Judge().Warnings)
		lines = append([]string{lines[0]}, formatVerdict(c, t.Final(), drawn.Verdict)...)
		if t.Name = name; r.temperingOut != "" {
			err = t.Write(r.temperingOut)
		}
	} else if r.temperingOut != "" {
		lines = append(lines, "--tempering-out: nothing is written, since no ladder was needed")
	}
	console.ListenerOf(cmd).Feed.Tell("samples", drawn)
	if r.output == "json" {
		return drawn, errors.Join(err, console.WriteJSON(cmd.OutOrStdout(), []drawnStates{drawn}), interrupted(got.Tempering))
	}
	return drawn, errors.Join(err, console.Printf(cmd.OutOrStdout(), "%s\n%d samples of %s → %s\n", strings.Join(lines, "\n"), len(got.Rows), strings.TrimSpace(name+" "+about), out), interrupted(got.Tempering))
}

// name returns the product as a formula.
func (p *productFlags) name(first string) string {
	if first = strings.TrimPrefix(first, "--energy "); p.weight != 1 {
		first += fmt.Sprint("^", p.weight)
	}
	return strings.Join(append([]string{first}, p.times...), " × ")
}

// logZOfConditional returns log Z with its meaning.
func logZOfConditional(s *query.Conditional, product bool) string {
	value := sampling.Uncertain(s.LogZ, s.LogZError)
	switch {
	case s.LogZDoubt != "":
		return "not known: " + s.LogZDoubt
	case !s.Normalised:
		return value + " of exp(-E), whose own log Z is not known"
	case product:
		return value + " of the product of the normalised densities"
	}
	return value + ": the log likelihood of what is given"
}

// writeConditional writes samples in the format that the name says.
func (r *sampleRequest) writeConditional(cmd console.Call, path string, s *query.Conditional) error {
	m, given, class := s.Density, s.Given, s.Class
	cells, n := m.Cells(), len(s.Rows)
	table := m.Table(s.Rows, s.Conditioned())
	if r.complete {
		table.Complete()
	}
	switch console.FormatOf(path) {
	case "csv", "parquet":
		records := make([][]string, n)
		for i, row := range s.Rows {
			records[i] = textsOf(cells, row)
			table.Patch(records[i], i, r.missing)
		}
		return writeRecords(path, headerOf(cells), records, ',')
	case "fasta":
		var text bytes.Buffer
		for i, row := range s.Rows {
			fmt.Fprintf(&text, ">%s/%d\n%s\n", filepath.Base(m.Name), i+1, strings.Join(textsOf(cells, row), ""))
		}
		return runs.WriteFile(path, text.Bytes())
	}
	known := make([]uint8, m.Data.Dim)
	for j, v := range m.Numbers([][]float64{given}) {
		if !math.IsNaN(v) {
			known[j] = 1
		}
	}
	arrays := append([]datasets.Array{{Name: "x", Shape: []int{n, m.Data.Dim}, Data: m.Numbers(s.Rows)}, {Name: "given", Shape: []int{m.Data.Dim}, Data: known}}, columnArrays(m.Data)...)
	arrays = append(arrays, table.Arrays()...)
	if m.Data.Space.Discrete() {
		var states []uint8
		for _, v := range slices.Concat(s.Rows...) {
			states = append(states, uint8(v))
		}
		arrays = append(arrays, datasets.Array{Name: "states", Shape: []int{n, len(cells)}, Data: states})
	}
	if class >= 0 {
		arrays = append(arrays, datasets.Array{Name: "labels", Shape: []int{n}, Data: slices.Repeat([]int32{int32(class)}, n)})
	}
	if chain := make([]int32, n); s.Chains > 0 {
		for i := range chain {
			chain[i] = int32(i % s.Chains)
		}
		arrays = append(arrays, datasets.Array{Name: "chain", Shape: []int{n}, Data: chain})
	}
	return writeArrays(cmd, path, arrays)
}
