package domain

import (
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// principalAxes is the eigendecomposition of the correlation matrix of some rows.
type principalAxes struct {
	origin, scale []float64   // [dim], which standardise the columns
	spread        []float64   // [dim], the width of each column without its outliers
	constant      []int       // the columns with one value
	flat          [][]float64 // the eigenvectors with a variance below flatVariance, the flattest first
	distances     []float64   // [n], the squared Mahalanobis distance of each row
}

// fitAxes returns the axes of rows [n·dim]. None is flat if the decomposition fails.
func fitAxes(rows []float64, dim int) principalAxes {
	n := len(rows) / dim
	a := principalAxes{origin: make([]float64, dim), scale: slices.Repeat([]float64{1}, dim), spread: make([]float64, dim), distances: make([]float64, n)}
	x := mat.NewDense(n, dim, slices.Clone(rows))
	for j := range dim {
		column := mat.Col(nil, j, x)
		slices.Sort(column)
		if a.origin[j] = column[0]; column[0] == column[n-1] { // A computed deviation would be the rounding error of the mean.
			a.constant = append(a.constant, j)
			continue
		}
		mean, std := stat.MeanStdDev(column, nil)
		tail := int(bulkTail * float64(n))
		a.origin[j] = mean
		a.scale[j] = 1 / std
		a.spread[j] = min(std, column[n-1-tail]-column[tail]) // Beside one huge row, all other directions look flat.
	}
	x.Apply(func(_, j int, v float64) float64 { return (v - a.origin[j]) * a.scale[j] }, x)
	var correlation mat.SymDense
	stat.CovarianceMatrix(&correlation, x, nil)
	var eigen mat.EigenSym
	if !eigen.Factorize(&correlation, true) {
		return a
	}
	var vectors mat.Dense
	eigen.VectorsTo(&vectors)
	for k, variance := range eigen.Values(nil) {
		direction := mat.Col(nil, k, &vectors)
		if variance < flatVariance {
			a.flat = append(a.flat, direction)
		}
		for i := range n {
			along := floats.Dot(x.RawRowView(i), direction)
			a.distances[i] += along * along / max(variance, doubleArithmetic)
		}
	}
	return a
}

// trimRows returns the fitted rows [n·dim] without the share bulkTail that is most distant.
func (a principalAxes) trimRows(rows []float64) []float64 {
	n := len(a.distances)
	order := make([]int, n)
	floats.ArgsortStable(slices.Clone(a.distances), order)
	return rng.Rows(rows, len(a.origin), order[:n-int(bulkTail*float64(n))])
}
