package evaluate

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testfiles"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

func TestPoorFitNeedsALargeAndCertainDifference(t *testing.T) {
	gaussian := func(better, stdErr float64) []Estimate {
		return []Estimate{{Name: "Gaussian", Better: &better, StdErr: &stdErr}}
	}
	for _, tc := range []struct {
		name, want string
		poor       bool
		ev         Evaluation
	}{
		{"ahead", "ahead of", false, Evaluation{Estimates: gaussian(-1, 0.1)}},
		{"behind", "behind", true, Evaluation{Estimates: gaussian(1, 0.1)}},
		{"within the error", "level with", false, Evaluation{Estimates: gaussian(1, 0.5)}},
		{"rounding", "level with", false, Evaluation{Estimates: gaussian(1e-6, 1e-8)}},
		{"log Z in doubt", "possibly behind", false, Evaluation{Estimates: gaussian(7, 0.1), NLLDoubt: "no restarts"}},
		{"detected", "a classifier", true, Evaluation{Detection: new(0.78), DetectionNullSD: new(0.02)}},
		{"few rows", "detection AUROC", false, Evaluation{Detection: new(0.78), DetectionNullSD: new(0.1)}},
		{"large MMD", "an MMD test", true, Evaluation{Detection: new(0.5), MMD2: new(0.1), MMDNullSD: new(1e-4)}},
		{"small MMD", "detection AUROC", false, Evaluation{Detection: new(0.6), MMD2: new(0.002), MMDNullSD: new(1e-4)}},
	} {
		tc.ev.NLL = new(1.0)
		tc.ev.summariseFit()
		if tc.ev.PoorFit != tc.poor || !strings.HasPrefix(tc.ev.Fit, tc.want) {
			t.Errorf("%s: poor %t, %q", tc.name, tc.ev.PoorFit, tc.ev.Fit)
		}
	}
}

func builtExample(t *testing.T, name string, sets ...string) *model.Model {
	t.Helper()
	path := filepath.Join(testfiles.Root(), "examples", name)
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	cfg, err := recipes.Parse(path, text, append(sets, "backend.kind=go"))
	if err != nil {
		t.Fatal(err)
	}
	p, err := model.Build(cfg, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// Training rows stand for the samples of a perfect model, and rows with independent cells for those of a poor one.
func TestDetectionOnEveryKindOfData(t *testing.T) {
	testlength.Heavy(t)
	for _, name := range []string{"two-moons.yaml", "orders.yaml", "digits.yaml", "ising.yaml", "rna/potts.yaml"} {
		p := builtExample(t, name)
		dim, width := p.Data.Dim, 1
		if p.Discrete().Sites() != nil {
			width = p.Data.Space.Width()
		}
		real := backend.To32(subset.Representative(p.Data, 500, 1))
		independent, stream := make([]float32, len(real)), rng.New(1, rng.Dataset, 0, 0)
		for at := 0; at < len(real); at += width {
			copy(independent[at:at+width], real[stream.IntN(len(real)/dim)*dim+at%dim:])
		}
		for poor, x := range map[bool][]float32{false: real, true: independent} {
			ev := &Evaluation{samples: &model.Samples{X: x}}
			New(p).detect(ev)
			ev.summariseFit()
			if ev.Detection == nil || ev.PoorFit != poor {
				t.Errorf("%s: %q, want a poor fit: %t", name, ev.Fit, poor)
			}
			if named := strings.Contains(ev.Fit, "mostly by"); named != (poor && p.Table().Transform() != nil) {
				t.Errorf("%s: %q, want columns named just for a table that fits poorly", name, ev.Fit)
			}
		}
	}
}

func TestShiftedTestRowsAreNotBlamedOnTheModel(t *testing.T) {
	p := builtExample(t, "two-moons.yaml", "data.test_samples=300")
	for i := range p.Test.Rows {
		p.Test.Rows[i] += 0.15
	}
	ev := &Evaluation{samples: &model.Samples{X: backend.To32(subset.Representative(p.Data, 500, 1))}}
	New(p).detect(ev)
	ev.summariseFit()
	if valueOrZero(ev.Detection) < easyAUROC || ev.PoorFit || !strings.Contains(ev.Fit, "the training rows have") {
		t.Errorf("poor %t, %q", ev.PoorFit, ev.Fit)
	}
}

// The baseline of a table is the mixture below its network, and that of balanced bits costs log 2 for each.
func TestBuiltInBaselines(t *testing.T) {
	testlength.Heavy(t)
	for name, want := range map[string]func(*Evaluation) float64{
		"orders.yaml": func(ev *Evaluation) float64 { return *ev.BaseNLL },
		"ising.yaml":  func(*Evaluation) float64 { return 16 * math.Ln2 },
	} {
		p := builtExample(t, name, "evaluate={samples: 16, scans: 2, measure: 2}")
		b, l, err := p.Open(t.Context(), backend.Options{NoInstall: true})
		if err != nil {
			t.Fatal(err)
		}
		defer b.Close()
		defer l.Close()
		if err := l.Start(); err != nil {
			t.Fatal(err)
		}
		ev, err := New(p).Evaluate(t.Context(), b, l)
		if err != nil {
			t.Fatal(err)
		}
		best := ev.bestBaseline(func(Estimate) bool { return true })
		if best == nil || math.Abs(best.NLL-want(ev)) > 0.02 || !strings.HasPrefix(ev.Fit, "level with") {
			t.Errorf("%s, untrained: %q with %+v, want an NLL of %.3f", name, ev.Fit, best, want(ev))
		}
	}
}

// No baseline can beat the entropy of independent, uniform categories, unless it has seen the noise that dequantises the test rows.
func TestBaselinesDoNotSeeTheNoiseOfTestRows(t *testing.T) {
	const values = 12
	table, stream := "a,b,c\n", rng.New(1, rng.Dataset, 0, 0)
	for range 300 {
		table += fmt.Sprintf("v%d,v%d,%.6f\n", stream.IntN(values), stream.IntN(values), stream.Normal())
	}
	path := filepath.Join(t.TempDir(), "words.csv")
	if err := os.WriteFile(path, []byte(table), 0o600); err != nil {
		t.Fatal(err)
	}
	p := builtExample(t, "orders.yaml", "data={dataset: csv, path: "+path+", categories: [a, b]}", "model.components=1", "model.categories=continuous")
	states := p.Encoded()
	fitted, err := New(states).recipe().fitBaselines(t.Context(), p.Data, subset.All(states.Test), 1)
	if err != nil || len(fitted) != 3 {
		t.Fatalf("%d baselines, %v", len(fitted), err)
	}
	entropy := 2*math.Log(values) + math.Log(2*math.Pi*math.E)/2
	for _, e := range fitted {
		nll := 0.0
		for i, logDensity := range e.LogDensity {
			nll -= (logDensity + states.LogDet(states.Test, i)) / float64(len(e.LogDensity))
		}
		if !(nll > entropy-0.3) { // three standard errors
			t.Errorf("%s: NLL %.2f, below the entropy %.2f", e.Name, nll, entropy)
		}
	}
}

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
		if got := (generalisation{network: tc.gap, networkErr: tc.stdErr}).overfitted(tc.dim); got != tc.want {
			t.Errorf("%s: %t", tc.name, got)
		}
	}
}
