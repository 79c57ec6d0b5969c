package evaluation

import (
	"math"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

func TestOverfitted(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name        string
		gap, stdErr float64
		dim         int
		want        bool
	}{
		{"4.65 on the file and 6.33 on fresh rows", 1.68, 0.08, 5, true},
		{"as any fit", 0.03, 0.005, 2, false},
		{"of a Gaussian of 30 columns", 0.29, 0.03, 30, false},
		{"2.7 errors above the bound", 0.9, 0.25, 5, false},
		{"3.4 errors above the bound", 0.9, 0.2, 5, true},
		{"better on held-out rows", -2, 0.1, 5, false},
	} {
		if got := (generalisation{learnt: tc.gap, learntErr: tc.stdErr}).overfitted(tc.dim); got != tc.want {
			t.Errorf("%s: %t", tc.name, got)
		}
	}
}

func TestOutside(t *testing.T) {
	t.Parallel()
	data := []float64{0, 5, 1, 5} // a column from 0 to 1, and a constant one
	samples := []float64{0.5, 5, 1.9, 5.05, 2.1, 5, 0.5, 5.2}
	if got := outside(samples, &datasets.Dataset{Dim: 2, Rows: data}, 0); got != 0.5 {
		t.Errorf("%g, want the last two of four", got)
	}
}

// The advice says what is wrong and what to change, and is empty if nothing is wrong.
func TestAdvice(t *testing.T) {
	t.Parallel()
	p, err := Build(parse(t, "go", twoModesIn3D), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		name string
		ev   Evaluation
		want []string
	}{
		{"nothing", Evaluation{Estimates: []Estimate{{Name: "Gaussian mixture", NLL: 5, Better: new(-0.1), StdErr: new(0.01)}}}, nil},
		{"a mixture is better", Evaluation{Estimates: []Estimate{
			{Name: "kernel density estimate", NLL: 5.2, Better: new(0.2), StdErr: new(0.01)},
			{Name: "Gaussian mixture", Setting: "4 components", NLL: 5, Better: new(0.4), StdErr: new(0.01)}}},
			[]string{"A Gaussian mixture (4 components) explains the test rows better by 0.400 ± 0.010 nats: use more train.steps than 30"}},
		{"of a log Z in doubt", Evaluation{NLLDoubt: "3 restarts", Estimates: []Estimate{{Better: new(0.4), StdErr: new(0.01)}}}, nil},
		{"overfitted", Evaluation{noise: 0.17, Overfitted: true, Gap: new(1.68), GapError: new(0.08), NLL: new(6.33), TrainNLL: new(4.65)},
			[]string{"Overfitted: held-out rows are 1.68 ± 0.08 nats less likely than training rows (NLL 6.330, and 4.650 on training rows)"}},
		{"samples far away", Evaluation{Outside: new(0.3)}, []string{"30 % of the samples are far outside of all data"}},
	} {
		got := p.advise(&tc.ev)
		if len(got) != len(tc.want) {
			t.Errorf("%s: %q, want %d", tc.name, got, len(tc.want))
			continue
		}
		for i, want := range tc.want {
			if !strings.HasPrefix(got[i], want) {
				t.Errorf("%s: %q, want it to begin with %q", tc.name, got[i], want)
			}
		}
	}
}

// Values that are shown together belong to the same rows, even if simple estimates use only a part of them. These are then never clearly
// better than the true distribution, as they seemed to be when compared with its entropy.
func TestFiguresOfOneReportAreOfTheSameRows(t *testing.T) {
	testlength.Slow(t)
	p, b, l := started(t, "data={dataset: gaussian_mixture, samples: 4000, test_samples: 6000}", "evaluate.measure=0")
	ev, err := p.Evaluate(t.Context(), b, l)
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
