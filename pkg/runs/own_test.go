package runs_test

import (
	"math"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	keys "github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	folders "github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testfiles"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/evaluation"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/runs"
)

const ownExperiment = `
data: {dataset: pairs, path: few.pairs, test_fraction: 0}
model: {kind: hollows, hidden_units: 3}
loss: {kind: softened_cd}
sampler: {kind: random_walk, steps: 2}
train: {steps: 3, batch: 8, frames: 0}
`

var added = sync.OnceValue(addKinds) // only once, even if tests are repeated

// A program can add a loss with tempered negatives, a sampler, an energy and a data format to the tables, and experiments can then name them.
func TestKindsFromOutside(t *testing.T) {
	if err := added(); err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	path := filepath.Join(dir, "own.yaml")
	for name, text := range map[string]string{"own.yaml": ownExperiment, "few.pairs": "0:0;1:2;3:1;4:4;2:2;5:3;1:0;2:5;4:1;3:3"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	small := []string{"backend=go", "tempering.chains=8", "evaluate={samples: 16, projections: 2, scans: 4, measure: 0, figures: false}"}
	config, err := experiment.Load(path, small)
	if err != nil {
		t.Fatal(err)
	}
	if config.Tempering.Rungs != 6 || config.Sampler.StepSize.Start != 0.05 {
		t.Errorf("%d rungs and step size %g, want 6, as the loss wants tempered negatives, and the sampler's 0.05", config.Tempering.Rungs, config.Sampler.StepSize.Start)
	}
	summary, err := runs.Train(t.Context(), config, runs.Options{Out: filepath.Join(dir, "run"), Backend: backend.Options{NoInstall: true}})
	if err != nil {
		t.Fatal(err)
	}
	if summary.Steps != 3 {
		t.Errorf("%d steps, want 3", summary.Steps)
	}
	run, err := folders.OpenRun(t.Context(), summary.Dir, folders.OpenOptions{Backend: backend.Options{NoInstall: true}})
	if err != nil {
		t.Fatal(err)
	}
	defer run.Close()
	if own, ok := run.Parts.Network.(hollows); !ok || own.n != 3 || run.Parts.Data.N() != 10 {
		t.Errorf("opened with %#v and %d rows, want 3 hollows and the 10 pairs", run.Parts.Network, run.Parts.Data.N())
	}

	if kind, err := datasets.KindOf(filepath.Join(dir, "few.pairs")); err != nil || kind != "pairs" {
		t.Errorf("the file is %q, %v, want pairs", kind, err)
	}
	schema, err := keys.Schema(recipes.Resolve(&keys.Config{}))
	if err != nil {
		t.Fatal(err)
	}
	_, wrong := experiment.Parse("own", []byte(ownExperiment), []string{"loss.kind=soft", "sampler.kind=walk", "model.kind=holes", "data.dataset=pears"})
	for _, name := range []string{"softened_cd", "random_walk", "hollows", "pairs"} {
		if !strings.Contains(string(schema), `"`+name+`"`) {
			t.Errorf("the schema does not know %s", name)
		}
		if wrong == nil || !strings.Contains(wrong.Error(), ", "+name) {
			t.Errorf("error %v, want it to offer %s", wrong, name)
		}
	}
	if err := addKinds(); err == nil || !strings.Contains(err.Error(), `"pairs" is there already`) {
		t.Errorf("added twice: %v", err)
	}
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
	run, err := folders.OpenRun(t.Context(), dir, folders.OpenOptions{Backend: own.Backend, Loss: own.Loss, Kernel: own.Kernel, Data: own.Data})
	if err != nil {
		t.Fatal(err)
	}
	defer run.Close()
	if run.Parts.Data.N() != 10 || run.Parts.Data.Name != "pairs" {
		t.Errorf("opened with %d rows of %s, want the 10 pairs", run.Parts.Data.N(), run.Parts.Data.Name)
	}
	config.Loss.Kind = "score_matching"
	if _, err := evaluation.Build(config, nil, softened{}); err == nil || !strings.Contains(err.Error(), "asks for negatives") {
		t.Errorf("error %v, want one that says what the loss asks for", err)
	}
}

func TestGuideShowsThisExperiment(t *testing.T) {
	guide, err := os.ReadFile(filepath.Join(testfiles.Root(), "docs", "howto", "add-a-loss.md"))
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(guide), "```yaml"+ownExperiment+"```") {
		t.Errorf("the guide's experiment is not the one that trains here:%s", ownExperiment)
	}
}
