package flat

import (
	"cmp"
	"math"
	"slices"

	"github.com/gomlx/gomlx/core/graph"
	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file says where a network is probed. One that is trained, or scales its own input, shows its nature only at the rows. An untrained one
// that reads them as they are may be linear or saturated there, and shows it at standard normal states. So the probes look at both places.

// Spread has the centre and the width of each column, [dim]. The width of a constant column is 0.
type Spread struct{ Centre, Width []float64 }

// MeasureSpread returns the medians of rows [n·dim], and their interquartile ranges in standard deviations of a normal distribution; nil
// without rows. A column that mostly has one value gets its standard deviation.
func MeasureSpread(rows []float64, dim int) *Spread {
	const normalIQR = 1.349
	if len(rows) == 0 {
		return nil
	}
	n := len(rows) / dim
	s := &Spread{}
	column := make([]float64, n)
	for j := range dim {
		for i := range column {
			column[i] = rows[i*dim+j]
		}
		slices.Sort(column)
		width := (column[3*n/4] - column[n/4]) / normalIQR
		if width == 0 && column[0] < column[n-1] {
			width = stat.StdDev(column, nil)
		}
		s.Centre = append(s.Centre, column[n/2])
		s.Width = append(s.Width, width)
	}
	return s
}

// CountProbedRows returns how many of n rows of a dimension are enough for their [Spread].
func CountProbedRows(n, dim int) int {
	const minRows, maxRows, maxNumbers = 32, 512, 1 << 20
	return min(n, maxRows, max(minRows, maxNumbers/max(1, dim)))
}

// view is a network as a function of z, which it reads as the state centre + unit·z.
type view struct {
	network      models.Energy
	centre, unit []float64 // [dim]
	isAtRows     bool
}

// newView returns the view at rows with a spread, or for nil that at standard normal states.
func newView(network models.Energy, rows *Spread) view {
	dim := network.Dim()
	v := view{network, make([]float64, dim), slices.Repeat([]float64{1}, dim), rows != nil}
	for j := 0; rows != nil && j < dim; j++ {
		v.centre[j] = rows.Centre[j]
		v.unit[j] = cmp.Or(rows.Width[j], 1)
	}
	return v
}

// listViews returns the view at standard normal states, and that at the rows if their spread is known.
func listViews(network models.Energy, rows *Spread) []view {
	views := []view{newView(network, nil)}
	if rows != nil && len(rows.Centre) == network.Dim() {
		views = append(views, newView(network, rows))
	}
	return views
}

func (v view) Dim() int               { return v.network.Dim() }
func (v view) Params() []models.Param { return v.network.Params() }

func (v view) Energy(z *graph.Node, weights []*graph.Node) *graph.Node {
	asRow := func(numbers []float64) *graph.Node { return graph.Reshape(graph.ConstAs(z, numbers), 1, v.Dim()) }
	return v.network.Energy(graph.Add(graph.Mul(z, asRow(v.unit)), asRow(v.centre)), weights)
}

// drawState returns the state [dim] of a standard normal z.
func (v view) drawState(random *rng.Stream) []float64 {
	x := random.Normals(v.Dim())
	floats.Mul(x, v.unit)
	floats.Add(x, v.centre)
	return x
}

// drawWeights returns the first weights [P], moved at random. At the rows only zeros move, since the others may be in the rows' units.
func (v view) drawWeights(random *rng.Stream) []float64 {
	theta := models.InitParams(v.network, 0)
	for i := range theta {
		if !v.isAtRows || theta[i] == 0 {
			theta[i] += weightNoise * random.Normal()
		}
	}
	return theta
}

// measureOffset returns the largest distance of a column's centre from 0, in its units.
func (v view) measureOffset() float64 {
	return floats.Norm(floats.DivTo(make([]float64, v.Dim()), v.centre, v.unit), math.Inf(1))
}
