package model

import (
	"fmt"
	"iter"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/data/rules"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file has the rules of a table (model.rules). Its density is that of the mixture and the network, restricted to the rows that keep them.

// Rules returns the rules that the model's rows keep; nil if it has none.
func (tb Tabular) Rules() *rules.Set {
	if tb.transform == nil {
		return nil
	}
	return tb.transform.Rules
}

// maxRuleRows limits the rows in which rules are searched. The others only confirm them.
const maxRuleRows = 20_000

// findRules returns the rules that all rows of the file keep, with the changes of model.rules. Its test rows only refute rules, and those
// of data.test_path, which may have been chosen for their faults, not even that.
func (m tableRecipe) findRules() (*rules.Set, error) {
	entries, set := m.model.Config.Model.Rules, &rules.Set{}
	for _, c := range (&ask.Model{Data: m.model.Data}).Cells() {
		column := rules.Column{Name: c.Name, At: c.At, Values: c.Values}
		if c.Time != nil && c.Time.Date != "" {
			column.Unit = c.Time.Unit
		}
		set.Columns = append(set.Columns, column)
	}
	sets := []*datasets.Dataset{m.model.Data, m.model.Data.Validation}
	limit := min(maxRuleRows, max(1, subset.MaxBlock/m.model.Data.Dim))
	stride := (len(distinctRows(m.model.Data)) + limit - 1) / limit
	var rows [][]float64
	var subjects []int
	for _, d := range sets { // Among copies, any column would determine all others.
		for k, i := range distinctRows(d) {
			if k%max(1, stride) == 0 {
				rows = append(rows, m.table.cellRow(set, d, i))
				if d.Blocks != nil && d.Blocks.SubjectRows > 0 {
					subjects = append(subjects, d.Blocks.Of[i])
				}
			}
		}
	}
	for j := range set.Columns {
		var known []float64
		for _, row := range rows {
			if set.Columns[j].Values == nil && !math.IsNaN(row[j]) {
				known = append(known, row[j])
			}
		}
		if known != nil {
			set.Columns[j].Step, set.Columns[j].Std = columns.Detect(known).Step, columns.Std(known)
		}
	}
	if !slices.Contains(entries, rules.None) {
		if set = rules.Find(set.Columns, rows); stride > 1 && set.Rules != nil {
			for row := range m.table.cellRows(set, sets...) {
				set.Confirm(row)
			}
		}
		if len(subjects) == len(rows) {
			set.RemoveLookupsOfSubjects(rows, subjects)
		}
		if m.model.Config.Data.TestPath == "" && !m.model.ownRows {
			for row := range m.table.cellRows(set, m.model.Test) {
				set.Refute(row)
			}
		}
	}
	if err := set.Edit(entries, rows); err != nil {
		return nil, advice.Keyf("model.rules", "%w", err)
	}
	set.FitUnseen(func(c rules.Column) bool {
		return slices.ContainsFunc(m.model.Data.Categories, func(of datasets.Category) bool { return of.At == c.At && of.Rare != nil })
	})
	return set, nil
}

// distinctRows returns the indices of the rows of a set, which may be nil, that are no copies.
func distinctRows(d *datasets.Dataset) []int {
	switch {
	case d == nil:
		return nil
	case d.Blocks.HasCopies():
		return d.Blocks.Distinct()
	}
	return rng.Indices(d.N())
}

// cellRow returns row i of a data set in the units of the file, and as a set of rules takes it.
func (tb Tabular) cellRow(set *rules.Set, d *datasets.Dataset, i int) []float64 {
	x := make([]float64, d.Dim)
	d.ReadRow(x, i)
	tb.model.Unscale(x)
	var gaps []bool
	if hasMissing(d, i) {
		gaps = d.Gaps[i]
	}
	return set.Row(x, gaps)
}

// cellRows yields [Tabular.cellRow] for all rows of some data sets, which may be nil.
func (tb Tabular) cellRows(set *rules.Set, sets ...*datasets.Dataset) iter.Seq[[]float64] {
	return func(yield func([]float64) bool) {
		for _, d := range sets {
			for i := 0; d != nil && i < d.N(); i++ {
				if !yield(tb.cellRow(set, d, i)) {
					return
				}
			}
		}
	}
}

// Breaches returns for each of the model's rules how many rows of d break it; nil without rules.
func (tb Tabular) Breaches(d *datasets.Dataset) []int {
	set := tb.Rules()
	if set == nil {
		return nil
	}
	counts := make([]int, len(set.Rules))
	for row := range tb.cellRows(set, d) {
		for _, i := range set.Broken(row) {
			counts[i]++
		}
	}
	return counts
}

// noteRules lists the rules among the notes about the data, and the given ones that training rows break.
func (m tableRecipe) noteRules() {
	const listed = 12
	texts, d := m.table.Rules().Texts(), m.model.Data
	if texts == nil || d.N() == 0 {
		return
	}
	note := "samples keep these rules: " + strings.Join(texts[:min(len(texts), listed)], "; ")
	if len(texts) > listed {
		note += fmt.Sprintf("; and %d more, which the report lists", len(texts)-listed)
	}
	d.Notes = append(slices.Clip(d.Notes), note+"; model.rules adds or removes one")
	if !slices.ContainsFunc(m.table.Rules().Rules, func(r rules.Rule) bool { return r.Given }) {
		return
	}
	for i, count := range m.table.Breaches(d) {
		if count > 0 {
			d.Notes = append(d.Notes, fmt.Sprintf("%d of %d training rows break the rule %s, which samples keep all the same", count, d.N(), texts[i]))
		}
	}
}

// weighCompletions resamples n of the completions [draws·dim] of a row, which have equal weights, by the rules and the trees. Its likelihood
// is the logarithm of their mean weight. If none keeps the rules, it returns the first n, and counts half a draw. given is that of
// [columns.Transform.KnownBox].
func (tb Tabular) weighCompletions(stream *rng.Stream, drawn, given []float64, n int) *completions {
	dim := tb.model.Data.Dim
	var byRules, logWeights []float64
	for z := range slices.Chunk(drawn, dim) {
		logWeight := 0.0
		if given != nil {
			_, logWeight, _ = tb.transform.Complete(z, given)
		}
		byRules, logWeights = append(byRules, logWeight), append(logWeights, logWeight+tb.transform.LogCorrection(z))
	}
	total, logDraws := floats.LogSumExp(logWeights), math.Log(float64(len(logWeights)))
	if math.IsInf(total, -1) {
		return &completions{states: slices.Clone(drawn[:n*dim]), likelihood: -math.Ln2 - logDraws}
	}
	chosen := importance.Resample(stream, importance.Normalise(logWeights).Shares, n)
	return &completions{states: rng.Rows(drawn, dim, chosen), likelihood: total - logDraws, logCorrection: total - floats.LogSumExp(byRules)}
}
