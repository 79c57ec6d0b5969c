package runs_test

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/kinds"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// hollows is the energy ½‖x‖² − Σₖ exp(−‖x − cₖ‖²): n hollows in the plane with learned positions.
type hollows struct{ n int }

func (e hollows) Dim() int { return 2 }

func (e hollows) Params() []models.Param {
	normal := func(shape []int, s *models.Stream) []float64 { return s.Normals(2 * e.n) }
	return []models.Param{{Name: "centre", Shape: []int{e.n, 2}, Init: normal}}
}

func (e hollows) Energy(x *Node, weights []*Node) *Node {
	squares := ReduceSum(Square(Sub(InsertAxes(x, 1), InsertAxes(weights[0], 0))), -1) // [batch, n]
	return Sub(MulScalar(ReduceSum(Square(x), -1), 0.5), ReduceSum(Exp(Neg(squares)), -1))
}

// addKinds adds a row to each table, before an experiment is read.
func addKinds() error {
	return errors.Join(
		losses.AddKind(losses.Kind{
			Name: "softened_cd", Doc: "Contrastive divergence whose gradient fades as the model gets better than its negatives.",
			Formula: "log(1 + exp(mean E(x⁺) − mean E(x⁻)))",
			Traits: losses.Traits{Negatives: losses.NegativesTempered,
				New: func(losses.Config) (losses.Loss, error) { return softened{}, nil }},
		}),
		samplers.AddKind(samplers.Kind{
			Name: "random_walk", Doc: "Proposals without a gradient, with a Metropolis test.", Formula: "y = x + √(2ε)z",
			Params: []samplers.KindParam{kinds.Option("steps", "chain steps a scan", 5), kinds.Option("step_size", "ε, a number or a schedule", schedules.Constant(0.05))},
			Traits: samplers.Traits{Adjusted: true,
				New: func(samplers.Config, *Node) samplers.Kernel { return randomWalk{} }},
		}),
		models.AddKind(models.Kind{
			Name: "hollows", Doc: "Hollows in the plane, whose places are learned.", Formula: "½‖x‖² − Σₖ exp(−‖x − cₖ‖²)",
			Params: []models.KindParam{kinds.Option("hidden_units", "number of hollows", 8)},
			Traits: models.Traits{
				New: func(c models.Config, _ models.Input) (models.Network, error) { return hollows{*c.HiddenUnits}, nil }},
		}),
		datasets.AddKind(datasets.Kind{
			Name: "pairs", Definition: "rows of two numbers, x:y, with semicolons between them",
			Params: datasets.FileParams("the file"),
			Traits: datasets.Traits{
				Holds: func(f datasets.File) bool { return filepath.Ext(f.Path) == ".pairs" },
				Read: func(_ datasets.Config, path string) (*datasets.Dataset, error) {
					text, err := os.ReadFile(path)
					if err != nil {
						return nil, err
					}
					return readPairs(string(text))
				}},
		}),
	)
}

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
	run, err := runs.OpenRun(t.Context(), summary.Dir, runs.OpenOptions{Backend: backend.Options{NoInstall: true}})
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
	schema, err := experiment.Schema()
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

var goBlock = regexp.MustCompile("(?s)```go\n(.*?)```")

// Tests run the code in the guide.
func TestGuideShowsThisCode(t *testing.T) {
	read := func(path string) string {
		text, err := os.ReadFile(filepath.Join(testutil.Root(), path))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	code := read("pkg/local/kinds_test.go") + read("pkg/local/own_test.go") + read("pkg/losses/example_test.go")
	if guide := read("docs/howto/add-a-loss.md"); !strings.Contains(guide, "```yaml"+ownExperiment+"```") {
		t.Errorf("the guide's experiment is not the one that trains here:%s", ownExperiment)
	}
	blocks := goBlock.FindAllStringSubmatch(read("docs/howto/add-a-loss.md"), -1)
	if len(blocks) < 3 {
		t.Errorf("%d blocks of Go in the guide, want several", len(blocks))
	}
	for _, block := range blocks {
		if !strings.Contains(code, block[1]) {
			t.Errorf("no test has this code of the guide:\n%s", block[1])
		}
	}
}
