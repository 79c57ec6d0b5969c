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

// The budget of 3,800 steps holds up to 1.15 weights for each of the 560 training rows, and falls with the square root of further ones.
func TestMoreWeightsForTheSameRowsGetFewerSteps(t *testing.T) {
	recipeData(t)
	for _, tc := range []struct {
		hidden string
		want   int
	}{
		{"[22, 22]", 3800}, // 595 weights
		{"[48, 49]", 1900}, // 2,595
		{"[256, 256]", 1000},
	} {
		cfg, err := ParseLocal("e.yaml", []byte(recipes["plain"]), []string{"data.table=false", "model.hidden=" + tc.hidden, "optimizer.lr=0.01"}) // one phase
		if err != nil {
			t.Fatal(err)
		}
		if cfg.Train.Steps != tc.want {
			t.Errorf("layers %s: %d steps, want %d", tc.hidden, cfg.Train.Steps, tc.want)
		}
	}
}
