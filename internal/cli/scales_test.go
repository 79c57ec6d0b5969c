package cli

import (
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Each image has a level, and pixels around it with one of two contrasts. The file has their exponentials.
func TestSmallFieldsGetAScaleMixture(t *testing.T) {
	testlength.Heavy(t)
	t.Chdir(t.TempDir())
	const n, side, dim, low, high = 3000, 8, 64, 0.1, 0.4
	z := rng.New(1, rng.Dataset, 0, 0)
	var x []float64
	for image := range n {
		level := z.Normal()
		for range dim {
			x = append(x, math.Exp(level+[]float64{low, high}[image%2]*z.Normal()))
		}
	}
	must(t, runs.WriteArrays("f.npz", []datasets.Array{{Name: "x", Shape: []int{n, side, side}, Data: x}}))
	must(t, os.WriteFile("e.yaml", []byte("data: {path: f.npz}\nbackend: go\ntrain: {steps: 4}\noptimizer: {lr: 1e-9}\ntempering: {split: 2}\n"+
		"evaluate: {samples: 512, scans: 10, measure: 160, figures: false}\n"), 0o600))
	succeeds(t, "train", "e.yaml", "--out", "run")
	m, err := kelvin.Open(t.Context(), "run", kelvin.Options{})
	must(t, err)
	defer m.Close()

	// The network is still 0, so the energy in the graph must be the mixture's on the host.
	ev := m.Evaluation()
	if !strings.Contains(ev.Base, "scale mixture") || !slices.Equal(ev.Transforms, []string{"log"}) || math.Abs(*ev.NLL-*ev.BaseNLL) > 0.01 {
		t.Fatalf("the base %q with the maps %v: NLL %g, and %g without the network", ev.Base, ev.Transforms, *ev.NLL, *ev.BaseNLL)
	}
	deviation := func(image []float64) float64 {
		sum := 0.0
		for j, v := range image[1:] {
			sum += math.Pow(math.Log(v/image[j]), 2)
		}
		return math.Sqrt(sum / 2 / float64(len(image)-1))
	}
	for name, options := range map[string][]kelvin.SampleOption{"ladder": nil, "quick": {kelvin.WithQuick()}} {
		s, err := m.Sample(t.Context(), 400, options...)
		must(t, err)
		var deviations []float64
		for _, image := range s.Rows {
			deviations = append(deviations, deviation(image))
		}
		slices.Sort(deviations)
		if flat, rough := deviations[100], deviations[300]; math.Abs(flat/low-1) > 0.2 || math.Abs(rough/high-1) > 0.2 {
			t.Errorf("%s: the quartiles of the contrast are %g and %g, want %g and %g", name, flat, rough, low, high)
		}
	}

	// The known half of an image shows the contrast of the other one.
	halves := [][]float64{slices.Clone(x[:dim]), slices.Clone(x[dim : 2*dim])}
	for _, image := range halves {
		copy(image[dim/2:], slices.Repeat([]float64{math.NaN()}, dim/2))
	}
	filled, err := m.Density().Fill(t.Context(), halves, kelvin.FillOptions{Draws: 20})
	must(t, err)
	for i, want := range []float64{low, high} {
		got := 0.0
		for _, image := range filled.Draws[i] {
			got += deviation(image[dim/2:]) / 20
		}
		if math.Abs(got/want-1) > 0.4 || !slices.Equal(filled.Rows[i][:dim/2], halves[i][:dim/2]) {
			t.Errorf("image %d is filled with the contrast %g, want %g and its known pixels", i, got, want)
		}
	}

	succeeds(t, "sample", "--run", "run", "--quick", "--samples", "3", "--png", "pictures")
	if files, err := os.ReadDir("pictures"); len(files) != 3 {
		t.Errorf("%d pictures (%v), want 3", len(files), err)
	}
	succeeds(t, "train", "e.yaml", "--out", "two", "--replicas", "2")
	if got, want := lastDigest(t, "two"), lastDigest(t, "run"); got != want {
		t.Errorf("digest %s on two replicas, want %s", got, want)
	}

	// Weights of noise levels, the default of earlier versions, bring their recipe with them.
	must(t, os.WriteFile("short.yaml", []byte("data: {path: f.npz}\nbackend: go\ntrain: {steps: 1}\nevaluate: {samples: 8, scans: 1, measure: 1, figures: false}\n"), 0o600))
	succeeds(t, "train", "short.yaml", "--out", "levels", "--set", "tempering.path=noise")
	succeeds(t, "train", "short.yaml", "--out", "warm", "--params", "levels/model.safetensors")
	if text, err := os.ReadFile("warm/experiment.yaml"); !strings.Contains(string(text), "path: noise") || !strings.Contains(string(text), "transform: auto") {
		t.Errorf("%v: the warm start has the experiment\n%s", err, text)
	}
}
