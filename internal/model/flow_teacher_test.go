package model_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// scalingField is f(x) = a·x, with a = 0 at first.
type scalingField struct{}

func (scalingField) Dim() int     { return 2 }
func (scalingField) Classes() int { return 0 }

func (scalingField) Params() []models.Param {
	return []models.Param{{Name: "a", Shape: []int{1}, Init: func([]int, *models.Stream) []float64 { return []float64{0} }}}
}

func (scalingField) Field(x, _, _ *graph.Node, weights []*graph.Node) *graph.Node {
	return graph.Mul(x, graph.Reshape(weights[0]))
}

// pairRatio is a loss that reports the least-squares factor from the noise of a pair to its row.
type pairRatio struct{}

func (pairRatio) Needs(int, int) losses.Needs { return losses.Needs{Field: true, Source: true} }

func (pairRatio) Build(m losses.Model, in losses.Batch) losses.Result {
	ratio := graph.Div(graph.ReduceAllSum(graph.Mul(in.X, in.Source)), graph.ReduceAllSum(graph.Square(in.Source)))
	return losses.Result{Loss: graph.ReduceAllMean(m.Field(in.X, nil, nil)), Parts: []losses.Part{{Name: "ratio", Value: ratio}}}
}

const reflowing = `
name: reflow
data: {dataset: pinwheel, samples: 40, test_samples: 0}
model: {kind: time_mlp, hidden_dim: 4, depth: 1}
loss: {kind: flow_matching}
sampler: {kind: flow, integrator: heun, steps: 1}
train: {steps: 3, batch: 8}
backend: {kind: KIND}
`

// teacherOfScaling writes the weight a = 1, and returns the key that makes it the teacher, in two steps.
func teacherOfScaling(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	weights := []checkpoint.Tensor{{Name: "a", Shape: []int{1}, Data: []float32{1}}}
	if err := checkpoint.WriteSafetensors(filepath.Join(dir, "params.safetensors"), weights, nil); err != nil {
		t.Fatal(err)
	}
	return "loss.coupling={kind: reflow, steps: 2, teacher: " + filepath.ToSlash(dir) + "}"
}

// A step of Heun's method along dx/dt = x multiplies by 1 + h + h²/2. The teacher keeps its weights while the model learns.
func TestReflowPairsNoiseWithItsImageUnderTheTeacher(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		m, err := model.Build(modeltest.Parse(t, backend.Go, reflowing, teacherOfScaling(t)), scalingField{}, pairRatio{})
		if err != nil {
			t.Fatal(err)
		}
		l, err := m.Learner(b)
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
		if err := l.Start(); err != nil {
			t.Fatal(err)
		}
		for range 3 {
			report, err := l.TrainStep()
			if err != nil {
				t.Fatal(err)
			}
			wantNear(t, "x₁/x₀", report.Parts[0].Value, 1.625*1.625)
		}
	})
}

func TestTeachersThatDoNotFitAreRefused(t *testing.T) {
	for want, sets := range map[string][]string{
		"want weights of this experiment's model": nil,
		"whose labels are unknown":                {"model.num_classes=5"},
		"with mode: ode":                          {"sampler.mode=sde"},
	} {
		_, err := model.Build(modeltest.Parse(t, backend.Go, reflowing, append(sets, teacherOfScaling(t))...), nil, nil)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: %v, want %q", sets, err, want)
		}
	}
}
