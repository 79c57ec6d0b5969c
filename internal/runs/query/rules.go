package query

import (
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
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

// scoreSamples returns the energies of a table's samples, whose values in the cells that a rule empties break no rule.
func (m *Model) scoreSamples(points *datasets.Dataset, r ScoreRequest) (*Scores, error) {
	asksMore := r.Gradients || r.LogProb || r.Outliers || r.OddCells || r.Classes || r.Contexts != nil || r.Product.multiplies()
	if asksMore || points.Gaps != nil || m.run == nil || m.run.Parts.Table().Transform() == nil {
		return nil, invalid(InvalidOption, "of-samples", "gives only energies, of complete rows of the default model of tables: leave it out")
	}
	scores, err := evaluate.ScoreRows(points, func(x []float64) (*sampling.PointEnergies, error) {
		energy, err := m.run.Parts.Table().SampleEnergies(m.run.Trainer, x)
		return &sampling.PointEnergies{Dim: points.Dim, Energy: energy}, err
	})
	if err != nil {
		return nil, err
	}
	return &Scores{Scores: *scores}, nil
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
