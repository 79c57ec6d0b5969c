package dense

import (
	"math"
	"testing"
)

func TestTheFactorInAnOrderMultipliesToThoseEntries(t *testing.T) {
	const dim = 9
	matrix := make([]float64, dim*dim)
	for at := range matrix {
		i, j := float64(at/dim), float64(at%dim)
		matrix[at] = (1 + i) * (1 + j) * math.Pow(0.8, math.Abs(i-j))
	}
	order := []int{7, 0, 3, 8, 1, 5, 2}
	factor := FactorInOrder(matrix, dim, order)
	for i, row := range order {
		for j, column := range order[:i+1] {
			if got, want := Dot(factor[j*(j+1)/2:][:j+1], factor[i*(i+1)/2:]), matrix[row*dim+column]; math.Abs(got-want) > 1e-12 {
				t.Errorf("entry %d, %d is %g, want %g", row, column, got, want)
			}
		}
	}
}
