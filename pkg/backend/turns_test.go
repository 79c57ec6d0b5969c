package backend_test

import (
	"math"
	"math/rand/v2"
	"testing"

	"github.com/gomlx/compute/dtypes"
	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Sine and cosine have the digits of float32 at all angles that it can tell apart, and stay between −1 and 1 at others.
func TestSineAndCosine(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	angles := []float64{0, 1e-20, 1e-3, math.Pi / 4, 1e20, 1e30, math.MaxFloat32}
	for n := range 100 {
		angles = append(angles, float64(n)*math.Pi/2, r.NormFloat64(), 100*r.NormFloat64(), 1e5*r.NormFloat64(), 1e8*r.NormFloat64())
	}
	x := testutil.Filled(0, 2*len(angles))
	for i, v := range angles {
		x.Data[2*i], x.Data[2*i+1] = float64(float32(v)), float64(float32(-v))
	}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		out := testutil.Eval(t, b, dtypes.Float32, []testutil.Tensor{x}, func(in []*Node) []*Node { return []*Node{Sin(in[0]), Cos(in[0])} })
		for i, v := range x.Data {
			sine, cosine := math.Sincos(v)
			for j, want := range []float64{sine, cosine} {
				switch got := out[j][i]; {
				case math.Abs(v) > 1e9 && math.Abs(got) > 1:
					t.Errorf("function %d at %g: %g, want at most 1", j, v, got)
				case math.Abs(v) <= 1e9 && math.Abs(got-want) > 2e-7:
					t.Errorf("function %d at %g: %.9g, want %.9g", j, v, got, want)
				}
			}
		}
	})
}
