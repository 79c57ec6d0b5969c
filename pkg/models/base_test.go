package models_test

import (
	"slices"
	"testing"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// A distribution of nodes is the Gaussian of the same numbers, and the ratio of two distributions is summed coordinate by coordinate: for
// equal distributions the logarithm is 0 except for the rounding of single terms, 1e-7 each, while the two sums of 3072 terms are near
// −5000 and rounded to 5e-4.
func TestDistributionIsTheGaussian(t *testing.T) {
	const dim = 3072
	q := models.Gaussian{Mean: make([]float64, dim), Std: slices.Repeat([]float64{1.25}, dim)}
	near := models.Gaussian{Mean: slices.Clone(q.Mean), Std: slices.Clone(q.Std)}
	near.Mean[0], near.Std[1] = 0.25, 1.5
	x := make([]float64, 2*dim)
	for i := range x {
		x[i] = 2 * float64(i%7-3) / 4
	}
	pack := func(q models.Gaussian) testutil.Tensor {
		out := make([]float64, 0, 3*dim+1)
		for _, v := range q.Packed() {
			out = append(out, float64(v))
		}
		return testutil.Array(out, len(out))
	}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		out := testutil.Eval(t, b, dtypes.Float32, []testutil.Tensor{testutil.Array(x, 2, dim), pack(q), pack(near)}, func(in []*Node) []*Node {
			x, distribution, near := in[0], q.Unpacked(in[1]).(*models.GaussianNodes), q.Unpacked(in[2]).(*models.GaussianNodes)
			return []*Node{q.LogDensity(x), distribution.LogDensity(x), distribution.LogRatio(distribution, x), distribution.LogRatio(near, x), distribution.FromNormal(x)}
		})
		testutil.Compare(t, "log density", out[1], testutil.Array(out[0], 2), testutil.Tolerance{RTol: 1e-6})
		testutil.Compare(t, "log ratio to itself", out[2], testutil.Filled(0, 2), testutil.Tolerance{ATol: 5e-5})
		// log near/q: the first coordinate gives (x² − (x−¼)²)/(2·1.25²), the second x²/2(1/1.25² − 1/1.5²) − log(1.5/1.25).
		var want []float64
		for _, row := range [][]float64{x[:dim], x[dim:]} {
			want = append(want, (row[0]*row[0]-(row[0]-0.25)*(row[0]-0.25))/(2*1.25*1.25)+row[1]*row[1]/2*(1/1.5625-1/2.25)-0.1823215567939546)
		}
		testutil.Compare(t, "log ratio", out[3], testutil.Array(want, 2), testutil.Tolerance{ATol: 5e-4}) // of the two normalisers' rounding
		scaled := make([]float64, len(x))
		for i, v := range x { // the means are 0
			scaled[i] = 1.25 * v
		}
		testutil.Compare(t, "draws", out[4], testutil.Array(scaled, 2, dim), testutil.Tolerance{RTol: 1e-6})
	})
}
