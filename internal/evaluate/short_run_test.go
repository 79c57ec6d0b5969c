package evaluate

import (
	"math"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

func TestShortRunSamplesAreEndsOfNewChains(t *testing.T) {
	t.Parallel()
	trained := modeltest.Build(t, modeltest.ShortRunIn3D)
	b, l := modeltest.Start(t, trained)
	p, err := trained.With([]string{"evaluate.scans=3", "tempering.chains=300"})
	if err != nil {
		t.Fatal(err)
	}
	ev, err := New(p).Evaluate(t.Context(), b, l)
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
	p := modeltest.Build(t, text)
	b, l := modeltest.Start(t, p)
	ev, err := New(p).Evaluate(t.Context(), b, l)
	if err != nil || ev.samples == nil {
		t.Fatal(ev, err)
	}
	// dx/dt = 5 − x takes N(0, 1) to N(5 − 5/e, 1/e²) at time 1.
	if mean, sd := stat.MeanStdDev(backend.To64(ev.samples.X), nil); math.Abs(mean-5+5/math.E) > 0.03 || math.Abs(sd-1/math.E) > 0.02 || ev.tempering != nil {
		t.Errorf("mean %g, deviation %g, ladder %v", mean, sd, ev.tempering)
	}
	for _, set := range []string{"sampler.step_size=0.01", "tempering.rungs=4"} {
		if kind := modeltest.Parse(t, backend.Go, text, set).Sampler.Kind; kind != "mala" {
			t.Errorf("%s: sampler %s, want mala", set, kind)
		}
	}
}
