package model

import (
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/energy/regularise"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// regularisation returns the terms of train.score_prior and train.search_points; nil without them, or without rows to train on.
func (m *Model) regularisation() *regularise.Terms {
	return m.newTerms(m.Config.Train.ScorePrior, m.Config.Train.SearchPoints, m.Config.Seed)
}

// SearchOfLoop returns the search for spurious minima of a group of driven chains; nil unless they sample a dense network on the flat base.
func SearchOfLoop(m *Model, group int) *regularise.Terms {
	if WhyNoBlend(m) != "" { // A blend needs the same.
		return nil
	}
	return m.newTerms(0, regularise.UsualSearchPoints, m.Config.Seed+uint64(group))
}

func (m *Model) newTerms(prior float64, searchPoints int, seed uint64) *regularise.Terms {
	if m.molecule != nil && ReferenceMixture(m) != nil && m.Data.N() > 0 {
		c := m.moleculeFitter().describeTerms()
		c.Prior, c.SearchPoints, c.Seed = prior, searchPoints, seed
		return regularise.New(c)
	}
	q, in, wall := m.fittedMixture(), m.coordinates, withoutBlend(m.chains.Spec).Wall()
	if m.Config.Recipe().Level < experiment.RecipeWall || q == nil || wall == nil || m.Data.N() == 0 { // A trained model may lack these.
		return nil
	}
	wall = wall.Reduce(in, m.Data.Dim)
	var correction models.Energy
	if IsCorrection(m) && m.Config.Loss.DrawsBase() && prior == 0 {
		correction = m.blendedNetwork()
	}
	return regularise.New(regularise.Config{
		Correction:   correction,
		Coordinates:  in,
		Bounds:       m.boundsOfCoordinates(),
		Mixture:      q,
		Reference:    ReferenceMixture(m),
		Wall:         wall,
		Rows:         func(n int) []float64 { return in.Select(subset.Representative(m.Data, n, m.Config.Seed)) },
		Outliers:     func() [][]float64 { return FindOutliers(m, wall) },
		Prior:        prior,
		WeakFrom:     m.Config.Recipe().SecondPhase,
		SearchPoints: searchPoints,
		Seed:         seed,
	})
}

// boundsOfCoordinates returns those of the domain or the box for the columns that describe the subspace; nil for none.
func (m *Model) boundsOfCoordinates() *domain.Domain {
	var intervals []interval.Interval
	bounds := m.bounds()
	for _, j := range m.coordinates.Columns(m.Data.Dim) {
		intervals = append(intervals, bounds.Interval(j))
	}
	return domain.New(intervals)
}

// FindOutliers returns the training rows that are nearest to a wall around their coordinates, whitened by it and the farthest one first,
// [n][rank]. Only rows lower the energy, so its valleys lead towards these. Of very large data it reads an evenly spaced part.
func FindOutliers(m *Model, wall flat.Base) (outliers [][]float64) {
	const maxOutliers, maxMultiplyAdds = 32, 1 << 30
	dim := m.Data.Dim
	row := make([]float64, dim)
	var radii []float64 // negated, so that they ascend
	for i := 0; i < m.Data.N(); i += 1 + m.Data.N()*len(wall)/maxMultiplyAdds {
		m.Data.ReadRow(row, i)
		z := wall.Whiten(m.coordinates.Select(row), dim-m.coordinates.Constraints())
		radius := floats.Norm(z, 2)
		if at, _ := slices.BinarySearch(radii, -radius); at < maxOutliers && radius > 0 {
			n := min(len(radii)+1, maxOutliers)
			radii = slices.Insert(radii, at, -radius)[:n]
			outliers = slices.Insert(outliers, at, z)[:n]
		}
	}
	return outliers
}
