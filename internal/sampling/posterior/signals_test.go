package posterior

import (
	"context"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// rowwise makes an energy of a function that adds the gradient of a row to zeros.
func rowwise(dim int, f func(x, gradient []float64) float64) Energy {
	return func(ctx context.Context, x []float64) (energy, gradient []float64, err error) {
		gradient = make([]float64, len(x))
		for i := 0; i < len(x); i += dim {
			energy = append(energy, f(x[i:i+dim], gradient[i:i+dim]))
		}
		return energy, gradient, ctx.Err()
	}
}

// photons is a mixture of a uniform background and a narrow peak, in the unit cube of two coordinates that locate the peak and its share.
type photons struct {
	n     int
	peak  func(i int, a, b float64) (density, byA, byB float64) // at photon i, with its derivatives
	truth [2]float64
	width [2]float64 // of the box around the truth that has all the mass
}

func (p photons) at(x, gradient []float64) (energy float64) {
	product := 1.0
	for i := range p.n {
		density, byA, byB := p.peak(i, x[0], x[1])
		mixed := 1 - x[2] + x[2]*density
		product *= mixed
		gradient[0] -= x[2] * byA / mixed
		gradient[1] -= x[2] * byB / mixed
		gradient[2] -= (density - 1) / mixed
	}
	return -math.Log(product)
}

func (p photons) options() Options {
	return Options{Samples: 1000, Seed: 1, Cost: 3e4, Lower: make([]float64, 3), Upper: slices.Repeat([]float64{1}, 3)}
}

// logZ integrates over the peak by the midpoint rule.
func (p photons) logZ() float64 {
	const n = 40
	var logs []float64
	for i := range n * n * n {
		u, v, w := (float64(i%n)+0.5)/n, (float64(i/n%n)+0.5)/n, (float64(i/n/n)+0.5)/n
		logs = append(logs, -p.at([]float64{p.truth[0] + (u-0.5)*p.width[0], p.truth[1] + (v-0.5)*p.width[1], w}, make([]float64, 3)))
	}
	return logSum(logs...) + math.Log(p.width[0]*p.width[1]/(n*n*n))
}

// pulsar has arrival times over a span, half of them in a pulse. The coordinates are the frequency minus 1, and the phase.
func pulsar(span float64) photons {
	const n, sigma, frequency, phase = 40, 0.01, 1.8541, 0.37
	z, times := rng.New(4, rng.Dataset, 0, 0), make([]float64, n)
	for i := range times {
		if times[i] = span * (z.Float64() - 0.5); i%2 == 0 {
			times[i] = (math.Round(frequency*times[i]) + phase + sigma*z.Normal()) / frequency
		}
	}
	peak := func(i int, f, phase float64) (density, byF, byPhase float64) {
		turns := (1+f)*times[i] - phase
		off := (turns - math.Floor(turns+0.5)) / sigma
		if math.Abs(off) > 8 {
			return 0, 0, 0
		}
		density = math.Exp(-off*off/2) / (sigma * math.Sqrt(2*math.Pi))
		return density, -density * off / sigma * times[i], density * off / sigma
	}
	return photons{n, peak, [2]float64{frequency - 1, phase}, [2]float64{0.2 / span, 0.06}}
}

// pointSource has positions in the unit square, six of them from a source.
func pointSource() photons {
	const n, bright, sigma = 60, 6, 4e-4
	z, truth := rng.New(2, rng.Dataset, 0, 0), [2]float64{0.83, 0.29}
	seen := make([][2]float64, n)
	for i := range seen {
		if seen[i] = [2]float64{z.Float64(), z.Float64()}; i < bright {
			seen[i] = [2]float64{truth[0] + sigma*z.Normal(), truth[1] + sigma*z.Normal()}
		}
	}
	peak := func(i int, a, b float64) (density, byA, byB float64) {
		u, v := (a-seen[i][0])/sigma, (b-seen[i][1])/sigma
		if u*u+v*v > 200 {
			return 0, 0, 0
		}
		density = math.Exp(-(u*u+v*v)/2) / (2 * math.Pi * sigma * sigma)
		return density, -density * u / sigma, -density * v / sigma
	}
	return photons{n, peak, truth, [2]float64{8 * sigma, 8 * sigma}}
}

// bent is a curved density whose reference is fitted several times.
var bent = rowwise(2, func(x, gradient []float64) float64 {
	off := x[1] - x[0]*x[0]
	gradient[0], gradient[1] = x[0]-8*off*x[0], 4*off
	return x[0]*x[0]/2 + 2*off*off
})
