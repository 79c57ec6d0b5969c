package query

import (
	"context"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// outlierDraws is the number of completions of a row with missing values.
const outlierDraws = 8

// hasOutlierScores reports whether the model is the default model of tables.
func (m *Model) hasOutlierScores() bool {
	return m.run != nil && m.run.Parts.Config.Model.Transform == "auto"
}

// outlierScores returns the outlier scores of points with these energies, [n]; see [evaluate.OutlierScorer]. A row with missing
// values gets the mean over its completions, so that only its known cells can make it an outlier.
func (m *Model) outlierScores(ctx context.Context, points *datasets.Dataset, s *Scores) ([]float64, error) {
	var incomplete []int
	for i, energy := range s.Energy {
		if s.Incomplete(i) && !math.IsNaN(energy) {
			incomplete = append(incomplete, i)
		}
	}
	n := points.N()
	x, energy := points.Block(0, n), s.Energy
	if incomplete != nil {
		completions, err := m.completions(ctx, points, incomplete)
		if err != nil {
			return nil, err
		}
		at, err := m.run.EnergiesAt(ctx, completions, false)
		if err != nil {
			return nil, err
		}
		x, energy = slices.Concat(x, completions), slices.Concat(energy, at.Energy)
	}
	if m.outliers == nil {
		scorer, err := evaluate.New(m.run.Parts).PrepareOutlierScores(ctx, m.device, m.run.Trainer)
		if err != nil {
			return nil, err
		}
		m.outliers = scorer
	}
	scores, err := m.outliers.Score(ctx, x, energy)
	if err != nil {
		return nil, err
	}
	for k, i := range incomplete {
		scores[i], _ = sampling.MeanAndError(scores[n+k*outlierDraws:][:outlierDraws])
	}
	// None of the training rows breaks a rule, so the share of such rows is below one in their number. The 13.8 nats in the energy do not
	// show that where energies are widely spread.
	for i, broken := range s.Broken {
		if broken != nil {
			scores[i] += math.Log(float64(1 + m.run.Parts.TrainingRows()))
		}
	}
	return scores[:n], nil
}

// completions draws the missing values of some points, and returns the rows [len(indices)·outlierDraws·dim].
func (m *Model) completions(ctx context.Context, points *datasets.Dataset, indices []int) ([]float64, error) {
	d, err := m.distribution(ctx, Product{})
	if err != nil {
		return nil, err
	}
	defer d.Close()
	rows, err := cellsOf(d.first, points)
	if err != nil {
		return nil, err
	}
	filled, err := d.Fill(ctx, stats.Pick(rows, indices), ask.FillOptions{Draws: outlierDraws})
	if err != nil {
		return nil, err
	}
	return d.first.Numbers(slices.Concat(filled.Draws...)), nil
}
