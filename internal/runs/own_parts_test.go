package runs_test

import (
	"fmt"
	"math"
	"path/filepath"
	"strings"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// softened is contrastive divergence with log(1 + exp(E⁺ − E⁻)), whose gradient decreases when the data have lower energies than the negatives.
type softened struct{}

func (softened) Needs(int, int) losses.Needs {
	return losses.Needs{Energy: true, Negatives: true, Weighted: true}
}

func (softened) Build(m losses.Model, in losses.Batch) losses.Result {
	difference := Sub(in.MeanOfData(m.Energy(in.X)), in.MeanOfNegatives(m.Energy(in.Negatives)))
	return losses.Result{Loss: Log1P(Exp(difference)), Parts: []losses.Part{{Name: "difference", Value: difference}}}
}

// randomWalk proposes x + √(2ε)z, and needs no gradient for that.
type randomWalk struct{}

func (randomWalk) NeedsUniform() bool { return true }
func (randomWalk) Gradients() int     { return 1 }

func (randomWalk) Step(t samplers.Target, p samplers.Point, eps *Node, n samplers.Noise) (samplers.Point, samplers.Info) {
	q := t.At(Add(p.X, Mul(ExpandAxes(Sqrt(MulScalar(eps, 2)), -1), n.Z)))
	return t.Metropolis(p, q, Sub(q.LogP, p.LogP), n.U)
}

// readPairs reads a format that Kelvin does not know: "x:y;x:y;…".
func readPairs(text string) (*datasets.Dataset, error) {
	d := &datasets.Dataset{Name: "pairs", Dim: 2, Shape: []int{2}}
	for pair := range strings.SplitSeq(text, ";") {
		var x, y float64
		if _, err := fmt.Sscanf(pair, "%g:%g", &x, &y); err != nil {
			return nil, fmt.Errorf("pair %q: %w", pair, err)
		}
		d.Rows = append(d.Rows, x, y)
	}
	return d, nil
}

// A loss with tempered negatives, a sampler and a format of data each need a type or a function, and a line of Options.
func TestComponentsFromOutside(t *testing.T) {
	config, err := experiment.Parse("settings", []byte(`
name: own
seed: 3
data: {dataset: two_moons, samples: 10, test_samples: 0}
model: {kind: mlp, hidden: [4]}
loss: {kind: parallel_tempering_cd}
sampler: {kind: mala, steps: 2, step_size: 0.05}
tempering: {rungs: 3, chains: 8}
train: {steps: 3, batch: 8, frames: 0}
evaluate: {samples: 16, projections: 2, scans: 4, figures: false}
backend: {kind: go}
`), nil)
	if err != nil {
		t.Fatal(err)
	}
	data, err := readPairs("0:0;1:2;3:1;4:4;2:2;5:3;1:0;2:5;4:1;3:3")
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(t.TempDir(), "run")
	own := runs.Options{Out: dir, Backend: backend.Options{NoInstall: true}, Loss: softened{}, Kernel: randomWalk{}, Data: data}
	summary, err := runs.Train(t.Context(), config, own)
	if err != nil {
		t.Fatal(err)
	}
	if summary.Steps != 3 {
		t.Errorf("%d steps, want 3", summary.Steps)
	}
	records, err := runlog.ReadMetrics(dir)
	if err != nil || len(records) == 0 {
		t.Fatalf("%d records: %v", len(records), err)
	}
	values := map[string]float64{}
	for _, v := range records[len(records)-1].Values {
		values[v.Key] = v.Number
	}
	if want := math.Log1p(math.Exp(values["difference"])); math.Abs(values["loss"]-want) > 1e-3 {
		t.Errorf("loss %g, want log(1 + exp(difference)) = %g; %v", values["loss"], want, values)
	}
	run, err := runs.OpenRun(t.Context(), dir, runs.OpenOptions{Backend: own.Backend, Loss: own.Loss, Kernel: own.Kernel, Data: own.Data})
	if err != nil {
		t.Fatal(err)
	}
	defer run.Close()
	if run.Parts.Data.N() != 10 || run.Parts.Data.Name != "pairs" {
		t.Errorf("opened with %d rows of %s, want the 10 pairs", run.Parts.Data.N(), run.Parts.Data.Name)
	}
	config.Loss.Kind = "score_matching"
	if _, err := model.Build(config, nil, softened{}); err == nil || !strings.Contains(err.Error(), "asks for negatives") {
		t.Errorf("error %v, want one that says what the loss asks for", err)
	}
}
