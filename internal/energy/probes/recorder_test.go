package probes

import (
	"math"
	"testing"
)

func TestRecorderKeepsTheFirstPointsAndEvenlySpacedNonFiniteOnes(t *testing.T) {
	const calls = 100_000
	var r Recorder
	for i := range calls {
		x := float64(i)
		r.Add(Values{X: []float64{-x, x, math.Inf(1)}, Energy: []float64{x, math.NaN(), math.Inf(1)}, Gradient: make([]float64, 3)})
	}
	if n := len(r.Start.X); n != MaxPoints || r.Start.X[n-1] != -(MaxPoints-1) || r.Start.Energy[n-1] != MaxPoints-1 {
		t.Errorf("starts %v, want the first %d points with a finite energy", r.Start, MaxPoints)
	}
	kept := r.NonFinite.X
	if len(kept) < maxNonFinite/2 || len(kept) > maxNonFinite || float64(len(kept))*kept[1] < calls {
		t.Fatalf("%d points, %g apart: want at most %d, from all calls", len(kept), kept[1], maxNonFinite)
	}
	for i, x := range kept {
		if x != float64(i)*kept[1] {
			t.Fatalf("point %d is %g, want a spacing of %g", i, x, kept[1])
		}
	}
}
