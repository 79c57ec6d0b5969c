package mdn_test

import (
	"math"
	"slices"
	"testing"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

var covariances = []mdn.Covariance{mdn.Uncorrelated, mdn.Full, mdn.Shared}

func random(t *testing.T, dim int, covariance mdn.Covariance) *mdn.Network {
	t.Helper()
	shape, z := mdn.Shape{Dim: dim, Context: 2, Components: 3, Hidden: 4, Covariance: covariance}, rng.New(1, rng.InitParams, 0, 0)
	var values []float64
	for part, dims := range shape.Dims() {
		for range (models.Param{Shape: dims}).Size() {
			v := 0.25 * z.Normal()
			if mdn.Part(part) == mdn.YScale {
				v = math.Exp(v)
			}
			values = append(values, v)
		}
	}
	n, err := mdn.New(shape, values)
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// On a grid, the density has mass 1 and the second moments of its draws and of its components.
func TestTheDensityIsThatOfTheDraws(t *testing.T) {
	for _, covariance := range covariances {
		const side, step, draws = 20.0, 0.2, 40_000
		q := random(t, 2, covariance).At([]float64{0.5, -1})
		var mass, product, square float64
		for a := -side; a < side; a += step {
			for b := -side; b < side; b += step {
				p := math.Exp(q.LogDensity([]float64{a, b})) * step * step
				mass, product, square = mass+p, product+p*a*b, square+p*b*b
			}
		}
		z, y := rng.New(2, rng.Sample, 0, 0), make([]float64, 2)
		var drawn, ofComponents float64
		for range draws {
			q.Draw(z.Float64, z.Normal, y)
			drawn += y[0] * y[1] / draws
		}
		for k := range q.Components() {
			weight, mean, std, _ := q.Component(k)
			ofComponents += weight * (mean[1]*mean[1] + std[1]*std[1])
		}
		if math.Abs(mass-1) > 1e-3 || math.Abs(drawn-product) > 0.015*square || math.Abs(ofComponents/square-1) > 1e-2 {
			t.Errorf("covariance %d: mass %g; E y₁y₂ %g, of the draws %g; E y₂² %g, of the components %g", covariance, mass, product, drawn, square, ofComponents)
		}
	}
}

func TestGraphsAgreeWithTheHost(t *testing.T) {
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		for _, covariance := range covariances {
			const dim, contexts, rows = 3, 4, 24
			n, z := random(t, dim, covariance).Widened(0.2), rng.New(3, rng.Sample, 0, 0)
			x, normals, uniforms := z.Normals(2*contexts), z.Normals(rows*dim), make([]float64, rows)
			z.Floats(uniforms)
			uniforms[0] = 0.9999 // the wide component
			packed := backend.To64(n.Packed())
			in := []testutil.Tensor{testutil.Array(packed, len(packed)), testutil.Array(x, contexts, 2), testutil.Array(normals, rows, dim), testutil.Array(uniforms, rows)}
			out := testutil.Eval(t, b, dtypes.Float32, in, func(in []*graph.Node) []*graph.Node {
				q := n.Given(in[0], in[1])
				y := q.FromNormal(in[2], in[3])
				return []*graph.Node{y, q.LogDensity(q.Unround(q.Round(y)))}
			})
			for i := range rows {
				q, y, next := n.At(x[i%contexts*2:]), make([]float64, dim), i*dim-1
				q.Draw(func() float64 { return uniforms[i] }, func() float64 { next++; return normals[next] }, y)
				got, want := append(slices.Clone(out[0][i*dim:][:dim]), out[1][i]), append(y, q.LogDensity(y))
				if !slices.EqualFunc(got, want, func(a, b float64) bool { return math.Abs(a-b) < 1e-4 }) {
					t.Fatalf("covariance %d, row %d: draw and log density %v, on the host %v", covariance, i, got, want)
				}
			}
		}
	})
}

func TestParse(t *testing.T) {
	for _, covariance := range covariances {
		numbers := random(t, 3, covariance).Numbers()
		if again, err := mdn.Parse(numbers); err != nil || !slices.Equal(again.Numbers(), numbers) {
			t.Fatalf("covariance %d: not read back: %v", covariance, err)
		}
		with := func(i int, v float64) []float64 { return slices.Replace(slices.Clone(numbers), i, i+1, v) }
		for i, damaged := range [][]float64{nil, numbers[:len(numbers)-1], append(slices.Clone(numbers), 0), with(0, 1e18), with(2, 2.5), with(4, 3), with(9, math.NaN()), with(12, 0)} {
			if _, err := mdn.Parse(damaged); err == nil {
				t.Errorf("covariance %d: damage %d was accepted", covariance, i)
			}
		}
	}
}
