package reliability

import (
	"math"
	"testing"
)

func TestCheckNamesTheFirstShortfall(t *testing.T) {
	nan := math.NaN()
	all := Requirement{RestartsPerLadder: 2, MaxRHat: 1.1, MinESS: 30, MaxLogZError: 0.25}
	for _, tc := range []struct {
		want     Shortfall
		required Requirement
		evidence Evidence
	}{
		{None, all, Evidence{Ladders: 4, Restarts: 8, RHat: 1.1, ESS: 30, LogZError: 0.25}},
		{FewRestarts, all, Evidence{Ladders: 4, Restarts: 7, RHat: 2}},
		{HighRHat, all, Evidence{Ladders: 4, Restarts: 8, RHat: nan}},
		{LowESS, all, Evidence{Ladders: 4, Restarts: 8, RHat: 1, ESS: 29, LogZError: 1}},
		{LargeLogZError, all, Evidence{Ladders: 4, Restarts: 8, RHat: 1, ESS: 30, LogZError: nan}},
		{None, Requirement{RestartsPerLadder: 2}, Evidence{Ladders: 4, Restarts: 8, RHat: nan, ESS: nan, LogZError: nan}},
	} {
		if got := tc.required.Check(tc.evidence); got != tc.want {
			t.Errorf("%+v under %+v: shortfall %d, want %d", tc.evidence, tc.required, got, tc.want)
		}
	}
}
