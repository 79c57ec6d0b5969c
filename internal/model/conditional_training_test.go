package model_test

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// gaussianLine is E(y | x) = (y − a·x)²·exp(2b)/2, as a Go program would write it.
type gaussianLine struct{}

func (gaussianLine) Dim() int { return 1 }

func (gaussianLine) ContextDim() int { return 1 }

func (gaussianLine) Params() []models.Param {
	zero := func([]int, *models.Stream) []float64 { return []float64{0} }
	return []models.Param{{Name: "a", Shape: []int{1, 1}, Init: zero}, {Name: "b", Shape: []int{1, 1}, Init: zero}}
}

func (gaussianLine) Given(x *graph.Node, weights []*graph.Node) models.Fn {
	mean, precision := graph.Mul(x, weights[0]), graph.Exp(weights[1])
	return func(y *graph.Node) *graph.Node {
		return graph.MulScalar(graph.ReduceSum(graph.Square(graph.Mul(graph.Sub(y, models.Tile(mean, y)), precision)), -1), 0.5)
	}
}

func trainedTheta(t *testing.T, m *model.Model) (*backend.Backend, []float32) {
	t.Helper()
	b, l := modeltest.Start(t, m)
	for range m.Steps {
		if _, err := l.TrainStep(); err != nil {
			t.Fatal(err)
		}
	}
	theta, err := l.Theta()
	if err != nil {
		t.Fatal(err)
	}
	return b, theta
}

// A caller's own network and rows, with an experiment that says nothing of a context.
func TestEveryLossLearnsAConditionalGaussian(t *testing.T) {
	testlength.Heavy(t)
	requireOwnKernels(t)
	y, x := modeltest.PointsOfLine(2000)
	data := &datasets.Dataset{Name: "line", Dim: 1, Shape: []int{1}, Rows: y, Context: &datasets.Dataset{Dim: 1, Shape: []int{1}, Rows: x}}
	const text = "data: {dataset: two_moons}\nmodel: {base: none}\noptimizer: {lr: 0.02}\ntrain: {steps: 500}\nbackend: {kind: KIND}\n"
	for _, sets := range []string{"", "loss.kind=persistent_cd buffer.reinit=0 sampler.step_size=0.2", "loss.kind=contrastive_divergence sampler.step_size=0.2",
		"loss.kind=score_matching", "loss.kind=sliced_score_matching"} {
		m, err := model.BuildWith(modeltest.Parse(t, backend.Go, text, strings.Fields(sets)...), model.Own{Network: gaussianLine{}, Data: data}, nil)
		if err != nil {
			t.Fatalf("%s: %v", sets, err)
		}
		// The rows leave standard errors of 0.011 and 0.008.
		b, theta := trainedTheta(t, m)
		if slope, noise := float64(theta[0]), math.Exp(-float64(theta[1])); math.Abs(slope-modeltest.LineSlope) > 0.06 || math.Abs(noise-modeltest.LineNoise) > 0.04 {
			t.Errorf("%q: slope %.3f and noise %.3f, want %g and %g", sets, slope, noise, modeltest.LineSlope, modeltest.LineNoise)
		}
		if _, err := m.Plan(t.Context(), 0, nil, nil); err != nil {
			t.Errorf("%q: plan: %v", sets, err)
		}
		if _, _, err := engine.AtPoints(t.Context(), b, m.Network.(models.Energy), theta, []float64{0}, false); err == nil || !strings.Contains(err.Error(), "no contexts are given") {
			t.Errorf("an energy without a context: %v", err)
		}
	}
}

func TestAConditionalFlowFollowsItsContext(t *testing.T) {
	testlength.Heavy(t)
	requireOwnKernels(t)
	m := modeltest.Build(t, modeltest.LineExperiment(t, 2000), "loss.kind=flow_matching", "model.kind=field_mlp", "optimizer.lr=0.01", "train.steps=800")
	b, theta := trainedTheta(t, m)
	const n = 500
	contexts := slices.Repeat([]float32{-1, 1}, n)
	trace, err := samplers.Run(t.Context(), b, samplers.RunOptions{Sampler: m.Config.Sampler, Network: m.Network, Params: theta, Chains: 2 * n, Contexts: contexts, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	squares := 0.0
	for i, y := range trace.X {
		squares += math.Pow(y-modeltest.LineSlope*float64(contexts[i]), 2) / (2 * n)
	}
	if noise := math.Sqrt(squares); math.Abs(noise-modeltest.LineNoise) > 0.1 {
		t.Errorf("samples lie %.3f from the line, want %g", noise, modeltest.LineNoise)
	}
}
