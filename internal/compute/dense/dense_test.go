package dense

import (
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Small whole numbers have exact products, for sizes around those of panels, strips and blocks.
func TestProductsOfWholeNumbers(t *testing.T) {
	z := rng.New(1, rng.Dataset, 0, 0)
	matrix := func(n int) []float32 {
		out := make([]float32, n)
		for i := range out {
			out[i] = float32(z.IntN(9) - 4)
		}
		return out
	}
	for _, size := range [][3]int{{1, 1, 1}, {5, 7, 3}, {6, 8, 16}, {97, 9, 17}, {300, 33, 70}} {
		n, inner, columns := size[0], size[1], size[2]
		a, b := matrix(n*inner), matrix(inner*columns)
		got, want, gram := make([]float32, n*columns), make([]float32, n*columns), make([]float64, inner*inner)
		for at, v := range a {
			i, k := at/inner, at%inner
			for j := range columns {
				want[i*columns+j] += v * b[k*columns+j]
			}
			for j := range inner {
				gram[k*inner+j] += float64(v * a[i*inner+j])
			}
		}
		if NewFactor(b, inner, columns).Product(got, a); !slices.Equal(got, want) {
			t.Errorf("%v: wrong product", size)
		}
		if !slices.Equal(Gram(a, inner), gram) {
			t.Errorf("%v: wrong Gram matrix", size)
		}
	}
}

func TestDensitiesOfKnownDistributions(t *testing.T) {
	normal := func(x, std float64) float64 { return math.Exp(-x*x/(2*std*std)) / (std * math.Sqrt(2*math.Pi)) }
	cauchy := func(x, width float64) float64 { return width / (math.Pi * (width*width + x*x)) }
	xs := rng.New(1, rng.Sample, 0, 0).Normals(BlockRows + 3)
	squares := make([]float32, 2*len(xs))
	NewMahalanobis([]float64{0}, [][]float64{{0}, {3}}, func(k int) []float64 { return []float64{1 / float64(k+1)} }).Squares(squares, xs)
	for name, tc := range map[string]struct {
		terms   *Terms
		density func(x float64) float64
	}{
		"Gaussian": {
			NewGaussianTerms(GaussianPeaks([]float64{0.25, 0.75}, [][]float64{{1}, {2}}, 1), []float64{0.9, 0.1}, []float64{1, 3}, 1),
			func(x float64) float64 {
				return 0.25*(0.9*normal(x, 1)+0.1*normal(x, 3)) + 0.75*(0.9*normal(x-3, 2)+0.1*normal(x-3, 6))
			},
		},
		"Cauchy": {
			NewStudentTerms([]float64{math.Log(0.25 * cauchy(0, 1)), math.Log(0.75 * cauchy(0, 6))}, []float64{1, 1}, []float64{1, 9}, 1),
			func(x float64) float64 { return 0.25*cauchy(x, 1) + 0.75*cauchy(x-3, 6) },
		},
	} {
		logs := make([]float64, len(xs))
		tc.terms.LogDensities(logs, squares)
		pairs := AllPairs(len(xs), 2)
		byComponent := aligned(padded(len(squares)))[:len(squares)]
		copy(byComponent, Transposed(squares, 2))
		weighed := tc.terms.Weigh(Measured{pairs, len(xs), byComponent, make([]float32, len(squares))}, 40)
		for i, x := range xs {
			if want := math.Log(tc.density(x)); math.Abs(logs[i]-want) > 2e-6 || math.Abs(weighed.LogDensities[i]-want) > 2e-6 {
				t.Fatalf("%s at %g: %g, and %g in an E step, want %g", name, x, logs[i], weighed.LogDensities[i], want)
			}
		}
	}
}
