package evaluate

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/sampling/weighing"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

func TestTheNoiseOfSharesIsThatOfExactSamples(t *testing.T) {
	const trials = 200
	stream, shares := rng.New(1, rng.Evaluate, 0, 0), []float64{0.3, 0.2, 0.1, 0.1, 0.1, 0.05, 0.05, 0.05, 0.03, 0.02}
	var mean, expected float64
	for range trials {
		tv, noise := compareShares(importance.Multinomial(stream, shares, 3000), importance.Multinomial(stream, shares, 1000), math.Inf(1))
		mean, expected = mean+tv/trials, expected+noise/trials
	}
	if math.Abs(mean/expected-1) > 0.08 { // A single total variation varies by a quarter.
		t.Errorf("exact samples have a total variation of %g, and %g is expected", mean, expected)
	}
	if tv, _ := compareShares([]int{0, 0, 1, 9}, []int{0, 1}, 2); tv != 0.25 {
		t.Errorf("a total variation of %g, want 0.25", tv)
	}
}

func TestAnnealedDrawsWithFewHeavyWeightsAreDoubted(t *testing.T) {
	annealed := weighing.Method{StepSizes: make([]float32, 64)}
	for _, tc := range []struct {
		found     weighing.Findings
		isDoubted bool
	}{
		{weighing.Findings{Method: annealed, ESS: 440, Draws: 10_000}, true},
		{weighing.Findings{Method: annealed, ESS: 1100, Draws: 10_000}, false},
		{weighing.Findings{ESS: 8000, Draws: 4_000_000}, false},
	} {
		if doubt := doubtAnnealing(&tc.found); (doubt != "") != tc.isDoubted {
			t.Errorf("%s: the doubt %q", tc.found.Verdict(), doubt)
		}
	}
}
