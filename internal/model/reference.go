package model

import (
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/fit/mixturefit"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has tempering.reference: mixture for a plain energy. A Gaussian mixture is fitted to the training rows, and wide defensive
// components are added (Hesterberg 1995). It is rung 0 of the ladder and no part of the model. In a subspace it describes the coordinates.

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

// ReferenceMixture returns the mixture that is the reference of a plain energy, with any defensive components; nil if it has none.
func ReferenceMixture(m *Model) *models.NormalMixture {
	if !m.hasPlainMixture() {
		return nil
	}
	if m.reference == nil && m.Kind() == Plain {
		return m.Mixture
	}
	return m.reference
}

// fittedMixture returns the mixture of a plain energy's rows, without defensive components; nil if it has none, or a molecule's.
func (m *Model) fittedMixture() *models.NormalMixture {
	if m.Mixture == nil && m.reference != nil && m.molecule == nil {
		return dropComponents(m.reference, m.reference.Defensive)
	}
	return m.Mixture
}

// setReference gives the chains the mixtures of tempering.reference and model.base. stored has the constants of a trained model, or is nil.
func (m plainRecipe) setReference(spec *engine.Spec, stored *Constants) error {
	if m.model.Kind() != Plain {
		return nil
	}
	if m.model.Mixture != nil {
		// As base and reference at once it is evaluated only once, but then it decides the units of the chains.
		if m.model.hasPlainMixture() && spec.Sampler.Mass.FollowsData() && spec.Sampler.TakesProposals() && !m.model.ownKernel {
			m.useMixture(spec)
			m.model.proposeFromReference(spec)
			return nil
		}
		spec.Network = models.WithMixture(spec.Network, m.model.Mixture)
		spec.Start = spec.Base
		spec.Base = nil
	}
	if !m.model.hasPlainMixture() {
		return nil
	}
	if m.model.reference == nil && m.model.facts != nil {
		m.model.reference = m.model.facts.reference
	}
	if m.model.reference == nil {
		if err := m.fitReference(spec, stored == nil || stored.refit); err != nil {
			return err
		}
	}
	if m.model.molecule != nil {
		spec.SetMixture(m.model.molecule.NewReference(m.model.reference))
	} else if bounds := m.model.bounds(); bounds != nil {
		spec.SetMixture(bounds.RestrictMixture(m.model.reference, m.model.coordinates, m.model.Gaussian))
	} else {
		spec.SetMixture(m.model.reference)
	}
	m.model.proposeFromReference(spec)
	return nil
}

// useMixture replaces the Gaussian base and reference by the model's mixture.
func (m plainRecipe) useMixture(spec *engine.Spec) {
	spec.SetMixture(m.model.Mixture)
	spec.Base = m.model.Mixture
}

// fitReference sets the reference of a model whose checkpoint has none. With fitsWall, a whitened training takes the shape of its wall from it.
func (m plainRecipe) fitReference(spec *engine.Spec, fitsWall bool) error {
	fitted := m.model.Mixture
	if fitted == nil {
		rows := m.model.trainingRows()
		if rows == nil || rows.N() == 0 {
			return advice.Keyf("tempering.reference", "mixture is fitted to the training rows, which are missing, changed or too many to read again: put them back, or use gaussian")
		}
		found, err := m.model.searchMixture(rows, models.NumParams(m.model.Network))
		if err != nil {
			return advice.Keyf("tempering.reference", "mixture: %w; use gaussian", err)
		}
		fitted = dropComponents(found, 1)
	}
	if m.model.molecule != nil {
		m.model.reference = addDefensive(fitted, m.model.moleculeFitter().listDefensive(fitted))
		return nil
	}
	if fitsWall && spec.Wall() != nil && m.model.whitener().isAsked() {
		m.fitEllipsoid(fitted)
		spec.Base = m.model.ellipsoid
	}
	in, dim := m.model.coordinates, fitted.Dim()
	wide := []component{{gaussianWeight, in.Select(m.model.Gaussian.Mean), in.Select(m.model.Gaussian.Std), 1}}
	if ellipsoid := m.model.ellipsoid.Reduce(in, m.model.Data.Dim); ellipsoid != nil {
		wide[0] = component{gaussianWeight, ellipsoid[:dim], ellipsoid.Factor(dim), m.model.Config.Tempering.ReferenceScale}
	}
	wall := spec.Wall().Reduce(in, m.model.Data.Dim)
	widths := wall.Cover(dim)
	for _, width := range widths {
		wide = append(wide, component{wallWeight / float64(len(widths)), wall[:dim], wall.Factor(dim), width})
	}
	m.model.reference = addDefensive(fitted, wide)
	return nil
}

// proposeFromReference gives chains on a ladder from a mixture at least one independence proposal, which is how they change their mode.
func (m *Model) proposeFromReference(spec *engine.Spec) {
	if m.hasPlainMixture() && spec.Reference != nil && spec.Sampler.TakesProposals() {
		spec.Sampler.Independent = max(1, spec.Sampler.Independent)
	}
}

// searchMixture fits a mixture to a sample of the rows, as a training sees them, for a network with so many weights.
func (m *Model) searchMixture(d *datasets.Dataset, weights int) (*models.NormalMixture, error) {
	const rowsPerDim, minRows = 800, 10_000
	rank := d.Dim - m.coordinates.Constraints()
	rows, o := m.selectMixtureRows(d, min(max(minRows, rowsPerDim*rank), MaxFittedRows, max(1, subset.MaxBlock/rank)))
	if m.molecule != nil {
		rows, rank = m.moleculeFitter().convertFitted(rows), m.molecule.CountCoordinates()
		o.Blocks = nil // Few blocks visit a rare state, so they would refuse it the component without which no chain gets there.
	}
	o.Components = limitComponents(weights, rank)
	mixture, _, err := mixturefit.Fit(rows, rank, o)
	return mixture, err
}

// selectMixtureRows returns the coordinates of at most n rows, [n·rank], and the options of a fit to them.
func (m *Model) selectMixtureRows(d *datasets.Dataset, n int) ([]float64, mixturefit.Options) {
	const minSlowDim = 32 // A fit of fewer columns takes a few seconds.
	rows := m.selectFittedRows([]*datasets.Dataset{d}, n)
	return m.coordinates.Select(rows.values), mixturefit.Options{
		Seed:     m.Config.Seed,
		Plain:    true,
		Quiet:    d.Dim < minSlowDim,
		Noise:    m.Config.Loss.DataNoise,
		Repeated: m.Config.Data.Repeats != "",
		Blocks:   rows.blocks,
		Copies:   rows.copies,
	}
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

// dropComponents returns a mixture without its first n components. That of a search is a background for outliers, which would hide thin directions.
func dropComponents(q *models.NormalMixture, n int) *models.NormalMixture {
	weights := slices.Clone(q.Weights[n:])
	floats.Scale(1/floats.Sum(weights), weights)
	return &models.NormalMixture{Weights: em.SingleShares(weights), Means: q.Means[n:], Factors: q.Factors[n:], Shares: q.Shares, Widths: q.Widths}
}

// component is a Gaussian whose covariance has the root width·factor. The factor is lower triangular, [dim·dim], or its diagonal, [dim].
type component struct {
	weight       float64
	mean, factor []float64
	width        float64
}

// addDefensive returns a fitted mixture with defensive components before its own.
func addDefensive(fitted *models.NormalMixture, defensive []component) *models.NormalMixture {
	q := &models.NormalMixture{Shares: fitted.Shares, Widths: fitted.Widths, Defensive: len(defensive)}
	usualWidth := fitted.Widths[floats.MaxIdx(fitted.Shares)]
	for _, c := range defensive {
		factor := make([]float64, len(fitted.Factors[0]))
		stride := 1
		if len(factor) > len(c.factor) {
			stride = len(c.mean) + 1
		}
		for j, v := range c.factor {
			factor[j*stride] = v * c.width / usualWidth
		}
		q.Weights = append(q.Weights, c.weight)
		q.Means = append(q.Means, c.mean)
		q.Factors = append(q.Factors, backend.Single(factor))
	}
	weights := slices.Clone(fitted.Weights)
	floats.Scale(1-floats.Sum(q.Weights), weights)
	q.Weights = em.SingleShares(append(q.Weights, weights...))
	q.Means = append(q.Means, fitted.Means...)
	q.Factors = append(q.Factors, fitted.Factors...)
	return q
}
