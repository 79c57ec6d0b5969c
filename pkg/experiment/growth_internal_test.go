package experiment

import "testing"

func TestTheLengthGrowsWithRowsAndWeights(t *testing.T) {
	for _, tc := range []struct{ rows, weights, want int }{
		{50_000, 15_000, 6600},
		{50_001, 15_001, 6600},
		{5_000_000, 15_000, 66_000},
		{5_000_000, 16 * 15_000, 130_000},
		{5_000_000, 6, 6600},    // a formula
		{1000, 1_000_000, 6600}, // few rows
	} {
		if got := growLength(6600, tc.rows, tc.weights); got != tc.want {
			t.Errorf("%+v: %d steps", tc, got)
		}
	}
}
