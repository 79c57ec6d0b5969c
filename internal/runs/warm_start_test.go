package runs

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

const briefTraining = `
name: brief
model: {kind: mlp, hidden: [8]}
sampler: {kind: mala, steps: 2, step_size: 0.05}
tempering: {rungs: 3, chains: 16}
train: {steps: 4, batch: 16, cut_every: 0, frames: 0, log_every: 2}
evaluate: {samples: 32, scans: 4, measure: 4, projections: 4, figures: false}
backend: {kind: go}
`

// shiftedTable writes a table whose columns have other means and widths for every shift, and returns its data section.
func shiftedTable(t *testing.T, shift float64) string {
	t.Helper()
	var table strings.Builder
	table.WriteString("a,b\n")
	for i := range 200 {
		a, b := math.Sin(float64(i)), math.Sin(float64(i*i))
		fmt.Fprintf(&table, "%g,%g\n", shift+(1+shift)*a, 3+a+b-shift)
	}
	path := filepath.Join(t.TempDir(), "table.csv")
	if err := os.WriteFile(path, []byte(table.String()), 0o644); err != nil {
		t.Fatal(err)
	}
	return "data: {dataset: csv, path: " + path + ", standardise: true}\n"
}

func energiesOfRun(t *testing.T, dir string) []float64 {
	t.Helper()
	run, err := OpenRun(t.Context(), dir, OpenOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer run.Close()
	energies, err := run.Parts.EnergiesInUnits(run.Trainer, []float64{0.1, 3, 0.7, 2.2, -0.5, 3.4})
	if err != nil {
		t.Fatal(err)
	}
	return energies
}

// With a negligible learning rate, a warm start on other rows has the energies of the first model, also after it was resumed.
func TestWarmStartBeginsAtTheTrainedModel(t *testing.T) {
	testlength.Heavy(t)
	for _, base := range []string{"gaussian", "mixture"} {
		t.Run(base, func(t *testing.T) {
			first, second := filepath.Join(t.TempDir(), "first"), filepath.Join(t.TempDir(), "second")
			if _, err := Train(t.Context(), parse(t, "go", briefTraining+shiftedTable(t, 0), "model.base="+base), options(first)); err != nil {
				t.Fatal(err)
			}
			text, want := briefTraining+shiftedTable(t, 0.5), energiesOfRun(t, first)
			warm, resumed := options(second), options(second)
			warm.Params, resumed.Resume = filepath.Join(first, paramsFile), true
			for i, opts := range []Options{warm, resumed} {
				cfg := parse(t, "go", text, "model.base="+base, "optimizer.lr=1e-12", fmt.Sprint("train.steps=", 4*(i+1)))
				if _, err := Train(t.Context(), cfg, opts); err != nil {
					t.Fatal(err)
				}
				for j, got := range energiesOfRun(t, second) {
					if math.Abs(got-want[j]) > 1e-5 {
						t.Errorf("start %d, point %d: energy %g, want %g", i, j, got, want[j])
					}
				}
			}
		})
	}
}

func TestWarmStartSaysIfItCannotKeepTheBase(t *testing.T) {
	first, text := filepath.Join(t.TempDir(), "first"), briefTraining+shiftedTable(t, 0)
	if _, err := Train(t.Context(), parse(t, "go", text, "model.base=gaussian"), options(first)); err != nil {
		t.Fatal(err)
	}
	var said strings.Builder
	opts := options(filepath.Join(t.TempDir(), "second"))
	opts.Params, opts.Progress = filepath.Join(first, paramsFile), &said
	if _, err := Train(t.Context(), parse(t, "go", text, "model.base=none"), opts); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(said.String(), "does not begin at the earlier model") {
		t.Errorf("no warning in %q", said.String())
	}
}

// A stopped run is evaluated, and resumes to the bits of an uninterrupted one.
func TestStopFinishesARunEarly(t *testing.T) {
	testlength.Heavy(t)
	text := briefTraining + "data: {dataset: two_moons}\n"
	whole, err := Train(t.Context(), parse(t, "go", text), options(filepath.Join(t.TempDir(), "whole")))
	if err != nil {
		t.Fatal(err)
	}
	opts := options(filepath.Join(t.TempDir(), "stopped"))
	opts.Stop = func(rec runlog.Record) bool { return rec.Step == 2 }
	stopped, err := Train(t.Context(), parse(t, "go", text), opts)
	if err != nil || stopped.Steps != 2 || stopped.Evaluation == nil {
		t.Fatalf("%+v, %v, want an evaluated run of 2 steps", stopped, err)
	}
	opts.Resume = true
	resumed, err := Train(t.Context(), parse(t, "go", text), opts)
	if err != nil || resumed.Digest != whole.Digest {
		t.Errorf("%+v, %v, want the digest %s", resumed, err, whole.Digest)
	}
}
