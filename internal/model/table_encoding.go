package model

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/data/rules"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// transformedColumns is the encoding of model.transform: auto, which maps each column of a table by a monotone function.
type transformedColumns struct{ table Tabular }

// Streams of the noise that dequantises rows, after those of package datasets.
const (
	fixedNoise     = 4 // of a test row, by its index
	batchNoise     = 5 // of the rows of a step
	sampleRowNoise = 6
	trainNoise     = 9 // of a training row; a baseline would learn noise that it shares with a test row
)

// encodeRow draws one of the completions for a row with missing values, and returns 0 for it.
func (m transformedColumns) encodeRow(state []float64, d *datasets.Dataset, i int, noise *rng.Stream) (logDet float64) {
	point, logDet := m.encodeState(state, d, i, noise)
	if point == nil {
		return 0
	}
	return logDet + m.table.transform.RuleFactor(point) + m.table.transform.LogCorrection(state)
}

// encodeState is encodeRow without the rules and the trees, which batches do not need. point is nil for a row with missing values.
func (m transformedColumns) encodeState(state []float64, d *datasets.Dataset, i int, noise *rng.Stream) (point []float64, logDet float64) {
	if hasMissing(d, i) {
		c := m.table.completed(d, i)
		copy(state, c.states[noise.IntN(len(c.states)/d.Dim)*d.Dim:])
		return nil, 0
	}
	d.ReadRow(state, i)
	m.table.model.Unscale(state)
	pointAndNoise := append(make([]float64, 0, 2*len(state)), state...)
	for range state {
		pointAndNoise = append(pointAndNoise, noise.Float64())
	}
	point = pointAndNoise[:len(state)]
	return point, m.table.transform.Forward(state, point, pointAndNoise[len(state):])
}

func (m transformedColumns) decodeRows(states []float32) []float64 {
	return m.table.rowsOfPoints(DecodePoints(m.table.transform, states))
}

func (m transformedColumns) decodeSamples(s *Samples) {
	s.points = DecodePoints(m.table.transform, s.X)
	s.X = backend.To32(m.table.rowsOfPoints(s.points))
	if s.Trajectory != nil {
		s.trajectoryPoints = DecodePoints(m.table.transform, s.Trajectory)
		s.Trajectory = backend.To32(m.table.rowsOfPoints(s.trajectoryPoints))
	}
}

func (m transformedColumns) encodePoints(x []float64) (states, logDets []float64) {
	states, dim := make([]float64, len(x)), m.table.model.Data.Dim
	for at := 0; at+dim <= len(x); at += dim {
		state, point := states[at:at+dim], x[at:at+dim]
		logDet := m.table.transform.Forward(state, point, nil)
		logDets = append(logDets, logDet+m.table.transform.RuleFactor(point)+m.table.transform.LogCorrection(state))
	}
	return states, logDets
}

func (m transformedColumns) pullBack(scores, x []float64) {
	for at, dim := 0, m.table.model.Data.Dim; at < len(scores); at += dim {
		m.table.transform.Gradient(scores[at:at+dim], x[at:at+dim])
	}
}

func (m transformedColumns) sampleEnergies(l engine.Learner, x []float32, points []float64) ([]float64, error) {
	return m.table.SampleEnergies(l, m.table.model.inUnits(x, points))
}

// SampleEnergies is [Model.EnergiesInUnits] for samples [n·dim], which have values in the cells that a rule empties. No file shows these,
// so they break no rule.
func (tb Tabular) SampleEnergies(l engine.Learner, points []float64) ([]float64, error) {
	energy, err := tb.model.EnergiesInUnits(l, points)
	for i := 0; i < len(energy) && tb.Rules() != nil; i++ {
		energy[i] -= rules.BreachCost * float64(len(tb.Rules().Emptied(tb.Rules().Row(points[i*tb.model.Data.Dim:], nil))))
	}
	return energy, err
}

// scalingNote is empty, since the transform takes the points themselves.
func (transformedColumns) scalingNote() string { return "" }

// StatesOf returns at most n evenly spaced rows of d as states, each with fixed noise, and log |det ∂z/∂x| of each. For a row with missing
// values, that term also divides by the density with which they were drawn, so that its likelihood is that of the known cells. The model
// must have a [Tabular.Transform].
func (tb Tabular) StatesOf(d *datasets.Dataset, n int) (states *datasets.Dataset, logDets []float64) {
	n = min(n, d.N(), max(1, subset.MaxNumbers/d.Dim))
	states, logDets = &datasets.Dataset{Name: d.Name, Dim: d.Dim, Shape: d.Shape, Rows: make([]float64, n*d.Dim), Blocks: d.Blocks.Evenly(n)}, make([]float64, n)
	stream := uint32(trainNoise)
	if d == tb.model.Test {
		stream = fixedNoise
	}
	for i := range logDets {
		row := i * d.N() / n
		if d.Weights != nil {
			states.Weights = append(states.Weights, d.Weights[row])
		}
		logDets[i] = transformedColumns{tb}.encodeRow(states.Row(i), d, row, rng.New(tb.model.Config.Seed, rng.Dequantise, uint64(i), stream))
		if hasMissing(d, row) {
			logDets[i] = tb.completed(d, row).likelihood - tb.model.Mixture.LogProb(states.Row(i))
		}
	}
	return states, logDets
}

// logCorrectionsOf returns the trees' part of the logDets of the states that [Tabular.StatesOf] made of d; nil without trees.
func (tb Tabular) logCorrectionsOf(states, d *datasets.Dataset) (logCorrections []float64) {
	for i := 0; i < states.N() && tb.transform.Corrected(); i++ {
		if row := i * d.N() / states.N(); hasMissing(d, row) {
			logCorrections = append(logCorrections, tb.completed(d, row).logCorrection)
		} else {
			logCorrections = append(logCorrections, tb.transform.LogCorrection(states.Row(i)))
		}
	}
	return logCorrections
}

// DecodePoints converts states [n·dim] to the points that the file would have: in its units, rounded to its steps, and without noise.
func DecodePoints(t *columns.Transform, states []float32) []float64 {
	z, dim := backend.To64(states), t.Dim()
	out := make([]float64, len(z))
	for at := 0; at < len(z); at += dim {
		t.Record(out[at:at+dim], z[at:at+dim])
	}
	return out
}

// rowsOfPoints converts points [n·dim] to rows like those of Data, with their noise, so that the two can be compared.
func (tb Tabular) rowsOfPoints(points []float64) []float64 {
	m := tb.model
	out, noisy := slices.Clone(points), m.dequantisedColumns()
	indicators, noise := IndicatorColumns(m.Data), rng.New(m.Config.Seed, rng.Dequantise, 0, sampleRowNoise)
	for row := range slices.Chunk(out, m.Data.Dim) {
		for j := range row {
			if noisy[j] {
				row[j] += noise.Float64()
			}
		}
		for _, j := range indicators {
			row[j] += noise.Float64() - 0.5
		}
	}
	return m.Constants().Data.Scaled(out)
}
