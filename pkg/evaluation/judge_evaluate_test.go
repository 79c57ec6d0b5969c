package evaluation

import (
	"context"
	"errors"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Two samples from eight ladders need only one scan, which tries only every other pair.
func TestSharesThatDoNotExist(t *testing.T) {
	t.Parallel()
	ev := &Evaluation{SwapAccept: Shares{0.984, math.NaN(), 0.6}}
	text, err := ev.JSON()
	if err != nil {
		t.Fatal(err)
	}
	if got, want := strings.Join(strings.Fields(string(text)), ""), `"swap_accept":[0.984,null,0.6],"explorer_accept":null`; !strings.Contains(got, want) {
		t.Errorf("%s, want it to hold %s", got, want)
	}
	if got, want := ev.SwapAccept.String(), "98 – 60 %"; got != want {
		t.Errorf("in words %q, want %q", got, want)
	}
}

// An evaluation that is interrupted while it measures returns what it knows by then, with the error.
func TestInterruptedEvaluation(t *testing.T) {
	p, b, l := started(t, "data={dataset: csv, path: "+words(t, 24, 2)+", states: binary}", "model={kind: pairwise}", "loss={kind: persistent_cd}", "sampler={steps: 1}",
		"tempering={chains: 16}", "evaluate={samples: 16, scans: 2, measure: 1000000}")
	ev, err := p.Evaluate(&expiring{t.Context(), 1000}, b, l)
	if !errors.Is(err, context.Canceled) || ev == nil || ev.NLL == nil || ev.Drawn().Ended != "interrupted" || !strings.Contains(strings.Join(ev.Notes, "\n"), "interrupted") {
		t.Errorf("%+v, %v, want a likelihood, a note and the error of the context", ev, err)
	}
}

// Before there are results, it returns only the error.
func TestEvaluationInterruptedAtOnce(t *testing.T) {
	p, b, l := started(t)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if ev, err := p.Evaluate(ctx, b, l); ev != nil || !errors.Is(err, context.Canceled) {
		t.Errorf("%+v, %v, want only the error of the context", ev, err)
	}
}

// If most rows are equal, there is no maximum mean discrepancy, but all other comparisons.
func TestBitsThatAreMostlyAlikeAreCompared(t *testing.T) {
	path := filepath.Join(t.TempDir(), "bits.csv")
	text := "a,b,c\n" + strings.Repeat("1,0,1\n1,0,1\n1,0,1\n1,0,1\n0,1,1\n", 8)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	p, b, l := started(t, "data={dataset: csv, path: "+path+", states: binary}", "model={kind: pairwise}", "sampler={steps: 1}")
	ev, err := p.Evaluate(t.Context(), b, l)
	if err != nil || ev.MMD2 != nil || ev.PairsTrain == nil || ev.Diversity == nil {
		t.Errorf("%+v, %v, want the pairs and the diversity, and no discrepancy", ev, err)
	}
}

// A single test row has a likelihood, but no standard deviation to compare with the training rows.
func TestOneTestRow(t *testing.T) {
	path := filepath.Join(t.TempDir(), "rows.csv")
	if err := os.WriteFile(path, []byte("a,b,c\n1,0,1\n1,0,2\n3,0,1\n1,4,1\n0,1,1\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	p, b, l := started(t, "data={dataset: csv, path: "+path+", test_fraction: 0.2}")
	ev, err := p.Evaluate(t.Context(), b, l)
	if err != nil || ev.NLL == nil || !slices.ContainsFunc(ev.Notes, func(note string) bool { return strings.Contains(note, "1 test row, want at least 2") }) {
		t.Errorf("%+v, %v, want a likelihood, and a note that says what is missing", ev, err)
	}
}

// Bits per number apply to the rows as the model sees them, unless the file has other units.
func TestBitsOfANumber(t *testing.T) {
	path := filepath.Join(t.TempDir(), "rows.csv")
	if err := os.WriteFile(path, []byte("a,b\n"+strings.Repeat("8,0\n0,4\n", 10)), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		data string
		want float64
	}{
		{"data={dataset: swiss_roll, samples: 300, test_samples: 0}", 1},
		{"data={dataset: csv, path: " + path + ", standardise: true, test_fraction: 0, validation_fraction: 0}", 2.5 + math.Log2(20.0/19)/2}, // columns of width 4 and 2, except for n/(n−1)
	} {
		p, err := Build(parse(t, "go", small, tc.data, "model.base=gaussian"), nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		ev := &Evaluation{}
		p.likely(ev, "quadrature", 2*math.Ln2, 0, 0)
		if math.Abs(*ev.BitsPer-tc.want) > 1e-9 {
			t.Errorf("%s: %g bits a number, want %g", tc.data, *ev.BitsPer, tc.want)
		}
	}
}

// The weights of rows are used everywhere: if training and test rows are the same, they have the same likelihood and there is no gap.
func TestWeightedRowsHaveOneLikelihood(t *testing.T) {
	path := filepath.Join(t.TempDir(), "bits.csv")
	if err := os.WriteFile(path, []byte("a,b,w\n0,0,1\n0,1,10\n1,0,100\n1,1,1000\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	p, b, l := started(t, "data={dataset: csv, path: "+path+", test_path: "+path+", row_weights: w, states: binary}", "model={kind: pairwise}", "sampler={steps: 1}", "train.batch=2", "optimizer.lr=1")
	for range 5 { // so that the energy is not the same everywhere
		if _, err := l.TrainStep(); err != nil {
			t.Fatal(err)
		}
	}
	ev, err := p.Evaluate(t.Context(), b, l)
	if err != nil || ev.NLL == nil || ev.TrainNLL == nil {
		t.Fatalf("%+v, %v, want likelihoods", ev, err)
	}
	if math.Abs(*ev.NLL-*ev.TrainNLL) > 1e-4 || math.Abs(*ev.Gap) > 1e-4 {
		t.Errorf("%g of the test rows, %g of the training rows, a gap of %g, want one likelihood", *ev.NLL, *ev.TrainNLL, *ev.Gap)
	}
}

// A row with a small weight also has little influence on the distances of samples.
func TestDistancesGoByTheWeights(t *testing.T) {
	rows := &datasets.Dataset{Name: "rows", Dim: 2, Shape: []int{2}, Rows: []float64{0, 0, 1, 0, 0, 1, 50, 50}, Weights: []float64{1, 1, 1, 1e-9}}
	p, err := BuildWith(parse(t, "go", small), Own{Data: rows, Test: rows}, nil)
	if err != nil {
		t.Fatal(err)
	}
	ev := &Evaluation{samples: &Samples{X: []float32{0, 0, 1, 0, 0, 1}}}
	if err := p.space().distances(ev); err != nil || *ev.SlicedW1 > 1 {
		t.Errorf("a distance of %v, %v, want one below 1", *ev.SlicedW1, err)
	}
}
