package evaluate

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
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
