package tablefit

import (
	"maps"
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/fit/mixturefit"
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
	t.numbers = slices.DeleteFunc(slices.Clone(t.numbers), func(n columns.Number) bool {
		known := t.column(n.At, t.Order)
		levels, _ := distinct(known)
		if len(levels) > min(maxLevels, len(known)/mixturefit.MinRows) {
			return false
		}
		trial := t.withLevels(n, levels)
		if len(levels) > 2 && trial.lastExplained() <= minExplained {
			return false
		}
		t.coded, t.discrete = trial.coded, trial.discrete
		return true
	})
}

// withLevels returns a table in which a column of numbers is the last discrete one, with these values.
func (t *table) withLevels(n columns.Number, levels []float64) *table {
	n, _ = t.fitted(n, columns.Linear, t.Order)
	n.Levels = levels
	return t.withCoded(n)
}

// withCoded returns a table in which a column with levels is the last discrete one.
func (t *table) withCoded(n columns.Number) *table {
	out := *t
	out.numbers = slices.DeleteFunc(slices.Clone(t.numbers), func(other columns.Number) bool { return other.At == n.At })
	out.coded = append(slices.Clone(t.coded), n)
	out.discrete = append(slices.Clone(t.discrete), categorical.Column{At: n.At, Values: len(n.Levels), Indexed: true})
	return &out
}

// chooseLevels returns a table in which the numbers that a category narrows down to a few values are discrete, such as the interest
// rates of a grade, and those with a few widely spaced values, such as 1, 10, 20 and 100. They lose their weaker correlations with other
// numbers, so held-out rows decide.
func (t *table) chooseLevels() *table {
	const (
		maxValues    = 256
		maxUnique    = 0.01 // share of the rows with a value of their own, which estimates that of new rows with an unseen one
		minNarrowing = 0.5  // share of the entropy
		minSpacing   = 2    // mean distance of widely spaced values, in steps
		maxTrials    = 6
	)
	if t.discrete == nil {
		return t
	}
	var best mixturefit.Trial
	trials := 0
	for _, n := range t.numbers {
		known := t.column(n.At, t.Order)
		levels, unique := distinct(known)
		if trials == maxTrials || t.isCoded(n) || len(levels) > maxValues || float64(unique) > maxUnique*float64(len(known)) {
			continue
		}
		other := t.withLevels(n, levels)
		spaced := (unique == 0 && len(levels) <= maxLevels || t.Refined && n.Discrete) && levels[len(levels)-1]-levels[0] > minSpacing*n.Step*float64(len(levels))
		if !spaced && other.lastExplained() < minNarrowing {
			continue
		}
		if other = other.withCorrelatedBins(n); other == nil {
			continue
		}
		if trials == 0 {
			best = t.coarseTrial()
		}
		trials++
		if got := other.coarseTrial(); got.Beats(best) {
			t, best = other, got
		}
	}
	return t
}

func (t *table) isCoded(n columns.Number) bool {
	return slices.ContainsFunc(t.coded, func(other columns.Number) bool { return other.At == n.At })
}

// withCorrelatedBins returns a table in which the numbers that closely follow a discrete column are bins, and so on for theirs. The tree
// then keeps relations such as that of a distance and a flight time. It returns nil if one of them cannot have bins.
func (t *table) withCorrelatedBins(of columns.Number) *table {
	const minCorrelation = 0.8
	for _, n := range t.numbers {
		if t.isCoded(n) || !(math.Abs(t.correlation(of.At, n.At)) > minCorrelation) {
			continue
		}
		if !n.Bin(t.column(n.At, t.Order)) {
			return nil
		}
		if t = t.withCoded(n).withCorrelatedBins(n); t == nil {
			return nil
		}
	}
	return t
}

// correlation is Pearson's, of the rows that have both columns; NaN if it is not defined.
func (t *table) correlation(a, b int) float64 {
	both := slices.DeleteFunc(slices.Clone(t.Order), func(i int) bool { return t.lacks(i, a) || t.lacks(i, b) })
	return stat.Correlation(t.column(a, both), t.column(b, both), nil)
}

// distinct returns the different values in increasing order, and how many of them occur only once.
func distinct(values []float64) (levels []float64, unique int) {
	counts := map[float64]int{}
	for _, v := range values {
		counts[v]++
	}
	for _, count := range counts {
		if count == 1 {
			unique++
		}
	}
	return slices.Sorted(maps.Keys(counts)), unique
}

// chooseBins returns a table in which the columns that are mostly one value are discrete, as bins, unless held-out rows prefer t.
// The few other values of such a column would not get components of their own, and so would lose their relations to the categories.
func (t *table) chooseBins() *table {
	const minShare = 2.0 / 3
	if t.discrete == nil {
		return t
	}
	binned := t
	for _, n := range t.numbers {
		sparse := slices.ContainsFunc(n.Masses, func(m columns.Mass) bool { return m.Share >= minShare })
		if sparse && n.Bin(t.column(n.At, t.Order)) {
			binned = binned.withCoded(n)
		}
	}
	if len(binned.coded) == len(t.coded) || t.coarseTrial().Beats(binned.coarseTrial()) {
		return t
	}
	return binned
}

// coarseTrial fits a small mixture to one fold. Its maps have seen all rows, as those of bins have, so that the two compare fairly.
func (t *table) coarseTrial() mixturefit.Trial {
	folds, kinds := t.Split(choiceRows)[:1], t.uniform(columns.NormalScores)
	s, by := t.search(folds, kinds), t.transform(t.Order, kinds)
	f := &s.Folds[0]
	f.Rest, _ = t.coordinates(by, folds[0].Rest)
	f.Held, f.Jacobians = t.coordinates(by, folds[0].Held)
	return s.Grow(s.First(), min(t.ComponentLimit(), choiceComponents), func(mixturefit.Trial) {})
}

// lastExplained returns the largest share of the entropy of the last discrete column that one category explains.
func (t *table) lastExplained() (share float64) {
	last := len(t.discrete) - 1
	rows := t.Order[:min(len(t.Order), choiceRows)]
	values := t.discreteValues(rows)
	for c := range t.Categories {
		pair := []categorical.Column{t.discrete[c], t.discrete[last]}
		var both []int
		for r, i := range rows {
			if !t.lacks(i, pair[0].At) && !t.lacks(i, pair[1].At) {
				both = append(both, values[r*len(t.discrete)+c], values[r*len(t.discrete)+last])
			}
		}
		if explained := categorical.Explained(pair, both, 0, 1); explained > share { // NaN without complete pairs
			share = explained
		}
	}
	return share
}

// discreteValues returns the values of the discrete columns in some rows, [n·columns]; nil without such columns.
func (t *table) discreteValues(rows []int) (values []int) {
	for _, i := range rows {
		row := t.Values[i*t.Dim:][:t.Dim]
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
		return t.Dim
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
	z, state := make([]float64, len(rows)*t.width()), make([]float64, t.Dim)
	for k, i := range rows {
		jacobians = append(jacobians, numbers.Forward(state, t.Values[i*t.Dim:], t.Uniforms[i*t.Dim:]))
		for j := range t.coded { // their densities within a level
			n := &t.coded[j]
			level, slope := n.Forward(t.Values[i*t.Dim+n.At], t.Uniforms[i*t.Dim:])
			jacobians[k] += math.Log(slope) + categorical.LogNoise(level-math.Round(level))
		}
		for j := range t.numbers {
			z[k*t.width()+j] = state[t.numbers[j].At]
		}
	}
	return z, jacobians
}
