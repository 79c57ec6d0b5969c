package evaluate

import (
	"encoding/json"
	"maps"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// lopsided has the waves at ±apart in the last coordinate. It knows their shape, but gives the upper ones exp(lead) times the mass.
type lopsided struct{ idleWaves }

const apart, lead = 6, 2

func (w lopsided) Energy(x *graph.Node, weights []*graph.Node) *graph.Node {
	last := graph.Slice(x, graph.AxisRange(), graph.AxisRange(w.Dim()-1))
	side := graph.Tanh(graph.MulScalar(last, 4))
	centred := graph.Concatenate([]*graph.Node{graph.Slice(x, graph.AxisRange(), graph.AxisRange(0, w.Dim()-1)), graph.Sub(last, graph.MulScalar(side, apart))}, 1)
	return graph.Sub(w.idleWaves.Energy(centred, weights), graph.MulScalar(graph.Reshape(side, -1), lead/2.0))
}

// draw returns rows of which a share is upper.
func (w lopsided) draw(n int, index uint64, upper float64) *datasets.Dataset {
	d, stream := w.waves.draw(n, index), rng.New(1, rng.Dataset, index, 1)
	for row := range slices.Chunk(d.Rows, w.Dim()) {
		row[w.Dim()-1] += math.Copysign(apart, upper-stream.Float64())
	}
	return d
}

// startLopsided returns its model for training rows of which half are upper, and validation rows of which another share is.
func startLopsided(t *testing.T, upper float64) (*model.Model, *backend.Backend, engine.Learner) {
	t.Helper()
	const text = `
data: {dataset: two_moons}
model: {base: flat, blend: true}
tempering: {reference: mixture, rungs: 3, chains: 32}
train: {steps: 1, batch: 32}
evaluate: {samples: 4000}
backend: {kind: KIND}
`
	w := lopsided{idleWaves{waves{pairs: 2}}}
	train := w.draw(2000, 0, 0.5)
	train.Validation = w.draw(1000, 1, upper)
	m, err := model.BuildWith(modeltest.Parse(t, backend.Go, text), model.Own{Network: w, Data: train, Test: w.draw(2000, 2, 0.5)}, nil)
	if err != nil {
		t.Fatal(err)
	}
	b, l := modeltest.Start(t, m)
	return m, b, l
}

func TestTheModesOfABlendHaveTheSharesOfTheRows(t *testing.T) {
	m, b, l := startLopsided(t, 0.5)
	evaluate := func(m *model.Model) (ev *Evaluation, upper float64) {
		t.Helper()
		ev, err := New(m).Evaluate(t.Context(), b, l)
		if err != nil {
			t.Fatal(err)
		}
		for sample := range slices.Chunk(ev.samples.X, m.Data.Dim) {
			upper += max(0, math.Copysign(1, float64(sample[m.Data.Dim-1]))) / float64(ev.Samples)
		}
		return ev, upper
	}
	ev, upper := evaluate(m)
	if math.Abs(upper-0.5) > 0.055 { // four standard errors of the rows and the samples
		t.Errorf("%g of the samples are upper, want 0.5", upper)
	}
	// Without the factors, the odds are exp(β·lead), which costs log cosh(β·lead/2).
	beta := ev.Blend.Beta
	plain, upper := evaluate(model.WithBlending(m, flat.Blending{Beta: beta}))
	if want := 1 / (1 + math.Exp(-beta*lead)); want < 0.62 || math.Abs(upper-want) > 0.055 {
		t.Errorf("β = %g without factors: %g of the samples are upper, want %g and far more than half", beta, upper, want)
	}
	if gain, want := *plain.NLL-*ev.NLL, math.Log(math.Cosh(beta*lead/2)); math.Abs(gain-want) > 0.04 {
		t.Errorf("the factors gain %g nats, want %g", gain, want)
	}

	text, err := ev.JSON()
	var stored Evaluation
	if err != nil || json.Unmarshal(text, &stored) != nil || !slices.Equal(stored.Blend.LogFactors, ev.Blend.LogFactors) {
		t.Fatalf("%v, or other factors in %s", err, text)
	}
	stored.Blend.LogFactors = stored.Blend.LogFactors[1:]
	if _, _, _, err := UseBlend(t.Context(), b, m, l, stored.Blend); err == nil || !strings.Contains(err.Error(), "blend.log_factors") {
		t.Errorf("%v, want the factors of another mixture refused", err)
	}
}

func TestValidationRowsThatAgreeWithTheNetworkKeepItsShares(t *testing.T) {
	m, b, l := startLopsided(t, 0.8)
	if blend, err := New(m).chooseBlend(t.Context(), b, l); err != nil || blend.LogFactors != nil || blend.Beta == 0 || blend.Beta == 1 {
		t.Errorf("%+v, %v; want a blend of both without factors", blend, err)
	}
}

func TestExcessIsToldFromNoise(t *testing.T) {
	const components, draws, beta = 400, 200, 0.5
	s := &blendSample{logBase: make([]float64, components*draws)}
	for i, logWeight := range rng.New(1, rng.Evaluate, 0, 0).Normals(components * draws) {
		s.v, s.components = append(s.v, -(logWeight+float64(i%2*2))/beta), append(s.components, i%components)
	}
	// The log Z of every second component is 2 higher. The mean of n lognormal weights has the relative variance (e − 1)/n.
	_, signal, noise := s.estimateExcess(beta, 1-beta, maxDeficit)
	if want := (math.E - 1) / draws; math.Abs(signal-1) > 0.05 || math.Abs(noise/want-1) > 0.3 {
		t.Errorf("signal %g and noise %g, want 1 and %g", signal, noise, want)
	}

	// The network rejects the first component, and the second has too few draws.
	s = &blendSample{logBase: make([]float64, 9), v: []float64{1e4, 1e6, -9, 0, 0, 0, 0, 0, 0}, components: []int{0, 0, 1, 2, 2, 3, 3, 4, 4}}
	const share = maxDeficit / 4.0
	if excess, _, _ := s.estimateExcess(beta, 1-beta, maxDeficit); !maps.Equal(excess, map[int]float64{0: -3 * share, 2: share, 3: share, 4: share}) {
		t.Errorf("%v, want the first component %d below the last three", excess, maxDeficit)
	}
}
