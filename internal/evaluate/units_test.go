package evaluate

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// The energy is normalised over the states, so that log Z over rows is the logarithm of the scaling's volume.
func TestEveryLogZIsInTheUnitsOfTheData(t *testing.T) {
	const text = `
data: {dataset: csv, path: %q, header: false, standardise: true}
model: {base: flat}
tempering: {reference: mixture, rungs: 6, chains: 32}
sampler: {kind: mala, steps: 6}
train: {steps: 1, batch: 32}
evaluate: {samples: 256, scans: 100, measure: 200}
backend: {kind: KIND}
`
	w := waves{pairs: 2}
	train, path := w.draw(1500, 0), filepath.Join(t.TempDir(), "rows.csv")
	floats.Scale(1000, train.Rows)
	var lines []byte
	for row := range slices.Chunk(train.Rows, w.Dim()) {
		lines = fmt.Appendf(lines, "%g,%g,%g,%g\n", row[0], row[1], row[2], row[3])
	}
	if err := os.WriteFile(path, lines, 0o600); err != nil {
		t.Fatal(err)
	}
	want := 0.0
	for j := range w.Dim() {
		want += math.Log(stat.StdDev(rng.Column(train.Rows, w.Dim(), j), nil))
	}
	m, err := model.BuildWith(modeltest.Parse(t, backend.Go, fmt.Sprintf(text, path)), model.Own{Network: idleWaves{w}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	b, l := modeltest.Start(t, m)
	ev, err := New(m).Evaluate(t.Context(), b, l)
	if err != nil || ev.LogZ == nil || ev.Blend == nil {
		t.Fatalf("%+v, %v", ev, err)
	}
	const tolerance = 0.15 // The ladder has an error of about 0.02, and the scaling is that of the training rows alone.
	for name, got := range map[string]float64{"log_z": *ev.LogZ, "the evidence": ev.Evidence.Bridge, "the ladder": ev.Drawn().Final().LogZ.Bridge,
		"the blend": *ev.Blend.LogZ - ev.Blend.stateLogZ, "the NLL": *ev.NLL - ev.stateNLL} {
		if math.Abs(got-want) > tolerance {
			t.Errorf("%s has %g, want %g", name, got, want)
		}
	}
	for name, got := range map[string]float64{"training": *ev.TrainNLL, "blend": *ev.Blend.NLL, "mixture": *ev.Blend.MixtureNLL, "baseline": ev.Estimates[0].NLL} {
		if math.Abs(got-*ev.NLL) > want/5 {
			t.Errorf("the NLL of the %s is %g, want the units of %g", name, got, *ev.NLL)
		}
	}
	var stated float64
	_, after, _ := strings.Cut(ev.Verdict, "log Z ")
	if _, err := fmt.Sscan(after, &stated); err != nil || math.Abs(stated-want) > tolerance || math.Abs(*StateLogZ(ev)) > tolerance {
		t.Errorf("%q with log Z %g of the states, want %g and 0", ev.Verdict, *StateLogZ(ev), want)
	}
}

func TestAnEarlierEvaluationGetsTheUnitsOfTheData(t *testing.T) {
	const stored = `{"nll": 4, "nll_offset": -6.5, "nll_data_units": -2.5, "log_z": 3.18, "evidence": {"bridge": 3.18}, "train_nll": 3, "base_nll": 5,
		"simple_estimates": [{"nll": 6}], "blend": {"log_z": 1, "nll": 3.5, "nll_data_units": -3, "mixture_nll": 4.5},
		"verdict": "mixes: 90 restarts, log Z 3.180 ± 0.012"}`
	ev := &Evaluation{}
	if err := json.Unmarshal([]byte(stored), ev); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		RestoreUnits(ev)
		nlls := []float64{*ev.NLL, *ev.NLLDataUnits, ev.NLLOffset, *ev.TrainNLL, *ev.BaseNLL, ev.Estimates[0].NLL, *ev.Blend.NLL, *ev.Blend.MixtureNLL}
		if want := []float64{-2.5, -2.5, 0, -3.5, -1.5, -0.5, -3, -2}; !slices.Equal(nlls, want) {
			t.Errorf("%v, want %v", nlls, want)
		}
		got := fmt.Sprintf("%.2f %.2f %.2f %.2f %s", *ev.LogZ, *StateLogZ(ev), ev.Evidence.Bridge, *ev.Blend.LogZ, ev.Verdict)
		if want := "-3.32 3.18 -3.32 -5.50 mixes: 90 restarts, log Z -3.320 ± 0.012"; got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}
