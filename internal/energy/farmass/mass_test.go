package farmass

import (
	"math"
	"slices"
	"testing"
)

func TestOneDrawDoesNotDecideTheMass(t *testing.T) {
	const draws, usual = 8, -3.0
	for at := range draws {
		logWeights := slices.Repeat([]float64{usual}, draws)
		logWeights[at] = 20
		if got := confirmLogMean(logWeights); math.Abs(got-usual) > 1e-12 {
			t.Errorf("draw %d is heavy: log mass %g, want the %g of all others", at, got, usual)
		}
	}
	outside := math.Inf(-1)
	if got := confirmLogMean([]float64{0, outside, outside, 0}); math.Abs(got+math.Ln2) > 1e-12 {
		t.Errorf("half of the draws are in the region: log mass %g, want log ½", got)
	}
	if got := confirmLogMean([]float64{outside, outside, 0, 0}); got != outside {
		t.Errorf("one half misses the region: log mass %g, want no mass", got)
	}
}
