package em

import (
	"math"
	"testing"
)

func TestOneDegreeOfFreedomIsCauchy(t *testing.T) {
	if got, want := StudentLogPeak(1, 1)-StudentLogDecay(4, 1, 1), -math.Log(5*math.Pi); math.Abs(got-want) > 1e-12 {
		t.Errorf("log density %g at 2, want %g", got, want)
	}
}

// The chord of a binary logarithm is at most 0.0861 below it.
func TestTheBoundIsJustBelowTheDecay(t *testing.T) {
	const degrees, dim = 5, 3
	for square := float32(1e-9); square < 1e30; square *= 1.37 {
		if gap := StudentLogDecay(float64(square), degrees, dim) - NewDecayBound(degrees, 1, dim).At(square); gap < -1e-12 || gap > 0.0861*math.Ln2*(degrees+dim)/2 {
			t.Errorf("at %g the bound is %g below the decay", square, gap)
		}
	}
}
