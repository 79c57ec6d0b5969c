package sampling

import (
	"math"
	"math/rand/v2"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Gradients at exact draws show a funnel and two widths, and no Gaussian, in any number of dimensions.
func TestScalesDiffer(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	normal := func(dim int) []float64 { return normalRow(r, dim) }
	for _, tc := range []struct {
		name  string
		dim   int
		slope func(dim int) []float64 // at one draw
		want  bool
	}{
		{"normal in 1-D", 1, normal, false},
		{"normal in 10-D", 10, normal, false},
		{"normal in 100-D", 100, normal, false},
		{"two modes of widths 0.05 and 2", 2, func(dim int) []float64 {
			g, width := normalRow(r, dim), 2.0
			if r.IntN(2) == 0 {
				width = 0.05
			}
			for i := range g {
				g[i] /= width
			}
			return g
		}, true},
		{"funnel in 10-D", 10, func(dim int) []float64 { // v ~ N(0, 9), x_i ~ N(0, exp v)
			g, v := normalRow(r, dim), 3*r.NormFloat64()
			square := 0.0
			for i := range g[1:] {
				square += g[i+1] * g[i+1]
				g[i+1] *= math.Exp(-v / 2)
			}
			g[0] = v/9 + float64(dim-1)/2 - square/2
			return g
		}, true},
	} {
		var slopes []float64
		const n = 256
		for range n {
			slopes = append(slopes, tc.slope(tc.dim)...)
		}
		moments, width := make([]float64, tc.dim*tc.dim), make([]float64, tc.dim)
		for i := range tc.dim {
			width[i] = 1
			for j := range tc.dim {
				for at := 0; at < len(slopes); at += tc.dim {
					moments[i*tc.dim+j] += slopes[at+i] * slopes[at+j] / n
				}
			}
		}
		factor := make([]float64, tc.dim*tc.dim) // of the diagonal
		for i := range tc.dim {
			factor[i*tc.dim+i] = 1 / math.Sqrt(moments[i*tc.dim+i])
		}
		if got := scalesDiffer(slopes, factor, tc.dim); got != tc.want {
			t.Errorf("%s: %t, want %t", tc.name, got, tc.want)
		}
	}
}

func normalRow(r *rand.Rand, dim int) []float64 {
	x := make([]float64, dim)
	for i := range x {
		x[i] = r.NormFloat64()
	}
	return x
}

// A ladder mixes slice steps in where scales differ from place to place, and only there.
func TestLaddersAddSlices(t *testing.T) {
	b := testBackend(t, backend.Go)
	for _, tc := range []struct {
		name   string
		params map[string]any
		dim    int
		want   bool
	}{
		{"harmonic", nil, 3, false},
		{"gaussian_mixture", map[string]any{"means": [][]float64{{0, 0}, {0, 0}}, "stds": []float64{0.05, 2}}, 2, true},
	} {
		got, err := SampleEnergy(t.Context(), b, analytic(t, tc.name, tc.dim, tc.params), SampleOptions{Samples: 3200, Burn: 254, Gap: 2, Seed: 1, ReferenceStd: 3, AddSlices: true,
			Sampler:   samplers.Config{Kind: "hmc", Steps: 2, LeapfrogSteps: 3, StepSize: schedules.Constant(0.1), Mass: samplers.AdaptMass},
			Tempering: tempering.Config{Rungs: 4, Chains: 32}})
		if err != nil {
			t.Fatal(err)
		}
		if sliced := got.Round.Slices > 0; sliced != tc.want {
			t.Errorf("%s: %d sweeps, want some: %t", tc.name, got.Round.Slices, tc.want)
		}
		if z := got.Round.LogZ; tc.want && !(math.Abs(z.Bridge) < 5*z.BridgeErr) {
			t.Errorf("%s: log Z %.3f ± %.3f, want 0", tc.name, z.Bridge, z.BridgeErr)
		}
	}
}
