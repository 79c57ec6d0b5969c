package regularise

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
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

// A root is a triangle that multiplies many vectors at once, in float32.
type root struct {
	diagonal          []float64 // nil unless that is all
	plain, transposed *dense.Factor
}

func newRoot(l triangle, dim int) root {
	if len(l) == dim {
		return root{diagonal: l}
	}
	return root{plain: dense.NewFactor(dense.Transposed(l, dim), dim, dim), transposed: dense.NewFactor(l, dim, dim)}
}

// multiply replaces each vector v [dim] by Lv.
func (r root) multiply(vectors [][]float64) { r.apply(r.plain, vectors) }

// multiplyTransposed replaces each vector v [dim] by Lᵀv.
func (r root) multiplyTransposed(vectors [][]float64) { r.apply(r.transposed, vectors) }

func (r root) apply(f *dense.Factor, vectors [][]float64) {
	if f == nil || len(vectors) == 0 {
		for _, v := range vectors {
			floats.Mul(v, r.diagonal)
		}
		return
	}
	dim := len(vectors[0])
	rows, images := make([]float32, len(vectors)*dim), make([]float32, len(vectors)*dim)
	for i, v := range vectors {
		for j, number := range v {
			rows[i*dim+j] = float32(number)
		}
	}
	f.Product(images, rows)
	for i, v := range vectors {
		for j := range v {
			v[j] = float64(images[i*dim+j])
		}
	}
}
