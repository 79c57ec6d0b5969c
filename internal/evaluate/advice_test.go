package evaluate

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// The advice says what is wrong and what to change, and is empty if nothing is wrong.
func TestAdvice(t *testing.T) {
	t.Parallel()
	p, err := model.Build(modeltest.Parse(t, "go", modeltest.TwoModesIn3D), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		name string
		ev   Evaluation
		want []string
	}{
		{"nothing", Evaluation{Estimates: []Estimate{{Name: "Gaussian mixture", NLL: 5, Better: new(-0.1), StdErr: new(0.01)}}}, nil},
		{"a mixture is better", Evaluation{lossTrend: trendFalling, Estimates: []Estimate{
			{Name: "kernel density estimate", NLL: 5.2, Better: new(0.2), StdErr: new(0.01)},
			{Name: "Gaussian mixture", Setting: "4 components", NLL: 5, Better: new(0.4), StdErr: new(0.01)}}},
			[]string{"A Gaussian mixture (4 components) explains the test rows better by 0.400 ± 0.010 nats: use more train.steps than 30"}},
		{"of a log Z in doubt", Evaluation{NLLDoubt: "3 restarts", Estimates: []Estimate{{Better: new(0.4), StdErr: new(0.01)}}}, nil},
		{"overfitted", Evaluation{noise: 0.17, Overfitted: true, Gap: new(1.68), GapError: new(0.08), NLL: new(6.33), TrainNLL: new(4.65)},
			[]string{"Overfitted: held-out rows are 1.68 ± 0.08 nats less likely than training rows (NLL 6.330, and 4.650 on training rows)"}},
		{"samples far away", Evaluation{Outside: new(0.3)}, []string{"30 % of the samples are far outside of all data"}},
	} {
		New(p).advise(&tc.ev)
		got := tc.ev.Advice
		if codes := tc.ev.AdviceCodes; len(codes) != len(got) || slices.Contains(codes, "overfitted") != tc.ev.Overfitted {
			t.Errorf("codes %q for the advice %q", codes, got)
		}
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

func TestMoreStepsAreAdvisedOnlyIfHeldOutRowsGain(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{"an energy": modeltest.Small, "a field": modeltest.SmallField} {
		e := New(modeltest.Build(t, text, "optimizer.lr=0.005")) // near the default of both
		for _, ev := range []*Evaluation{
			{Step: 30, lossTrend: trendFalling},
			{Step: 30, lossTrend: trendFalling, Kept: new(20)},
			{Step: 30, lossTrend: trendLevel},
			{Step: 2 * shortSteps},
			{Step: 30}, // Nothing is known, but more steps are cheap.
		} {
			gains := ev.lossTrend == trendFalling && ev.Kept == nil || ev.lossTrend == trendUnknown && ev.Step == 30
			for i, r := range []remedies{e.moreLearning(ev), e.confineSamples(ev)} {
				want := gains && (i == 0 || e.Field() != nil)
				if got := (advice.Finding{Remedies: r}).String(); len(r) == 0 || strings.Contains(got, "train.steps") != want {
					t.Errorf("%s with the trend %d: %q, want more steps: %t", name, ev.lossTrend, got, want)
				}
			}
		}
	}
}

func TestAdviceLeavesOutWhatIsSet(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ set, want, not string }{
		{"model.base=none", "model.base: gaussian", "sampler.clamp"},
		{"model.base=gaussian", "optimizer.lr", "model.base"},
		{"sampler={kind: langevin}", "sampler.clamp", "model.base"},
		{"sampler={kind: langevin, clamp: [-1, 1]}", "sampler.step_size", "sampler.clamp"},
		{"loss.kind=energy_matching", "sampler.duration", "optimizer.lr"},
	} {
		got := advice.Finding{Remedies: confining(modeltest.Parse(t, backend.Go, "data: {dataset: two_moons}\ntrain: {steps: 1}\n", tc.set))}.String()
		if !strings.Contains(got, tc.want) || strings.Contains(got, tc.not) {
			t.Errorf("%s: %q", tc.set, got)
		}
	}
}

func TestDivergenceIsNamedEarlyAndEndsTheTraining(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name          string
		losses        []float64
		chains        bool
		named, ending int // steps; 0 for never
	}{
		{"exponential growth", []float64{-1, -100, -1e5, -1e8, -1e10, -1e11, -1e12, -1e12, -1e12}, true, 40, 80},
		{"from the first record on", []float64{-1e12, -1e12, -1e12, -1e12}, true, 20, 40},
		{"a single spike", []float64{1, 1e10, 1, 1e10, 1}, true, 0, 0},
		{"unscaled data", []float64{1e12, 1e11, 1e10, 1e10, 1e10}, false, 0, 0},
		{"score matching of narrow data", []float64{-1, -1e5, -5e5, -5e5}, false, 0, 0},
	} {
		w := NewWatch(modeltest.Parse(t, backend.Go, modeltest.ShortRunIn3D, "loss.energy_penalty=0"), nil)
		named, ending := 0, 0
		for i, loss := range tc.losses {
			rec := runlog.Record{Step: 10 * (i + 1)}
			rec.Set("loss", loss)
			rec.Set("learning_rate", 0.01)
			if tc.chains {
				rec.Set("energy_model", -loss)
			}
			for _, trouble := range w.See(&rec) {
				if named = rec.Step; !strings.HasSuffix(trouble.Text, "a smaller optimizer.lr than 0.01, loss.energy_penalty, such as 0.1, or more sampler.steps than 2") {
					t.Errorf("%s: %s", tc.name, trouble.Text)
				}
			}
			if ending == 0 && w.Hopeless() != nil {
				ending = rec.Step
			}
		}
		if named != tc.named || ending != tc.ending {
			t.Errorf("%s: named at step %d and ended at %d, want %d and %d", tc.name, named, ending, tc.named, tc.ending)
		}
	}
}

// Each example accepts the remedies that its training could get, and they move their keys as they say.
func TestExperimentsFollowTheirRemedies(t *testing.T) {
	t.Parallel()
	files, _ := filepath.Glob("../../examples/*.yaml")
	if len(files) == 0 {
		t.Fatal("no examples")
	}
	for _, file := range files {
		cfg, err := recipes.Load(file, nil)
		if err != nil { // It is a sweep, or needs a file that its guide makes.
			continue
		}
		all := slices.Concat(confining(cfg), stabilising(cfg, cfg.Optimizer.LR.Start), remedies{regularising(cfg)})
		if cfg.Loss.Chains() {
			all = slices.Concat(all, unfreezing(cfg), keepingUp(cfg))
		}
		for _, r := range all {
			if r.Key == "" {
				continue
			}
			value := r.Value
			if value == nil {
				value = cmp.Or(map[string]string{"sampler.clamp": "[-3, 3]", "train.steps": "99999"}[r.Key], "0.0001")
			}
			set := fmt.Sprintf("%s=%v", r.Key, value)
			if changed, err := recipes.Load(file, []string{set}); err != nil {
				t.Errorf("%s: %v", file, err)
			} else if changed.Equal(cfg) || len(changed.Notes()) > len(cfg.Notes()) {
				t.Errorf("%s: %s has no effect: %q", file, set, changed.Notes())
			}
		}
	}
}

func TestAnUnusualRateIsNamedFirst(t *testing.T) {
	t.Parallel()
	behind := Evaluation{Estimates: []Estimate{{Name: "Gaussian mixture", NLL: 5, Better: new(0.4), StdErr: new(0.01)}}, Blend: &Blend{Recommended: true}}
	improving := Evaluation{Step: 30, LateGain: &LateGain{Since: 15, Nats: 0.5, StdErr: 0.01}}
	for _, tc := range []struct {
		rate   string
		ev     Evaluation
		change string // of the first remedy; "" if the rate must not be named
	}{
		{"0.3", behind, "lower"},
		{"0.3", improving, "lower"},
		{"0.0005", behind, "raise"},
		{"0.0005", improving, "raise"},
		{"0.0005", Evaluation{}, ""},
		{"0.01", behind, ""},
		{"{kind: cosine, start: 0.001, end: 0.00001}", behind, "raise"}, // The shape of the default does not make it one.
	} {
		p, err := model.Build(modeltest.Parse(t, "go", modeltest.TwoModesIn3D, "optimizer.lr="+tc.rate), nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		New(p).advise(&tc.ev)
		if tc.change == "" {
			if slices.Contains(tc.ev.AdviceCodes, codeRate) {
				t.Errorf("rate %s: %q, want no advice on it", tc.rate, tc.ev.Advice)
			}
		} else if first := tc.ev.Diagnosis.Advice[0].Remedies[0]; first.Key != "optimizer.lr" || first.Change != tc.change || first.Value != 0.01 {
			t.Errorf("rate %s: %q with %+v, want first to %s it to the default", tc.rate, tc.ev.Advice, first, tc.change)
		}
	}
}
