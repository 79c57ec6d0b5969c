package columns

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/data/rules"
)

// This file joins a [Transform] and its rules. A derived column keeps its coordinate, so that states have the length of rows, but that
// coordinate says nothing: it is that of a column that is always 0.

// DerivedNumber returns the column of numbers for one that a rule derives, without its map.
func DerivedNumber(c rules.Column) Number {
	return Number{At: c.At, Std: c.Std, Derived: true, Form: Form{Discrete: true, Masses: []Mass{{Value: 0, Share: 1}}, Width: c.Interval()}}
}

// derive computes the derived numbers of a complete row [Dim], in place.
func (t *Transform) derive(row []float64) {
	if !slices.ContainsFunc(t.Rules.All(), func(r rules.Rule) bool { return r.Derives }) {
		return
	}
	cells := t.Rules.Row(row, nil)
	t.Rules.Derive(cells)
	for _, r := range t.Rules.Rules {
		if r.Derives {
			row[t.Rules.Columns[r.Target].At] = cells[r.Target]
		}
	}
}

// RuleFactor returns what the rules add to the log density of a complete row [Dim] of a file. [Transform.Forward] leaves it out.
func (t *Transform) RuleFactor(row []float64) float64 {
	return t.Rules.LogFactor(t.Rules.Row(row, nil))
}

// Keeps reports whether the row of the coordinates z [Dim] keeps the rules.
func (t *Transform) Keeps(z []float64) bool {
	return !t.Rules.Restricts() || t.Rules.Keeps(t.Cells(z))
}

// Cells returns the row of the coordinates z [Dim] as package rules takes it. The transform must have rules.
func (t *Transform) Cells(z []float64) []float64 {
	row := make([]float64, len(z))
	t.Record(row, z)
	return t.Rules.Row(row, nil)
}

// KnownBox is [Transform.Box] under the rules. Missing numbers that a formula determines count as known, and logScale has the factor of the
// rules. given has the cells for [Transform.Complete]; it is nil if the rules cannot reject a draw of the box.
func (t *Transform) KnownBox(row []float64, gaps []bool) (lo, hi []float64, logScale float64, given []float64) {
	if t.Rules == nil {
		lo, hi, logScale = t.Box(row, gaps)
		return lo, hi, logScale, nil
	}
	given, solvedScale := t.Rules.Solved(t.Rules.Row(row, gaps))
	row, gaps = slices.Clone(row), slices.Clone(gaps)
	for j, c := range t.Rules.Columns {
		if gaps != nil && gaps[c.At] && !math.IsNaN(given[j]) {
			row[c.At], gaps[c.At] = given[j], false
		}
	}
	lo, hi, logScale = t.Box(row, gaps)
	logScale += solvedScale + t.Rules.LogFactor(given)
	if !t.Rules.Concerns(given) {
		given = nil
	}
	return lo, hi, logScale, given
}

// Complete returns the cells of the coordinates z [Dim] with those of given that are not NaN, and the results of [rules.Set.Complete].
func (t *Transform) Complete(z, given []float64) (cells []float64, logWeight float64, rejectedBy *rules.Rule) {
	cells = t.Cells(z)
	for j, v := range given {
		if !math.IsNaN(v) {
			cells[j] = v
		}
	}
	const digits = 1 << 10                                                // The later digits of a draw are uniform, whatever its distribution is.
	if _, uniform := math.Modf(digits * floats.Norm(z, 1)); uniform < 1 { // It is NaN for a draw that is not finite.
		t.Rules.DrawUnseen(cells, given, uniform)
	}
	logWeight, rejectedBy = t.Rules.Complete(cells, given)
	return cells, logWeight, rejectedBy
}
