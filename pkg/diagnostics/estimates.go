package diagnostics

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/rng"

	"gonum.org/v1/gonum/floats"
)

// Estimate is a simple density estimate without a network, as a baseline for trained models.
type Estimate struct {
	Name       string    // "kernel density estimate", "Gaussian mixture"
	Setting    string    // the settings that the fit selected, in words
	LogDensity []float64 // in nats, at every test row
	Width      float64   // of the kernels, in the units of the rows, the geometric mean over the columns; 0 of a mixture
}

// EstimateOptions are the settings of SimpleEstimates. The zero value has the defaults.
type EstimateOptions struct {
	Seed    uint64 // of the choice of rows and of the first centres
	MaxRows int    // largest number of training rows, chosen at random if there are more; 2000 by default
}

// ErrNoEstimate is returned if no simple estimate can be fitted to the rows, for example because a column is constant.
var ErrNoEstimate = errors.New("no simple estimate")

// MaxEstimateDim is the largest dimension of a simple estimate: beyond it, fitting full covariances can take longer than a training.
const MaxEstimateDim = 64

// SimpleEstimates fits a kernel density estimate and a Gaussian mixture to train [n, dim] and gives their densities at test [m, dim].
// Columns are scaled by their standard deviations for the fit, but the densities are those of the original rows. The error wraps
// ErrNoEstimate for fewer than 20 rows, more than 64 columns, or a constant column.
func SimpleEstimates(train, test []float64, dim int, o EstimateOptions) ([]Estimate, error) {
	fail := func(err error) ([]Estimate, error) {
		return nil, fmt.Errorf("diagnostics: simple estimates: %w", err)
	}
	if err := checkRows("train", train, dim, 1); err != nil {
		return fail(err)
	}
	if err := checkRows("test", test, dim, 1); err != nil {
		return fail(err)
	}
	if dim > MaxEstimateDim {
		return fail(fmt.Errorf("%w: %d columns, want at most %d", ErrNoEstimate, dim, MaxEstimateDim))
	}
	if n := len(train) / dim; n < 20 {
		return fail(fmt.Errorf("%w: %d rows, want at least 20", ErrNoEstimate, n))
	}
	if o.MaxRows == 0 {
		o.MaxRows = 2000
	}
	stream := rng.New(o.Seed, rng.Evaluate, drawFit, 0)
	train = chosen(train, dim, o.MaxRows, stream)
	mean, scale, volume := spreads(train, dim)
	for j, s := range scale {
		if !(s > 1e-9*math.Abs(mean[j])) {
			return fail(fmt.Errorf("%w: column %d is constant", ErrNoEstimate, j))
		}
	}
	train, test = scaledBy(train, mean, scale), scaledBy(test, mean, scale)
	out := []Estimate{kernelEstimate(train, test, dim), mixtureEstimate(train, test, dim, stream)}
	for i, e := range out {
		floats.AddConst(-volume, e.LogDensity)
		out[i].Width *= math.Exp(volume / float64(dim))
	}
	return out, nil
}

// chosen returns at most n rows in random order, since estimates that leave rows out select them by their index.
func chosen(rows []float64, dim, n int, stream *rng.Stream) []float64 {
	order := stream.Perm(len(rows) / dim)
	out := make([]float64, 0, min(n, len(order))*dim)
	for _, i := range order[:min(n, len(order))] {
		out = append(out, rows[i*dim:(i+1)*dim]...)
	}
	return out
}

// spreads are the means and standard deviations of the columns, and the sum of the logarithms of the latter.
func spreads(rows []float64, dim int) (mean, scale []float64, volume float64) {
	mean, scale = make([]float64, dim), make([]float64, dim)
	n := float64(len(rows) / dim)
	for i, v := range rows {
		mean[i%dim] += v / n
	}
	for i, v := range rows {
		d := v - mean[i%dim]
		scale[i%dim] += d * d / n
	}
	for j, v := range scale {
		scale[j] = math.Sqrt(v)
		volume += math.Log(scale[j])
	}
	return mean, scale, volume
}

func scaledBy(rows, mean, scale []float64) []float64 {
	dim := len(mean)
	out := make([]float64, len(rows))
	for i, v := range rows {
		out[i] = (v - mean[i%dim]) / scale[i%dim]
	}
	return out
}

// kernelEstimate is a sum of round Gaussians at the training rows. Their width maximises the leave-one-out likelihood of the rows.
func kernelEstimate(train, test []float64, dim int) Estimate {
	n := len(train) / dim
	probes := min(n, 400)
	between := squaredDistances(train[:probes*dim], train, dim)
	for i := range probes {
		between[i][i] = math.Inf(1)
	}
	nearest := leastOf(between)
	likelihood := func(width float64) float64 {
		return floats.Sum(kernelDensities(between, nearest, width, dim, n-1))
	}
	best, most := 0.0, math.Inf(-1)
	try := func(width float64) {
		if l := likelihood(width); l > most {
			best, most = width, l
		}
	}
	const ratio = 1.5
	for width := 0.01; width < 3; width *= ratio {
		try(width)
	}
	coarse := best
	for _, f := range []float64{-0.6, -0.3, 0.3, 0.6} {
		try(coarse * math.Pow(ratio, f))
	}
	toTest := squaredDistances(test, train, dim)
	return Estimate{
		Name: "kernel density estimate", Setting: fmt.Sprintf("Gaussians %.2g standard deviations wide", best),
		LogDensity: kernelDensities(toTest, leastOf(toTest), best, dim, n), Width: best,
	}
}

// squaredDistances are those of every row of a to every row of b.
func squaredDistances(a, b []float64, dim int) [][]float64 {
	out := make([][]float64, len(a)/dim)
	for i := range out {
		out[i] = make([]float64, len(b)/dim)
		x := a[i*dim : (i+1)*dim]
		for k := range out[i] {
			sum := 0.0
			for j, v := range b[k*dim : (k+1)*dim] {
				sum += (x[j] - v) * (x[j] - v)
			}
			out[i][k] = sum
		}
	}
	return out
}

// leastOf returns the least number of each row.
func leastOf(rows [][]float64) []float64 {
	out := make([]float64, len(rows))
	for i, row := range rows {
		out[i] = slices.Min(row)
	}
	return out
}

// kernelDensities are the log densities of n kernels at points with the given squared distances to them, of which nearest are the least.
func kernelDensities(squared [][]float64, nearest []float64, width float64, dim, n int) []float64 {
	out := make([]float64, len(squared))
	norm := math.Log(float64(n)) + float64(dim)*(math.Log(width)+0.5*math.Log(2*math.Pi))
	for i, row := range squared {
		sum := 0.0
		for _, d := range row {
			if z := (d - nearest[i]) / (2 * width * width); z < 40 {
				sum += math.Exp(-z)
			}
		}
		out[i] = math.Log(sum) - nearest[i]/(2*width*width) - norm
	}
	return out
}
