package rules

import (
	"maps"
	"math"
	"slices"
)

// This file finds the rules of the form "if … then …".

// cases returns tests of a column of which each value meets one: the values of a category or a flag, or whether a number is 0. It is nil
// for other numbers.
func (f *finder) cases(j int) (tests []Test) {
	const minZeros = 0.02 // share of the rows
	if counts := f.counts[j]; f.Columns[j].isNumber() && len(counts) > 2 {
		if float64(counts[0]) < minZeros*float64(len(f.rows)) {
			return nil
		}
		return []Test{{Value: 0}, {Value: 0, Not: true}}
	}
	for _, v := range slices.Sorted(maps.Keys(f.counts[j])) {
		if v >= 0 || f.Columns[j].isNumber() {
			tests = append(tests, Test{Value: v})
		}
	}
	return tests
}

// classes returns the cases of a column, and for each row the index of the one that it meets; −1 for none.
func (f *finder) classes(j int) (tests []Test, of []int) {
	if tests = f.cases(j); tests == nil {
		return nil, nil
	}
	of = make([]int, len(f.rows))
	for i, row := range f.rows {
		of[i] = slices.IndexFunc(tests, func(t Test) bool { return !math.IsNaN(row[j]) && t.holds(row[j]) })
	}
	return tests, of
}

// findImplications finds the combinations of two columns that never occur.
func (f *finder) findImplications() {
	tests, classes := make([][]Test, len(f.counts)), make([][]int, len(f.counts))
	for _, j := range f.varying {
		tests[j], classes[j] = f.classes(j)
	}
	var found []candidate
	for k, a := range f.varying {
		for _, b := range f.varying[k+1:] {
			if tests[a] != nil && tests[b] != nil && !f.related(a, b) {
				table := newCrossTable([2]int{a, b}, [2][]Test{tests[a], tests[b]}, classes[a], classes[b])
				found = append(found, table.implications()...)
			}
		}
	}
	f.addBest(found)
}

// crossTable counts the rows by the cases of two columns.
type crossTable struct {
	columns [2]int
	tests   [2][]Test
	margins [2][]float64
	total   float64
	open    [][]bool // [case of the first][case of the second]: no row has it, and no rule excludes it yet
	counts  [][]int
}

func newCrossTable(columns [2]int, tests [2][]Test, first, second []int) *crossTable {
	t := &crossTable{columns: columns, tests: tests, margins: [2][]float64{make([]float64, len(tests[0])), make([]float64, len(tests[1]))}}
	for range tests[0] {
		t.counts = append(t.counts, make([]int, len(tests[1])))
		t.open = append(t.open, slices.Repeat([]bool{true}, len(tests[1])))
	}
	for i, v := range first {
		if w := second[i]; v >= 0 && w >= 0 {
			t.counts[v][w]++
			t.open[v][w] = false
			t.margins[0][v]++
			t.margins[1][w]++
			t.total++
		}
	}
	return t
}

// implications returns rules that exclude the empty cells: first each case that leaves the other column a single one, then single cells.
func (t *crossTable) implications() (found []candidate) {
	expected := func(v, w int) float64 { return t.margins[0][v] * t.margins[1][w] / t.total }
	rule := func(side int, test, then Test) Rule {
		return Rule{Kind: Implication, Sources: []int{t.columns[side]}, Target: t.columns[1-side], If: test, Then: then}
	}
	for side := range 2 {
		for own, test := range t.tests[side] {
			var seen []int
			var open [][2]int
			evidence := 0.0
			for other := range t.tests[1-side] {
				var at [2]int
				at[side], at[1-side] = own, other
				if t.counts[at[0]][at[1]] > 0 {
					seen = append(seen, other)
				} else if t.open[at[0]][at[1]] {
					open, evidence = append(open, at), evidence+expected(at[0], at[1])
				}
			}
			if len(seen) != 1 || !isEnough(evidence, t.total) {
				continue
			}
			found = append(found, candidate{rule(side, test, t.tests[1-side][seen[0]]), evidence})
			for _, at := range open {
				t.open[at[0]][at[1]] = false
			}
		}
	}
	for v, row := range t.open {
		for w, open := range row {
			if excluded := t.tests[1][w]; open && isEnough(expected(v, w), t.total) {
				found = append(found, candidate{rule(0, t.tests[0][v], Test{Value: excluded.Value, Not: !excluded.Not}), expected(v, w)})
			}
		}
	}
	return found
}

// findEmpty finds the cases in which a column is always empty. For each column, only the source that explains most of its gaps counts.
func (f *finder) findEmpty() {
	best, bestEvidence := map[int][]Rule{}, map[int]float64{}
	var targets []int
	for j := range f.counts {
		if slices.ContainsFunc(f.rows, func(row []float64) bool { return math.IsNaN(row[j]) }) {
			targets = append(targets, j)
		}
	}
	for _, source := range f.varying {
		if targets == nil {
			return
		}
		tests, classes := f.classes(source)
		for _, target := range targets {
			if rules, evidence := f.emptyBy(source, target, tests, classes); evidence > bestEvidence[target] {
				best[target], bestEvidence[target] = rules, evidence
			}
		}
	}
	for _, target := range targets {
		for _, r := range best[target] {
			f.add(r)
		}
	}
}

// emptyBy returns a rule for each case of the source in which the target is always empty, and the sum of their evidence.
func (f *finder) emptyBy(source, target int, tests []Test, classes []int) (rules []Rule, evidence float64) {
	rows, filled := make([]float64, len(tests)), make([]float64, len(tests))
	var allRows, allFilled float64
	for i, class := range classes {
		if class < 0 {
			continue
		}
		rows[class]++
		allRows++
		if !math.IsNaN(f.rows[i][target]) {
			filled[class]++
			allFilled++
		}
	}
	for class, test := range tests {
		if expected := rows[class] * allFilled / allRows; filled[class] == 0 && isEnough(expected, allRows) {
			rules, evidence = append(rules, Rule{Kind: Empty, Target: target, Sources: []int{source}, If: test}), evidence+expected
		}
	}
	return rules, evidence
}
