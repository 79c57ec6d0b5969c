package runs

import (
	"math"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// oneLayer is the common part of small networks of every kind, for states of four numbers.
type oneLayer struct{}

func (oneLayer) Dim() int { return 4 }

func (oneLayer) Params() []models.Param {
	return []models.Param{{Name: "w", Shape: []int{4, 4}, Init: func(_ []int, s *models.Stream) []float64 { return s.Normals(16) }}}
}

// apply returns tanh(x·w + Σ shifts), where a shift has one row for each state or is nil.
func (oneLayer) apply(x *graph.Node, weights []*graph.Node, shifts ...*graph.Node) *graph.Node {
	h := graph.DotProduct(x, weights[0])
	for _, shift := range shifts {
		if shift != nil {
			h = graph.Add(h, graph.Reshape(shift, x.Shape().Dimensions[0], -1))
		}
	}
	return graph.Tanh(h)
}

type (
	layerEnergy        struct{ oneLayer }
	layerNoisy         struct{ oneLayer }
	layerField         struct{ oneLayer }
	layerContextEnergy struct{ oneLayer }
	layerContextField  struct{ oneLayer }
)

func (n layerEnergy) Energy(x *graph.Node, weights []*graph.Node) *graph.Node {
	return graph.ReduceSum(n.apply(x, weights), 1)
}

func (n layerNoisy) AtNoise(x, sigma *graph.Node, weights []*graph.Node) (_, _ *graph.Node) {
	return graph.ReduceSum(graph.Add(graph.Square(x), n.apply(x, weights, sigma)), 1), nil
}

func (layerField) Classes() int { return 3 }

func (n layerField) Field(x, t, y *graph.Node, weights []*graph.Node) *graph.Node {
	if y != nil {
		y = graph.Gather(weights[0], graph.Reshape(y, -1, 1))
	}
	return n.apply(x, weights, t, y)
}

func (layerContextEnergy) ContextDim() int { return 3 }
func (layerContextField) ContextDim() int  { return 3 }

func (n layerContextEnergy) Given(x *graph.Node, weights []*graph.Node) models.Fn {
	encoded := graph.DotProduct(x, graph.Slice(weights[0], graph.AxisRange(0, 3)))
	return func(y *graph.Node) *graph.Node {
		return graph.ReduceSum(n.apply(y, weights, models.Tile(encoded, y)), 1)
	}
}

func (n layerContextField) FieldGiven(x *graph.Node, weights []*graph.Node) models.FieldFn {
	return func(y, t, _ *graph.Node) *graph.Node {
		return n.apply(y, weights, t, models.Tile(graph.ReduceSum(x, 1), y))
	}
}

// The stored experiment repeats the training without the network's code, as a replica in another process does.
func TestEveryKindOfGoNetworkBecomesAFile(t *testing.T) {
	const rows = 60
	dir := t.TempDir()
	numbers := make([]float64, 7*rows)
	bits := make([]float64, 4*rows)
	labels := make([]int64, rows)
	for i := range numbers {
		numbers[i] = math.Sin(float64(i * i))
		bits[i%len(bits)] = math.Ceil(numbers[i]) * math.Ceil(numbers[i])
		labels[i%rows] = int64(i % 3)
	}
	if err := WriteArrays(filepath.Join(dir, "data.npz"), []datasets.Array{
		{Name: "x", Shape: []int{rows, 4}, Data: numbers[:4*rows]}, {Name: "c", Shape: []int{rows, 3}, Data: numbers[4*rows:]},
		{Name: "bits", Shape: []int{rows, 4}, Data: bits}, {Name: "class", Shape: []int{rows}, Data: labels},
	}); err != nil {
		t.Fatal(err)
	}
	const text = `{backend: {kind: go}, data: {dataset: npz, path: data.npz, array: x}, train: {steps: 2, batch: 8, frames: 0},
  evaluate: {samples: 8, figures: false}}`
	const chains = " evaluate.measure=0 evaluate.scans=2"
	const flow = " loss.kind=flow_matching sampler.integrator=heun sampler.steps=2"
	for name, tc := range map[string]struct {
		network models.Network
		sets    string
	}{
		"energy":                 {layerEnergy{}, "model.hidden=[3] model.activation=tanh" + chains},
		"score matching":         {layerEnergy{}, "loss.kind=score_matching" + chains},
		"bits":                   {layerEnergy{}, "data.array=bits data.states=binary" + chains},
		"energy on noise levels": {layerEnergy{}, "tempering.path=noise tempering.rungs=3" + chains},
		"noise level":            {layerNoisy{}, "tempering.path=noise tempering.rungs=3" + chains},
		"field":                  {layerField{}, flow},
		"field of classes":       {layerField{}, "data.labels=class model.num_classes=3" + flow},
		"context":                {layerContextEnergy{}, "data.context=c data.test_fraction=0 model.base=mixture data.validation_fraction=0" + chains},
		"energy of classes":      {layerContextEnergy{}, "data.labels=class data.context=labels data.test_fraction=0" + chains},
		"field with a context":   {layerContextField{}, "data.context=c" + flow},
	} {
		t.Run(name, func(t *testing.T) {
			cfg, err := recipes.Parse(filepath.Join(dir, "own.yaml"), []byte(text), strings.Fields(tc.sets))
			if err != nil {
				t.Fatal(err)
			}
			opts := Options{Out: t.TempDir(), Network: tc.network, StartOrResume: true}
			first, err := Train(t.Context(), cfg, opts)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := Train(t.Context(), cfg, opts); err != nil {
				t.Errorf("resuming: %v", err)
			}
			stored, err := LoadExperiment(first.Dir)
			if err != nil || !stored.Model.FromFile() {
				t.Fatalf("the run has no file of its network: %v, %q", err, first.Evaluation.Advice)
			}
			if second, err := Train(t.Context(), stored, Options{Out: t.TempDir()}); err != nil || second.Digest != first.Digest {
				t.Errorf("the stored experiment gives %+v (%v), want the digest %s", second, err, first.Digest)
			}
		})
	}
}

func TestAProgramThatCannotBeAReplicaIsNotStartedAgain(t *testing.T) {
	var progress strings.Builder
	cfg := parse(t, "go", small, "train.steps=2")
	_, err := Train(t.Context(), cfg, Options{Out: t.TempDir(), Replicas: 2, Spawn: SpawnProcess, Progress: &progress})
	if err != nil || !strings.Contains(progress.String(), "call cluster.RunReplica") {
		t.Errorf("error %v, want a training with a warning:\n%s", err, &progress)
	}
}
