package ask

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/rules"
)

// This file makes answers keep the rules of a table.

// rules returns the rules of the model of a table, whose columns are its cells; nil if it has none.
func (m *Model) rules() *rules.Set {
	if m.Transform == nil {
		return nil
	}
	return m.Transform.Rules
}

// rejectBreaking weighs the draws of a row by the rules of the leading model. given is that of [columns.Transform.KnownBox].
func (p *Product) rejectBreaking(w *weighted, given []float64) {
	lead := p.lead()
	for i := 0; i < len(w.logWeights) && given != nil; i++ {
		_, logWeight, rule := lead.Transform.Complete(w.states[i*lead.Data.Dim:][:lead.Data.Dim], given)
		if w.logWeights[i] += logWeight; rule != nil {
			w.rejectedBy = rule.Text
		}
	}
}

// cellsOf returns the cells of a state in the order of the leading model, given a row.
func (p *Product) cellsOf(z, given []float64) []float64 {
	lead := p.lead()
	if lead.rules() == nil {
		return lead.record(z)
	}
	solved, _ := lead.rules().Solved(p.inLead(given))
	cells, _, _ := lead.Transform.Complete(z, solved)
	return cells
}

// ruleFactor returns what the rules of a factor add to its log density at a state of the leading model.
func (p *Product) ruleFactor(t *term, z []float64) float64 {
	set := t.rules()
	if set == nil {
		return 0
	}
	row, own := p.rowOf(z, slices.Repeat([]float64{math.NaN()}, len(t.cells))), make([]float64, t.Data.Dim)
	x, _ := p.lead().expand(p.inLead(row))
	for j, from := range t.from {
		own[j] = x[from]
	}
	cells := set.Row(own, nil)
	for _, j := range set.Emptied(cells) {
		cells[j] = math.NaN()
	}
	return set.LogFactor(cells)
}

// keepRules returns the summary of the completions of a row with its derived cells computed. If it then breaks a rule that the completions
// keep, as the means of two amounts that exclude each other do, it returns the completion that is nearest to it.
func (p *Product) keepRules(summary, given []float64, drawn completions, shares []float64) []float64 {
	lead := p.lead()
	set := lead.rules()
	if set == nil || slices.ContainsFunc(summary, math.IsNaN) {
		return summary
	}
	cells := p.inLead(summary)
	if logWeight, _ := set.Complete(cells, p.inLead(given)); !math.IsInf(logWeight, -1) {
		for i, at := range lead.cellOf {
			summary[at] = cells[i]
		}
		return summary
	}
	nearest, minDistance := summary, math.Inf(1)
	for k := range shares {
		row, distance := drawn.row(k), 0.0
		for i, at := range lead.cellOf {
			if d := row[at] - summary[at]; set.Columns[i].Values == nil {
				distance += math.Abs(d) / set.Columns[i].Std
			} else if math.Abs(d) >= 1 {
				distance++
			}
		}
		if shares[k] > 0 && distance < minDistance {
			nearest, minDistance = row, distance
		}
	}
	return slices.Clone(nearest)
}

// emptied returns a copy of a completion with NaN in the cells that were not given, and that a rule leaves empty.
func (p *Product) emptied(row, given []float64) []float64 {
	lead := p.lead()
	if lead.rules() == nil {
		return row
	}
	out := slices.Clone(row)
	for _, i := range lead.rules().Emptied(p.inLead(row)) {
		if at := lead.cellOf[i]; math.IsNaN(given[at]) {
			out[at] = math.NaN()
		}
	}
	return out
}
