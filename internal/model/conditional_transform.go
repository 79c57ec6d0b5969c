package model

import (
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/model/mdnfit"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file passes the rows y of a conditional model through the transform of the columns that tables have (model.transform: auto).

// maxTransformedDim is the largest number of columns that get a transform without model.bounds. Longer rows are images or signals.
const maxTransformedDim = 64

// fitTransform sets the transform, and the Gaussian of its states.
func (m conditionalRecipe) fitTransform(stored *Constants) (err error) {
	section, d := m.model.Config.Model, m.model.Data
	isRecord := len(d.Shape) <= 1 && d.Dim <= maxTransformedDim
	switch {
	case stored != nil:
		m.model.table.transform = stored.transform
	case section.Transform == "auto" && d.N() > 1 && (isRecord || len(section.Bounds) > 0):
		o := mdnfit.TransformOptions{Options: m.mixtureOptions(), Ranges: columns.CalendarRanges(d.Columns, d.Times)}
		o.Linear = m.model.Own || section.FromFile() || !isRecord || !m.model.Config.FitsContextMixture()
		if o.Bounds, err = m.givenBounds(); err != nil {
			return advice.Keyf("model.bounds", "%w", err)
		}
		if m.model.table.transform, err = mdnfit.ChooseTransform(m.contexts.someRows(m.model.pointsOfRows), o); err != nil {
			return advice.Keyf("model.transform", "%w", err)
		}
	case section.Transform == "" && isRecord && !m.contexts.AreClasses():
		m.noteRecordedValues()
	}
	if m.model.table.transform == nil || m.model.facts != nil {
		return nil
	}
	q, err := models.FitGaussian(m.contexts.TrainingStates().Rows, d.Dim, 1)
	m.model.fitted = &q
	return err
}

// noteRecordedValues warns of whole numbers and point masses in a model without a transform, whose density can grow without bound there.
func (m conditionalRecipe) noteRecordedValues() {
	const inspectedRows, coarse = 2000, 0.05 // the second in standard deviations
	d := m.model.Data
	rows, noisy := m.model.pointsOfRows(subset.Evenly(d, inspectedRows)), m.model.dequantisedColumns()
	for j, name := range NamesOr(d, "y") {
		values := rng.Column(rows, d.Dim, j)
		if f := columns.Detect(values); !noisy[j] && (f.Masses != nil || f.Step > 0 && f.Step > coarse*columns.Std(values)) {
			d.Notes = append(slices.Clip(d.Notes), fmt.Sprintf("%s has few different values (%v), and this model takes it for a real number, so that exp(log_prob) is no probability: use model.transform: auto", name, f))
			return
		}
	}
}

// givenBounds returns the bounds of model.bounds for each column, after checking them against all rows; nil if there are none.
func (m conditionalRecipe) givenBounds() (bounds [][2]float64, err error) {
	intervals, err := parseIntervals(m.model.Config.Model.Bounds, NamesOr(m.model.Data, "y"), "y")
	if err != nil || intervals == nil {
		return nil, err
	}
	for _, in := range intervals {
		bounds = append(bounds, [2]float64{in.Lo, in.Hi})
	}
	return bounds, m.model.checkRowsWithin(intervals, NamesOr(m.model.Data, "y"))
}

// someRows returns as many training and validation rows as a fit reads, converted by a function of [n·dim], with their contexts.
func (cx Contexts) someRows(convert func(rows []float64) []float64) *datasets.Dataset {
	of := func(d *datasets.Dataset) *datasets.Dataset {
		rows := d.Blocks.Spread(d.N(), mdnfit.MaxRows(d))
		y, x := RowsWithContexts(d, rows)
		return &datasets.Dataset{Name: d.Name, Dim: d.Dim, Shape: []int{d.Dim}, Rows: convert(y), Blocks: d.Blocks.Thinned(rows),
			Context: &datasets.Dataset{Dim: d.Context.Dim, Shape: []int{d.Context.Dim}, Rows: x}}
	}
	out := of(cx.model.Data)
	if v := cx.model.Data.Validation; v != nil && v.N() > 0 {
		out.Validation = of(v)
	}
	return out
}

// TrainingStates returns training and validation rows of a conditional model as states, with their contexts.
func (cx Contexts) TrainingStates() *datasets.Dataset {
	return cx.someRows(func(rows []float64) []float64 {
		states, _ := cx.StatesOfRows(rows)
		return states
	})
}

// StatesOfRows converts rows [n·dim] like those of a conditional model's Data to states with fixed noise, and returns log |det ∂z/∂y| of
// each, [n]. A value beyond a bound counts as the bound.
func (cx Contexts) StatesOfRows(rows []float64) (states, logDets []float64) {
	m := cx.model
	dim := m.Data.Dim
	if logDets = make([]float64, len(rows)/dim); m.table.transform == nil {
		return rows, logDets
	}
	states = m.pointsOfRows(rows)
	stream, noise := rng.New(m.Config.Seed, rng.Dequantise, uint64(len(logDets)), trainNoise), make([]float64, dim)
	for i := range logDets {
		state := states[i*dim:][:dim]
		for j := range state {
			state[j], _ = m.table.transform.Numbers[j].Clip(state[j])
		}
		stream.Floats(noise)
		logDets[i] = m.table.transform.Forward(state, state, noise)
	}
	return states, logDets
}

// PointsOfStates converts states [n·dim] of a conditional model, which may be nil or NaN, to the units of the data.
func (cx Contexts) PointsOfStates(states []float64) []float64 {
	m := cx.model
	if states == nil {
		return nil
	}
	if m.table.transform == nil {
		return m.Constants().Data.Raw(states)
	}
	points := slices.Clone(states)
	for i, z := range states {
		if n := &m.table.transform.Numbers[i%m.Data.Dim]; !math.IsNaN(z) {
			points[i] = n.Recorded(n.Inverse(z))
		}
	}
	return points
}

// NodesOfPoints returns the states at which a conditional model is evaluated for points [n·dim] in the units of the data.
func (cx Contexts) NodesOfPoints(points []float64) columns.Nodes {
	if cx.model.table.transform != nil {
		return cx.model.table.transform.Nodes(points)
	}
	scaling := cx.model.Constants().Data
	return columns.NodesOfStates(scaling.Scaled(points), scaling.Scale)
}

// NodesOfRows is [Contexts.NodesOfPoints] for rows like those of Data.
func (cx Contexts) NodesOfRows(rows []float64) columns.Nodes {
	m := cx.model
	if m.table.transform != nil {
		return m.table.transform.Nodes(m.pointsOfRows(rows))
	}
	return columns.NodesOfStates(rows, m.Constants().Data.Scale)
}

// asTable returns the recipe that passes rows through the transform.
func (m conditionalRecipe) asTable() tableRecipe { return tableRecipe{m.plainRecipe, m.model.Table()} }

func (m conditionalRecipe) writeBatch(step, from, to int, x []float32, labels []int32) error {
	return m.asTable().writeBatch(step, from, to, x, labels)
}

func (m conditionalRecipe) encoding() encoding { return withoutEnergies{m.asTable().encoding()} }
