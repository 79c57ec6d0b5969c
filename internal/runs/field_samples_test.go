package runs

import (
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// The field 4x shrinks noise by exp(−4t), so rows of the width exp(−2) need the duration 0.5, while the loss implies 0.25.
func TestValidationRowsChooseTheDuration(t *testing.T) {
	t.Parallel()
	rows := rng.New(1, rng.Sample, 0, 0).Normals(2 * 3000)
	floats.Scale(math.Exp(-2), rows)
	o := options(t.TempDir())
	o.Network = linearField{4}
	s, _ := trainField(t, loadField(t, "equilibrium_matching", rows, 2, "data.standardise=false", "optimizer.lr=1e-30", "train.steps=1"), o)
	if got := s.Evaluation.Duration; math.Abs(got-0.5) > 0.05 { // a fifth of the width
		t.Errorf("a duration of %g, want 0.5", got)
	}
	run := opened(t, s.Dir, OpenOptions{Network: o.Network, WithoutRows: true})
	for set, duration := range map[string]float64{"sampler.steps=20": s.Evaluation.Duration, "sampler.duration=0.1": 0.1} {
		m, err := run.Parts.With([]string{set})
		if err != nil {
			t.Fatal(err)
		}
		samples, err := m.Sampler().SampleLearner(t.Context(), run.Backend, run.Trainer, model.DrawOptions{Samples: 400})
		if err != nil {
			t.Fatal(err)
		}
		if std, want := stat.StdDev(backend.To64(samples.X), nil), math.Exp(-4*duration); math.Abs(std/want-1) > 0.1 { // four standard errors
			t.Errorf("%s: samples with a standard deviation of %.3f, want %.3f", set, std, want)
		}
	}
}

func TestAFieldDrawsLabelsByTheirShares(t *testing.T) {
	t.Parallel()
	dir, lines := t.TempDir(), modeltest.NormalLines(1, 500, 2)
	for i := range lines {
		lines[i] = strings.TrimSpace(lines[i]) + map[bool]string{true: ",rare", false: ",common"}[i%10 == 0]
	}
	if err := os.WriteFile(filepath.Join(dir, "labelled.csv"), []byte("a,b,kind\n"+strings.Join(lines, "\n")+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	const text = `
data: {path: labelled.csv, labels: kind}
model: {kind: time_mlp, hidden_dim: 4, depth: 1, time_frequencies: 2, num_classes: 2}
loss: {kind: flow_matching}
sampler: {integrator: euler, steps: 1}
train: {steps: 1}
evaluate: {samples: 1000, projections: 2, figures: false}
backend: {kind: go}
`
	cfg, err := recipes.ParseLocal(filepath.Join(dir, "e.yaml"), []byte(text), nil)
	if err != nil {
		t.Fatal(err)
	}
	s, _ := trainField(t, cfg, options(t.TempDir()))
	counts := map[int32]int{}
	for _, label := range s.Evaluation.States().Labels {
		counts[label]++
	}
	if rare := min(counts[0], counts[1]); counts[0]+counts[1] != 1000 || rare < 60 || rare > 140 { // four standard errors
		t.Errorf("labels %v, want about 900 and 100", counts)
	}
}
