package runs

import (
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// pendulums is −exp(w) Σ cos(x − centre), with the weights of a spring.
type pendulums struct{ spring }

func (pendulums) Energy(x *graph.Node, w []*graph.Node) *graph.Node {
	return graph.Neg(graph.ReduceSum(graph.Mul(graph.Cos(graph.Sub(x, w[0])), graph.Exp(w[1])), 1))
}

// drawAngles returns n numbers between −π and π.
func drawAngles(n int) []float64 {
	angles := rng.New(1, rng.Sample, 0, 0).Normals(n)
	for i, v := range angles {
		angles[i] = math.Remainder(2*v, 2*math.Pi)
	}
	return angles
}

func TestWhichModelsAreKnownToBeWrong(t *testing.T) {
	drawAround := func(origin float64) []float64 {
		rows, _ := newCoordinates(2, 0.1, origin).drawRows(100, 1)
		return rows
	}
	for name, tc := range map[string]struct {
		network   models.Energy
		rows      []float64
		sets      []string
		refusedAs string
	}{
		"angles":                {pendulums{2}, drawAngles(200), nil, "periodic"},
		"few angles":            {pendulums{2}, drawAngles(60), nil, "periodic"},
		"a large lattice":       {pendulums{400}, drawAngles(400 * 60), nil, "periodic"},
		"angles with periods":   {pendulums{2}, drawAngles(200), []string{`model.bounds=["-3.1415927..3.1415927"]`, `model.periodic=["*"]`}, ""},
		"angles within bounds":  {pendulums{2}, drawAngles(200), []string{`model.bounds=["-3.1415927..3.1415927"]`}, ""},
		"another accepted code": {pendulums{2}, drawAngles(200), []string{"accept=rounding"}, "periodic"},
		"Julian dates":          {spring(2), drawAround(2.46e7), nil, "rounding"},
		"a slight rounding":     {spring(2), drawAround(2e4), nil, ""},
		"dates for an MLP":      {mustMakeMLP(t, 2), drawAround(2.46e7), nil, ""},
	} {
		m, err := model.Build(loadOnRows(t, tc.rows, tc.network.Dim(), tc.sets...), tc.network, nil)
		if err != nil {
			t.Fatal(err)
		}
		err = model.RefuseWrongResult(m)
		if _, accept, _ := strings.Cut(fmt.Sprint(err), "accept: "); (err != nil) != (tc.refusedAs != "") || !strings.Contains(accept, tc.refusedAs) {
			t.Errorf("%s: %v, want it refused as %q", name, err, tc.refusedAs)
		}
	}
}

func TestAWrongModelIsRefusedButAStoredOneResumes(t *testing.T) {
	o := options(filepath.Join(t.TempDir(), "run"))
	o.Network = pendulums{2}
	cfg := loadOnRows(t, drawAngles(200), 2, "train.steps=2", "train.patience=0")
	if _, err := Train(t.Context(), cfg, o); !errors.Is(err, advice.ErrWrongResult) || !strings.Contains(err.Error(), "period of 6.28") {
		t.Fatalf("%v, want a refusal with the period", err)
	}
	if _, err := os.Stat(o.Out); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the refusal has left a folder: %v", err)
	}
	cfg.Accept = []string{"periodic"}
	if _, err := Train(t.Context(), cfg, o); err != nil {
		t.Fatal(err)
	}

	// Without the key, the run is like one that began before there were refusals.
	file := filepath.Join(o.Out, model.ExperimentFile)
	text, err := os.ReadFile(file)
	before, after, isStored := strings.Cut(string(text), "accept: [periodic]\n")
	if err != nil || !isStored {
		t.Fatalf("%v, want the key in\n%s", err, text)
	}
	if err := os.WriteFile(file, []byte(before+after), 0o600); err != nil {
		t.Fatal(err)
	}
	if cfg, err = recipes.Load(file, []string{"train.steps=4"}); err != nil {
		t.Fatal(err)
	}
	o.Resume = true
	if s, err := Train(t.Context(), cfg, o); err != nil || s.Evaluation.Step != 4 {
		t.Errorf("resumed: %v", err)
	}
}
