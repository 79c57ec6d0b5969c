package mixing

import (
	"math"
	"slices"
	"strings"
	"testing"
)

func TestThinningKeepsEvenlySpacedScans(t *testing.T) {
	for _, tc := range []struct {
		thinning Thinning
		scans    int
		want     []float64
	}{
		{Thinning{}, 3, nil},
		{Thinning{Limit: 4}, 4, []float64{0, 1, 2, 3}},
		{Thinning{Limit: 4}, 5, []float64{0, 2, 4}},
		{Thinning{Limit: 4}, 8, []float64{0, 2, 4, 6}},
		{Thinning{Limit: 4, Eager: true}, 8, []float64{0, 4}},
		{Thinning{Limit: 3}, 4, []float64{0, 2}},
		{Thinning{Limit: 2, Stride: 3}, 13, []float64{0, 12}},
	} {
		series, trace := Series[float64]{Thinning: tc.thinning}, NewTrace(tc.thinning, 2, 1)
		for scan := range tc.scans {
			series.Add(scan, float64(scan))
			trace.Add(scan, [][]float64{{-1}, {float64(scan)}})
		}
		if !slices.Equal(series.Kept, tc.want) || tc.want != nil && !slices.Equal(trace.Values[1][0], tc.want) {
			t.Errorf("%+v, %d scans: %v and %v, want %v", tc.thinning, tc.scans, series.Kept, trace.Values, tc.want)
		}
	}
}

func TestInvalidNamesTheFirstValue(t *testing.T) {
	invalid := make(Invalid, 2)
	invalid.Add(0, []float64{0, math.Inf(-1), 0, 0})
	if err := invalid.Err(); err != nil {
		t.Errorf("a weight of zero: %v", err)
	}
	invalid.Add(7, []float64{0, math.Inf(1), math.NaN(), 0})
	invalid.Add(8, []float64{math.NaN(), 0, 0, 0})
	const want = "V is +Inf on rung 0 of ladder 1 at scan 7, the first of 3 such"
	if err := invalid.Err(); err == nil || !strings.HasPrefix(err.Error(), want) {
		t.Errorf("%v, want %s", err, want)
	}
}
