package model_test

import (
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// A network from PyTorch and Kelvin's own network of the same shape train from the same weights to the same weights. On the Go backend they
// share their kernels, and so their bits. On XLA an imported SiLU has a formula that keeps its lower tail, and rounds differently.
func TestANetworkOfPyTorchTrainsAsKelvinsOwn(t *testing.T) {
	testlength.Slow(t)
	requireOwnKernels(t)
	text := `
name: moons
seed: 5
data: {dataset: two_moons, samples: 256, test_samples: 0}
model: MODEL
loss: {kind: parallel_tempering_cd}
sampler: {kind: mala, steps: 2, step_size: 0.01}
tempering: {rungs: 3, chains: 16}
optimizer: {kind: adam, lr: 0.01}
train: {steps: 100, batch: 32}
backend: {kind: KIND}
`
	for _, kind := range []string{"go", "xla:cpu"} {
		t.Run(kind, func(t *testing.T) {
			var first []float32 // those of the file
			var trained [][]float32
			for _, section := range []string{
				"{kind: onnx, path: " + filepath.Join(testutil.Root(), "examples", "python", "energy.onnx") + "}",
				"{kind: mlp, hidden: [64, 64], activation: silu}",
			} {
				parts, err := model.Build(modeltest.Parse(t, kind, strings.Replace(text, "MODEL", section, 1), "optimizer.ema=0", "loss.energy_penalty=0.0001"), nil, nil)
				if err != nil {
					t.Fatal(err)
				}
				b, learner, err := parts.Open(t.Context(), backend.Options{NoInstall: true})
				if err != nil {
					t.Fatal(err)
				}
				defer b.Close()
				defer learner.Close()
				if first == nil {
					for _, v := range models.InitParams(parts.Network, 0) {
						first = append(first, float32(v))
					}
				}
				if err := learner.StartAt(first); err != nil {
					t.Fatal(err)
				}
				for range 4 {
					if _, err := learner.TrainStep(); err != nil {
						t.Fatal(err)
					}
				}
				theta, err := learner.Theta()
				if err != nil {
					t.Fatal(err)
				}
				trained = append(trained, theta)
			}
			// Adam scales even a gradient that is only rounding to a whole step, so a few weights may be far apart.
			const tolerance = 1e-5 // a thousandth of a step
			apart := 0
			for i, weight := range trained[0] {
				if math.Abs(float64(weight-trained[1][i])) > tolerance {
					apart++
				}
			}
			if apart > len(first)/100 || kind == "go" && !slices.Equal(trained[0], trained[1]) {
				t.Errorf("other weights after four steps: %d of %d differ by more than %g", apart, len(first), tolerance)
			}
			if slices.Equal(trained[0], first) {
				t.Error("the weights of the beginning after four steps")
			}
		})
	}
}
