package runs

import (
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

var examplesOnXLA = []string{"two-moons", "ising", "digits", "rbm-digits", "rna/potts"}

// Every example trains, at a small size.
func TestExamplesTrain(t *testing.T) {
	testlength.Heavy(t)
	for _, name := range testutil.Examples(t) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			file := filepath.Join(testutil.Root(), "examples", name+".yaml")
			if name == "mnist" {
				t.Skip("its data are not in the repository; digits/noise has the same recipe")
			}
			if strings.HasPrefix(name, "cifar10/") {
				t.Skip("its data are not in the repository; internal/cli trains it on made-up images")
			}
			whole, err := recipes.Load(file, nil)
			if err != nil {
				t.Fatal(err)
			}
			sets := []string{"train={steps: 3, batch: 32, frames: 1}", "evaluate={samples: 40, projections: 4}"}
			if slices.Contains(examplesOnXLA, name) {
				sets = append(sets, "backend=xla:cpu")
			} else { // they have the same figures, and the Go backend compiles nothing
				sets = append(sets, "backend=go", "evaluate.figures=false")
			}
			if whole.Data.Path == "" {
				sets = append(sets, "data.samples=300", "data.test_samples=300")
			}
			if !whole.Model.IsField() {
				sets = append(sets, "tempering.chains=32", "evaluate.scans=2", "evaluate.measure=2")
				if whole.Sampler.Steps > 2 {
					sets = append(sets, "sampler.steps=2")
				}
			}
			if whole.Model.Kind == "transformer" { // it takes long to compile
				sets = append(sets, "model.depth=1", "sampler.integrator=heun", "sampler.steps=5")
			}
			if name == "rna/potts" { // log Z of a model of this size takes as long as all the rest; rbm-digits has it too
				sets = append(sets, "evaluate.measure=0")
			}
			if name == "article" { // its buffer of 10,000 at 100 steps would take as long as all the others
				sets = append(sets, "buffer={size: 256, warmup: 10, reinit: 0.05}")
			}
			cfg, err := recipes.Load(file, sets)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := Train(t.Context(), cfg, options(filepath.Join(t.TempDir(), "run"))); err != nil {
				t.Fatal(err)
			}
		})
	}
}

// Two moons reach the likelihood that the benchmarks state for five seeds. Of it, 0.289 nats are the entropy of the data's
// distribution.
func TestTwoMoonsReachesItsLikelihood(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	sets, bound := []string{"backend=go", "train.frames=0", "evaluate.figures=false"}, 0.325
	cfg, err := recipes.Load(filepath.Join(testutil.Root(), "examples", "two-moons.yaml"), sets)
	if err != nil {
		t.Fatal(err)
	}
	s, err := Train(t.Context(), cfg, options(filepath.Join(t.TempDir(), "run")))
	if err != nil {
		t.Fatal(err)
	}
	if ev := s.Evaluation; ev.NLL == nil || *ev.NLL > bound || *ev.NLL < *ev.Entropy-4**ev.NLLError {
		t.Errorf("test NLL %v after %d steps, want at most %g and not below the entropy", ev.NLL, cfg.Train.Steps, bound)
	}
	// The ladder's log Z is that of the quadrature.
	if ev := s.Evaluation; ev.Evidence == nil || math.Abs(ev.Evidence.Bridge-*ev.LogZ) > 0.03 {
		t.Errorf("log Z by the bridge %+v, by quadrature %g, want them within 0.03", ev.Evidence, *ev.LogZ)
	}
}
