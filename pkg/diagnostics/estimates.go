package diagnostics

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/fit/baseline"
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

// MaxEstimateDim is the largest dimension for [SimpleEstimates]. Beyond it, evaluations use no kernel estimate, but the other baselines.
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
	if n := len(train) / dim; n < baseline.MinRows {
		return fail(fmt.Errorf("%w: %d rows, want at least %d", ErrNoEstimate, n, baseline.MinRows))
	}
	for j := range dim {
		if constantColumn(train, dim, j) {
			return fail(fmt.Errorf("%w: column %d is constant", ErrNoEstimate, j))
		}
	}
	rows := max(baseline.MinRows, cmp.Or(o.MaxRows, baseline.KernelRows))
	task := baseline.New(train, test, dim, baseline.Options{Seed: o.Seed, MaxRows: rows})
	mixture, ok := task.Mixture(context.Background())
	if !ok { // too few rows for several components
		mixture, ok = task.Gaussian()
		mixture.Name, mixture.Setting = baseline.MixtureName, baseline.Components(1)
	}
	if !ok {
		return fail(fmt.Errorf("%w: the covariance overflows, want smaller numbers", ErrNoEstimate))
	}
	return []Estimate{Estimate(task.Kernel(rows)), Estimate(mixture)}, nil
}

// constantColumn reports whether column j of rows [n, dim] has one value, up to rounding.
func constantColumn(rows []float64, dim, j int) bool {
	const tolerance = 1e-9
	for at := j; at < len(rows); at += dim {
		if math.Abs(rows[at]-rows[j]) > tolerance*math.Abs(rows[j]) {
			return false
		}
	}
	return true
}
