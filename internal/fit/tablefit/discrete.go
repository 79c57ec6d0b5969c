package tablefit

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
	"github.com/kelvin-ebm/kelvin/internal/data/columns"
)

// This file finds and reads the discrete columns of a table, for [Options.Discrete].

const (
	maxLevels = 64 // different values of a column of numbers that is modelled as discrete
	// minExplained is the share of its entropy that a category must explain for such a column to be a code.
	minExplained = 0.9
)

// findDiscrete sets t.discrete: the categories, and the columns of numbers that are flags or codes. These move from t.numbers to t.coded.
// Other counts stay numbers, since they would lose their order and their correlations.
func (t *table) findDiscrete() {
	for _, c := range t.Categories {
		t.discrete = append(t.discrete, categorical.Column{At: c[0], Values: c[1]})
	}
	t.numbers = slices.DeleteFunc(t.numbers, func(n columns.Number) bool {
		known := t.column(n.At, t.rows)
		levels := slices.Compact(slices.Sorted(slices.Values(known)))
		if len(levels) > min(maxLevels, len(known)/fewestRows) {
			return false
		}
		n, _ = t.fitted(n, columns.Linear, t.rows)
		n.Levels = levels
		trial := *t
		trial.coded = append(slices.Clone(t.coded), n)
		trial.discrete = append(slices.Clone(t.discrete), categorical.Column{At: n.At, Values: len(levels), Indexed: true})
		if len(levels) > 2 && !trial.lastIsCode() {
			return false
		}
		t.coded, t.discrete = trial.coded, trial.discrete
		return true
	})
}

// chooseBins returns a table in which the columns that are mostly one value are discrete, as bins, unless held-out rows prefer t.
// The few other values of such a column would not get components of their own, and so would lose their relations to the categories.
func (t *table) chooseBins() *table {
	const minShare = 2.0 / 3
	if t.discrete == nil {
		return t
	}
	binned := *t
	binned.numbers, binned.coded, binned.discrete = nil, slices.Clone(t.coded), slices.Clone(t.discrete)
	for _, n := range t.numbers {
		sparse := slices.ContainsFunc(n.Masses, func(m columns.Mass) bool { return m.Share >= minShare })
		scored := n
		if !sparse || !scored.Bin(t.column(n.At, t.rows)) {
			binned.numbers = append(binned.numbers, n)
			continue
		}
		binned.coded = append(binned.coded, scored)
		binned.discrete = append(binned.discrete, categorical.Column{At: n.At, Values: len(scored.Levels), Indexed: true})
	}
	if len(binned.coded) == len(t.coded) || t.coarseTrial().beats(binned.coarseTrial()) {
		return t
	}
	return &binned
}

// coarseTrial fits a small mixture to one fold. Its maps have seen all rows, as those of bins have, so that the two compare fairly.
func (t *table) coarseTrial() trial {
	folds, kinds := t.split(choiceRows)[:1], t.uniform(columns.NormalScores)
	s, by := t.search(folds, kinds), t.transform(t.rows, kinds)
	f := &s.folds[0]
	f.rest, _ = t.coordinates(by, folds[0].rest)
	f.held, f.jacobians = t.coordinates(by, folds[0].held)
	return s.grow(s.first(), min(t.most(), choiceComponents), func(trial) {})
}

// lastIsCode reports whether a category nearly determines the last discrete column.
func (t *table) lastIsCode() bool {
	last := len(t.discrete) - 1
	rows := t.rows[:min(len(t.rows), choiceRows)]
	values := t.discreteValues(rows)
	for c := range t.Categories {
		pair := []categorical.Column{t.discrete[c], t.discrete[last]}
		var both []int
		for r, i := range rows {
			if !t.lacks(i, pair[0].At) && !t.lacks(i, pair[1].At) {
				both = append(both, values[r*len(t.discrete)+c], values[r*len(t.discrete)+last])
			}
		}
		if categorical.Explained(pair, both, 0, 1) > minExplained {
			return true
		}
	}
	return false
}

// discreteValues returns the values of the discrete columns in some rows, [n·columns]; nil without such columns.
func (t *table) discreteValues(rows []int) (values []int) {
	for _, i := range rows {
		row := t.values[i*t.dim:][:t.dim]
		for _, c := range t.discrete[:len(t.discrete)-len(t.coded)] {
			values = append(values, c.Value(row))
		}
		for k := range t.coded {
			values = append(values, t.coded[k].Level(row[t.coded[k].At]))
		}
	}
	return values
}

// width is the number of coordinates that the normal distributions describe, see [categorical.Model.RealPart].
func (t *table) width() int {
	if t.discrete == nil {
		return t.dim
	}
	return max(1, len(t.numbers))
}

// place returns the index of t.numbers[j] among those coordinates.
func (t *table) place(j int) int {
	if t.discrete == nil {
		return t.numbers[j].At
	}
	return j
}

// realCoordinates is [table.coordinates] without the discrete columns.
func (t *table) realCoordinates(by *columns.Transform, rows []int) (z, jacobians []float64) {
	numbers := columns.Transform{Numbers: slices.DeleteFunc(slices.Clone(by.Numbers), func(n columns.Number) bool { return n.Levels != nil })}
	z, state := make([]float64, len(rows)*t.width()), make([]float64, t.dim)
	for k, i := range rows {
		jacobians = append(jacobians, numbers.Forward(state, t.values[i*t.dim:], t.noise[i*t.dim:]))
		for j := range t.coded { // their densities within a level
			n := &t.coded[j]
			level, slope := n.Forward(t.values[i*t.dim+n.At], t.noise[i*t.dim:])
			jacobians[k] += math.Log(slope) + categorical.LogNoise(level-math.Round(level))
		}
		for j := range t.numbers {
			z[k*t.width()+j] = state[t.numbers[j].At]
		}
	}
	return z, jacobians
}
