package students

import (
	"math"
	"slices"
	"testing"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Chains that all begin at one mean must reach the distribution of independent draws, also in the tails.
func TestMovesLeadToTheMixture(t *testing.T) {
	const chains, moves = 2000, 150
	q := New(Parameters{Dim: 2, Columns: []int{0, 1}, LogWeights: []float64{math.Log(0.25), math.Log(0.75)}, Degrees: []float64{3, 40},
		Means: []float64{100, 0, 100.5, 1}, Whitenings: []float32{2, -1, 0.5, 1, 1, 2}})
	stream := rng.New(1, rng.Sample, 0, 0)
	places := q.Locate(slices.Repeat(q.mean(0), chains))
	for range moves {
		moved, logRatios := q.Propose(stream, places, slices.Repeat([]float64{0.7}, chains))
		for i, place := range q.Locate(moved) {
			if math.Log(stream.Float64()) < logRatios[i] {
				places[i] = place
			}
		}
	}
	draws, _ := q.Draw(stream, 20*chains)
	for name, statistic := range map[string]func(Place) float64{
		"log q": func(p Place) float64 { return p.LogDensity },
		"x₀":    func(p Place) float64 { return p.State[0] },
		"|x₁|":  func(p Place) float64 { return math.Abs(p.State[1]) },
	} {
		each := func(places []Place) (values []float64) {
			for _, p := range places {
				values = append(values, statistic(p))
			}
			return values
		}
		want, std := stat.MeanStdDev(each(q.Locate(draws)), nil)
		if got := stat.Mean(each(places), nil); math.Abs(got-want) > 4*std/math.Sqrt(chains) {
			t.Errorf("the chains have a mean %s of %g, and draws %g ± %g", name, got, want, std/math.Sqrt(chains))
		}
	}
}
