package evaluate

import (
	"math"
	"reflect"
	"testing"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling/weighing"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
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
	for pairs, wantsAnnealing := range map[int]bool{2: false, 7: true} {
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
		m = model.WithBlending(m, flat.Blending{Beta: 1})
		s, err := m.Sampler().Sample(t.Context(), b, weights, model.Directly(m.Sampler().DefaultDraw(10)))
		if err != nil || model.WeighedOf(s) == nil {
			t.Fatalf("%d pairs: %v, want samples without a ladder", pairs, err)
		}
		found := model.WeighedOf(s)
		t.Log(found.Verdict())
		if math.Abs(found.LogZ) > 3*found.LogZError || found.LogZError > 0.15 || (found.StepSizes != nil) != wantsAnnealing {
			t.Errorf("%d pairs: %s; want 0, and annealing: %t", pairs, found.Verdict(), wantsAnnealing)
		}
	}
}

func TestASamplingKeepsTheMethodOfItsEvaluation(t *testing.T) {
	var plain model.DrawOptions
	found, ladder, inUse := &weighing.Findings{LogZ: 3}, &tempering.LogZ{Bridge: 2}, &Blend{InUse: true}
	keeping := func(e model.Evaluated) model.DrawOptions { return model.Directly(model.KeepingEvaluated(plain, e)) }
	for name, tc := range map[string]struct {
		ev   *Evaluation
		want model.DrawOptions
	}{
		"no evaluation":              {nil, model.Directly(plain)},
		"importance sampling":        {&Evaluation{Blend: inUse, Explorer: noExplorer, Importance: found}, keeping(model.Evaluated{Weighed: found})},
		"that of an earlier version": {&Evaluation{Blend: inUse, Explorer: noExplorer}, model.Directly(plain)},
		"a blend on a ladder":        {&Evaluation{Blend: inUse, Status: tempering.StatusMixes, Evidence: ladder}, plain},
		"a network that mixes":       {&Evaluation{Status: tempering.StatusMixes, Evidence: ladder}, keeping(model.Evaluated{Ladder: ladder})},
		"one that does not":          {&Evaluation{Evidence: ladder}, model.Directly(plain)},
	} {
		if got := FollowEvaluation(plain, tc.ev); !reflect.DeepEqual(got, tc.want) {
			t.Errorf("%s: %+v, want %+v", name, got, tc.want)
		}
	}
}
