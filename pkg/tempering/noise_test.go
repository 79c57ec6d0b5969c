package tempering

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

func TestSigmas(t *testing.T) {
	// 1/√σ is ½, 1¼ and 2.
	if got := Sigmas([]float64{0, 0.5, 1}, 0.25, 4); !slices.Equal(got, []float64{4, 0.64, 0.25}) {
		t.Errorf("σ %v, want 4, 0.64, 0.25", got)
	}
}

// A drift of two standard deviations of a ladder's mean is found, and no drift is found about as seldom as the level says.
func TestHalvesFindDrift(t *testing.T) {
	const ladders, trials = 16, 2000
	z := rng.New(1, rng.Dataset, 0, 0)
	alarms := func(drift float64) (n int, last []advice.Finding) {
		for range trials {
			of := map[string][2][]float64{}
			for name, by := range map[string]float64{"x0": 0, "energy": drift, "log Z": 0} {
				var halves [2][]float64
				for range ladders {
					halves[0], halves[1] = append(halves[0], z.Normal()), append(halves[1], by)
				}
				of[name] = halves
			}
			if found := (&Round{Halves: CompareHalves(of)}).drift(); found != nil {
				n, last = n+1, found
			}
		}
		return n, last
	}
	if n, _ := alarms(0); float64(n) > trials*driftLevel+4*math.Sqrt(trials*driftLevel) {
		t.Errorf("%d false alarms in %d rounds", n, trials)
	}
	if n, last := alarms(2); n < trials*98/100 || !strings.Contains(last[0].Problem, "energy moves from") {
		t.Errorf("%d of %d drifts found; the last: %v", n, trials, last)
	}
}
