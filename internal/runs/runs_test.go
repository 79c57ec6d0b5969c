package runs

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// small is an experiment that trains quickly. With few test rows the quadrature is short.
const small = `
name: small
seed: 3
data: {dataset: two_moons, samples: 300, noise: 0.1, test_samples: 0}
model: {kind: mlp, hidden: [8]}
sampler: {kind: mala, steps: 2, step_size: 0.01}
tempering: {rungs: 3, chains: 16}
optimizer: {kind: adam, lr: 0.01}
train: {steps: 30, batch: 16, cut_every: 0, log_every: 5, frames: 3}
evaluate: {samples: 64, scans: 4, measure: 6, projections: 8, figures: false}
backend: {kind: KIND}
`

// smallField is the same for a conditional field, whose labels are the blades of the data.
const smallField = `
name: small-field
seed: 3
data: {dataset: pinwheel, samples: 300, test_samples: 0}
model: {kind: time_mlp, hidden_dim: 8, depth: 1, time_frequencies: 8, num_classes: 5}
loss: {kind: flow_matching, coupling: {kind: exact_ot, within_classes: true}, label_dropout: 0.2}
sampler: {kind: flow, integrator: heun, steps: 5, guidance_scale: 1.5}
optimizer: {kind: adam, lr: 0.01, ema: 0.9}
train: {steps: 30, batch: 16, cut_every: 0, log_every: 5}
evaluate: {samples: 64, projections: 8, figures: false}
backend: {kind: KIND}
`

func parse(t testing.TB, kind, text string, sets ...string) *experiment.Config {
	t.Helper()
	c, err := recipes.Parse(filepath.Join(t.TempDir(), "test.yaml"), []byte(strings.ReplaceAll(text, "KIND", kind)), sets)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// interruptAt cancels a context after a step, as Ctrl-C does.
func interruptAt(step int, cancel context.CancelFunc) func(int) {
	return func(now int) {
		if now == step {
			cancel()
		}
	}
}

func kinds() []string { return []string{backend.CPU, backend.Go} }

func options(out string) Options { return Options{Out: out, Backend: backend.Options{NoInstall: true}} }

// A run that is interrupted, once or twice, ends with the same digest, parameters and metrics as an undisturbed one.
func TestResumeGoesOnBitForBit(t *testing.T) {
	testlength.Slow(t)
	for _, tc := range []struct {
		name string
		sets []string
		xla  bool // since compiling is slow, only the cases with the most different programs run on XLA
	}{
		{"tempered, linear path", nil, true},
		{"tempered, power path, two scans, sgd with momentum", []string{"tempering.path=power", "tempering.beta_min=0.2", "tempering.scans=2", "optimizer={kind: sgd, lr: 1e-3, momentum: 0.9}"}, false},
		{"tempered, larger buffer, averaged parameters", []string{"buffer.size=40", "optimizer.ema=0.9", "buffer.reinit=0.1"}, false},
		{"persistent", []string{"loss={kind: persistent_cd, data_noise: 0.01}", "tempering.rungs=1", "buffer={size: 50, warmup: 4, init: data}"}, false},
		{"the original's ring", []string{"loss={kind: persistent_cd, compat: torchebm}", "tempering.rungs=1", "buffer.size=50", "sampler={kind: langevin, steps: 3, step_size: {kind: cosine, start: 0.1, end: 0.01, steps: 3}}"}, true},
		{"from the data", []string{"loss={kind: contrastive_divergence, data_noise: 0.01}", "tempering.rungs=1"}, false},
		{"hamiltonian", []string{"sampler={kind: hmc, steps: 2, leapfrog_steps: 3, step_size: 0.05}"}, false},
		{"no chains, sampled along a ladder", []string{"loss={kind: sliced_score_matching, n_projections: 2}"}, false},
		{"chains of the loss", []string{"loss={kind: energy_matching, n_langevin_steps: 60, lambda_cd: {kind: linear, start: 0, end: 2}}", "tempering.rungs=1"}, false},
		{"a conditional field", nil, true},
	} {
		text := small
		if tc.name == "a conditional field" {
			text = smallField
		}
		for _, kind := range kinds() {
			if kind == backend.CPU && !tc.xla {
				continue
			}
			t.Run(tc.name+" on "+kind, func(t *testing.T) {
				t.Parallel()
				cfg := parse(t, kind, text, tc.sets...)
				whole := filepath.Join(t.TempDir(), "whole")
				want, err := Train(t.Context(), cfg, options(whole))
				if err != nil {
					t.Fatal(err)
				}
				parts := filepath.Join(t.TempDir(), "parts")
				opts := options(parts)
				for _, at := range []int{7, 20} {
					ctx, cancel := context.WithCancel(t.Context())
					opts.afterStep = interruptAt(at, cancel)
					if _, err := Train(ctx, cfg, opts); !errors.Is(err, ErrInterrupted) {
						t.Fatalf("interrupted at step %d: %v", at, err)
					}
					opts.Resume = true
				}
				opts.afterStep = nil
				got, err := Train(t.Context(), cfg, opts)
				if err != nil {
					t.Fatal(err)
				}
				if got.Digest != want.Digest || got.Digest == "" {
					t.Errorf("digest %s, want %s", got.Digest, want.Digest)
				}
				a, b := read(t, whole, paramsFile), read(t, parts, paramsFile)
				if !bytes.Equal(a, b) {
					t.Error("the parameters differ")
				}
				if a, b := metrics(t, whole), metrics(t, parts); a != b {
					t.Errorf("metrics differ:\n%s\nagainst, resumed,\n%s", a, b)
				}
				if a, b := read(t, whole, samplesFile), read(t, parts, samplesFile); !bytes.Equal(a, b) {
					t.Error("the samples differ")
				}
			})
		}
	}
}

func TestRunWithoutFigures(t *testing.T) {
	dir := t.TempDir()
	if _, err := Train(t.Context(), parse(t, backend.Go, small, "train.steps=2"), options(filepath.Join(dir, "run"))); err != nil {
		t.Fatal(err)
	}
	if report := read(t, filepath.Join(dir, "run"), "report.html"); bytes.Contains(report, []byte("<img")) || !bytes.Contains(report, []byte("two_moons")) {
		t.Error("the report has pictures, or no settings")
	}
	if drawn, _ := filepath.Glob(filepath.Join(dir, "run", "*.png")); len(drawn) != 0 {
		t.Errorf("drawn: %v", drawn)
	}
}

func read(t *testing.T, dir, name string) []byte {
	t.Helper()
	raw, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil {
		t.Fatal(err)
	}
	return raw
}

// metrics returns the records of a run without values that depend on the clock.
func metrics(t *testing.T, dir string) string {
	t.Helper()
	records, err := runlog.ReadMetrics(dir)
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	for _, r := range records {
		fmt.Fprintf(&b, "%d", r.Step)
		for _, v := range r.Values {
			if v.Key != "steps_per_second" {
				fmt.Fprintf(&b, " %s %v %v", v.Key, v.Number, v.List)
			}
		}
		b.WriteString("\n")
	}
	return b.String()
}

func TestRunFolderHoldsEverything(t *testing.T) {
	testlength.Slow(t)
	out := filepath.Join(t.TempDir(), "a", "b")
	cfg := parse(t, backend.CPU, small, "evaluate.figures=true", "data.test_samples=200") // whose likelihood is a quadrature, long in pure Go
	s, err := Train(t.Context(), cfg, options(out))
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{model.ExperimentFile, "run.json", "metrics.jsonl", "params.safetensors", "samples.npz", "evaluation.json", "report.html",
		"landscape.png", "landscape.gif", "samples.png", "curves.png", "cuts/00000030/manifest.json"} {
		if info, err := os.Stat(filepath.Join(out, name)); err != nil || info.Size() == 0 {
			t.Errorf("%s: %v", name, err)
		}
	}
	if ev := s.Evaluation; ev.NLL == nil || !(*ev.NLL > 0.2 && *ev.NLL < 5) || ev.Entropy == nil || (ev.MMD2 == nil) != (ev.SamplesDoubt != "") {
		t.Errorf("evaluation %+v", ev)
	}
	// The resolved experiment of the folder builds the same run.
	again, err := LoadExperiment(out)
	if err != nil {
		t.Fatal(err)
	}
	again.Evaluate.Figures = false
	other, err := Train(t.Context(), again, options(filepath.Join(t.TempDir(), "again")))
	if err != nil {
		t.Fatal(err)
	}
	if other.Digest != s.Digest {
		t.Errorf("digest %s from the resolved experiment, want %s", other.Digest, s.Digest)
	}
	run, err := OpenRun(t.Context(), out, OpenOptions{Backend: backend.Options{NoInstall: true}})
	if err != nil {
		t.Fatal(err)
	}
	defer run.Close()
	ev, err := run.Evaluate(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if *ev.NLL != *s.Evaluation.NLL || ev.SamplesDoubt != s.Evaluation.SamplesDoubt || !reflect.DeepEqual(ev.MMD2, s.Evaluation.MMD2) {
		t.Errorf("evaluated again: %+v, want %+v", ev, s.Evaluation)
	}
}

// leftovers lists the files of a folder; nil if there is no folder.
func leftovers(t *testing.T, dir string) []string {
	t.Helper()
	entries, err := os.ReadDir(dir)
	if err != nil && !os.IsNotExist(err) {
		t.Fatal(err)
	}
	var names []string
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return names
}

func TestBadInputLeavesNothingBehind(t *testing.T) {
	npy := func(t *testing.T, rows [][]float64) string {
		path := filepath.Join(t.TempDir(), "rows.npz")
		f, err := os.Create(path)
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		var flat []float64
		for _, r := range rows {
			flat = append(flat, r...)
		}
		if err := datasets.WriteNPZ(f, []datasets.Array{{Name: "x", Shape: []int{len(rows), len(rows[0])}, Data: flat}}); err != nil {
			t.Fatal(err)
		}
		return path
	}
	base := t.TempDir()
	aFile := filepath.Join(base, "file")
	if err := os.WriteFile(aFile, []byte("x"), 0o600); err != nil {
		t.Fatal(err)
	}
	full := filepath.Join(base, "full")
	if err := os.MkdirAll(filepath.Join(full, "something"), 0o700); err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		name string
		sets []string
		out  string
		want string
	}{
		{"nan in the data", []string{"data={dataset: npz, path: " + npy(t, [][]float64{{1, 2}, {3, math.NaN()}, {5, 6}, {7, 8}, {9, 1}}) + "}"}, "run", "row 1, column 1"},
		{"model without parameters", []string{"model={kind: double_well}"}, "run", "no parameters"},
		{"missing data", []string{"data={dataset: npz, path: nowhere.npz}"}, "run", "nowhere.npz"},
		{"folder under a file", nil, "file/run", "file"},
		{"folder that holds something else", nil, "full", "not empty, it has "},
	} {
		t.Run(tc.name, func(t *testing.T) {
			before := leftovers(t, base)
			_, err := Train(t.Context(), parse(t, backend.Go, small, tc.sets...), options(filepath.Join(base, tc.out)))
			if err == nil || !strings.Contains(err.Error(), tc.want) || strings.Contains(err.Error(), "\n") {
				t.Errorf("error %v, want one line with %q", err, tc.want)
			}
			if after := leftovers(t, base); fmt.Sprint(after) != fmt.Sprint(before) {
				t.Errorf("left behind: %v, before %v", after, before)
			}
		})
	}
}

func TestExistingRunIsNotOverwritten(t *testing.T) {
	out := filepath.Join(t.TempDir(), "run")
	cfg := parse(t, backend.Go, small)
	if _, err := Train(t.Context(), cfg, options(out)); err != nil {
		t.Fatal(err)
	}
	before := read(t, out, "run.json")
	if _, err := Train(t.Context(), cfg, options(out)); err == nil || !strings.Contains(err.Error(), "--resume") {
		t.Errorf("second run: %v, want an error that names --resume", err)
	}
	if !bytes.Equal(before, read(t, out, "run.json")) {
		t.Error("the refused run changed run.json")
	}
	opts := options(out)
	opts.Resume = true
	if _, err := Train(t.Context(), parse(t, backend.Go, small, "seed=4"), opts); err == nil || !strings.Contains(err.Error(), "seed: 3") {
		t.Errorf("resumed with another seed: %v, want an error that shows the line", err)
	}
}

func TestTruncatedCutFallsBackToTheOneBefore(t *testing.T) {
	out := filepath.Join(t.TempDir(), "run")
	cfg := parse(t, backend.Go, small)
	want, err := Train(t.Context(), cfg, options(out))
	if err != nil {
		t.Fatal(err)
	}
	victim := filepath.Join(out, "cuts", "00000030", "chains.safetensors")
	raw, err := os.ReadFile(victim)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(victim, raw[:len(raw)/2], 0o600); err != nil {
		t.Fatal(err)
	}
	var said bytes.Buffer
	opts := options(out)
	opts.Resume, opts.Progress = true, &said
	got, err := Train(t.Context(), cfg, opts)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(said.String(), "truncated") || !strings.Contains(said.String(), "resumed at step 0") {
		t.Errorf("said %q, want what was skipped and where it went on", said.String())
	}
	if got.Digest != want.Digest {
		t.Errorf("digest %s, want %s", got.Digest, want.Digest)
	}
}

func TestNonFiniteLossNamesStepPlaceAndLastCut(t *testing.T) {
	testlength.Slow(t)
	for _, kind := range kinds() {
		t.Run(kind, func(t *testing.T) {
			out := filepath.Join(t.TempDir(), "run")
			// A Langevin chain on a Gaussian base with a step of 6 times its variance grows by 5 every step.
			cfg := parse(t, kind, small, "loss.kind=persistent_cd", "tempering.rungs=1", "model.base=gaussian", "sampler={kind: langevin, steps: 10, step_size: 6}", "buffer.reinit=0")
			_, err := Train(t.Context(), cfg, options(out))
			if err == nil || !strings.Contains(err.Error(), "step ") || !strings.Contains(err.Error(), "norm of the gradient is +Inf") || !strings.Contains(err.Error(), filepath.Join(out, "cuts", "00000000")) {
				t.Errorf("error %v, want the step, the place and the last good cut", err)
			}
			if _, err := os.Stat(filepath.Join(out, "cuts", "00000000", "manifest.json")); err != nil {
				t.Errorf("the last good cut: %v", err)
			}
			// With a step of 10,000 they are infinite before the first training step: the run cannot continue, and no files remain.
			at := filepath.Join(t.TempDir(), "at-once")
			cfg = parse(t, kind, small, "loss.kind=persistent_cd", "tempering.rungs=1", "model.base=gaussian", "sampler={kind: langevin, steps: 10, step_size: 1e4}", "buffer.reinit=0")
			if _, err := Train(t.Context(), cfg, options(at)); err == nil || !strings.Contains(err.Error(), "step 0: coordinate of a chain") {
				t.Errorf("error %v, want the chain that left", err)
			}
			if names := leftovers(t, at); len(names) > 0 {
				t.Errorf("left behind: %v", names)
			}
		})
	}
}

// If this run fails, it must not delete the folder of another run.
func TestFailedStartLeavesOtherRunsAlone(t *testing.T) {
	root := filepath.Join(t.TempDir(), "runs")
	f, err := createFolder(t.Context(), filepath.Join(root, "mine"))
	if err != nil {
		t.Fatal(err)
	}
	if f.made != root {
		t.Fatalf("made %s, want %s", f.made, root)
	}
	other := filepath.Join(root, "other", "file")
	if err := os.MkdirAll(filepath.Dir(other), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(other, []byte("x"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := f.discard(); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(other); err != nil {
		t.Errorf("the other run: %v", err)
	}
	if _, err := os.Stat(f.dir); !os.IsNotExist(err) {
		t.Errorf("the failed run's folder: %v, want none", err)
	}
}
