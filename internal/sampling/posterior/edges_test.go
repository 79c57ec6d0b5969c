package posterior

import (
	"math"
	"slices"
	"testing"

	"gonum.org/v1/gonum/mathext"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// beta is the density of Beta(a, b) without its constant. rounded is applied to x first.
func beta(a, b float64, rounded func(float64) float64) Energy {
	return rowwise(1, func(x, gradient []float64) float64 {
		v := rounded(x[0])
		gradient[0] = (b-1)/(1-v) - (a-1)/v
		return -(a-1)*math.Log(v) - (b-1)*math.Log1p(-v)
	})
}

func TestMassAtABoundIsKept(t *testing.T) {
	testlength.Slow(t)
	exact := func(v float64) float64 { return v }
	logGamma, _ := math.Lgamma(0.03)
	// Below an upper bound of 5, the distance has the distribution Gamma(0.03) times a scale that depends on a normal coordinate.
	coupled := rowwise(2, func(x, gradient []float64) float64 {
		distance := (5 - x[0]) * math.Exp(x[1])
		gradient[0], gradient[1] = -(0.97+distance)/(5-x[0]), x[1]-0.03+distance
		return x[1]*x[1]/2 + 0.97*math.Log(distance) + distance - x[1]
	})
	for name, c := range map[string]struct {
		energy Energy
		upper  []float64
		lower  []float64
		logZ   float64
	}{
		"an upper bound of 1": {beta(20.1, 0.1, exact), []float64{1}, []float64{0}, mathext.Lbeta(20.1, 0.1)},
		"both bounds":         {beta(0.004, 0.01, exact), []float64{1}, []float64{0}, mathext.Lbeta(0.004, 0.01)},
		"a half-line":         {coupled, []float64{5, math.Inf(1)}, nil, logGamma + math.Log(2*math.Pi)/2},
	} {
		t.Run(name, func(t *testing.T) {
			dim := len(c.upper)
			got, r := finalRound(t, c.energy, dim, Options{Samples: 2000, Seed: 1, Lower: c.lower, Upper: c.upper})
			wantLogZ(t, r, c.logZ)
			energies, _, _ := c.energy(t.Context(), got.X)
			if !slices.EqualFunc(energies, got.Energy, func(a, b float64) bool { return math.Abs(a-b) < 1e-6 }) {
				t.Error("the energies of the result are not those of its samples")
			}
		})
	}
}

func TestMassThatRoundingCutsOffIsAWarning(t *testing.T) {
	testlength.Slow(t)
	inFloat32 := beta(20.1, 0.1, func(v float64) float64 { return 1 - 0x1p-24*math.Floor((1-v)*0x1p24) })
	underflow := rowwise(1, func(x, gradient []float64) float64 { // the logarithm of Gamma(0.002)
		v := math.Exp(x[0])
		gradient[0] = v - 0.002
		if v == 0 {
			return math.Inf(1)
		}
		return v - 0.002*x[0]
	})
	_, atBound := finalRound(t, inFloat32, 1, Options{Samples: 1000, Seed: 1, Lower: []float64{0}, Upper: []float64{1}, MaxScans: 400})
	_, atZero := finalRound(t, underflow, 1, Options{Samples: 1000, Seed: 1, MaxScans: 400})
	if adviceOf(atBound, "mass_at_bound").Level != "warn" || adviceOf(atZero, "mass_at_bound").Level != "warn" {
		t.Errorf("%s\n%s\nwant a warning of lost mass in each", atBound.Verdict(), atZero.Verdict())
	}
}
