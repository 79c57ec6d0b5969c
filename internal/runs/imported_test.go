package runs

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// For the field f(x, t) = b + a·t·x with a frozen at 0, the best b with flow matching is the vector from the mean of the noise to the mean
// of the data, and with equilibrium matching of constant speed the opposite vector.
func TestFieldsOfPyTorchLearnTheMeanWay(t *testing.T) {
	mean := [2]float64{3, -2}
	var table strings.Builder
	for i := range 256 {
		a := 2 * math.Pi * float64(i) / 256
		fmt.Fprintf(&table, "%g,%g\n", mean[0]+math.Cos(a), mean[1]+math.Sin(a))
	}
	data := filepath.Join(t.TempDir(), "ring.csv")
	if err := os.WriteFile(data, []byte(table.String()), 0o644); err != nil {
		t.Fatal(err)
	}
	text := `
name: shift
seed: 5
data: {dataset: csv, path: ` + data + `, header: false, test_fraction: 0, standardise: false}
model: {kind: onnx, path: ` + filepath.Join(testutil.Root(), "pkg", "models", "testdata", "python", "Shift.onnx") + `, frozen: [a]}
loss: {kind: flow_matching}
optimizer: {kind: adam, lr: {kind: cosine, start: 0.1, end: 0.001}}
train: {steps: 300, batch: 64, frames: 0}
evaluate: {samples: 8, projections: 2, figures: false}
backend: {kind: KIND}
`
	for _, tc := range []struct {
		loss string
		sign float64
	}{
		{"{kind: flow_matching}", 1},
		{"{kind: equilibrium_matching, ct: constant, ct_multiplier: 1}", -1},
	} {
		t.Run(tc.loss, func(t *testing.T) {
			s, err := Train(t.Context(), parse(t, "go", text, "loss="+tc.loss), options(filepath.Join(t.TempDir(), "run")))
			if err != nil {
				t.Fatal(err)
			}
			params, _, err := checkpoint.ReadSafetensors(filepath.Join(s.Dir, paramsFile))
			if err != nil || len(params) != 1 || params[0].Name != "b" {
				t.Fatalf("parameters %v: %v, want b alone", params, err)
			}
			for i, got := range params[0].Data.([]float32) {
				// The mean of some thousand draws of deviation 1.2 that the last steps weigh is as good as this.
				if want := tc.sign * mean[i]; math.Abs(float64(got)-want) > 0.1 {
					t.Errorf("b%d = %.3f, want %g", i, got, want)
				}
			}
		})
	}
}

func TestAFileOfAnotherExporterNeedsItsFrozenWeightsOnlyInANewRun(t *testing.T) {
	recorded := filepath.Join(testutil.Root(), "pkg", "models", "testdata")
	for name, keys := range map[string]string{
		"torch.onnx.export": "kind: onnx, path: " + recorded + "/python/MLP.onnx",
		"jax.export":        "kind: jax, path: " + recorded + "/jax/MLP.mlir, params: " + recorded + "/jax/MLP.safetensors",
	} {
		t.Run(name, func(t *testing.T) {
			text := `
data: {dataset: two_moons, samples: 32, test_samples: 0}
model: {` + keys + `}
loss: {kind: denoising_score_matching, sigma: 0.1}
optimizer: {lr: 0.001}
train: {steps: 1, batch: 8, frames: 0}
evaluate: {samples: 4, scans: 1, measure: 0, figures: false}
backend: {kind: KIND}
`
			opts := options(filepath.Join(t.TempDir(), "run"))
			_, err := Train(t.Context(), parse(t, "go", text), opts)
			if err == nil || !strings.Contains(err.Error(), "model.frozen: []") {
				t.Fatalf("%v, want a refusal with the way out", err)
			}
			if _, err := Train(t.Context(), parse(t, "go", text, "model.frozen=[]"), opts); err != nil {
				t.Fatal(err)
			}
			opts.Resume = true
			for _, sets := range [][]string{{"train.steps=2"}, {"train.steps=3", "model.frozen=[]"}} {
				if _, err := Train(t.Context(), parse(t, "go", text, sets...), opts); err != nil {
					t.Errorf("resume with %q: %v", sets, err)
				}
			}
			stored, err := LoadExperiment(opts.Out)
			if err == nil {
				_, err = Train(t.Context(), stored, options(filepath.Join(t.TempDir(), "again")))
			}
			if err != nil {
				t.Errorf("a new run of the stored experiment: %v", err)
			}
		})
	}
}
