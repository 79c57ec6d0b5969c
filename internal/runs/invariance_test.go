package runs

import (
	"bytes"
	"math"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// These tests train plain energies with a known estimate, after changes that should not matter.

// spring is E = exp(θ₁) ‖x − θ₀‖²/2. Its estimate is the mean of all numbers, and the inverse of their variance.
type spring int

func (s spring) Dim() int { return int(s) }

func (spring) Params() []models.Param {
	zero := func([]int, *models.Stream) []float64 { return []float64{0} }
	return []models.Param{{Name: "centre", Shape: []int{1, 1}, Init: zero}, {Name: "log_constant", Shape: []int{1, 1}, Init: zero}}
}

func (spring) Energy(x *graph.Node, w []*graph.Node) *graph.Node {
	return graph.MulScalar(graph.ReduceSum(graph.Mul(graph.Square(graph.Sub(x, w[0])), graph.Exp(w[1])), 1), 0.5)
}

// loadOnRows returns an experiment with the default training and a short evaluation on rows [n·dim].
func loadOnRows(t *testing.T, rows []float64, dim int, sets ...string) *experiment.Config {
	t.Helper()
	const text = `
data: {path: rows.npz}
train: {steps: 300, frames: 0}
evaluate: {samples: 12, scans: 1, measure: 0, projections: 2, figures: false}
backend: {kind: go}
`
	var file bytes.Buffer
	if err := datasets.WriteNPZ(&file, []datasets.Array{{Name: "x", Shape: []int{len(rows) / dim, dim}, Data: rows}}); err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "rows.npz"), file.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	cfg, err := recipes.ParseLocal(filepath.Join(dir, "e.yaml"), []byte(text), sets)
	if err != nil {
		t.Fatal(err)
	}
	return cfg
}

// trainAndOpen returns the run of a network, or with nil of the experiment's own. It starts warm from an earlier run unless that is nil.
func trainAndOpen(t *testing.T, cfg *experiment.Config, network models.Energy, earlier *Run) *Run {
	t.Helper()
	o := options(t.TempDir())
	o.Network = network
	if earlier != nil {
		o.Params = filepath.Join(earlier.Dir, "model.safetensors")
	}
	if _, err := Train(t.Context(), cfg, o); err != nil {
		t.Fatal(err)
	}
	run, err := OpenRun(t.Context(), o.Out, OpenOptions{Network: network})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { run.Close() })
	return run
}

func TestTheConstantOfAFormulaIsItsEstimate(t *testing.T) {
	testlength.Slow(t)
	var first *Run
	for _, tc := range []struct {
		name      string
		rows, dim int
		mean, std float64
		warm      bool
	}{
		{"700 rows", 700, 3, 0, 0.5, false},
		{"600 rows", 600, 3, 0, 0.5, false},
		{"32 columns", 200, 32, 0, 0.5, false},
		{"33 columns", 200, 33, 0, 0.5, false},
		{"other units", 700, 3, 0, 4, false},
		{"an offset", 700, 3, 2, 0.5, false},
		{"a warm start on wider rows", 700, 3, 0, 1.5, true},
		{"a warm start on moved rows", 700, 3, 1.5, 0.5, true},
	} {
		rows := rng.New(1, rng.Sample, 0, 0).Normals(tc.rows * tc.dim)
		floats.Scale(tc.std, rows)
		floats.AddConst(tc.mean, rows)
		var earlier *Run
		if tc.warm {
			earlier = first
		}
		run := trainAndOpen(t, loadOnRows(t, rows, tc.dim, "tempering.chains=32"), spring(tc.dim), earlier)
		if first == nil {
			first = run
		}
		theta, err := run.Trainer.Theta()
		if err != nil {
			t.Fatal(err)
		}
		if got, want := math.Exp(float64(theta[1])), 1/stat.Variance(rows, nil); math.Abs(got/want-1) > 0.1 {
			t.Errorf("%s: the constant is %.3g, want %.3g within a tenth", tc.name, got, want)
		}
	}
}

func newSmallMLP(dim int) (*models.MLP, error) {
	return models.NewMLP(dim, models.MLPConfig{Hidden: []int{24}, Activation: "silu", Init: models.Config{Kind: "mlp"}.WithDefaults().Init})
}

// The rows are a linear map of normal ones, so the true energy is known up to a constant. Half of the variance of the error is the KL
// divergence to second order. Fitting a Gaussian costs half a nat for each of its parameters, over the number of rows.
func TestADenseNetworkLearnsAGaussianInAnyCoordinates(t *testing.T) {
	testlength.Slow(t)
	const held = 1000
	correlate := func(x []float64) { x[1] = x[0] + x[1]/200 }
	for _, tc := range []struct {
		name      string
		rows, dim int
		change    func(row []float64)
		base      string
	}{
		{"as they are", 2000, 3, nil, "flat"},
		{"a constant column", 2000, 4, func(x []float64) { x[3] = 7 }, "flat"},
		{"a sum", 2000, 4, func(x []float64) { x[3] = x[0] + x[1] }, "flat"},
		{"a loose bound", 2000, 3, nil, "flat"},
		{"a sum in few rows", 400, 4, func(x []float64) { x[3] = x[0] + x[1] }, "student"},
		{"sorted", 2000, 3, nil, "flat"},
		{"correlated", 2000, 3, correlate, "flat"},
		{"large units", 2000, 3, func(x []float64) { floats.Scale(1e3, x) }, "flat"},
		{"small units", 2000, 3, func(x []float64) { floats.Scale(1e-3, x) }, "flat"},
		{"unequal units", 2000, 3, func(x []float64) { x[0] *= 1e-4 }, "flat"},
		{"an offset", 2000, 3, func(x []float64) { floats.AddConst(100, x) }, "flat"},
		{"just enough rows", 630, 3, correlate, "flat"},
		{"few rows", 620, 3, correlate, "student"},
		{"many columns", 5000, 33, func(x []float64) { floats.Scale(50, x) }, "student"},
	} {
		rows := rng.New(1, rng.Sample, 0, 0).Normals((tc.rows + held) * tc.dim)
		var truth []float64
		for row := range slices.Chunk(rows, tc.dim) {
			if tc.dim == 4 { // The last column follows from the others.
				row[3] = 0
			}
			truth = append(truth, floats.Dot(row, row)/2)
			if tc.change != nil {
				tc.change(row)
			}
		}
		train := rows[held*tc.dim:]
		if tc.name == "sorted" {
			train = slices.Concat(slices.SortedFunc(slices.Chunk(train, tc.dim), slices.Compare)...)
		}
		sets := []string{"model.hidden=[24]"}
		if tc.name == "a loose bound" {
			sets = append(sets, `model.bounds=["-20.."]`)
		}
		run := trainAndOpen(t, loadOnRows(t, train, tc.dim, sets...), nil, nil)
		energies, err := run.Trainer.Energies(backend.To32(rows[:held*tc.dim]))
		if err != nil {
			t.Fatal(err)
		}
		floats.Sub(energies, truth[:held])
		limit := 0.05 + float64(tc.dim*(tc.dim+3))/2/float64(run.Parts.Data.N())
		if kl := stat.Variance(energies, nil) / 2; kl > limit || run.Parts.Config.Model.Base != tc.base {
			t.Errorf("%s: KL %.3f on the base %s, want at most %.3f on %s", tc.name, kl, run.Parts.Config.Model.Base, limit, tc.base)
		}
	}
}

func TestEveryRouteTrainsTheSameNetworkAlike(t *testing.T) {
	testlength.Slow(t)
	const dim = 3
	network, err := newSmallMLP(dim)
	if err != nil {
		t.Fatal(err)
	}
	if !(models.Config{Kind: "small_mlp"}).IsRegistered() {
		build := func(_ models.Config, in models.Input) (models.Network, error) { return newSmallMLP(in.Dim) }
		if err := models.AddKind(models.Kind{Name: "small_mlp", Doc: "An MLP.", Formula: "f(x)", Traits: models.Traits{New: build}}); err != nil {
			t.Fatal(err)
		}
	}
	for _, n := range []int{200, 700} {
		rows := rng.New(1, rng.Sample, 0, 0).Normals(n * dim)
		train := func(own models.Energy, sets ...string) []float64 {
			run := trainAndOpen(t, loadOnRows(t, rows, dim, append(sets, "train.steps=5")...), own, nil)
			energies, err := run.Trainer.Energies(backend.To32(rows))
			if err != nil {
				t.Fatal(err)
			}
			return energies
		}
		base, chainSteps := map[int]string{200: "student", 700: "flat"}[n], map[int]string{200: "5", 700: "1"}[n]
		want := train(nil, "model.hidden=[24]")
		for route, got := range map[string][]float64{
			"a Go network":      train(network),
			"a stated base":     train(network, "model.base="+base),
			"a registered kind": train(nil, "model.kind=small_mlp"),
			"stated defaults":   train(nil, "model.hidden=[24]", "sampler.steps="+chainSteps, "train.whiten=true"),
		} {
			if !floats.EqualApprox(got, want, 1e-3) {
				t.Errorf("%d rows, %s: energies %.4f, want %.4f", n, route, got[:3], want[:3])
			}
		}
	}
}

func TestAGivenLengthIsMadeButOverfittedWeightsAreNotDelivered(t *testing.T) {
	const dim = 6
	rows := rng.New(1, rng.Sample, 0, 0).Normals(80 * dim)
	cfg := loadOnRows(t, rows, dim, "train.steps=600", "optimizer={lr: 0.02, weight_decay: 0}", "model.hidden=[32, 32]", "tempering.chains=32",
		"model.base=flat", "train.score_prior=0") // The prior and the blend would keep it from overfitting.
	s, err := Train(t.Context(), cfg, options(t.TempDir()))
	if err != nil {
		t.Fatal(err)
	}
	if ev := s.Evaluation; ev.Step != 600 || *ev.Kept > 120 {
		t.Errorf("kept step %d of %d, want early weights of 600 steps", *ev.Kept, ev.Step)
	}
}

func TestTheMixtureAsBaseGivesTheSameBitsOnReplicasAndTakesOtherSamplers(t *testing.T) {
	rows := rng.New(1, rng.Sample, 0, 0).Normals(200 * 3)
	cfg := loadOnRows(t, rows, 3, "train.steps=6", "train.batch=12", "tempering.split=3", "model.hidden=[24]", "model.base=mixture", "train.whiten=true")
	var digests []string
	for _, replicas := range []int{0, 3} {
		o := options(t.TempDir())
		o.Replicas = replicas
		s, err := Train(t.Context(), cfg, o)
		if err != nil {
			t.Fatal(err)
		}
		digests = append(digests, s.Digest)
	}
	if digests[0] != digests[1] {
		t.Errorf("digests %.12s, want equal ones", digests)
	}
	run := trainAndOpen(t, cfg, nil, nil)
	want, err := run.Trainer.Energies(backend.To32(rows))
	if err != nil {
		t.Fatal(err)
	}
	theta, err := run.Trainer.Theta()
	if err != nil {
		t.Fatal(err)
	}
	for _, set := range []string{"sampler.box=[-20, 20]", "sampler={kind: langevin}", "tempering.reference=gaussian", "sampler.kind=gradient_descent"} {
		other, err := run.Parts.With([]string{set})
		if err != nil {
			t.Fatal(err)
		}
		got, err := flat.Evaluate(other.Spec().Energy(), backend.To64(theta), rows)
		if err != nil || !floats.EqualApprox(got, want, 1e-4) {
			t.Errorf("%s changes the energies (%v)", set, err)
		}
	}
}
