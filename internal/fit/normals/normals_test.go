package normals

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// The sizes lie around those of panels, stripes and blocks. The rows are far from 0, where float32 alone would lose their digits.
func TestLogDensitiesAreThoseOfSingleRows(t *testing.T) {
	const offset, components = 1e5, 5
	random := rand.New(rand.NewPCG(1, 2))
	draw := func(n int, mean, std float64) (v []float64) {
		for range n {
			v = append(v, mean+std*random.NormFloat64())
		}
		return v
	}
	for _, tc := range []struct {
		dim, rows  int
		isDiagonal bool
	}{{1, 3, false}, {2, 17, false}, {7, 64, false}, {12, 65, false}, {13, 1, false}, {41, 130, false}, {9, 70, true}} {
		q := &models.NormalMixture{Weights: slices.Repeat([]float64{1.0 / components}, components), Shares: []float64{0.9, 0.1}, Widths: []float64{1, 3}}
		for range components {
			factor := draw(tc.dim, 1, 0.1)
			if !tc.isDiagonal {
				factor = make([]float64, tc.dim*tc.dim)
				for i := range tc.dim {
					copy(factor[i*tc.dim:], append(draw(i, 0, 0.1), draw(1, 1, 0.1)...))
				}
			}
			q.Means, q.Factors = append(q.Means, draw(tc.dim, offset, 1)), append(q.Factors, factor)
		}
		rows, logDensities := draw(tc.rows*tc.dim, offset, 2), Prepare(q)
		for i, got := range logDensities(rows) {
			row := rows[i*tc.dim:][:tc.dim]
			if want := q.LogProb(row); !(math.Abs(got-want) < 1e-5*(1+math.Abs(want))) || got != logDensities(row)[0] {
				t.Fatalf("%+v: row %d has %g, and alone %g, want %g", tc, i, got, logDensities(row)[0], want)
			}
		}
	}
}
