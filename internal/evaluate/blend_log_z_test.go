package evaluate

import (
	"math"
	"testing"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// idleWaves has so many weights that it does not count as a formula. They begin at 0, where they add nothing.
type idleWaves struct{ waves }

func (w idleWaves) Params() []models.Param {
	n := 10 * w.Dim()
	return []models.Param{{Name: "idle", Shape: []int{n}, Init: func([]int, *models.Stream) []float64 { return make([]float64, n) }}}
}

func (w idleWaves) Energy(x *graph.Node, weights []*graph.Node) *graph.Node {
	return w.waves.Energy(x, []*graph.Node{graph.Sin(graph.MulScalar(weights[0], 100))})
}

// With β = 1 the blend is the normalised energy. The mixture follows two curves well, and seven so poorly that the weights have a heavy tail.
func TestLogZOfABlendIsRightWithinItsError(t *testing.T) {
	testlength.Slow(t)
	const text = `
data: {dataset: two_moons}
model: {base: flat, blend: true}
tempering: {reference: mixture, rungs: 6, chains: 32}
sampler: {kind: mala, steps: 6}
train: {steps: 1, batch: 32}
backend: {kind: KIND}
`
	for pairs, wantsBridge := range map[int]bool{2: false, 7: true} {
		w := waves{pairs: pairs}
		train := w.draw(2000, 0)
		train.Validation = w.draw(500, 1)
		m, err := model.BuildWith(modeltest.Parse(t, backend.Go, text), model.Own{Network: idleWaves{w}, Data: train, Test: w.draw(100, 2)}, nil)
		if err != nil {
			t.Fatal(err)
		}
		b, l := modeltest.Start(t, m)
		weights, err := model.SnapshotOf(l)
		if err != nil {
			t.Fatal(err)
		}
		m = model.WithBeta(m, 1)
		s, err := m.Sampler().Sample(t.Context(), b, weights, model.Directly(m.Sampler().DefaultDraw(10)))
		if err != nil || model.WeighedOf(s) == nil {
			t.Fatalf("%d pairs: %v, want samples without a ladder", pairs, err)
		}
		found := model.WeighedOf(s)
		t.Log(found.Verdict())
		if math.Abs(found.LogZ) > 3*found.LogZError || found.LogZError > 0.15 || (found.Chains > 0) != wantsBridge {
			t.Errorf("%d pairs: %s; want 0, and a bridge: %t", pairs, found.Verdict(), wantsBridge)
		}
	}
}
