package curved

import (
	"math"
	"testing"
)

// pointwise makes an [Energy] of a function of two coordinates, and counts its points.
func pointwise(count *int, f func(x, y float64) (energy float64, gradient []float64)) Energy {
	return func(points [][]float64) (energies []float64, gradients [][]float64) {
		for _, p := range points {
			energy, gradient := f(p[0], p[1])
			energies, gradients = append(energies, energy), append(gradients, gradient)
		}
		*count += len(points)
		return energies, gradients
	}
}

// In these densities x is standard normal, and y lies within thickness of a function of it.
const thickness = 0.01

var logZ = math.Log(2 * math.Pi * thickness)

func along(f, slope func(float64) float64) func(x, y float64) (float64, []float64) {
	return func(x, y float64) (float64, []float64) {
		off := (y - f(x)) / thickness
		return (x*x + off*off) / 2, []float64{x - off*slope(x)/thickness, off / thickness}
	}
}

var (
	straight     = along(func(x float64) float64 { return x }, func(float64) float64 { return 1 })
	straightBulk = Normal{Mean: []float64{0, 0}, Factor: [][]float64{{1}, {1, thickness}}}
)

// The product of two normal densities is normal, so the Laplace approximation is exact.
func TestWindowOfANormalDistribution(t *testing.T) {
	got := CoverTails(pointwise(new(int), straight), straightBulk, logZ)[0]
	const centre, variance = -1 - firstSpacing, windowWidth * firstSpacing * windowWidth * firstSpacing
	std := math.Sqrt(variance / (1 + variance))
	for name, pair := range map[string][2]float64{
		"mean":      {got.Mean[0], centre / (1 + variance)},
		"deviation": {got.Factor[0][0], std},
		"slope":     {got.Factor[1][0], std},
		"thickness": {got.Factor[1][1], thickness},
		"share":     {got.Share, firstSpacing * math.Exp(-centre*centre/(2*(1+variance))) / math.Sqrt(2*math.Pi*(1+variance))},
	} {
		if !(math.Abs(pair[0]/pair[1]-1) < 0.002) {
			t.Errorf("%s %g, want %g", name, pair[0], pair[1])
		}
	}
}

func TestACurvedRidgeIsFollowedIntoItsTail(t *testing.T) {
	points, farthest := 0, 0.0
	bulk := Normal{Mean: []float64{0, 1.2}, Factor: [][]float64{{1}, {1.2, 0.5}}}
	for _, c := range CoverTails(pointwise(&points, along(math.Exp, math.Exp)), bulk, logZ) {
		farthest = max(farthest, c.Mean[0])
		if math.Abs(c.Mean[1]-math.Exp(c.Mean[0])) > thickness {
			t.Errorf("%v is beside the ridge", c.Mean)
		}
	}
	if farthest < 3 || points > 1000 {
		t.Errorf("%d points lead to %.1f deviations, want at most 1,000 for 3", points, farthest)
	}
}

func TestTailsEndWhereTheEnergyIsNotFinite(t *testing.T) {
	for _, gradient := range [][]float64{nil, {math.NaN(), math.Inf(1)}} {
		tails := CoverTails(pointwise(new(int), func(x, y float64) (float64, []float64) {
			if x > 0 {
				return math.Inf(1), gradient
			}
			return straight(x, y)
		}), straightBulk, logZ)
		if len(tails) == 0 {
			t.Error("the tail within the support is missing")
		}
		for _, c := range tails {
			if !(c.Mean[0] < 0) {
				t.Errorf("%v is outside of the support", c.Mean)
			}
		}
	}
}
