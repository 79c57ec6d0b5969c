package tails

import (
	"math"
	"slices"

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

// newStudents returns a Student distribution for each component of [Model.describeRows].
func (m Model) newStudents() *students.Mixture {
	q, columns := m.describeRows()
	p := students.WithTails(q, degrees)
	p.Dim, p.Columns = m.Network.Dim(), columns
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
	if t.Floor == nil || t.model.Coordinates.Constraints() > 0 || !t.isSurelyBeyond(state) {
		return math.Inf(1)
	}
	highest := t.Level
	for j, v := range state {
		if _, isColumn := slices.BinarySearch(t.Floor.Columns, j); !isColumn && math.IsNaN(v) {
			highest -= math.Log(t.model.Domain.Interval(j).Width())
		}
	}
	return highest - t.Floor.Given(state).LogMass()
}

// isSurelyBeyond reports whether a state [dim] lies beyond the inner ellipsoid, whatever its coordinates that are NaN are.
func (t *Tails) isSurelyBeyond(state []float64) bool {
	return math.Sqrt(t.ellipsoid().MeasureKnown(0, state)) > t.model.inner().Radius()
}

// newEllipsoid returns a distribution with the centre and the shape of the inner ellipsoid.
func (m Model) newEllipsoid() *students.Mixture {
	dim := m.Network.Dim()
	return students.New(students.Around(m.Ellipsoid[:dim], m.Ellipsoid.Factor(dim), degrees))
}
