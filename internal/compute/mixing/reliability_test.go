package mixing

import (
	"fmt"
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

func TestAnRHatMeetsALimitIfItIsPrintedBelowIt(t *testing.T) {
	for _, limit := range []float64{MixedRHat, 1.002, 1.05} {
		for rhat := 1.00001; rhat < 1.06; rhat += 0.0001 {
			if meets, printed := rhat < RHatBound(limit), fmt.Sprintf("%.3f", rhat); meets != (printed < fmt.Sprintf("%.3f", limit)) {
				t.Fatalf("R̂ %g is printed as %s, and meets the limit %g: %v", rhat, printed, limit, meets)
			}
		}
	}
	if bound := RHatBound(1.0002); !(bound > 1 && bound < 1.0002) {
		t.Errorf("the limit 1.0002 has the bound %g, want one that chains can reach", bound)
	}
}
