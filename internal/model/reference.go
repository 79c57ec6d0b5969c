package model

import (
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/flat"
	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/fit/tablefit"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/fault"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has tempering.reference: mixture for a plain energy. A Gaussian mixture is fitted to the training rows, and wide defensive
// components are added (Hesterberg 1995). It is rung 0 of the ladder and no part of the model.

const (
	// gaussianWeight is the weight of the Gaussian of tempering.reference_scale, and wallWeight that of all that reach the wall.
	gaussianWeight = 0.1
	wallWeight     = 0.1
	// maxRungsFromMixture limits the ladder of a trained model, which may have ended far from its reference.
	maxRungsFromMixture = 6
)

// hasPlainMixture reports whether the experiment asks for a mixture of the rows as they are, as its reference and perhaps as its base.
func (m *Model) hasPlainMixture() bool {
	return m.Config.Tempering.Reference == tempering.MixtureReference && m.Kind() != Conditional && m.Config.Model.Transform != "auto"
}

// ReferenceMixture returns the mixture that is the reference of a plain energy, with its defensive components; nil if it has none.
func ReferenceMixture(m *Model) *models.NormalMixture {
	if !m.hasPlainMixture() {
		return nil
	}
	return m.reference
}

// setReference gives the chains the mixture of tempering.reference. A model whose checkpoint has none fits it to its rows.
func (m plainRecipe) setReference(spec *engine.Spec) error {
	if m.Kind() != Plain || !m.hasPlainMixture() {
		return nil
	}
	if m.reference == nil && m.facts != nil {
		m.reference = m.facts.reference
	}
	if m.reference == nil {
		rows := m.trainingRows()
		if rows == nil || rows.N() == 0 {
			return fault.Keyf("tempering.reference", "mixture is fitted to the training rows, which are missing, changed or too many to read again: put them back, or use gaussian")
		}
		fitted, err := m.searchMixture(rows, models.NumParams(m.Network))
		if err != nil {
			return fault.Keyf("tempering.reference", "mixture: %w; use gaussian", err)
		}
		m.reference = addDefensive(fitted, m.Gaussian, spec.Flat)
	}
	spec.Mixture = m.reference
	m.proposeFromReference(spec)
	return nil
}

// proposeFromReference gives chains on a ladder from a mixture at least one independence proposal, which is how they change their mode.
func (m *Model) proposeFromReference(spec *engine.Spec) {
	if m.hasPlainMixture() && spec.Reference != nil && isMALAOrHMC(spec.Sampler) {
		spec.Sampler.Independent = max(1, spec.Sampler.Independent)
	}
}

// searchMixture fits a mixture to a sample of the rows, as a training sees them, for a network with so many weights.
func (m *Model) searchMixture(d *datasets.Dataset, weights int) (*models.NormalMixture, error) {
	const rowsPerDim, minRows = 800, 10_000
	const minSlowDim = 32 // A fit of fewer columns takes a few seconds.
	n := min(max(minRows, rowsPerDim*d.Dim), MaxFittedRows, max(1, subset.MaxBlock/d.Dim))
	rows := m.selectFittedRows([]*datasets.Dataset{d}, n)
	base, err := tablefit.Fit(rows.values, d.Dim, tablefit.Options{
		Seed:       m.Config.Seed,
		Components: limitComponents(weights, d.Dim),
		Plain:      true,
		Quiet:      d.Dim < minSlowDim,
		Noise:      m.Config.Loss.DataNoise,
		Repeated:   m.Config.Data.Repeats != "",
		Blocks:     rows.blocks,
		Copies:     rows.copies,
	})
	if err != nil {
		return nil, err
	}
	return base.Mixture, nil
}

// limitComponents returns the largest number of components for a network with so many weights: every chain step evaluates all of them, and
// they may take a few times as long as the network.
func limitComponents(weights, dim int) int {
	const (
		workRatio = 2
		// A component takes dim² multiplications, and its sums and exponentials as long as these further ones.
		workPerDim, workPerComponent = 8, 64
		// A step has a fixed cost that is about that of a network with minWeights.
		minWeights = 2048
		// A missing mode costs more than a slow step, so the first few components may take longer.
		fewComponents, workRatioOfFew = 4, 8
		maxComponents                 = 64
	)
	network := max(weights, minWeights)
	component := dim*dim + workPerDim*dim + workPerComponent
	few := min(fewComponents, workRatioOfFew*network/component)
	return min(max(1, few, workRatio*network/component), maxComponents)
}

// addDefensive returns a fit of package tablefit with defensive components in place of its background: a Gaussian of the rows, and those that
// reach the wall, which may be nil.
func addDefensive(fitted *models.NormalMixture, gaussian models.Gaussian, wall flat.Base) *models.NormalMixture {
	q := &models.NormalMixture{Shares: fitted.Shares, Widths: fitted.Widths}
	usualWidth := fitted.Widths[floats.MaxIdx(fitted.Shares)]
	add := func(weight float64, g models.Gaussian) {
		factor := make([]float64, len(fitted.Factors[0]))
		stride := 1
		if len(factor) > g.Dim() {
			stride = g.Dim() + 1
		}
		for j, sd := range g.Std {
			factor[j*stride] = sd / usualWidth
		}
		q.Weights = append(q.Weights, weight)
		q.Means = append(q.Means, g.Mean)
		q.Factors = append(q.Factors, backend.Single(factor))
	}
	add(gaussianWeight, gaussian)
	wider := wall.Cover()
	for _, g := range wider {
		add(wallWeight/float64(len(wider)), g)
	}
	q.Defensive = len(q.Weights)
	weights := slices.Clone(fitted.Weights[1:])
	floats.Scale(1-floats.Sum(q.Weights), weights)
	q.Weights = em.SingleShares(append(q.Weights, weights...))
	q.Means = append(q.Means, fitted.Means[1:]...)
	q.Factors = append(q.Factors, fitted.Factors[1:]...)
	return q
}
