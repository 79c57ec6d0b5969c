package tablefit

import (
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"

	"gonum.org/v1/gonum/stat"
)

// Draws of two correlated columns are raked to rows that are shifted in opposite directions, so each column's factors disturb the other.
func TestRakingReachesTheSharesOfTheRows(t *testing.T) {
	const rows, draws, shift = 4000, 20_000, 0.2
	pairs := func(n int, seed uint64, shift float64) []float64 {
		return drawn(n, seed, func(z *rng.Stream) []float64 {
			a := z.Normal()
			return []float64{a + shift, 0.6*a + 0.8*z.Normal() - shift}
		})
	}
	data, samples := pairs(rows, 1, shift), pairs(draws, 2, 0)
	r := raking{high: math.Inf(1), rows: rows}
	for j := range 2 {
		c := rakedColumn{Marginal: columns.MeasureMarginal(rng.Column(data, 2, j), false)}
		c.logs = make([]float64, len(c.Events))
		for _, v := range rng.Column(samples, 2, j) {
			c.bins = append(c.bins, uint8(c.Bin(v)))
		}
		r.columns = append(r.columns, c)
	}
	for range draws {
		r.factors = append(r.factors, 1)
	}
	r.converge()
	ensemble := columns.Ensemble{Min: -10, Max: 10, Trees: r.trees()}
	if err := ensemble.Prepare(2); err != nil {
		t.Fatal(err)
	}
	var weights []float64
	fresh := pairs(draws, 3, 0)
	for row := range slices.Chunk(fresh, 2) {
		weights = append(weights, math.Exp(ensemble.Sum(row)))
	}
	for j, want := range []float64{shift, -shift} { // The standard error is 0.02.
		if got := stat.Mean(rng.Column(fresh, 2, j), weights); math.Abs(got-want) > 0.06 {
			t.Errorf("column %d of new draws has the mean %.3f under the stored trees, want %g", j, got, want)
		}
	}
}
