package kelvin_test

import (
	"math"
	"math/rand/v2"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/ml/layers"
	"github.com/gomlx/gomlx/ml/layers/activation"
	"github.com/gomlx/gomlx/ml/layers/attention"
	ml "github.com/gomlx/gomlx/ml/model"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testinputs"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// The runs and the wanted energies are from a program with GoMLX v0.26, whose layers made their variables in another order and shape.
func TestRunsOfAnEarlierGoMLXOpenAndResume(t *testing.T) {
	testinputs.Files(t, "testdata/gomlx-0.26-runs.tar.gz")
	stored := t.TempDir()
	if out, err := exec.Command("tar", "-xzf", "testdata/gomlx-0.26-runs.tar.gz", "-C", stored).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	random, rows := rand.New(rand.NewPCG(1, 2)), make([][]float64, 1000)
	for i := range rows {
		a := random.NormFloat64()
		rows[i] = []float64{a, math.Sin(a) + 0.3*random.NormFloat64()}
	}
	for name, tc := range map[string]struct {
		layer           func(*ml.Scope, *graph.Node) *graph.Node
		opened, resumed []float64
	}{
		"attention": {func(scope *ml.Scope, h *graph.Node) *graph.Node {
			h = graph.Reshape(h, -1, 4, 4)
			return graph.Reshape(attention.MultiHeadAttention(scope, h, h, h, 2, 4).WithQueryKeyScale(1.0/4).Done(), -1, 16)
		}, []float64{-0.21501, -0.18675, 2.31468}, []float64{-0.24471, -0.15953, 2.40517}},
		"unexported": {func(_ *ml.Scope, h *graph.Node) *graph.Node {
			return graph.IdentityWithCustomGradient(h, func(_, v *graph.Node) *graph.Node { return graph.ClipScalar(v, -90, 90) })
		}, []float64{0.48460, 0.27686, 2.27510}, []float64{0.50777, 0.34098, 2.27458}},
	} {
		energy, err := models.FromGoMLX(2, func(scope *ml.Scope, x *graph.Node) *graph.Node {
			h := tc.layer(scope.In("mid"), activation.Swish(layers.NewDense(scope.In("in"), x, 16).WithBias(true).Done()))
			return layers.NewDense(scope.In("out"), activation.Swish(h), 1).WithBias(true).Done()
		})
		if err != nil {
			t.Fatal(err)
		}
		// The gradient of the last bias is only rounding error, so further steps decide the energies only up to a constant.
		check := func(want []float64, isResumed bool, m *kelvin.Model, err error) {
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			defer m.Close()
			got, err := m.Energy(t.Context(), rows[:3])
			if err == nil && isResumed {
				floats.AddConst(want[0]-got[0], got)
			}
			if err != nil || !floats.EqualApprox(got, want, 1e-3) {
				t.Errorf("%s: energies %v, want %v: %v", name, got, want, err)
			}
		}
		dir := filepath.Join(stored, name)
		m, err := kelvin.Open(t.Context(), dir, kelvin.Options{Energy: energy})
		check(tc.opened, false, m, err)
		m, err = kelvin.Train(t.Context(), rows, kelvin.Options{Energy: energy, Steps: 40, Dir: dir, Resume: true,
			Set: []string{"evaluate.figures=false", "evaluate.samples=100", "backend.kind=go"}})
		check(tc.resumed, true, m, err)
	}
}
