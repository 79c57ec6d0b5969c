package models_test

import (
	"math"
	"testing"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// twoShapes are mixtures of two components with two widths: full covariances, and diagonal ones.
func twoShapes() map[string]*models.NormalMixture {
	full := &models.NormalMixture{Weights: []float64{0.3, 0.7}, Means: [][]float64{{1000, -2, 0}, {1001, 3, 0.5}},
		Factors: [][]float64{{0.5, 0, 0, 0.4, 0.3, 0, -0.2, 0.1, 0.02}, {1, 0, 0, -0.9, 0.2, 0, 0, 0, 0.05}}, Shares: []float64{0.9, 0.1}, Widths: []float64{0.9, 3}}
	diagonal := *full
	diagonal.Factors = [][]float64{{0.5, 0.3, 0.02}, {1, 0.2, 0.05}}
	return map[string]*models.NormalMixture{"full": full, "diagonal": &diagonal}
}

// The graph and the host compute the same density, draws have the known moments, and the coordinates of the chains can be converted back.
func TestNormalMixture(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		for name, q := range twoShapes() {
			if err := q.Validate(); err != nil {
				t.Fatal(name, err)
			}
			const n = 20_000
			dim, z := q.Dim(), rng.New(1, rng.Sample, 0, 0)
			host := make([]float64, n*dim)
			for i := range n {
				row := host[i*dim : (i+1)*dim]
				q.Draw(z.Float64, z.Normal, row)
				for j, v := range row {
					row[j] = float64(float32(v))
				}
			}
			uniforms := make([]float64, 2*n)
			for i := range uniforms {
				uniforms[i] = z.Float64()
			}
			packed := backend.To64(q.Packed())
			out := testutil.Eval(t, b, dtypes.Float32, []testutil.Tensor{testutil.Array(host, n, dim), testutil.Array(z.Normals(n*dim), n, dim),
				testutil.Array(uniforms, n, 2), testutil.Array(packed, len(packed))}, func(in []*Node) []*Node {
				distribution := q.Kind().(models.Packed).Unpacked(in[3]).(*models.NormalMixtureNodes)
				return []*Node{distribution.LogDensity(in[0]), distribution.FromNormal(in[1], in[2]), distribution.Unround(distribution.Round(in[0]))}
			})
			for i := range 200 {
				x := host[i*dim : (i+1)*dim]
				if want := q.LogProb(x); math.Abs(out[0][i]-want) > 2e-2+1e-3*math.Abs(want) {
					t.Fatalf("%s: log density of %v: %g, want %g", name, x, out[0][i], want)
				}
				for j, v := range x {
					if back := out[2][i*dim+j]; math.Abs(back-v) > 1e-6*math.Abs(v)+1e-5 {
						t.Fatalf("%s: %v comes back as %g in coordinate %d", name, x, back, j)
					}
				}
			}
			want := q.Moments()
			for _, drawn := range [][]float64{host, out[1]} {
				for j := range dim {
					mean, square := 0.0, 0.0
					for i := range n {
						d := drawn[i*dim+j] - want.Mean[j]
						mean, square = mean+d/n, square+d*d/n
					}
					if math.Abs(mean) > 5*want.Std[j]/math.Sqrt(n) || math.Abs(square/(want.Std[j]*want.Std[j])-1) > 0.1 {
						t.Errorf("%s: coordinate %d: mean off by %g, variance %g, want %g", name, j, mean, square, want.Std[j]*want.Std[j])
					}
				}
			}
		}
	})
}
