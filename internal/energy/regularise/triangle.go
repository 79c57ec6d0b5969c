package regularise

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
)

// triangle is a lower triangular matrix L [dim·dim], or its diagonal [dim]. Its methods return new vectors [dim].
type triangle []float64

// row returns the part of row i that may differ from 0, which ends at the diagonal, and its first column.
func (l triangle) row(i, dim int) (numbers []float64, first int) {
	if len(l) == dim {
		return l[i : i+1], i
	}
	return l[i*dim:][:i+1], 0
}

func (l triangle) logDet(dim int) (sum float64) {
	for i := range dim {
		row, _ := l.row(i, dim)
		sum += math.Log(row[len(row)-1])
	}
	return sum
}

// multiply returns Lv.
func (l triangle) multiply(v []float64) []float64 {
	out := make([]float64, len(v))
	for i := range v {
		row, first := l.row(i, len(v))
		out[i] = floats.Dot(row, v[first:i+1])
	}
	return out
}

// multiplyTransposed returns Lᵀv.
func (l triangle) multiplyTransposed(v []float64) []float64 {
	out := make([]float64, len(v))
	for i := range v {
		row, first := l.row(i, len(v))
		floats.AddScaled(out[first:i+1], v[i], row)
	}
	return out
}

// solve returns L⁻¹v.
func (l triangle) solve(v []float64) []float64 {
	out := make([]float64, len(v))
	for i := range v {
		row, first := l.row(i, len(v))
		out[i] = (v[i] - floats.Dot(row[:i-first], out[first:i])) / row[i-first]
	}
	return out
}

// solveTransposed returns L⁻ᵀv.
func (l triangle) solveTransposed(v []float64) []float64 {
	out := slices.Clone(v)
	for i := len(v) - 1; i >= 0; i-- {
		row, first := l.row(i, len(v))
		out[i] /= row[i-first]
		floats.AddScaled(out[first:i], -out[i], row[:i-first])
	}
	return out
}
