package em

import (
	"math"
	"slices"
	"testing"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

const testDim = 19 // above vectors, and no multiple of a vector's length

// drawTwoModes returns correlated rows. The odd ones have another mean, and are narrower by a factor.
func drawTwoModes(n int, factor float64) []float64 {
	rows := rng.New(1, rng.Sample, 0, 0).Normals(n * testDim)
	for i := range n {
		row := rows[i*testDim:][:testDim]
		floats.AddConst(0.5*row[0], row[1:])
		if i%2 == 1 {
			floats.Scale(1/factor, row)
			floats.AddConst(5, row)
		}
	}
	return rows
}

func fitTwoModes(rows []float64, products bool, o Options) *Mixture {
	m := KMeans(rows, testDim, 2, false, rng.New(1, rng.Split, 0, 0))
	m.Products = products
	return m.Improved(rows, o)
}

func TestProductsAgreeWithLoops(t *testing.T) {
	const tolerance = 1e-4 // of sums in float32
	rows := drawTwoModes(2501, 2)
	o := Options{Shrink: 5, Iterations: 3, Sparse: true}
	want := fitTwoModes(rows, false, o)
	got := fitTwoModes(rows, true, o)
	if math.Abs(got.Likelihood-want.Likelihood) > tolerance || !floats.EqualApprox(slices.Concat(got.Factors...), slices.Concat(want.Factors...), tolerance) {
		t.Errorf("likelihood %g, want %g and the same covariances", got.Likelihood, want.Likelihood)
	}
	if !floats.EqualApprox(got.Distances(rows, 2).Squares, want.Distances(rows, 2).Squares, tolerance) {
		t.Error("the distances differ")
	}
}

func TestShrinkageKeepsANarrowComponentNarrow(t *testing.T) {
	m := fitTwoModes(drawTwoModes(1000, 20), true, Options{Shrink: 500, KeepSizes: true, Iterations: 3})
	if std := min(m.Factors[0][0], m.Factors[1][0]); math.Abs(20*std-1) > 0.1 {
		t.Errorf("standard deviation %g, want 0.05", std)
	}
}
