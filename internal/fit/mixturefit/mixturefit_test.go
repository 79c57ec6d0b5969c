package mixturefit

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// A Gaussian that is a tenth too wide costs a nat in so many dimensions. Its estimate costs half a nat for each parameter, over the rows.
func TestAPlainFitOfWideRowsHasTheirWidth(t *testing.T) {
	const dim, n = 100, 5000
	walk := func(z *rng.Stream) []float64 { // Its steps are standard normal.
		x := z.Normals(dim)
		for j := range dim - 1 {
			x[j+1] += x[j]
		}
		return x
	}
	z := rng.New(1, rng.Sample, 0, 0)
	var rows []float64
	for range n {
		rows = append(rows, walk(z)...)
	}
	mixture, _, err := Fit(rows, dim, Options{Components: 1, Plain: true})
	if err != nil {
		t.Fatal(err)
	}
	kl := -dim * math.Log(2*math.Pi*math.E) / 2
	z = rng.New(2, rng.Sample, 0, 0)
	for range 2 * n {
		kl -= mixture.LogProb(walk(z)) / (2 * n)
	}
	if limit := 0.2 + dim*(dim+3)/4.0/n; kl > limit { // 0.2 is three standard errors.
		t.Errorf("KL %.2f, want at most %.2f", kl, limit)
	}
}
