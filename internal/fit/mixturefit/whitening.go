package mixturefit

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute"
	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// whitening is the map z = W(x − centre) under which a mixture has the mean 0 and the covariance I.
type whitening struct {
	centre, std []float64 // [dim]
	matrix      []float64 // W, lower triangular [dim·dim], or its diagonal [dim]
	logDet      float64
}

func newWhitening(q *models.NormalMixture) whitening {
	w := whitening{std: q.Moments().Std}
	w.centre, w.matrix = q.Whitening()
	for i := range w.centre {
		row, _ := band(w.matrix, len(w.centre), i)
		w.logDet += math.Log(row[len(row)-1])
	}
	return w
}

func (w whitening) isDiagonal() bool { return len(w.matrix) == len(w.centre) }

// band returns the part of row i of a lower triangular or a diagonal matrix that may differ from 0, and its first column.
func band(matrix []float64, dim, i int) (row []float64, first int) {
	if len(matrix) == dim {
		return matrix[i : i+1], i
	}
	return matrix[i*dim:][:i+1], 0
}

// multiply replaces a vector [dim] by its product with such a matrix.
func multiply(matrix, v []float64) {
	for i := len(v) - 1; i >= 0; i-- {
		row, first := band(matrix, len(v), i)
		v[i] = floats.Dot(row, v[first:i+1])
	}
}

// compose returns the product of two such matrices of the same form.
func compose(a, b []float64, dim int) []float64 {
	product := make([]float64, len(a))
	for i := range dim {
		out, _ := band(product, dim, i)
		row, first := band(a, dim, i)
		for at, factor := range row {
			other, _ := band(b, dim, first+at)
			floats.AddScaled(out[:len(other)], factor, other)
		}
	}
	return product
}

// whiten maps rows [n·dim] in place, and returns them.
func (w whitening) whiten(rows []float64) []float64 {
	for row := range slices.Chunk(rows, len(w.centre)) {
		floats.Sub(row, w.centre)
		multiply(w.matrix, row)
	}
	return rows
}

// whitenMixture returns the components of a mixture of the rows for the whitened ones.
func (w whitening) whitenMixture(q *models.NormalMixture) (weights []float64, means, factors [][]float64) {
	for k, factor := range q.Factors {
		means = append(means, w.whiten(slices.Clone(q.Means[k])))
		factors = append(factors, compose(w.matrix, factor, len(w.centre)))
		floats.Scale(q.Widths[floats.MaxIdx(q.Shares)], factors[k])
	}
	return q.Weights, means, factors
}

// unwhiten returns a mixture of whitened rows for the rows as they are.
func (w whitening) unwhiten(p students.Parameters) students.Parameters {
	dim, root := p.Dim, dense.InvertLower(w.matrix, p.Dim)
	p.Means, p.Whitenings = slices.Clone(p.Means), slices.Clone(p.Whitenings)
	size := len(p.Whitenings) / p.Components()
	compute.Parallel(p.Components(), func(k int) {
		mean := p.Means[k*dim:][:dim]
		multiply(root, mean)
		floats.Add(mean, w.centre)
		packed, own := p.Whitenings[k*size:][:size], make([]float64, len(w.matrix))
		for i, at := 0, 0; i < dim; i++ {
			row, _ := band(own, dim, i)
			at += copy(row, backend.To64(packed[at:][:len(row)]))
		}
		product := compose(own, w.matrix, dim)
		for i, at := 0, 0; i < dim; i++ {
			row, _ := band(product, dim, i)
			at += copy(packed[at:], backend.To32(row))
		}
	})
	return p
}
