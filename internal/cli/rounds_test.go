package cli

import (
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

func TestOnlyACertainViolationOfTheOrderOfLogZCounts(t *testing.T) {
	for estimates, want := range map[[3]float64]bool{
		{-2.316, -2.322, -2.354}: false,
		{-3, -2, -1}:             false,
		{-1, -2, -2}:             true,
		{-2, -2, -3}:             true,
	} {
		z := tempering.LogZ{Forward: estimates[0], Bridge: estimates[1], Reverse: estimates[2], ForwardErr: 0.01, BridgeErr: 0.01, ReverseErr: 0.02}
		if got := outOfOrder(&z); got != want {
			t.Errorf("%v: %t", estimates, got)
		}
	}
}
