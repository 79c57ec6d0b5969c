package models_test

import (
	"math"
	"testing"

	. "github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// One hidden unit with activation φ = softplus and a head of 1: E(x) = φ(u·x + v·sin(Ωx + φ₀) + b).
func TestWavesAreSinesNextToTheState(t *testing.T) {
	e := must(t)(models.New("mlp", 2, map[string]any{"hidden": []int{1}, "activation": "softplus", "waves": 2}))
	omega, phase := []float64{3, -1, 0.5, 7}, []float64{0.2, 1.5}
	first, bias := []float64{0.3, -0.7, 1.1, 0.4}, 0.25
	x := []float64{0.1, -0.4, 2, 1.3, -5, 0.7}
	in := []testutil.Tensor{tensor(x, 3, 2), tensor(omega, 2, 2), tensor(phase, 2), tensor(first, 1, 4), tensor([]float64{bias}, 1), tensor([]float64{1}, 1, 1), tensor([]float64{0}, 1)}
	testutil.Backends(t, func(t *testing.T, b *backend.Backend) {
		double, single := evalBoth(t, b, in, func(in []*Node) []*Node {
			f, g := models.EnergyAndGrad(models.At(e, in[1:]), in[0])
			return []*Node{f, g}
		})
		for i := range 3 {
			at := x[2*i : 2*i+2]
			u, slope := first[0]*at[0]+first[1]*at[1]+bias, [2]float64{first[0], first[1]}
			for j := range phase {
				angle := omega[2*j]*at[0] + omega[2*j+1]*at[1] + phase[j]
				u += first[2+j] * math.Sin(angle)
				for k := range slope {
					slope[k] += first[2+j] * math.Cos(angle) * omega[2*j+k]
				}
			}
			rise := 1 / (1 + math.Exp(-u))
			for _, c := range []struct {
				name         string
				double, want float64
				single       float64
			}{{"E", double[0][i], math.Log1p(math.Exp(u)), single[0][i]}, {"∂E/∂x₁", double[1][2*i], rise * slope[0], single[1][2*i]}, {"∂E/∂x₂", double[1][2*i+1], rise * slope[1], single[1][2*i+1]}} {
				if math.Abs(c.double-c.want) > 1e-12 || math.Abs(c.single-c.want) > 1e-5 {
					t.Errorf("row %d: %s = %.15g, in float32 %.8g, want %.15g", i, c.name, c.double, c.single, c.want)
				}
			}
		}
	})
}

// Over states of one component, the angle of a wave has a deviation of one radian on average, whatever the units of the columns are.
func TestWavesAreAsLongAsComponentsAreWide(t *testing.T) {
	const many = 4000
	for _, c := range []struct {
		name string
		q    *models.NormalMixture
	}{
		{"full", &models.NormalMixture{Weights: []float64{0.5, 0.5}, Means: [][]float64{{-300, 0.001}, {300, 0.002}}, Factors: [][]float64{{100, 0, 0.0002, 0.0003}, {150, 0, -0.0001, 0.0005}}, Shares: []float64{1}, Widths: []float64{1}}},
		{"diagonal", &models.NormalMixture{Weights: []float64{0.3, 0.7}, Means: [][]float64{{0, 5}, {1, 5}}, Factors: [][]float64{{0.3, 2}, {0.4, 3}}, Shares: []float64{1}, Widths: []float64{1}}},
	} {
		n, err := models.Config{Kind: "mlp", Waves: new(many)}.BuildFitted(nil, 2, 0, models.Fit{Mixture: c.q})
		if err != nil {
			t.Fatal(err)
		}
		theta := models.InitParams(n.(models.Energy), 3)
		centre, w := c.q.Whitening()
		if len(w) == 2 {
			w = []float64{w[0], 0, 0, w[1]}
		}
		var mean float64
		for k, weight := range c.q.Weights { // a wave of one component is seen by the others too, which are about as wide here
			f := c.q.Factors[k]
			if len(f) == 2 {
				f = []float64{f[0], 0, 0, f[1]}
			}
			for i := range many {
				a, b := float64(theta[2*i]), float64(theta[2*i+1])
				a, b = a*w[0]+b*w[2], a*w[1]+b*w[3] // in the coordinates of the data
				mean += weight * (math.Pow(a*f[0]+b*f[2], 2) + math.Pow(a*f[1]+b*f[3], 2)) / many
			}
		}
		if len(centre) != 2 || mean < 0.6 || mean > 2 {
			t.Errorf("%s: the squared deviation of an angle is %.3g on average, want about 1", c.name, mean)
		}
	}
}
