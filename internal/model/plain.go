package model

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/flat"
	"github.com/kelvin-ebm/kelvin/internal/data/fitrows"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/fault"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// plainRecipe is E(x) = f(x) − log q(x) for real numbers, with a flat base q, a mixture, a Gaussian or none. The other recipes embed it.
type plainRecipe struct{ *Model }

func (m plainRecipe) fit(*Constants) (models.Fit, error) {
	if m.Own {
		return models.Fit{}, nil
	}
	q, err := m.gaussian(1)
	if err != nil {
		return models.Fit{}, fault.Keyf("data", "%w", err)
	}
	return models.Fit{Gaussian: &q}, nil
}

func (m plainRecipe) wrap(network models.Network, _ models.Fit) (models.Network, error) {
	return network, nil
}

func (m plainRecipe) prepareRows() error {
	m.noteFewValues()
	if m.Data.ScaleNote() != "" && m.needsOwnUnits() {
		m.dropScaleNote()
	}
	if err := m.wrapAngles(); err != nil {
		return err
	}
	return m.refuseMissing()
}

func (m plainRecipe) conditioning() Conditioning { return m.inspectRows(!m.NoLaw) }

// refuseMissing returns an error if rows have missing values, which only a transform of the columns can impute.
func (m plainRecipe) refuseMissing() error {
	for _, d := range []*datasets.Dataset{m.Data, m.Data.Validation, m.Test} {
		if d != nil && d.Gaps != nil {
			return fault.Keyf("data", "%s has rows with missing values, and the model has no transform of the columns to draw them with: use data.missing: drop", m.Data.Name)
		}
	}
	return nil
}

// noteFewValues warns of columns with few different values, on which a smooth density can grow without bound.
func (m plainRecipe) noteFewValues() {
	const inspectedRows, maxValues, minRowsPerValue, maxNames = 2000, 30, 10, 10
	d := m.Data
	isArray := len(d.Columns) != d.Dim
	if m.ownRows || d.N() == 0 || isArray && (m.Kind() != Plain || m.Config.Train.Whiten == nil || m.Config.Loss.DataNoise > 0) {
		return
	}
	var few []string
	names := d.Columns
	wayOut := "name them in data.categories, or use the default model of tables"
	if isArray {
		names = m.coordinateNames()
		wayOut = "add uniform noise as wide as their steps, or use the default model of tables"
	}
	rows := subset.Evenly(d, inspectedRows)
	for j, name := range names {
		values := map[float64]bool{}
		for at := j; at < len(rows) && len(values) <= maxValues; at += d.Dim {
			values[rows[at]] = true
		}
		if n := len(values); n > 1 && n <= maxValues && minRowsPerValue*n <= d.N() {
			few = append(few, name)
		}
	}
	if len(few) > 0 {
		d.Notes = append(slices.Clip(d.Notes), fmt.Sprintf("columns with few different values, which this model cannot fit: %s; %s",
			strings.Join(few[:min(len(few), maxNames)], ", "), wayOut))
	}
}

func (m plainRecipe) configure(chains *engine.TrainerConfig, stored *Constants) error {
	q, err := m.referenceGaussian()
	if err != nil {
		return err
	}
	if err := m.setDomain(stored); err != nil {
		return err
	}
	chains.Spec.Domain = m.domain
	if m.Kind() == Plain && m.Mixture != nil {
		q = m.Mixture.Moments()
	}
	m.setBase(&chains.Spec, q, stored)
	if err := m.setFlatBase(&chains.Spec, stored); err != nil {
		return err
	}
	if err := m.setReference(&chains.Spec, stored); err != nil {
		return err
	}
	if m.Data.ScaleNote() != "" && m.denseLayers() != nil && len(m.Config.Loss.Terms) == 0 {
		m.dropScaleNote()
	}
	return nil
}

// setMixtureBase fits the mixture of model.base, or takes that of a trained model, and bounds the network that corrects it.
func (m plainRecipe) setMixtureBase(stored *Constants) error {
	switch {
	case stored != nil && stored.Mixture != nil && stored.ellipsoid != nil:
		m.Mixture = stored.Mixture
		m.ellipsoid = stored.ellipsoid
	case stored == nil && m.Config.Model.Base == "mixture" && m.Config.Train.Whiten != nil:
		fitted, err := m.fitBaseMixture()
		if err != nil {
			return err
		}
		m.Mixture = fitted
	default:
		return nil
	}
	if stored == nil || stored.refit {
		m.fitEllipsoid(m.Mixture)
	}
	m.Network = flat.Projected{Network: m.Network, Onto: m.ellipsoid}
	return nil
}

// fitBaseMixture fits the mixture of model.base to the training rows.
func (m *Model) fitBaseMixture() (*models.NormalMixture, error) {
	fitted, err := m.searchMixture(m.Data, workOfBase*models.NumParams(m.Network))
	if err != nil {
		return nil, fault.Keyf("model.base", "mixture: %w; use gaussian", err)
	}
	return dropComponents(fitted, 1), nil
}

// fitEllipsoid sets the ellipsoid with the covariance of a mixture that holds the training rows, with their noise.
func (m plainRecipe) fitEllipsoid(q *models.NormalMixture) {
	n, read := m.readEnclosedRows()
	noise := m.Config.Loss.DataNoise
	stream := rng.New(m.Config.Seed, rng.Evaluate, judgedStream, 1)
	m.ellipsoid = flat.FitWhitened(q, n, func(out []float64, k int) {
		read(out, k)
		if noise > 0 {
			floats.AddScaled(out, noise, stream.Normals(len(out)))
		}
	})
}

// readEnclosedRows returns the number of the training rows that a wall must hold, and a function that writes row k of these, [dim].
func (m plainRecipe) readEnclosedRows() (n int, read func(out []float64, k int)) {
	rows := fitrows.ByWeight(m.Data.N(), m.Data.Dim, m.fitAll, m.fittedWeights())
	augmented := subset.Augmented(m.Data)
	return len(rows), func(out []float64, k int) { augmented(out, rows[k]) }
}

// setFlatBase fits the wall of model.base: flat, or takes that of a trained model.
func (m plainRecipe) setFlatBase(spec *engine.Spec, stored *Constants) error {
	switch {
	case stored != nil && !stored.refit:
		spec.Flat = stored.flat
		m.ellipsoid = stored.ellipsoid
	case m.Config.Model.Base == "flat" && !m.domain.Compact():
		q, err := m.gaussian(1)
		if err != nil {
			return fault.Keyf("data", "%w", err)
		}
		n, read := m.readEnclosedRows()
		spec.Flat = flat.Fit(flat.Without(q, m.domain), m.Config.Loss.DataNoise, n, read)
	}
	m.data.Flat = spec.Flat
	if spec.Flat != nil && m.ellipsoid != nil {
		spec.Flat = m.ellipsoid
	}
	return nil
}

// referenceGaussian returns the Gaussian of the training rows with the width of the reference.
func (m plainRecipe) referenceGaussian() (models.Gaussian, error) {
	scale := m.Config.Tempering.ReferenceScale
	q, err := m.gaussian(scale)
	if err != nil {
		return q, fault.Keyf("tempering.reference_scale", "%w", err)
	}
	for i, sd := range q.Std { // the model is trained on rows with noise
		q.Std[i] = math.Hypot(sd, scale*m.Config.Loss.DataNoise)
	}
	return q, nil
}

// setBase makes q the base and the reference, as far as the experiment has them. A trained model keeps the base that it has stored.
func (m plainRecipe) setBase(spec *engine.Spec, q models.Gaussian, stored *Constants) {
	hasBase := m.Config.Model.Base == "gaussian" || m.Config.Model.Base == "mixture"
	hasBase = hasBase && innerOf(m.Network) == nil // on noise levels the Gaussian is a part of the network
	if stored != nil {
		if hasBase = stored.Base != nil; hasBase {
			q = *stored.Base
		}
	}
	m.Gaussian = q
	if hasBase {
		m.Base = &q
	}
	if m.Config.Tempering.Fresh() {
		m.Reference = &q
	}
	m.data.Base = m.Base
	spec.Base, spec.Reference = m.Base, m.Reference
}

func (m plainRecipe) writeBatch(step, from, to int, x []float32, labels []int32) error {
	d, buffer := m.Data, make([]float64, m.Data.Dim)
	if d.Rows != nil && !m.augments() { // in memory, where a copy would take as long as the rest
		return m.fillBatch(step, from, to, x, labels, func(row, _ int) []float64 { return d.Rows[row*d.Dim:][:d.Dim] })
	}
	return m.fillBatch(step, from, to, x, labels, func(row, position int) []float64 {
		d.ReadRow(buffer, row)
		d.Augment(buffer, step, position)
		return buffer
	})
}

func (m plainRecipe) storeStatistics(f *Facts) error {
	q, err := m.gaussian(1)
	f.Gaussian = &q
	f.reference = m.reference
	return err
}

func (m plainRecipe) encoding() encoding { return scalingOnly(m) }

func (m plainRecipe) encoded() *Model { return m.withTestRowsInSubspace() }

func (m plainRecipe) describe(to *ask.Model, _ engine.SamplerConfig) {
	to.Spread, to.Domain = &m.Gaussian, m.domain
	to.Reference = ReferenceMixture(m.Model)
	if m.Kind() == Plain && m.Mixture != nil {
		to.Mixture = m.Mixture
		to.Network = m.Network.(models.Energy)
		to.MixtureRows = min(m.TrainingRows(), MaxFittedRows)
	}
}

// scalingOnly is the encoding whose states are the rows themselves.
type scalingOnly struct{ *Model }

func (scalingOnly) encodeRow(state []float64, d *datasets.Dataset, i int, _ *rng.Stream) float64 {
	d.ReadRow(state, i)
	return 0
}

func (scalingOnly) decodeRows(states []float32) []float64 { return backend.To64(states) }

func (scalingOnly) decodeSamples(*Samples) {}

func (m scalingOnly) encodePoints(x []float64) (states, logDets []float64) {
	states = m.Constants().Data.Scaled(x)
	if m.domain.Angles() > 0 {
		states = slices.Clone(states)
		m.domain.Wrap(states)
	}
	return states, nil
}

func (m scalingOnly) pullBack(scores, _ []float64) {
	scale := m.Constants().Data.Scale
	for i := range scores { // z = (x − shift)·scale
		scores[i] *= scale[i%len(scale)]
	}
}

func (scalingOnly) sampleEnergies(l engine.Learner, x []float32, _ []float64) ([]float64, error) {
	return l.Energies(x)
}

func (scalingOnly) scalingNote() string { return "; the network sees (x - data_shift) * data_scale" }

// BaseNote says what the model is if a user's network is only a part of a plain energy, or if it lies in a subspace; otherwise "".
func BaseNote(m *Model) string {
	note, constraints := addedBase(m), m.domain.Constraints()
	if constraints == 0 {
		return note
	}
	within := fmt.Sprintf("the rows span %d of %d dimensions, and the model is a density within that subspace", m.Data.Dim-constraints, m.Data.Dim)
	return strings.TrimSuffix(within+"; "+note, "; ")
}

func addedBase(m *Model) string {
	const alone = "; with model.base: flat it is the network alone"
	switch {
	case !m.Config.Model.FromFile() && !m.Own:
	case m.Kind() == Plain && m.Mixture != nil:
		return "the energy is your network plus that of a fitted Gaussian mixture" + alone
	case m.Kind() == Plain && m.Base != nil && !m.domain.Compact():
		return "the energy is your network plus that of a Gaussian, which confines the chains" + alone
	case m.Kind() == Table && m.transform == nil:
		return "the energy is your network on whitened rows plus that of a Gaussian mixture" + alone
	case m.Kind() == Discrete && m.Config.Model.Base == "sites":
		return "the energy is your network plus that of independent sites" + alone
	}
	return ""
}

// EllipsoidOf returns the ellipsoid around the rows of a plain energy: its wall, or that onto which its states are projected; nil for none.
func EllipsoidOf(m *Model) flat.Base {
	if m.ellipsoid != nil {
		return m.ellipsoid
	}
	return withoutBlend(m.chains.Spec).Flat
}
