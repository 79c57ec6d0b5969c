package cli

import (
	"errors"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// massOf returns the integral of a run's density over a square around its two clusters.
func massOf(t *testing.T, dir string) (float64, error) {
	m, err := kelvin.Open(t.Context(), dir, kelvin.Options{})
	must(t, err)
	defer m.Close()
	const width, cells = 0.1, 140
	var grid [][]float64
	for i := range cells * cells {
		grid = append(grid, []float64{-6.5 + width*float64(i/cells), -6.5 + width*float64(i%cells)})
	}
	logP, err := m.LogProb(t.Context(), grid)
	if hasEvaluation := m.Evaluation() != nil; hasEvaluation != (err == nil) {
		t.Errorf("an evaluation is %t, and LogProb says %v", hasEvaluation, err)
	}
	mass := 0.0
	for _, l := range logP {
		mass += width * width * math.Exp(l)
	}
	return mass, err
}

// However a run gets another model, its stored log Z and its metrics are not used for that one.
func TestAnEvaluationBelongsToItsWeights(t *testing.T) {
	testlength.Heavy(t)
	trained := &featureRun{runKind: plainKind, inputs: t.TempDir(), dir: filepath.Join(t.TempDir(), "run")}
	trained.writeInputs(t)
	// The weights in use are then those of the checkpoint.
	succeeds(t, "train", trained.file(), "--out", trained.dir, "-q", "--set", "train.patience=0", "--set", "optimizer.ema=0")
	steps := trained.steps
	for _, tc := range []struct {
		name   string
		change func(*testing.T, *featureRun)
		reason string // "" if the evaluation stays in use
	}{
		{"another ladder", func(t *testing.T, r *featureRun) { succeeds(t, "ladder", "set", "--run", r.dir, "--rungs", "4") }, ""},
		{"continued and interrupted", func(t *testing.T, r *featureRun) { r.interruptAfter(t, steps, nil, "train.steps=2000") }, "is of step 20, and the weights are of step"},
		{"repeated up to the same step", func(t *testing.T, r *featureRun) {
			r.interruptAfter(t, steps-1, new(0), "train.steps=2000", "optimizer.lr=0.05")
		}, "repeated from step 0"},
		{"other weights in the checkpoint", func(t *testing.T, r *featureRun) {
			store, err := runs.RunCuts(r.dir)
			must(t, err)
			cut, err := store.Load(0)
			must(t, err)
			last, err := store.Latest()
			must(t, err)
			last.Files["params"] = cut.Files["params"]
			must(t, runs.ReplaceCut(r.dir, last))
		}, "the checkpoint of step 20 was replaced"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			r := *trained
			r.dir = filepath.Join(filepath.Dir(trained.dir), strings.ReplaceAll(tc.name, " ", "-"))
			must(t, os.CopyFS(r.dir, os.DirFS(trained.dir)))
			tc.change(t, &r)
			outcome, err := runs.ReadOutcome(r.dir)
			must(t, err)
			if listed := outcome.Evaluated; listed != (tc.reason == "") {
				t.Errorf("comparisons have an evaluation: %t", listed)
			}
			if tc.reason != "" {
				if _, err := massOf(t, r.dir); !errors.Is(err, kelvin.ErrNoLogZ) || !strings.Contains(err.Error(), tc.reason) {
					t.Errorf("%v, want ErrNoLogZ with %q", err, tc.reason)
				}
				refuses(t, tc.reason, "evaluate", "--run", r.dir, "--stored")
				succeeds(t, "evaluate", "--run", r.dir, "--save")
			}
			if mass, err := massOf(t, r.dir); err != nil || math.Abs(mass-1) > 0.01 {
				t.Errorf("the density integrates to %.4f (%v), want 1", mass, err)
			}
		})
	}
	t.Run("weights of a file, and another box", func(t *testing.T) {
		points, params := trained.write(t, t.TempDir(), trained.row(0, 0)), filepath.Join(trained.dir, "params.safetensors")
		refuses(t, "not of those in "+params, "energies", points, "--run", trained.dir, "--log-prob", "--params", params, "--out", filepath.Join(t.TempDir(), "p.npz"))
		refuses(t, "leave out --params", "evaluate", "--run", trained.dir, "--save", "--params", params)
		refuses(t, "another sampler.box", "evaluate", "--run", trained.dir, "--save", "--set", "sampler.box=[-9,9]")
	})
}
