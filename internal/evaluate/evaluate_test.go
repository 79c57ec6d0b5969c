package evaluate

import (
	"context"
	"errors"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// expiring is a context that is cancelled after a number of calls of Err.
type expiring struct {
	context.Context
	left int
}

func (c *expiring) Err() error {
	if c.left--; c.left < 0 {
		return context.Canceled
	}
	return nil
}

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
	p, b, l := modeltest.StartSmall(t, "data={dataset: csv, path: "+modeltest.WriteWords(t, 24, 2)+", states: binary}", "model={kind: pairwise}", "loss={kind: persistent_cd}", "sampler={steps: 1}",
		"tempering={chains: 16}", "evaluate={samples: 16, scans: 2, measure: 1000000}")
	ev, err := New(p).Evaluate(&expiring{t.Context(), 1000}, b, l)
	if !errors.Is(err, context.Canceled) || ev == nil || ev.NLL == nil || ev.Drawn().Ended != "interrupted" || !strings.Contains(strings.Join(ev.Notes, "\n"), "interrupted") {
		t.Errorf("%+v, %v, want a likelihood, a note and the error of the context", ev, err)
	}
}

// Before there are results, it returns only the error.
func TestEvaluationInterruptedAtOnce(t *testing.T) {
	p, b, l := modeltest.StartSmall(t)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if ev, err := New(p).Evaluate(ctx, b, l); ev != nil || !errors.Is(err, context.Canceled) {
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
	p, b, l := modeltest.StartSmall(t, "data={dataset: csv, path: "+path+", states: binary}", "model={kind: pairwise}", "sampler={steps: 1}")
	ev, err := New(p).Evaluate(t.Context(), b, l)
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
	p, b, l := modeltest.StartSmall(t, "data={dataset: csv, path: "+path+", test_fraction: 0.2}")
	ev, err := New(p).Evaluate(t.Context(), b, l)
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
		p, err := model.Build(modeltest.Parse(t, "go", modeltest.Small, tc.data, "model.base=gaussian"), nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		ev := &Evaluation{}
		New(p).setNLL(ev, "quadrature", 2*math.Ln2, 0, 0)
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
	p, b, l := modeltest.StartSmall(t, "data={dataset: csv, path: "+path+", test_path: "+path+", row_weights: w, states: binary}", "model={kind: pairwise}", "sampler={steps: 1}", "train.batch=2", "optimizer.lr=1")
	for range 5 { // so that the energy is not the same everywhere
		if _, err := l.TrainStep(); err != nil {
			t.Fatal(err)
		}
	}
	ev, err := New(p).Evaluate(t.Context(), b, l)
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
	p, err := model.BuildWith(modeltest.Parse(t, "go", modeltest.Small), model.Own{Data: rows, Test: rows}, nil)
	if err != nil {
		t.Fatal(err)
	}
	ev := &Evaluation{samples: &model.Samples{X: []float32{0, 0, 1, 0, 0, 1}}}
	if err := New(p).recipe().distances(ev); err != nil || *ev.SlicedW1 > 1 {
		t.Errorf("a distance of %v, %v, want one below 1", *ev.SlicedW1, err)
	}
}

// If each row of one class has nine times the weight of the others, samples have the right classes if nine of ten belong to this class.
func TestClassesCountByTheWeightsOfTheirRows(t *testing.T) {
	path := filepath.Join(t.TempDir(), "weighted.csv")
	table := "a,b,c,label,w\n" + strings.Repeat("1,1,0,x,9\n", 50) + strings.Repeat("0,0,1,y,1\n", 50)
	if err := os.WriteFile(path, []byte(table), 0o600); err != nil {
		t.Fatal(err)
	}
	cfg := modeltest.Parse(t, backend.Go, modeltest.Small, "data={dataset: csv, path: "+path+", test_path: "+path+", labels: label, row_weights: w, states: binary}", "model={kind: pairwise}", "sampler={steps: 1}")
	p, err := model.Build(cfg, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	ev := &Evaluation{samples: &model.Samples{}}
	for i := range 1000 {
		if i%10 > 0 {
			ev.samples.X = append(ev.samples.X, 1, 1, 0)
		} else {
			ev.samples.X = append(ev.samples.X, 0, 0, 1)
		}
	}
	if err := New(p).classify(ev); err != nil {
		t.Fatal(err)
	}
	if *ev.ClassTV > 1e-9 {
		t.Errorf("total variation %g, want 0", *ev.ClassTV)
	}
	if *ev.Frechet > 5**ev.FrechetNull+1e-3 {
		t.Errorf("Fréchet distance %g, and %g between halves of the data", *ev.Frechet, *ev.FrechetNull)
	}
}

// Values that are shown together belong to the same rows, even if simple estimates use only a part of them. These are then never clearly
// better than the true distribution, as they seemed to be when compared with its entropy.
func TestFiguresOfOneReportAreOfTheSameRows(t *testing.T) {
	testlength.Slow(t)
	p, b, l := modeltest.StartSmall(t, "data={dataset: gaussian_mixture, samples: 4000, test_samples: 6000}", "evaluate.measure=0")
	ev, err := New(p).Evaluate(t.Context(), b, l)
	if err != nil {
		t.Fatal(err)
	}
	want := 0.0
	for i := range p.Test.N() {
		want -= p.Test.Law.LogDensity(p.Test.Row(i)) / float64(p.Test.N())
	}
	if ev.TrueNLL == nil || math.Abs(*ev.TrueNLL-want) > 1e-9 || math.Abs(want-*ev.Entropy) > 0.1 {
		t.Fatalf("NLL of the data's distribution %v, want %g, near the entropy %g", ev.TrueNLL, want, *ev.Entropy)
	}
	found := 0
	for _, e := range ev.Estimates {
		if math.Abs(*ev.NLL-e.NLL-*e.Better) > 1e-9 {
			t.Errorf("%s: %.4f beside the model's %.4f, but better by %.4f", e.Name, e.NLL, *ev.NLL, *e.Better)
		}
		if e.Name == "Gaussian mixture" {
			found++
			if off := e.NLL - want; off < -0.005 || off > 0.05 {
				t.Errorf("the mixture that the rows were drawn from, fitted: %.4f, and the distribution itself %.4f", e.NLL, want)
			}
		}
	}
	if found == 0 {
		t.Errorf("estimates %+v, want a Gaussian mixture", ev.Estimates)
	}
}

// Bits per dimension count a category as one cell of the file, however many indicators it has.
func TestBitsCountACategoryOnce(t *testing.T) {
	data := "data={dataset: csv, path: " + modeltest.WriteWords(t, 3, 3) + ", categories: [c0], test_fraction: 0.2}"
	for _, base := range []string{"model.base=mixture", "model.base=gaussian"} {
		e := New(modeltest.Build(t, modeltest.Small, data, base))
		if cells := 1 / (e.bitsPer(math.Ln2) - e.bitsPer(0)); e.Data.Dim <= 3 || math.Abs(cells-3) > 1e-9 {
			t.Errorf("%s: the bits of %d numbers are divided by %g, want the 3 columns", base, e.Data.Dim, cells)
		}
	}
}
