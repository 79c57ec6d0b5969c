package query

import (
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// BrokenRules returns the texts of the rules of a table that each point breaks, [n]; nil for a model without rules.
func (m *Model) BrokenRules(points *datasets.Dataset) [][]string {
	if m.run == nil {
		return nil
	}
	set := m.run.Parts.Table().Rules()
	if set == nil {
		return nil
	}
	broken := make([][]string, points.N())
	for i := range broken {
		if points.Unfit[i] != "" {
			continue
		}
		for _, k := range set.Broken(set.Row(points.Row(i), missingIn(points, i))) {
			broken[i] = append(broken[i], set.Rules[k].Text)
		}
	}
	return broken
}

// Empty marks the numbers of the samples of a table whose cells a file leaves empty, [n][Dim]; nil if the model has no such cells.
func (s *Samples) Empty() [][]bool {
	if c := s.Conditional; c != nil {
		if !c.Density.NeedsTable() {
			return nil
		}
		return c.Density.Table(c.Rows, c.Conditioned()).Empty()
	}
	return s.Run.Parts.SampleWriter().EmptyCells(s.States)
}
