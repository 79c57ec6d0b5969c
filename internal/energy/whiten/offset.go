package whiten

import (
	"math"

	"gonum.org/v1/gonum/mat"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
)

// This file finds columns that are so far from 0 that float32 loses their detail. No preconditioner helps there.

const (
	// MaxLayerOffset is the distance from 0, in widths, up to which a dense layer learns a column as it is. The bias must cancel the offset,
	// and beyond this its small steps, and those of its moving average, are lost to rounding.
	MaxLayerOffset = 1e3
	// MaxStateOffset is the distance at which the states themselves are rounded by a thousandth of their width.
	MaxStateOffset = 1e4
)

// Offset describes the column that is farthest from 0 for its width.
type Offset struct {
	Column        int
	Centre, Width float64 // Width is that within which the column varies if the others are known.
}

// Exceeds reports whether the column is more than so many widths from 0.
func (o Offset) Exceeds(widths float64) bool { return math.Abs(o.Centre) > widths*o.Width }

// FindOffset inspects rows [n·dim]. The result exceeds nothing if all columns are constant, or if there are no rows.
func FindOffset(rows []float64, dim int) (farthest Offset) {
	spread := flat.MeasureSpread(rows, dim)
	if spread == nil {
		return farthest
	}
	inflation := measureInflation(rows, dim)
	largest := 0.0
	for j, width := range spread.Width {
		if inflation != nil {
			width /= math.Sqrt(inflation.At(j, j))
		}
		if distance := math.Abs(spread.Centre[j]) / width; width > 0 && distance > largest {
			largest = distance
			farthest = Offset{j, spread.Centre[j], width}
		}
	}
	return farthest
}

// measureInflation returns the inverse correlations of rows [n·dim], whose diagonal has the variance inflation factors; nil if the rows are
// too few or a column is constant.
func measureInflation(rows []float64, dim int) mat.Matrix {
	const (
		minRowsPerDim = 5
		ridge         = 0.01 // With it, a column that others determine keeps about a tenth of its width.
	)
	n := len(rows) / dim
	if n < minRowsPerDim*dim {
		return nil
	}
	var correlations, inverse mat.SymDense
	stat.CorrelationMatrix(&correlations, mat.NewDense(n, dim, rows), nil)
	for j := range dim {
		correlations.SetSym(j, j, 1+ridge)
	}
	var root mat.Cholesky
	if !root.Factorize(&correlations) || root.InverseTo(&inverse) != nil {
		return nil
	}
	return &inverse
}
