package model

import (
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file tells the contexts for which a conditional model has seen similar rows from those for which it guesses.

// fitSupport sets the support from the contexts of all sets, so that no row of the user's file is outside. A trained model keeps its own.
func (m conditionalRecipe) fitSupport(stored *Constants) {
	if m.model.facts != nil && stored != nil {
		m.contexts.support = stored.support
		return
	}
	const maxRows = 100_000 // of a set
	var rows []float64
	for _, d := range []*datasets.Dataset{m.model.Data, m.model.Data.Validation, m.model.Test} {
		if d != nil && d.N() > 0 {
			rows = append(rows, d.Context.Affine.Raw(subset.Evenly(d.Context, min(maxRows, max(1, subset.MaxBlock/d.Context.Dim))))...)
		}
	}
	if x := m.model.Data.Context; rows != nil && !m.contexts.AreClasses() {
		m.contexts.support = columns.FitSupport(rows, x.Dim, len(x.Shape) > 1)
	}
}

// OutsideTraining says why a finite context in the units of the data is unlike all training rows; "" if it is not.
func (cx Contexts) OutsideTraining(x []float64) string {
	own := cx.model.Data.Context
	for _, c := range own.Categories {
		if !slices.ContainsFunc(x[c.At:][:len(c.Values)], func(v float64) bool { return v != 0 }) {
			return c.Name + " has none of the values of the training rows"
		}
	}
	j, outside := cx.beyondSupport(x)
	switch {
	case !outside:
		return ""
	case j < 0:
		return "no training row has a similar combination of its numbers"
	}
	name, side := NamesOr(own, "x")[j], "above"
	if cx.support != nil && x[j] < cx.support.Min[j%len(cx.support.Min)] || cx.support == nil && x[j] < own.Shift[j] {
		side = "below"
	}
	value := fmt.Sprintf("%.6g", x[j])
	if format, isTime := own.Times[name]; isTime {
		value = format.Text(x[j])
	}
	return fmt.Sprintf("%s = %s is far %s the training rows", name, value, side)
}

// beyondSupport is [columns.Support.Outside]. Of runs of earlier versions, only the moments of standardised contexts are known.
func (cx Contexts) beyondSupport(x []float64) (at int, outside bool) {
	const maxDeviations = 20 // which even heavy tails rarely reach
	if cx.support != nil {
		return cx.support.Outside(x)
	}
	own, standardised := cx.model.Data.Context, cx.model.Config.Data.Standardise
	if standardised == nil || !*standardised || own.Scale == nil {
		return -1, false
	}
	at = slices.IndexFunc(own.Affine.Scaled(x), func(u float64) bool { return math.Abs(u) > maxDeviations })
	return at, at >= 0
}
