package dense

import (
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
