package tablefit

import (
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// With a third of the cells missing, the fit still finds that each column is nearly the one before. The stand-ins in the gaps are
// independent of their rows, so a fit that took them for data would lose several nats.
func TestGapsAreImputed(t *testing.T) {
	testlength.Slow(t)
	const dim, noise = 5, 0.3
	chain := func(z *rng.Stream) []float64 {
		row := []float64{z.Normal()}
		for len(row) < dim {
			row = append(row, row[len(row)-1]+noise*z.Normal())
		}
		return row
	}
	rows, others, z := drawn(600, 1, chain), drawn(600, 2, chain), rng.New(3, rng.Sample, 0, 0)
	o := Options{Seed: 1, Components: 8, Transform: true}
	for i := range 600 {
		o.Gaps = append(o.Gaps, make([]bool, dim))
		for j := range dim {
			if o.Gaps[i][j] = z.IntN(3) == 0; o.Gaps[i][j] {
				rows[i*dim+j] = others[i*dim+j]
			}
		}
	}
	before := slices.Clone(rows)
	for _, o.Refined = range []bool{false, true} {
		got, want := mean(logDensities(fitted(t, rows, dim, o), drawn(4000, 4, chain))), -dim*entropyOfNormal-(dim-1)*math.Log(noise)
		if got < want-0.2 || !slices.Equal(rows, before) { // 20 parameters on about 250 complete pairs cost 0.04, and the test rows have an error of 0.025
			t.Errorf("refined %t: %.3f nats, want %.3f, and the caller's rows unchanged", o.Refined, got, want)
		}
	}
}
