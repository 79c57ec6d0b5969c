package query

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// scoreByMixture answers [ScoreRequest.OfMixture]. The mixture is normalised, so its energy is −log p.
func (m *Model) scoreByMixture(points *datasets.Dataset, r ScoreRequest) (*Scores, error) {
	if m.run == nil {
		return nil, invalid(InvalidOption, "mixture", "works only with %s", Option("run"))
	}
	if r.Gradients || r.Outliers || r.OddCells || r.Classes || r.Contexts != nil || r.Product.multiplies() || r.Product.Label != nil {
		return nil, invalid(InvalidOption, "mixture", "gives only energies and log-probabilities: leave out the other questions")
	}
	parts := m.run.Parts
	large, err := model.FitBaseline(parts)
	if err != nil {
		return nil, err
	}
	if large == nil {
		return nil, invalid(NoDensity, "mixture", "%s is not compared with a Student mixture: want a plain energy or a flow of real numbers from a file", m.name)
	}
	complete := *points
	complete.Unfit = map[int]string{}
	for i := range points.N() {
		if why := points.Unfit[i]; why != "" {
			complete.Unfit[i] = why
		} else if missingIn(points, i) != nil {
			complete.Unfit[i] = firstMissing(points, i)
		}
	}
	scaling, states := parts.Constants().Data, model.DomainOf(parts)
	scores, err := evaluate.ScoreRows(&complete, func(x []float64) (*sampling.PointEnergies, error) {
		var z []float64
		for row := range slices.Chunk(x, points.Dim) {
			z = append(z, scaling.Scaled(row)...)
		}
		energy := large.LogDensities(z)
		for i, logQ := range energy {
			if energy[i] = model.LogZOffset(parts) - logQ; states != nil && !states.Contains(z[i*points.Dim:][:points.Dim]) {
				energy[i] = math.Inf(1)
			}
		}
		return &sampling.PointEnergies{Energy: energy}, nil
	})
	if err != nil {
		return nil, err
	}
	s := &Scores{Scores: *scores}
	for i := 0; r.LogProb && i < len(s.Energy); i++ {
		s.LogProb = append(s.LogProb, -s.Energy[i])
	}
	return s, nil
}
