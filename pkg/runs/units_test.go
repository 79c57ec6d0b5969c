package runs

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Standardised rows of N(0, diag(0.01², 1000²)) have the entropy log 2πe, and those of the file log 10 more. Whatever shows a likelihood
// shows the latter, also for the evaluation of an earlier version, while the JSON field nll stays that of the scaled rows.
func TestLikelihoodsAreInTheUnitsOfTheData(t *testing.T) {
	dir, normal := t.TempDir(), rng.New(1, rng.Sample, 0, 0)
	var table strings.Builder
	for range 2000 {
		fmt.Fprintf(&table, "%.8g,%.8g\n", 0.01*normal.Normal(), 1000*normal.Normal())
	}
	write := func(name, text string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write("x.csv", table.String())
	cfg := parse(t, "go", `
data: {dataset: csv, path: `+filepath.Join(dir, "x.csv")+`, standardise: true, test_fraction: 0.5}
model: {kind: mlp, hidden: [4], waves: 0, base: gaussian}
tempering: {rungs: 2, chains: 16, reference_scale: 1}
optimizer: {lr: 0.0001}
train: {steps: 4, batch: 16, log_every: 2, frames: 0}
evaluate: {samples: 32, scans: 4, measure: 4, every: 2, figures: false}
backend: {kind: KIND}
`)
	run := filepath.Join(dir, "run")
	s, err := Train(t.Context(), cfg, Options{Out: run})
	if err != nil {
		t.Fatal(err)
	}
	ev, scaled := s.Evaluation, math.Log(2*math.Pi*math.E)
	near := func(what string, got, want float64) {
		t.Helper()
		if math.Abs(got-want) > 0.2 { // six standard errors of 1000 rows
			t.Errorf("%s: %.3f, want %.3f", what, got, want)
		}
	}
	near("nll", *ev.NLL, scaled)
	near("nll_data_units", *ev.NLLDataUnits, scaled+math.Ln10)
	for _, n := range ev.Numbers() {
		if n.Value != nil && strings.Contains(n.Title, "NLL") {
			near(n.Title, *n.Value, scaled+math.Ln10)
		}
	}
	if want := fmt.Sprintf("The test NLL is %.3f", *ev.NLLDataUnits); !strings.Contains(ev.Sentences()[0], want) {
		t.Errorf("%q, want %q in it", ev.Sentences()[0], want)
	}
	records, err := runlog.ReadMetrics(run)
	if err != nil {
		t.Fatal(err)
	}
	for key, want := range map[string]float64{"test_nll": scaled + math.Ln10, "test_nll_scaled": scaled} {
		if _, values := runlog.Series(records, key); len(values) == 0 {
			t.Errorf("no record has %s", key)
		} else {
			near(key, values[0], want)
		}
	}

	earlier, err := json.Marshal(map[string]any{"step": ev.Step, "nll": ev.NLL, "log_z": ev.LogZ})
	if err != nil {
		t.Fatal(err)
	}
	write("run/evaluation.json", string(earlier))
	outcome, err := ReadOutcome(run)
	if err != nil {
		t.Fatal(err)
	}
	if got := *outcome.Evaluation.Quoted(); math.Abs(got-*ev.NLLDataUnits) > 1e-9 {
		t.Errorf("an earlier version's evaluation shows %g, want %g", got, *ev.NLLDataUnits)
	}
}
