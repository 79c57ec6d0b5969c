package domain

import (
	"math"
	"slices"
	"strconv"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file tells the rounding of recorded numbers from their variation.

const (
	// Relative errors of a few operations in float32, of a long computation in it, and of scaling and unscaling in float64.
	singleRounding   = 2.4e-7
	singleArithmetic = 16 * singleRounding
	doubleArithmetic = 1e-13
	// maxDigits is the number of decimal digits that survive that scaling.
	maxDigits = 12
)

// precision has the largest errors of each column, [dim] in the units of the states.
type precision struct {
	ofRows    []float64 // as they were recorded, and at least what the states of a model resolve
	ofSamples []float64 // which are computed and delivered in float32
}

// measurePrecision returns the precision of scaled rows [n·dim].
func measurePrecision(rows []float64, dim int, scaling Scaling) (p precision) {
	recorded := unscale(rng.Evenly(rows, dim, min(len(rows)/dim, maxFittedRows)), scaling)
	for j := range dim {
		scale := 1.0
		if scaling.Scale != nil {
			scale = math.Abs(scaling.Scale[j])
		}
		states := rng.Column(rows, dim, j)
		values := rng.Column(recorded, dim, j)
		size := 1 + float64(scale*floats.Norm(values, math.Inf(1)))
		resolved := singleArithmetic * (floats.Max(states) - floats.Min(states)) / 2
		p.ofRows = append(p.ofRows, max(scale*findRoundingError(values), resolved, doubleArithmetic*size))
		p.ofSamples = append(p.ofSamples, max(singleArithmetic*floats.Norm(states, math.Inf(1)), singleRounding*size))
	}
	return p
}

// findRoundingError returns half a unit in the last decimal digit of the largest values of a column, or their error in float32. It is 0 for a
// constant column, and for numbers with the precision of float64.
func findRoundingError(values []float64) float64 {
	if floats.Min(values) == floats.Max(values) {
		return 0
	}
	largest := floats.Norm(values, math.Inf(1))
	// hasDigits reports whether all values are decimals of so many significant digits, or the float32 of these. 0 digits are the
	// shortest decimals of a float32.
	hasDigits := func(digits, bits int) bool {
		return !slices.ContainsFunc(values, func(v float64) bool {
			decimal, _ := strconv.ParseFloat(strconv.FormatFloat(v, 'e', digits-1, bits), 64)
			return min(math.Abs(decimal-v), math.Abs(float64(float32(decimal))-v)) > doubleArithmetic*largest
		})
	}
	single := 0.0
	if hasDigits(0, 32) {
		single = singleRounding * largest
	}
	for digits := 1; digits <= maxDigits; digits++ {
		if hasDigits(digits, 64) {
			return max(single, math.Pow10(int(math.Ceil(math.Log10(largest)-doubleArithmetic))-digits)/2)
		}
	}
	return single
}

// explains reports whether rounding accounts for the offsets of rows along a normal of any length. Uniform errors have a third of the
// variance that is allowed, and half of the largest offset. The rest is for the error of the normal.
func (p precision) explains(normal, offsets []float64) bool {
	errors := floats.MulTo(make([]float64, len(normal)), normal, p.ofRows)
	deviation := floats.Norm(offsets, 2) / math.Sqrt(float64(len(offsets)))
	return deviation <= floats.Norm(errors, 2) && floats.Norm(offsets, math.Inf(1)) <= 2*boundAlong(normal, p.ofRows)
}

// boundAlong returns the largest offset along a normal that errors of the columns, [dim], can add up to.
func boundAlong(normal, errors []float64) (sum float64) {
	for j, share := range normal {
		sum += math.Abs(share * errors[j])
	}
	return sum
}
