package evaluation

import (
	"math"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// shortRunIn3D begins with E = ½‖x‖² up to a constant, so a step multiplies a state by 0.9.
const shortRunIn3D = `
data: {dataset: mixture, samples: 200, means: [[0, 0, 0]], test_samples: 100}
model: {kind: mixture, means: [[0, 0, 0], [0, 0, 0]], logits: [0]}
loss: {kind: persistent_cd}
sampler: {kind: langevin, steps: 2, step_size: 0.1, noise_std: 0}
tempering: {chains: 32}
buffer: {size: 64, init: uniform, range: [1, 3]}
train: {steps: 8, batch: 8}
evaluate: {samples: 1000, projections: 2}
backend: {kind: KIND}
`

func built(t *testing.T, text string, sets ...string) *Parts {
	t.Helper()
	p, err := Build(parse(t, backend.Go, text, sets...), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func begun(t *testing.T, p *Parts) (*backend.Backend, engine.Learner) {
	t.Helper()
	b, l, err := p.Open(t.Context(), backend.Options{NoInstall: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close(); _ = b.Close() })
	if err := l.Start(); err != nil {
		t.Fatal(err)
	}
	return b, l
}

func TestShortRunSamplesAreEndsOfNewChains(t *testing.T) {
	t.Parallel()
	trained := built(t, shortRunIn3D)
	b, l := begun(t, trained)
	p, err := trained.With([]string{"evaluate.scans=3", "tempering.chains=300"})
	if err != nil {
		t.Fatal(err)
	}
	ev, err := p.Evaluate(t.Context(), b, l)
	if err != nil || ev.samples == nil {
		t.Fatal(ev, err)
	}
	x, rows := backend.To64(ev.samples.X), map[[3]float64]bool{}
	for i := range x {
		x[i] /= math.Pow(0.9, 6) // back to the start, which is uniform in [1, 3]
	}
	for row := range slices.Chunk(x, 3) {
		rows[[3]float64(row)] = true
	}
	mean, sd := stat.MeanStdDev(x, nil)
	if len(rows) != 1000 || slices.Min(x) < 0.9999 || slices.Max(x) > 3.0001 || math.Abs(mean-2) > 4*sd/math.Sqrt(3000) || math.Abs(sd-1/math.Sqrt(3)) > 0.02 {
		t.Errorf("%d different samples from starts in [%g, %g] with mean %g and deviation %g", len(rows), slices.Min(x), slices.Max(x), mean, sd)
	}
	if ev.NLL != nil || !strings.Contains(ev.NLLNote, "sampler.noise_std") || ev.BufferMMD2 == nil || len(ev.buffer) != 64*3 {
		t.Errorf("NLL %v (%s), and %d numbers of the buffer with MMD² %v; notes %q", ev.NLL, ev.NLLNote, len(ev.buffer), ev.BufferMMD2, ev.Notes)
	}
	if _, err := trained.With([]string{"model.std=2"}); err == nil || !strings.Contains(err.Error(), "belongs to the training") {
		t.Errorf("another model: %v", err)
	}
}

func TestShortRunChainsAreAsOldAsInTheTraining(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		sets         []string
		steps, scans int
		separate     bool
	}{
		{nil, 1_000_000, 20, true}, // one in 20 restarts
		{[]string{"buffer.reinit=1"}, 1000, 1, true},
		{[]string{"buffer.reinit=0"}, 8, 5, true}, // each column was drawn four times
		{[]string{"evaluate.scans=70"}, 8, 70, true},
		{[]string{"sampler={kind: mala}"}, 8, 200, false},
		{[]string{"sampler={kind: langevin}"}, 8, 200, false},
	} {
		if scans, separate := built(t, shortRunIn3D, tc.sets...).ChainScans(tc.steps); scans != tc.scans || separate != tc.separate {
			t.Errorf("%+v: %d scans, separate %t", tc, scans, separate)
		}
	}
}

func TestEnergyMatchingIsSampledByItsFlow(t *testing.T) {
	t.Parallel()
	const text = `
data: {dataset: mixture, samples: 200, means: [[0, 0, 0]], test_samples: 100}
model: {kind: mixture, means: [[5, 5, 5], [5, 5, 5]], logits: [0]}
loss: {kind: energy_matching, lambda_cd: 0}
train: {steps: 8, batch: 8}
evaluate: {samples: 1000, projections: 2}
backend: {kind: KIND}
`
	p := built(t, text)
	b, l := begun(t, p)
	ev, err := p.Evaluate(t.Context(), b, l)
	if err != nil || ev.samples == nil {
		t.Fatal(ev, err)
	}
	// dx/dt = 5 − x takes N(0, 1) to N(5 − 5/e, 1/e²) at time 1.
	if mean, sd := stat.MeanStdDev(backend.To64(ev.samples.X), nil); math.Abs(mean-5+5/math.E) > 0.03 || math.Abs(sd-1/math.E) > 0.02 || ev.tempering != nil {
		t.Errorf("mean %g, deviation %g, ladder %v", mean, sd, ev.tempering)
	}
	for _, set := range []string{"sampler.step_size=0.01", "tempering.rungs=4"} {
		if kind := parse(t, backend.Go, text, set).Sampler.Kind; kind != "mala" {
			t.Errorf("%s: sampler %s, want mala", set, kind)
		}
	}
}

func TestEvaluationKeepsToItsBudget(t *testing.T) {
	t.Parallel()
	const text = "data: {dataset: mixture, samples: 20, means: [[0, 0, 0]]}\nmodel: {hidden: [512, 512]}\ntrain: {steps: 1}\n"
	// A step has 6·128·5 gradients in chains and 1.5·256 for the loss, 4224 in all; a scan of the evaluation has 3840.
	for _, tc := range []struct {
		name        string
		sets        []string
		steps       int
		least, most int // scans
		note        bool
	}{
		{"a long training", nil, 5000, 2200, 2200, false},
		{"1650 scans are half", nil, 3000, 1200, 1200, false},
		{"275 scans are half", nil, 500, 265, 275, true},
		{"a small model", []string{"model.hidden=[64, 64]"}, 10, 2200, 2200, false},
		{"lengths of the user", []string{"evaluate.scans=200"}, 500, 2200, 2200, false},
	} {
		p, note, err := built(t, text, tc.sets...).withinBudget(t.Context(), tc.steps)
		if err != nil {
			t.Fatal(err)
		}
		e := p.Config.Evaluate
		if measured, _ := p.untilSure(e.Measure); e.Scans+measured < tc.least || e.Scans+measured > tc.most || (note != "") != tc.note {
			t.Errorf("%s: %d + %d scans, note %q", tc.name, e.Scans, measured, note)
		}
	}
}

func TestNoiseAndSinglePixelsAreNotOutside(t *testing.T) {
	t.Parallel()
	const dim = 100
	data := &datasets.Dataset{Dim: dim, Rows: make([]float64, 2*dim)}
	data.Rows[0] = 2 // all other pixels are black
	odd, grey := make([]float64, dim), slices.Repeat([]float64{0.4}, dim)
	odd[7] = 0.5
	for _, tc := range []struct {
		sample      []float64
		noise, want float64
	}{{odd, 0, 0}, {grey, 0, 1}, {grey, 0.2, 0}, {slices.Repeat([]float64{-18}, dim), 0.2, 1}} {
		if got := outside(tc.sample, data, tc.noise); got != tc.want {
			t.Errorf("pixel %g with noise %g: %g, want %g", tc.sample[7], tc.noise, got, tc.want)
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
		got := confining(parse(t, backend.Go, "data: {dataset: two_moons}\ntrain: {steps: 1}\n", tc.set)).String()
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
		w := NewWatchOf(parse(t, backend.Go, shortRunIn3D, "loss.energy_penalty=0"), nil)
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
