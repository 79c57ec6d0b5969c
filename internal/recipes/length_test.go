package recipes

import (
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes/measure"
	"github.com/kelvin-ebm/kelvin/internal/testing/familytest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
)

func TestTheLengthGrowsWithRowsAndWeights(t *testing.T) {
	for _, tc := range []struct{ rows, weights, want int }{
		{50_000, 15_000, 6600},
		{50_001, 15_001, 6600},
		{5_000_000, 15_000, 66_000},
		{5_000_000, 16 * 15_000, 130_000},
		{5_000_000, 6, 6600},    // a formula
		{1000, 1_000_000, 6600}, // few rows
	} {
		if got := growLength(6600, tc.rows, tc.weights); got != tc.want {
			t.Errorf("%+v: %d steps", tc, got)
		}
	}
}

// The budget of 3,800 steps holds up to 1.15 weights for each of the 560 training rows, and falls with the square root of further ones.
func TestMoreWeightsForTheSameRowsGetFewerSteps(t *testing.T) {
	familytest.WriteFiles(t)
	for _, tc := range []struct {
		hidden string
		want   int
	}{
		{"[22, 22]", 3800}, // 595 weights
		{"[48, 49]", 1900}, // 2,595
		{"[256, 256]", 1000},
	} {
		cfg, err := ParseLocal("e.yaml", []byte(familytest.Texts["plain"]), []string{"data.table=false", "model.hidden=" + tc.hidden, "optimizer.lr=0.01"}) // one phase
		if err != nil {
			t.Fatal(err)
		}
		if cfg.Train.Steps != tc.want {
			t.Errorf("layers %s: %d steps, want %d", tc.hidden, cfg.Train.Steps, tc.want)
		}
	}
}

// The default rate follows the number of a network's parameters, whichever operations it has.
func TestTheRateSuitsTheModelsFile(t *testing.T) {
	recorded := filepath.Join(testutil.Root(), "pkg", "models", "testdata")
	const bySize = 0
	for _, tc := range []struct {
		model string
		sets  []string
		start float64
	}{
		{"{kind: onnx, path: python/MLP.onnx}", nil, bySize},
		{"{kind: jax, path: jax/MLP.mlir, params: jax/MLP.safetensors}", nil, bySize},
		{"{kind: onnx, path: python/MLP.onnx}", []string{"optimizer.lr=0.125"}, 0.125},
		{"{kind: onnx, path: python/CNN.onnx}", nil, bySize},
		{"{kind: onnx, path: python/MLP.onnx}", []string{"loss.kind=denoising_score_matching", "loss.sigma=0.1"}, bySize},
		{"{kind: onnx, path: python/MLP.onnx}", []string{"loss.kind=denoising_score_matching", "model.base=none"}, 2e-3},
	} {
		file := filepath.Join(t.TempDir(), "x.yaml")
		text := strings.NewReplacer("path: ", "path: "+recorded+"/", "params: ", "params: "+recorded+"/").Replace(tc.model)
		if err := os.WriteFile(file, []byte("data: {dataset: two_moons}\nmodel: "+text+"\ntrain: {steps: 100}\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		c, err := Load(file, tc.sets)
		if err != nil {
			t.Fatal(err)
		}
		if tc.start == bySize {
			_, network := measure.Measure(c, measure.Options{Cache: c.Inputs().Cache, SkipsRows: true})
			tc.start = twoDigits(0.08*math.Pow(float64(network.Weights), -0.25)) * pick(c.Train.ScorePrior > 0, 2.0, 1)
		}
		if lr := c.Optimizer.LR; lr.Start != tc.start {
			t.Errorf("%s %v: the rate begins at %g, want %g", tc.model, tc.sets, lr.Start, tc.start)
		}
		text2, err := experiment.Marshal(c)
		if err != nil {
			t.Fatal(err)
		}
		if again, err := Parse(file, text2, nil); err != nil || !again.Equal(c) {
			t.Errorf("%s: what is written reads as another experiment: %v", tc.model, err)
		}
	}
}
