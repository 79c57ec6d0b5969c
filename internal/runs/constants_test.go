package runs

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// scaledRun trains for a few steps on standardised heights and weights, (170 ± 8, 72 ± 7), and leaves the run in dir.
func scaledRun(t *testing.T, dir string, sets ...string) *Summary {
	t.Helper()
	var table strings.Builder
	table.WriteString("height,weight\n")
	for i := range 200 {
		a, b := math.Sin(float64(i)), math.Sin(float64(i*i))
		fmt.Fprintf(&table, "%g,%g\n", 170+11*a, 72+7*a+5*b)
	}
	path := filepath.Join(t.TempDir(), "people.csv")
	if err := os.WriteFile(path, []byte(table.String()), 0o644); err != nil {
		t.Fatal(err)
	}
	text := `
name: people
seed: 3
data: {dataset: csv, path: ` + path + `, standardise: true, test_fraction: 0}
model: {kind: mlp, hidden: [64, 64]}
sampler: {kind: mala, steps: 2, step_size: 0.05}
tempering: {rungs: 3, chains: 16}
train: {steps: 10, batch: 16, cut_every: 0, frames: 0}
evaluate: {samples: 32, scans: 4, measure: 4, projections: 4, figures: false}
backend: {kind: go}
`
	s, err := Train(t.Context(), parse(t, "go", text, sets...), options(dir))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func samplesOf(t *testing.T, path string) map[string]datasets.Array {
	t.Helper()
	arrays, err := datasets.ReadNPZ(path)
	if err != nil {
		t.Fatal(err)
	}
	out := map[string]datasets.Array{}
	for _, a := range arrays {
		out[a.Name] = a
	}
	return out
}

// A run's files contain the whole model: base and scaling as metadata, and as tensors in addition to those of the network.
func TestARunExportsItsWholeModel(t *testing.T) {
	for _, tc := range []struct {
		base               string
		network, constants int // numbers of tensors: the network on a mixture has waves
	}{{"gaussian", 6, 5}, {"mixture", 8, 11}} {
		t.Run(tc.base, func(t *testing.T) { exportsItsWholeModel(t, tc.base, tc.network, tc.constants) })
	}
}

func exportsItsWholeModel(t *testing.T, base string, network, constants int) {
	dir := filepath.Join(t.TempDir(), "run")
	scaledRun(t, dir, "model.base="+base)
	run, err := OpenRun(t.Context(), dir, OpenOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer run.Close()
	want := run.Parts.Constants()
	if want.Base == nil || math.Abs(want.Data.Shift[0]-170) > 2 || math.Abs(want.Data.Scale[0]-1.0/7.8) > 0.01 {
		t.Fatalf("constants %+v", want)
	}
	for file, extra := range map[string]int{paramsFile: 0, modelFile: constants} {
		tensors, metadata, err := checkpoint.ReadSafetensors(filepath.Join(dir, file))
		if err != nil {
			t.Fatal(err)
		}
		if len(tensors) != network+extra || metadata["kelvin.base"] != base || !strings.Contains(metadata["kelvin.network"], "hidden: [64, 64]") {
			t.Errorf("%s: %d tensors, metadata %v", file, len(tensors), metadata)
		}
		for _, source := range []struct {
			name     string
			metadata map[string]string
		}{{"both", metadata}, {"tensors alone, as Python saves them", nil}} {
			rest, got, err := model.TakeConstants(tensors, source.metadata)
			if err != nil || len(rest) != network {
				t.Fatalf("%s, %s: %d tensors of the network (%v)", file, source.name, len(rest), err)
			}
			if extra == 0 && source.metadata == nil {
				if got != nil {
					t.Errorf("%s without metadata: constants %+v out of nothing", file, got)
				}
			} else if got == nil || got.Differs(want) != "" || !slices.Equal(got.Base.Std, want.Base.Std) {
				t.Errorf("%s, %s: constants %+v, want %+v", file, source.name, got, want)
			}
		}
	}

	// Samples are in the units of the data, and have the model's energies there.
	arrays := samplesOf(t, filepath.Join(dir, samplesFile))
	x, energy := arrays["x"].Data.([]float64), arrays["energy"].Data.([]float64)
	mean := 0.0
	for i := 0; i < len(x); i += 2 {
		mean += x[i] / float64(len(x)/2)
	}
	if math.Abs(mean-170) > 15 {
		t.Errorf("mean height of the samples %g, want about 170", mean)
	}
	got, err := run.EnergiesAt(t.Context(), x, true)
	if err != nil {
		t.Fatal(err)
	}
	const h = 0.01 // far below the width of a component: the energy is computed in float32
	for i := range energy {
		if math.Abs(got.Energy[i]-energy[i]) > 1e-4 {
			t.Fatalf("sample %d: energy %g in the file, %g at its point", i, energy[i], got.Energy[i])
		}
	}
	for j := range 2 { // the score is the derivative in the units of the point
		up, down := slices.Clone(x), slices.Clone(x)
		for i := j; i < len(x); i += 2 {
			up[i], down[i] = up[i]+h, down[i]-h
		}
		above, err := run.EnergiesAt(t.Context(), up, false)
		if err != nil {
			t.Fatal(err)
		}
		below, err := run.EnergiesAt(t.Context(), down, false)
		if err != nil || below.Score != nil {
			t.Fatalf("scores that nobody asked for (%v)", err)
		}
		for i := range energy {
			if slope := (above.Energy[i] - below.Energy[i]) / (2 * h); math.Abs(slope+got.Score[2*i+j]) > 2e-3*max(0.1, math.Abs(slope)) {
				t.Fatalf("sample %d, coordinate %d: score %g, slope of the energy %g", i, j, got.Score[2*i+j], slope)
			}
		}
	}
}

// Weights from --params have their own base and scaling; for files without them, those of the run are used.
func TestParamsBringTheirConstants(t *testing.T) {
	dir := t.TempDir()
	a, b := filepath.Join(dir, "a"), filepath.Join(dir, "b")
	scaledRun(t, a)
	scaledRun(t, b, "data.standardise=false", "data.divide=100")
	open := func(params string) *Run {
		run, err := OpenRun(t.Context(), a, OpenOptions{Params: params})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { run.Close() })
		return run
	}
	own, err := OpenRun(t.Context(), b, OpenOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer own.Close()
	points := []float32{0, 0, 1, -1, -2, 0.5}
	want, err := own.Trainer.Energies(points)
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range []string{paramsFile, modelFile} {
		run := open(filepath.Join(b, file))
		if said := strings.Join(run.Notes, "\n"); !strings.Contains(said, "the base and the scaling of the data are those of the file's model") {
			t.Errorf("%s: notes %q", file, said)
		}
		if what := run.Parts.Constants().Differs(own.Parts.Constants()); what != "" {
			t.Errorf("%s: other constants than the file's: %s", file, what)
		}
		got, err := run.Trainer.Energies(points)
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("%s: energies %v, want %v (%v)", file, got, want, err)
		}
		// The rows of the run have the scaling of the file.
		if raw, first := run.Parts.Data.Raw(run.Parts.Data.Row(0)), open(filepath.Join(a, file)); math.Abs(raw[0]-first.Parts.Data.Raw(first.Parts.Data.Row(0))[0]) > 1e-9 || len(first.Notes) != 0 {
			t.Errorf("%s: the first row is %v; notes %q on the run's own weights", file, raw, first.Notes)
		}
	}
	tensors, _, err := checkpoint.ReadSafetensors(filepath.Join(b, paramsFile))
	if err != nil {
		t.Fatal(err)
	}
	old := filepath.Join(dir, "old.safetensors") // as before constants were written
	if err := checkpoint.WriteSafetensors(old, tensors, map[string]string{"format": "kelvin", "model": "mlp"}); err != nil {
		t.Fatal(err)
	}
	if run := open(old); len(run.Notes) != 0 || run.Parts.Constants().Differs(open("").Parts.Constants()) != "" {
		t.Errorf("an old file: notes %q, constants %+v", run.Notes, run.Parts.Constants())
	}
}
