package tails

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"

	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has the heavy-tailed density of the rows. It is made from the small mixture, which takes about as long to evaluate as the network.

const (
	// degrees of freedom are few, since these tails are for what the training rows have not shown, such as a typo. The mean exists.
	degrees = 2
	// levelDraws measure the level of the floor to within a nat or so.
	levelDraws = 512
)

// describeRows returns the mixture of the rows with its columns; without one, their Gaussian in the coordinates that lack two bounds.
func (m Model) describeRows() (q *models.NormalMixture, columns []int) {
	columns = m.Coordinates.Columns(m.Network.Dim())
	if m.Mixture != nil {
		return m.Mixture, columns
	}
	columns = slices.DeleteFunc(columns, func(j int) bool { return m.Domain.Interval(j).Closed() })
	q = &models.NormalMixture{Weights: []float64{1}, Means: [][]float64{nil}, Factors: [][]float64{nil}, Shares: []float64{1}, Widths: []float64{1}}
	for _, j := range columns {
		q.Means[0], q.Factors[0] = append(q.Means[0], m.Spread.Mean[j]), append(q.Factors[0], m.Spread.Std[j])
	}
	return q, columns
}

// findUsualWidth returns the width of a mixture that most rows have.
func findUsualWidth(q *models.NormalMixture) float64 { return q.Widths[floats.MaxIdx(q.Shares)] }

// newStudents returns a Student distribution for each component of [Model.describeRows].
func (m Model) newStudents() *students.Mixture {
	q, columns := m.describeRows()
	rank := len(columns)
	p := students.Parameters{Dim: m.Network.Dim(), Columns: columns, Means: slices.Concat(q.Means...)}
	for k, factor := range q.Factors {
		whitening := dense.PackLower(dense.InvertLower(factor, rank), rank)
		floats.Scale(1/findUsualWidth(q), whitening)
		p.Whitenings = append(p.Whitenings, backend.To32(whitening)...)
		p.LogWeights, p.Degrees = append(p.LogWeights, math.Log(q.Weights[k])), append(p.Degrees, degrees)
	}
	return students.New(p)
}

// drawStates returns n states [n·dim] of the domain, always the same. They follow q, and are uniform in the bounded coordinates that it lacks.
func (m Model) drawStates(q *students.Mixture, n int) []float64 {
	stream := rng.New(0, rng.InitParams, 0, 1)
	draws, _ := q.Draw(stream, n)
	columns := m.Coordinates.Columns(q.Dim)
	coordinates := make([]float64, 0, n*len(columns))
	for range n {
		for _, j := range columns {
			if _, isDrawn := slices.BinarySearch(q.Columns, j); isDrawn {
				coordinates, draws = append(coordinates, draws[0]), draws[1:]
			} else {
				coordinates = append(coordinates, m.Domain.Interval(j).Lo+stream.Float64()*m.Domain.Interval(j).Width())
			}
		}
	}
	return m.fold(m.Coordinates.Embed(coordinates))
}

// fold returns states [n·dim] mirrored into the domain.
func (m Model) fold(states []float64) []float64 {
	folded := backend.To32(states)
	m.Domain.Fold(folded)
	return backend.To64(folded)
}

// IntegrateFloor returns −log of the floor's integral over the coordinates of a state [dim] that are NaN: the highest energy that its known
// coordinates can have. It is +Inf without a floor, unless these alone put the state beyond the inner ellipsoid, and in a
// subspace, where they may determine others.
func (t *Tails) IntegrateFloor(state []float64) float64 {
	if t.Floor == nil || t.model.Coordinates.Constraints() > 0 || !t.model.isSurelyBeyond(state) {
		return math.Inf(1)
	}
	q, columns := t.model.describeRows()
	highest := t.Level
	var known []int // among the columns
	for j, v := range state {
		switch i, isColumn := slices.BinarySearch(columns, j); {
		case isColumn && !math.IsNaN(v):
			known = append(known, i)
		case !isColumn && math.IsNaN(v):
			highest -= math.Log(t.model.Domain.Interval(j).Width())
		}
	}
	logs, apart := make([]float64, len(q.Weights)), make([]float64, len(known))
	for k, factor := range q.Factors {
		for at, i := range known {
			apart[at] = (state[columns[i]] - q.Means[k][i]) / findUsualWidth(q)
		}
		square, logWidths := measureMarginal(factor, len(columns), known, apart)
		logWidths += float64(len(known)) * math.Log(findUsualWidth(q))
		logs[k] = math.Log(q.Weights[k]) + em.StudentLogPeak(degrees, len(known)) - logWidths - em.StudentLogDecay(square, degrees, len(known))
	}
	return highest - floats.LogSumExp(logs)
}

// isSurelyBeyond reports whether a state [dim] lies beyond the inner ellipsoid, whatever its coordinates that are NaN are.
func (m Model) isSurelyBeyond(state []float64) bool {
	inner := m.inner()
	var known []int
	var apart []float64
	for j, v := range state {
		if !math.IsNaN(v) {
			known, apart = append(known, j), append(apart, v-inner[j])
		}
	}
	if known == nil {
		return false
	}
	square, _ := measureMarginal(inner.Factor(len(state)), len(state), known, apart)
	return math.Sqrt(square) > inner.Radius()
}

// measureMarginal returns the squared Mahalanobis length of a vector of the known coordinates, and half the log determinant of their
// covariance. factor is a root of the covariance of all coordinates, [rank·rank] or its diagonal.
func measureMarginal(factor []float64, rank int, known []int, vector []float64) (square, logWidths float64) {
	if len(factor) == rank {
		for at, i := range known {
			square, logWidths = square+math.Pow(vector[at]/factor[i], 2), logWidths+math.Log(factor[i])
		}
		return square, logWidths
	}
	rows := mat.NewDense(len(known), rank, nil)
	for at, i := range known {
		rows.SetRow(at, factor[i*rank:][:rank])
	}
	var covariance mat.SymDense
	covariance.SymOuterK(1, rows)
	var root mat.Cholesky
	if !root.Factorize(&covariance) {
		return math.Inf(1), 0
	}
	var solved mat.VecDense
	v := mat.NewVecDense(len(vector), vector)
	_ = root.SolveVecTo(&solved, v) // It only reports columns in very different units.
	return mat.Dot(v, &solved), root.LogDet() / 2
}
