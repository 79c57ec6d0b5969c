package models_test

import (
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/autodiff"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// For f = Σ a·b² with x = (a, b, c), whose last part is not used, the derivatives are known: f' = (b², 2ab, 0), and so on.
func TestSplitLastHasThreeDerivatives(t *testing.T) {
	x := testutil.Tensor{Shape: []int{2, 6}, Data: []float64{1, 2, 3, 4, 5, 6, -1, 0.5, 2, -3, 7, 8}}
	want := make([][]float64, 3)
	for row := range 2 {
		r := x.Data[6*row:]
		for i := range 3 {
			for part := range 3 {
				for j := range 2 {
					a, b := r[j], r[2+j]
					want[i] = append(want[i], [][]float64{{b * b, 2 * a * b, 0}, {2 * b, 2 * (a + b), 0}, {8 * (a + b), 8 * (a + 2*b), 0}}[i][part])
				}
			}
		}
	}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		got := testutil.Eval(t, b, dtypes.Float64, []testutil.Tensor{x}, func(in []*Node) []*Node {
			parts := models.SplitLast(in[0], 3)
			first := autodiff.Gradient(ReduceAllSum(Mul(parts[0], Square(parts[1]))), in[0])[0]
			second := autodiff.Gradient(ReduceAllSum(first), in[0])[0]
			third := autodiff.Gradient(ReduceAllSum(Square(second)), in[0])[0]
			return []*Node{first, second, third}
		})
		for i := range got {
			testutil.Compare(t, []string{"first", "second", "third"}[i], got[i], testutil.Tensor{Shape: x.Shape, Data: want[i]}, testutil.Tolerance{ATol: 1e-12})
		}
	})
}
