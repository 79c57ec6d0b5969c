package posterior

import (
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
)

// blackBox is a density with a known integral, and a part with a known share of it.
type blackBox struct {
	dim         int
	energy      func([]float64) float64
	options     Options
	logZ, share float64
	part        func([]float64) bool
	maxCalls    int // what the test allows
}

// sample runs without gradients, and counts the calls.
func (b blackBox) sample(ctx context.Context, seed uint64) (got *Result, calls int, err error) {
	o := b.options
	o.Samples, o.Seed, o.NoGradients = max(o.Samples, 1000), seed, true
	o.Values = func(ctx context.Context, x []float64) (energy []float64, err error) {
		for row := range slices.Chunk(x, b.dim) {
			energy = append(energy, b.energy(row))
		}
		calls += len(energy)
		return energy, ctx.Err()
	}
	got, err = Sample(ctx, nil, b.dim, o)
	return got, calls, err
}

func box(dim int, lo, hi float64) Options {
	return Options{Lower: slices.Repeat([]float64{lo}, dim), Upper: slices.Repeat([]float64{hi}, dim)}
}

// logSphere is the log density of a normal distribution with one mean and one deviation in all coordinates.
func logSphere(x []float64, mean, std float64) (sum float64) {
	for _, v := range x {
		sum += logNormal(v, mean, std)
	}
	return sum
}

// bananas bends every pair of coordinates of a normal distribution, which keeps the volume.
func bananas(x []float64) (energy float64) {
	for pair := range slices.Chunk(x, 2) {
		energy -= logNormal(pair[0], 0, 1) + logNormal(pair[1], pair[0]*pair[0], 0.3)
	}
	return energy
}

// correlated is an autoregression with scales over four orders of magnitude.
func correlated(x []float64) (energy float64) {
	last := 0.0
	for j, v := range x {
		scale := math.Pow(10, float64(j%5-2))
		energy -= logNormal(v/scale-3, 0.95*last, 0.3) - math.Log(scale)
		last = v/scale - 3
	}
	return energy
}

// withErrors adds a repeatable error to an energy, as the tolerance of a solver does.
func withErrors(energy func([]float64) float64, nats float64) func([]float64) float64 {
	return func(x []float64) float64 { return energy(x) + nats*math.Sin(1e9*floats.Sum(x)) }
}

func positive(j int) func([]float64) bool { return func(x []float64) bool { return x[j] > 0 } }

var blackBoxes = map[string]blackBox{
	"correlated":        {10, correlated, Options{}, 0, 0.5, func(x []float64) bool { return x[2] > 3 }, 40_000},
	"a solver's errors": {10, withErrors(correlated, 0.01), Options{}, 0, 0.5, func(x []float64) bool { return x[2] > 3 }, 40_000},
	"bananas":           {4, bananas, box(4, -30, 30), 0, 0.0455, func(x []float64) bool { return math.Abs(x[0]) > 2 }, 100_000},
	"egg-box":           {2, eggBox, box(2, 0, 10*math.Pi), 235.85594, 0.02, func(x []float64) bool { return max(x[0], x[1]) < 2 }, 70_000},
	"unequal modes": {6, func(x []float64) float64 {
		return -logSum(math.Log(0.7)+logSphere(x, -3, 0.5), math.Log(0.3)+logSphere(x, 4, 0.2))
	}, box(6, -10, 10), 0, 0.3, positive(0), 40_000},
	"narrow modes far away": {2, func(x []float64) float64 {
		return math.Log(4) - logSum(logNormal(x[0], 0, 1), logNormal(x[0], 30, 0.1)) - logSum(logNormal(x[1], 0, 1), logNormal(x[1], 30, 0.1))
	}, Options{}, 0, 0.25, func(x []float64) bool { return min(x[0], x[1]) > 15 }, 40_000},
	"a Julian date": {1, func(x []float64) float64 { return 1e7 - logNormal(x[0], 2459000.36, 0.02) }, Options{}, -1e7, 0.1587,
		func(x []float64) bool { return x[0] > 2459000.38 }, 20_000},
	"a spike on a slab": {4, func(x []float64) float64 { return math.Log(2) - logSum(logSphere(x, 1, 1), logSphere(x, 1, 0.01)) }, Options{}, 0, 0.5,
		func(x []float64) bool { return floats.Distance(x, []float64{1, 1, 1, 1}, 2) < 0.06 }, 60_000},
	"NaN outside of a triangle": {2, func(x []float64) float64 { return -math.Log(x[0]) - math.Log(x[1]) - math.Log(1-x[0]-x[1]) }, Options{},
		-math.Log(120), 0.1875, func(x []float64) bool { return x[0] > 0.5 }, 30_000},
	"a heavy tail far away": {1, func(x []float64) float64 { return math.Log(math.Pi * (1 + (x[0]-5e4)*(x[0]-5e4))) }, Options{}, 0, 0.25,
		func(x []float64) bool { return x[0] > 5e4+1 }, 30_000},
	"a ring": {2, func(x []float64) float64 { return -logNormal(floats.Norm(x, 2), 2, 0.1) }, box(2, -6, 6), math.Log(4 * math.Pi), 0.5, positive(0), 60_000},
	"steps": {3, func(x []float64) float64 { // each coordinate has the mass 2/(1 − 1/e)
		return math.Floor(math.Abs(x[0])) + math.Floor(math.Abs(x[1])) + math.Floor(math.Abs(x[2]))
	}, box(3, -40, 40), 3 * math.Log(2/(1-1/math.E)), 1 / math.E, func(x []float64) bool { return math.Abs(x[0]) > 1 }, 60_000},
	"a funnel": {5, func(x []float64) float64 { return -logNormal(x[0], 0, 3) - logSphere(x[1:], 0, math.Exp(x[0]/2)) }, Options{}, 0, 0.1587,
		func(x []float64) bool { return x[0] < -3 }, 400_000},
}
