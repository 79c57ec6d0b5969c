// Package baseline fits the cheap density estimates with which a trained model is compared:
//
//	task := baseline.New(train, test, dim, baseline.Options{Seed: 7})
//	gaussian, ok := task.Gaussian()
//
// Settings are selected on a part of the training rows, never on the test rows. Work is counted in multiplications, not in seconds, so
// results do not depend on the machine's speed.
package baseline

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"
)

// Estimate is a fitted baseline.
type Estimate struct {
	Name       string
	Setting    string    // what the fit selected, in words
	LogDensity []float64 // of each test row, in nats and in the units of the rows
	Width      float64   // of a kernel estimate, in the units of the rows (geometric mean over the columns); else 0
}

// Options are the settings of [New].
type Options struct {
	Seed    uint64
	MaxRows int // training rows, chosen at random; 0 for all
	// Noise is the standard deviation of Gaussian noise that the test rows have and the training rows lack. Adding its variance to the
	// covariances is far more accurate than fitting noisy rows.
	Noise float64
	Work  float64 // approximate multiplications for each estimate; at least MinWork
	// Blocks has the training rows that must not validate each other; nil for independent rows.
	Blocks *dependence.Blocks
}

const (
	// MinRows is the number of training rows that [New] needs.
	MinRows = 20
	// MinWork takes a few seconds on one core.
	MinWork = 4e9

	validationParts = 5 // one of them selects settings
	// Indices of random streams under rng.Evaluate.
	orderStream, noiseStream, centreStream, axisStream = 4, 40, 41, 42
)

// Task has standardised copies of the training and test rows.
type Task struct {
	options     Options
	dim         int
	train, test []float64 // [n·dim] in random order, and [m·dim]
	order       []int     // [n], the index that each training row had
	scale       []float64 // [dim], by which the columns were divided
	logVolume   float64   // Σ log scale
	floor       []float64 // [dim], standardised variances that are added to every covariance
}

// New prepares train [n·dim] and test [m·dim], which must be finite, with n ≥ MinRows and m ≥ 1.
//
// Without Options.Noise, each column gets the variance of its rounding, step²/12: otherwise an estimate could reach any likelihood on
// whole numbers, such as black pixels. A constant column takes the smallest step of the others.
func New(train, test []float64, dim int, o Options) *Task {
	o.Work = max(o.Work, MinWork)
	order := rng.New(o.Seed, rng.Evaluate, orderStream, 0).Perm(len(train) / dim)
	if o.MaxRows > 0 {
		order = order[:min(o.MaxRows, len(order))]
	}
	t := &Task{options: o, dim: dim, order: order, train: make([]float64, 0, len(order)*dim), test: slices.Clone(test)}
	for _, i := range order {
		t.train = append(t.train, train[i*dim:(i+1)*dim]...)
	}
	mean, variance, steps := columnStatistics(t.train, dim)
	finest := slices.Min(steps)
	if math.IsInf(finest, 1) {
		finest = 1
	}
	for j, step := range steps {
		if math.IsInf(step, 1) {
			step = finest
		}
		floor := step * step / 12
		if o.Noise > 0 {
			floor = o.Noise * o.Noise
		}
		t.scale = append(t.scale, math.Sqrt(variance[j]+floor))
		t.floor = append(t.floor, floor/(variance[j]+floor))
		t.logVolume += math.Log(t.scale[j])
	}
	for _, rows := range [][]float64{t.train, t.test} {
		for row := range slices.Chunk(rows, dim) {
			floats.Sub(row, mean)
			floats.Div(row, t.scale)
		}
	}
	return t
}

// columnStatistics returns each column's mean, variance, and smallest distance between two values (+Inf if it is constant).
func columnStatistics(rows []float64, dim int) (means, variances, steps []float64) {
	column := make([]float64, len(rows)/dim)
	for j := range dim {
		for i := range column {
			column[i] = rows[i*dim+j]
		}
		mean, variance := stat.PopMeanVariance(column, nil)
		slices.Sort(column)
		step := math.Inf(1)
		for i, v := range column[1:] {
			if v > column[i] {
				step = min(step, v-column[i])
			}
		}
		means = append(means, mean)
		variances = append(variances, variance)
		steps = append(steps, step)
	}
	return means, variances, steps
}

func (t *Task) numRows() int { return len(t.train) / t.dim }

// split divides the first n training rows into those to fit and validation rows, which get the noise of the test rows. Dependent rows
// change their order for that.
func (t *Task) split(n int) (fit, validation []float64) {
	const maxValidationRows = 1000
	at := n - min(n/validationParts, maxValidationRows)
	if t.options.Blocks != nil {
		places := t.options.Blocks.Thinned(t.order).Split(rng.Indices(n), at)
		copy(t.train, rng.Rows(t.train, t.dim, places))
		copy(t.order, rng.Rows(t.order, 1, places))
	}
	return t.train[:at*t.dim], t.withNoise(t.train[at*t.dim : n*t.dim])
}

// withNoise returns standardised rows with Options.Noise.
func (t *Task) withNoise(rows []float64) []float64 {
	if t.options.Noise == 0 {
		return rows
	}
	out := rng.New(t.options.Seed, rng.Evaluate, noiseStream, 0).Normals(len(rows))
	for i, v := range rows {
		out[i] = v + out[i]*t.options.Noise/t.scale[i%t.dim]
	}
	return out
}

// inUnits converts an estimate of standardised rows to the original units.
func (t *Task) inUnits(e Estimate) Estimate {
	floats.AddConst(-t.logVolume, e.LogDensity)
	e.Width *= math.Exp(t.logVolume / float64(t.dim))
	return e
}

// minVariance keeps the covariance of linearly dependent columns positive definite.
const minVariance = em.Narrowest * em.Narrowest
