package model

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// plainRecipe is E(x) = f(x) − log q(x) for real numbers, with a flat base q, a Student distribution, a mixture, a Gaussian or none. The other recipes embed it.
type plainRecipe struct {
	model   *Model
	sampler Sampler
}

func newPlainRecipe(m *Model) plainRecipe { return plainRecipe{m, m.Sampler()} }

func (m plainRecipe) fit(*Constants) (models.Fit, error) {
	if m.model.Own {
		return models.Fit{}, nil
	}
	q, err := m.model.gaussian(1)
	if err != nil {
		return models.Fit{}, advice.Keyf("data", "%w", err)
	}
	return models.Fit{Gaussian: &q}, nil
}

func (m plainRecipe) wrap(network models.Network, _ models.Fit) (models.Network, error) {
	return network, nil
}

func (m plainRecipe) prepareRows() error {
	m.noteFewValues()
	if m.model.Data.ScaleNote() != "" && m.model.needsOwnUnits() {
		m.model.dropScaleNote()
	}
	if err := m.model.wrapAngles(); err != nil {
		return err
	}
	return m.refuseMissing()
}

func (m plainRecipe) conditioning() Conditioning { return m.model.inspect().noteRows(!m.model.NoLaw) }

// refuseMissing returns an error if rows have missing values, which only a transform of the columns can impute.
func (m plainRecipe) refuseMissing() error {
	for _, d := range []*datasets.Dataset{m.model.Data, m.model.Data.Validation, m.model.Test} {
		if d != nil && d.Gaps != nil {
			return advice.Keyf("data", "%s has rows with missing values, and the model has no transform of the columns to draw them with: use data.missing: drop", m.model.Data.Name)
		}
	}
	return nil
}

// noteFewValues warns of columns with few different values, on which a smooth density can grow without bound.
func (m plainRecipe) noteFewValues() {
	const inspectedRows, maxValues, minRowsPerValue, maxNames = 2000, 30, 10, 10
	d := m.model.Data
	isArray := len(d.Columns) != d.Dim
	if m.model.ownRows || d.N() == 0 || isArray && (m.model.Kind() != Plain || !m.model.Config.Recipe().IsPlain || m.model.Config.Loss.DataNoise > 0) {
		return
	}
	var few []string
	names := d.Columns
	wayOut := "name them in data.categories, or use the default model of tables"
	if isArray {
		names = m.model.coordinateNames()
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
	if err := m.setDomain(stored); err != nil { // It may move the rows.
		return err
	}
	q, err := m.referenceGaussian()
	if err != nil {
		return err
	}
	chains.Spec.Domain = m.model.domain
	if m.model.Kind() == Plain && m.model.Mixture != nil {
		q = m.model.Mixture.Moments()
	}
	m.setBase(&chains.Spec, q, stored)
	if err := m.setFlatBase(&chains.Spec, stored); err != nil {
		return err
	}
	if err := m.setReference(&chains.Spec, stored); err != nil {
		return err
	}
	if err := m.setStudentBase(&chains.Spec, stored); err != nil {
		return err
	}
	m.model.moleculeFitter().addWall(&chains.Spec)
	if m.model.Data.ScaleNote() != "" && m.model.whitener().denseLayers() != nil && len(m.model.Config.Loss.Terms) == 0 {
		m.model.dropScaleNote()
	}
	return nil
}

// fitEllipsoid sets the ellipsoid with the covariance of a mixture of the coordinates that holds the training rows, with their noise.
func (m plainRecipe) fitEllipsoid(q *models.NormalMixture) {
	n, read := m.readEnclosedRows()
	noise, in := m.model.Config.Loss.DataNoise, m.model.coordinates
	stream := rng.New(m.model.Config.Seed, rng.Evaluate, judgedStream, 1)
	row := make([]float64, m.model.Data.Dim)
	m.model.ellipsoid = flat.FitWhitened(q, n, func(out []float64, k int) {
		read(row, k)
		if copy(out, in.Select(row)); noise > 0 {
			floats.AddScaled(out, noise, stream.Normals(len(out)))
		}
	}).Expand(in, q.Dim())
}

// readEnclosedRows returns the number of the training rows that a wall must hold, and a function that writes row k of these, [dim].
func (m plainRecipe) readEnclosedRows() (n int, read func(out []float64, k int)) {
	rows := rowset.ChooseByWeight(m.model.Data.N(), m.model.Data.Dim, m.model.fitAll, m.model.fittedWeights())
	augmented := subset.Augmented(m.model.Data)
	return len(rows), func(out []float64, k int) { augmented(out, rows[k]) }
}

// setFlatBase fits the wall of a model.base that has one, or takes that of a trained model. It ignores coordinates with two bounds, unless
// the ladder starts from a mixture, whose defensive components must reach the wall however far these bounds are.
func (m plainRecipe) setFlatBase(spec *engine.Spec, stored *Constants) error {
	bounds := m.model.domain
	if m.model.hasPlainMixture() {
		bounds = nil
	}
	switch base := m.model.Config.Model.Base; {
	case stored != nil && !stored.refit:
		m.model.wall = stored.flat
		m.model.ellipsoid = stored.ellipsoid
	case m.model.molecule != nil:
		m.model.wall = m.model.molecule.Wall().Sphere()
	case models.HasWall(base) && !bounds.Compact():
		q, err := m.model.gaussian(1)
		if err != nil {
			return advice.Keyf("data", "%w", err)
		}
		n, read := m.readEnclosedRows()
		m.model.wall = flat.Fit(flat.Without(q, bounds), m.model.Config.Loss.DataNoise, n, read)
	}
	if m.model.wall != nil {
		spec.Base, m.model.data.Base = m.model.wall, m.model.wall
		if m.model.ellipsoid != nil {
			spec.Base = m.model.ellipsoid
		}
	}
	return nil
}

// referenceGaussian returns the Gaussian of the training rows with the width of the reference.
func (m plainRecipe) referenceGaussian() (models.Gaussian, error) {
	scale := m.model.Config.Tempering.ReferenceScale
	q, err := m.model.gaussian(scale)
	if err != nil {
		return q, advice.Keyf("tempering.reference_scale", "%w", err)
	}
	for i, sd := range q.Std { // the model is trained on rows with noise
		q.Std[i] = math.Hypot(sd, scale*m.model.Config.Loss.DataNoise)
	}
	return q, nil
}

// setBase makes q the base and the reference, as far as the experiment has them. A trained model keeps the base that it has stored.
func (m plainRecipe) setBase(spec *engine.Spec, q models.Gaussian, stored *Constants) {
	hasBase := m.model.Config.Model.Base == "gaussian" || m.model.Config.Model.Base == "mixture"
	hasBase = hasBase && innerOf(m.model.Network) == nil // on noise levels the Gaussian is a part of the network
	if stored != nil {
		if hasBase = stored.Base != nil; hasBase {
			q = *stored.Base
		}
	}
	m.model.Gaussian = q
	if hasBase {
		m.model.Base, m.model.data.Base, spec.Base = &q, &q, &q
	}
	if m.model.Config.Tempering.Fresh() || m.model.Kind() == Plain && m.model.hasPlainMixture() {
		m.model.Reference, spec.Reference = &q, &q
	}
}

func (m plainRecipe) writeBatch(step, from, to int, x []float32, labels []int32) error {
	d, buffer := m.model.Data, make([]float64, m.model.Data.Dim)
	if d.Rows != nil && !m.model.augments() { // in memory, where a copy would take as long as the rest
		return m.model.fillBatch(step, from, to, x, labels, func(row, _ int) []float64 { return d.Rows[row*d.Dim:][:d.Dim] })
	}
	return m.model.fillBatch(step, from, to, x, labels, func(row, position int) []float64 {
		d.ReadRow(buffer, row)
		d.Augment(buffer, step, position)
		return buffer
	})
}

func (m plainRecipe) storeStatistics(f *Facts) error {
	q, err := m.model.gaussian(1)
	f.Gaussian = &q
	f.reference, f.large = m.model.reference, m.model.studentMixtures().largeMixture()
	return err
}

func (m plainRecipe) encoding() encoding { return scalingOnly{m.model} }

func (m plainRecipe) encoded() *Model { return m.model.withTestRowsInSubspace() }

func (m plainRecipe) describe(to *ask.Model, _ engine.SamplerConfig) {
	to.Spread, to.Domain = &m.model.Gaussian, m.model.domain
	if m.model.domain.Constraints() == 0 { // Otherwise it describes only some of the cells.
		to.Reference = ReferenceMixture(m.model)
	}
	if m.model.Kind() == Plain && m.model.Mixture != nil {
		to.Mixture = m.model.Mixture
		to.Network = m.model.Network.(models.Energy)
		to.MixtureRows = min(m.model.TrainingRows(), MaxFittedRows)
	}
}

// scalingOnly is the encoding whose states are the rows themselves.
type scalingOnly struct{ model *Model }

func (scalingOnly) encodeRow(state []float64, d *datasets.Dataset, i int, _ *rng.Stream) float64 {
	d.ReadRow(state, i)
	return 0
}

func (scalingOnly) decodeRows(states []float32) []float64 { return backend.To64(states) }

func (scalingOnly) decodeSamples(*Samples) {}

func (m scalingOnly) encodePoints(x []float64) (states, logDets []float64) {
	states = m.model.Constants().Data.Scaled(x)
	if m.model.domain.Angles()+m.model.domain.Ignored() > 0 {
		states = slices.Clone(states)
		m.model.domain.Wrap(states)
	}
	return states, nil
}

func (m scalingOnly) pullBack(scores, _ []float64) {
	scale := m.model.Constants().Data.Scale
	for i := range scores { // z = (x − shift)·scale
		scores[i] *= scale[i%len(scale)]
	}
}

func (m scalingOnly) sampleEnergies(l engine.Learner, x []float32, _ []float64) ([]float64, error) {
	return WithTails(m.model, l).Energies(x)
}

func (scalingOnly) scalingNote() string { return "; the network sees (x - data_shift) * data_scale" }

// baseNote says what the model is if a user's network is only a part of a plain energy, or if it lies in a subspace; otherwise "".
func baseNote(m *Model) string {
	note, constraints := addedBase(m), m.domain.Constraints()
	if constraints == 0 {
		return note
	}
	within := fmt.Sprintf("the rows span %d of %d dimensions, and the model is a density within that subspace", m.Data.Dim-constraints, m.Data.Dim)
	if m.domain.Ignored() > 0 {
		within = "the network ignores translations, so every row is centred; " + within
	}
	if m.molecule != nil {
		within += "; it ignores rotations too, so the mixture and the chains use bonds, angles and torsions"
	}
	return strings.TrimSuffix(within+"; "+note, "; ")
}

func addedBase(m *Model) string {
	const alone = "; with model.base: flat it is the network alone"
	switch {
	case !m.Config.Model.FromFile() && !m.Own:
	case IsCorrection(m):
		return "the model is a fitted mixture of Student distributions, which your network corrects" + alone
	case m.students.base != nil && m.Config.Model.Blend:
		return "the model is the blend of a fitted mixture with your network and the energy of one Student distribution" + alone
	case m.students.base != nil:
		return "the energy is your network plus that of a Student distribution, which confines the chains" + alone
	case m.Kind() == Plain && m.Mixture != nil:
		return "the energy is your network plus that of a fitted Gaussian mixture" + alone
	case m.Kind() == Plain && m.Base != nil && !m.domain.Compact():
		return "the energy is your network plus that of a Gaussian, which confines the chains" + alone
	case m.Kind() == Table && m.table.transform == nil:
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
	return withoutBlend(m.chains.Spec).Wall()
}
