package sampling

import (
	"math"
	"math/rand/v2"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Chains that hardly ever enter a narrow mode with 0.3 of the mass are found out by a single state in it; chains that have their share there
// are not accused.
func TestMassOfPlaces(t *testing.T) {
	b := testBackend(t, backend.Go)
	e := normals{2, []float64{0.3, 0.7}, []float64{-4, 3}, []float64{0.1, 1}}
	for _, tc := range []struct {
		inNarrow int // of 1000 states
		logZ     float64
		missed   bool
	}{{1, math.Log(0.7), true}, {300, 0, false}} {
		r := rand.New(rand.NewPCG(1, 2))
		var x []float32
		for i := range 1000 {
			mean, std := 3.0, 1.0
			if i < tc.inNarrow {
				mean, std = -4, 0.1
			}
			x = append(x, float32(mean+std*r.NormFloat64()), float32(mean+std*r.NormFloat64()))
		}
		last := &tempering.Round{LogZ: &tempering.LogZ{Bridge: tc.logZ}, Elsewhere: &tempering.Elsewhere{Places: tempering.FromSearch}}
		place, err := SampleOptions{}.weigh(t.Context(), b, e, []float32{3, 3}, &Tempering{X: x, Rounds: []*tempering.Round{last}})
		if err != nil {
			t.Fatal(err)
		}
		if last.Elsewhere.Missed() != tc.missed || (place != nil) != tc.missed {
			t.Errorf("%d of 1000 states in the narrow mode: %v, %+v, want it missed: %t", tc.inNarrow, place, last.Elsewhere, tc.missed)
		}
		if tc.missed && (math.Abs(float64(place[0])+4) > 0.01 || math.Abs(last.Elsewhere.Expected-0.3) > 0.01 || last.Elsewhere.Found != 0.001) {
			t.Errorf("%v, %+v, want the place (-4, -4) with 0.3 of the mass", place, last.Elsewhere)
		}
	}
}
