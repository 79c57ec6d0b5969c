package imagefit

import (
	"math"
	"runtime"
	"slices"
	"testing"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

const dim, noise = 16, 0.05

var options = ScaleOptions{Shape: spectral.Separable(1, 4, 4), Noise: noise, Sets: 4}

// images returns n rows with independent pixels around one of some levels, with one of some deviations, and their mean log density once they
// have the noise.
func images(n int, seed uint64, levels, deviations []float64) (clean, noisy []float64, logDensity float64) {
	z := rng.New(seed, rng.Dataset, 0, 0)
	for range n {
		level, deviation := levels[z.IntN(len(levels))], deviations[z.IntN(len(deviations))]
		for range dim {
			clean = append(clean, level+deviation*z.Normal())
			noisy = append(noisy, clean[len(clean)-1]+noise*z.Normal())
		}
		var terms []float64
		for _, level := range levels {
			square := math.Pow(floats.Distance(noisy[len(noisy)-dim:], slices.Repeat([]float64{level}, dim), 2), 2)
			for _, deviation := range deviations {
				variance := deviation*deviation + noise*noise
				terms = append(terms, -square/variance/2-dim*math.Log(2*math.Pi*variance)/2)
			}
		}
		logDensity += (floats.LogSumExp(terms) - math.Log(float64(len(terms)))) / float64(n)
	}
	return clean, noisy, logDensity
}

func TestTheFitNearsTheTrueDensity(t *testing.T) {
	testlength.Heavy(t)
	for name, c := range map[string]struct {
		levels, deviations []float64
		behind             float64 // nats; one Gaussian is 10 behind the second case
	}{"Gaussian": {[]float64{3}, []float64{1}, 0.05}, "contrasts": {[]float64{0}, []float64{0.1, 1}, 0.5}, "levels": {[]float64{-2, 2}, []float64{0.1, 1}, 1}} {
		rows, _, _ := images(6000, 1, c.levels, c.deviations)
		_, test, want := images(2000, 2, c.levels, c.deviations)
		q, err := FitScales(rows, options)
		if err != nil {
			t.Fatal(err)
		}
		got := 0.0
		for row := range slices.Chunk(test, dim) {
			got += q.LogProb(row) / 2000
		}
		if got < want-c.behind || got > want+0.05 || name == "Gaussian" && q.Components() != 1 || !PrefersScales(rows, options) {
			t.Errorf("%s: %v with a log density of %g, want %g, and that held-out rows prefer it", name, q, got, want)
		}
	}
}

func TestThreadsChangeNothing(t *testing.T) {
	rows, _, _ := images(2000, 1, []float64{-2, 2}, []float64{0.1, 1})
	fit := func(threads int) []float64 {
		defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(threads))
		o := options
		o.Quiet = threads > 1 // so that the result is not remembered
		q, err := FitScales(rows, o)
		if err != nil {
			t.Fatal(err)
		}
		return q.Numbers()
	}
	if !slices.Equal(fit(1), fit(4)) {
		t.Error("one and four threads give different mixtures")
	}
}

func TestFewAndDegenerateRows(t *testing.T) {
	rows, _, _ := images(MinRows, 1, []float64{0}, []float64{1})
	if _, err := FitScales(rows[dim:], options); err == nil || PrefersScales(rows, options) {
		t.Errorf("too few rows: error %v, or they prefer a mixture", err)
	}
	if _, err := FitScales(make([]float64, 100*dim), options); err == nil {
		t.Error("equal rows: no error")
	}
	for name, rows := range map[string][]float64{"few rows": rows, "two different ones": slices.Repeat(rows[:2*dim], 200)} {
		if q, err := FitScales(rows, options); err != nil || math.IsNaN(q.LogProb(rows[:dim])) || math.IsInf(q.LogProb(make([]float64, dim)), 0) {
			t.Errorf("%s: %v, %v", name, q, err)
		}
	}
}
