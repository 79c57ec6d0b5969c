package curved

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

func logNormal(x, mean, std float64) float64 {
	return -(x-mean)*(x-mean)/(2*std*std) - math.Log(std*math.Sqrt(2*math.Pi))
}

// The coordinates are a parabola, a funnel, the one on which both depend, and one of Cauchy's distribution. They are far from 0 and not in
// the order of their dependence.
func draw(z *rng.Stream) []float64 {
	v := z.Normal()
	return []float64{1e6 + v*v + 0.1*z.Normal(), 1e-3 * math.Exp(v) * z.Normal(), v, math.Tan(math.Pi * (z.Float64() - 0.5))}
}

func logDensity(y []float64) float64 {
	v := y[2]
	return logNormal(y[0], 1e6+v*v, 0.1) + logNormal(y[1], 0, 1e-3*math.Exp(v)) + logNormal(v, 0, 1) - math.Log(math.Pi*(1+y[3]*y[3]))
}

func TestAFitIsNearItsDensityAndDrawsFromItself(t *testing.T) {
	const n = 4000
	z := rng.New(1, rng.Sample, 0, 0)
	var rows [][]float64
	for range n {
		rows = append(rows, draw(z))
	}
	d := FitAutoregressive(rows)
	var divergence, mass, square float64
	for range n {
		y := draw(z)
		divergence += (logDensity(y) - d.LogDensity(y)) / n
		y = d.Draw(z)
		weight := math.Exp(logDensity(y) - d.LogDensity(y))
		mass, square = mass+weight/n, square+weight*weight/n
	}
	if divergence < 0 || divergence > 0.1 { // a normal distribution of the first and the third coordinate alone has 2.6
		t.Errorf("a Kullback-Leibler divergence of %.3f nats", divergence)
	}
	// The importance weights have the mean 1 only if the draws follow the density, and that is normalised.
	if tolerance := 4 * math.Sqrt((square-mass*mass)/n); math.Abs(mass-1) > tolerance || tolerance > 0.05 {
		t.Errorf("the weights have the mean %.3f, want 1 ± %.3f", mass, tolerance)
	}
	if log := d.LogDensity([]float64{0, 0, 1e200, 0}); !math.IsInf(log, -1) {
		t.Errorf("the log density is %g where the terms overflow", log)
	}
}

func TestDegenerateRowsHaveNoFit(t *testing.T) {
	z := rng.New(1, rng.Sample, 0, 0)
	var constant, few [][]float64
	for i := range 500 {
		constant = append(constant, []float64{z.Normal(), 3})
		if i < 20 {
			few = append(few, z.Normals(2))
		}
	}
	if FitAutoregressive(constant) != nil || FitAutoregressive(few) != nil {
		t.Error("a constant coordinate or 20 rows have a fit")
	}
}

func TestACubicRidgeIsFollowed(t *testing.T) {
	const n, noise = 2000, 0.05
	z := rng.New(2, rng.Sample, 0, 0)
	var rows [][]float64
	for range 2 * n {
		v := z.Normal()
		rows = append(rows, []float64{v*v*v - 2*v + noise*z.Normal(), v})
	}
	d, divergence := FitAutoregressive(rows[:n]), 0.0
	for _, y := range rows[n:] {
		v := y[1]
		divergence += (logNormal(y[0], v*v*v-2*v, noise) + logNormal(v, 0, 1) - d.LogDensity(y)) / n
	}
	if math.Abs(divergence) > 0.1 {
		t.Errorf("a Kullback-Leibler divergence of %.3f nats", divergence)
	}
}

// Checkpoints of commit f72b05f0 have the coefficients of 1, a, b, a², b² and ab.
func TestAStoredLocationWithoutCubicTerms(t *testing.T) {
	stored := Conditional{Location: []float64{1, 2, 3, 4, 5, 6}, LogScale: make([]float64, 5)}
	if got, _ := stored.at(&terms{inputs: []float64{2, 10}}); got != 1+4+30+16+500+120 {
		t.Errorf("a location of %g, want 671", got)
	}
}
