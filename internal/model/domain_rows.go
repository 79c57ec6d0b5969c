package model

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file handles the rows that are outside of a period, or of the subspace.

// wrapAngles moves the periodic coordinates of all rows into their bounds. Rounding and simulations leave a few angles just beyond them. Many
// or distant ones get a warning, since the period may be in another unit.
func (m *Model) wrapAngles() error {
	const maxSilentShare = 0.05
	if m.Kind() != Plain || len(m.Config.Model.Periodic) == 0 {
		return nil
	}
	given, err := m.givenIntervals()
	if err != nil {
		return err
	}
	bounds := domain.New(given).Rescaled(datasets.Affine{}, m.Data.Affine)
	found := findUnwrapped(bounds, m.Data, m.Data.Validation, m.Test)
	if found.outside == 0 {
		return nil
	}
	m.transformRows(bounds.Wrap)
	if j := found.column; float64(found.outside) > maxSilentShare*float64(found.angles) || found.periods > 1 {
		m.Data.Notes = append(slices.Clip(m.Data.Notes), fmt.Sprintf("%d of %d periodic values were wrapped into their bounds, "+
			"such as %s = %g of row %d into %g to %g: check that model.bounds are one period in the unit of the rows",
			found.outside, found.angles, m.coordinateNames()[j], found.value, found.row, given[j].Lo, given[j].Hi))
	}
	return nil
}

// transformRows changes the rows of all sets, see [datasets.Dataset.Transformed].
func (m *Model) transformRows(transform func(row []float64)) {
	m.Data = m.Data.Transformed(transform)
	m.Test = m.Test.Transformed(transform)
	if m.Data.Validation != nil {
		m.Data.Validation = m.Data.Validation.Transformed(transform)
	}
}

// projectRows centres the particles of all rows, if a domain is that of a potential.
func (m *Model) projectRows(states *domain.Domain) {
	if states.Ignored() > 0 && m.Data.N() > 0 {
		m.dropScaleNote() // The drift of the particles may have caused it.
		m.transformRows(states.Wrap)
		m.fitted = nil // Its moments were those of the rows as they came.
		for _, d := range []*datasets.Dataset{m.Data, m.Data.Validation, m.Test} {
			if d != nil { // So was its autocorrelation.
				d.Blocks = d.Blocks.Remeasured(dependence.Rows{N: d.N(), Dim: d.Dim, Read: func(out []float64, i int) { copy(out, d.Row(i)) }})
			}
		}
	}
}

// unwrapped counts the angles outside of their bounds, and describes the most distant one.
type unwrapped struct {
	angles, outside int

	row, column int     // the row counts from 1
	value       float64 // in the units of the data
	periods     float64 // its distance from the bounds
}

// findUnwrapped inspects the angles of some sets, which may be nil. bounds has their scaling.
func findUnwrapped(bounds *domain.Domain, sets ...*datasets.Dataset) (found unwrapped) {
	for _, d := range sets {
		for i := 0; d != nil && i < d.N(); i++ {
			row := d.Row(i)
			found.angles += bounds.Angles()
			for j, v := range row {
				in := bounds.Interval(j)
				if !in.Periodic || in.Contains(v) {
					continue
				}
				found.outside++
				if periods := max(in.Lo-v, v-in.Hi) / in.Width(); periods > found.periods {
					found.row = d.RowNumber(i)
					found.column = j
					found.value = d.Raw(row)[j]
					found.periods = periods
				}
			}
		}
	}
	return found
}

// divideBySubspace returns the indices of the rows within the model's subspace, and of the others. Both are nil without a subspace or a set.
func (m *Model) divideBySubspace(d *datasets.Dataset) (within, outside []int) {
	for i := 0; m.domain.Constraints() > 0 && d != nil && i < d.N(); i++ {
		if m.domain.InSubspace(d.Row(i)) {
			within = append(within, i)
		} else {
			outside = append(outside, i)
		}
	}
	return within, outside
}

// withTestRowsInSubspace returns the model without the test rows that have no likelihood, unless these are all.
func (m *Model) withTestRowsInSubspace() *Model {
	d := m.Test
	within, outside := m.divideBySubspace(d)
	if within == nil || outside == nil {
		return m
	}
	out := *m
	out.Test = &datasets.Dataset{Name: d.Name, Dim: d.Dim, Shape: d.Shape, Affine: d.Affine, Blocks: d.Blocks.Part(within)}
	for _, i := range within {
		out.Test.Rows = append(out.Test.Rows, d.Row(i)...)
	}
	if d.Weights != nil {
		out.Test.Weights = rng.Rows(d.Weights, 1, within)
	}
	return &out
}

// outsideNotes returns a warning for the test rows, and one for the validation rows, if some are outside of the model's subspace.
func (ins inspector) outsideNotes() (notes []advice.Finding) {
	check := func(kind string, d *datasets.Dataset) {
		if _, outside := ins.model.divideBySubspace(d); outside != nil {
			text := fmt.Sprintf("the subspace of the training rows lacks %d of %d %s rows, first row %d of %s; their density is 0, "+
				"and the NLL leaves them out",
				len(outside), d.N(), kind, d.RowNumber(outside[0]), d.Name)
			notes = append(notes, advice.Warnf(CodeSubspace, "%s", text).With(": ", advice.Say("correct or remove such rows"), advice.Set("model.subspace", false).Say("train with {}")))
		}
	}
	check("test", ins.model.Test)
	check("validation", ins.model.Data.Validation)
	return notes
}
