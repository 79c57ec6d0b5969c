package stats

import (
	"math"
	"slices"
	"testing"
)

func TestMedian(t *testing.T) {
	for _, tc := range []struct {
		name   string
		values []float64
		want   float64
	}{
		{"one value", []float64{4}, 4},
		{"an odd number", []float64{9, 1, 5}, 5},
		{"an even number takes the larger one", []float64{9, 1, 5, 2}, 5},
		{"NaN is the smallest", []float64{7, math.NaN(), 3}, 3},
	} {
		first := tc.values[0]
		if got := Median(tc.values); got != tc.want || tc.values[0] != first {
			t.Errorf("%s: %g, leaving %v, want %g and the same order", tc.name, got, tc.values, tc.want)
		}
	}
}

func TestFiniteness(t *testing.T) {
	for _, v := range []float64{math.NaN(), math.Inf(1), math.Inf(-1)} {
		if IsFinite(v) || !IsNotFinite(float32(v)) || AllFinite([]float64{1, v}) {
			t.Errorf("%g counts as finite", v)
		}
	}
	if !AllFinite([]float64{0, -math.MaxFloat64, math.MaxFloat64}) || IsNotFinite(float32(math.MaxFloat32)) {
		t.Error("the largest numbers do not count as finite")
	}
}

func TestPick(t *testing.T) {
	if got := Pick([]string{"a", "b", "c"}, []int{2, 0, 2}); !slices.Equal(got, []string{"c", "a", "c"}) {
		t.Errorf("%q, want c, a, c", got)
	}
}
