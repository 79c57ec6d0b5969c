package runs

import (
	"math"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// A network that learns few rows by heart gets noise, the run's experiment and its report say which, and a resumed run keeps it.
func TestNoiseIsChosen(t *testing.T) {
	testlength.Heavy(t)
	t.Parallel()
	dir, z := t.TempDir(), rng.New(1, rng.Sample, 0, 0)
	for name, n := range map[string]int{"train.csv": 60, "test.csv": 500} {
		var rows strings.Builder
		rows.WriteString("a,b\n")
		for range n {
			angle := 2 * math.Pi * z.Float64()
			rows.WriteString(strings.Join([]string{number(math.Cos(angle) + 0.1*z.Normal()), number(math.Sin(angle) + 0.1*z.Normal())}, ",") + "\n")
		}
		if err := os.WriteFile(filepath.Join(dir, name), []byte(rows.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	file := filepath.Join(dir, "few.yaml")
	// The default recipe does not overfit these rows, so its average and its decay of the weights are turned off.
	text := "data: {dataset: csv, path: train.csv, test_path: test.csv}\nmodel: {kind: mlp, base: gaussian, hidden: [64, 64]}\nloss: {data_noise: auto}\n" +
		"train: {steps: 600, batch: 32, frames: 0, patience: 0, whiten: false, chain_steps: 5}\noptimizer: {lr: 0.02, ema: 0}\n" +
		"evaluate: {figures: false, samples: 100, scans: 20, measure: 0}\nbackend: {kind: go}\n"
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	cfg, err := recipes.Load(file, nil)
	if err != nil {
		t.Fatal(err)
	}
	out := filepath.Join(dir, "run")
	if _, err := Train(t.Context(), cfg, Options{Out: out}); err != nil {
		t.Fatal(err)
	}
	began, err := LoadExperiment(out)
	if err != nil {
		t.Fatal(err)
	}
	info, err := runlog.ReadRunInfo(out)
	if err != nil {
		t.Fatal(err)
	}
	if noise := began.Loss.DataNoise; !(noise > 0) || !strings.Contains(info.Chosen, "loss.data_noise: "+number(noise)+" was chosen") || !strings.HasSuffix(info.Chosen, "the training uses all 60 rows") {
		t.Errorf("noise %g, %q: want one above 0, named", noise, info.Chosen)
	}
	if _, err := Train(t.Context(), cfg, Options{Out: out, Resume: true}); err != nil {
		t.Errorf("resumed with data_noise: auto: %v", err)
	}
}

func number(v float64) string { return strconv.FormatFloat(v, 'g', -1, 64) }
