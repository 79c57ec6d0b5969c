package model

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/fit/mixturefit"
	"github.com/kelvin-ebm/kelvin/internal/fit/tablefit"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// tableRecipe is E(x) = f(z) − log q(z) − log |det ∂z/∂x|: a network f corrects a Gaussian mixture q (model.base: mixture). Under
// model.transform: auto, z is a monotone map of each column, and rules and trees may add terms; otherwise z is the scaled row.
type tableRecipe struct {
	plainRecipe
	table Tabular
}

// tableState is what a table adds to a model. A conditional model may have the transform too.
type tableState struct {
	// transform maps points in the units of the file to the states of the chains; nil if these are the rows of Data.
	transform *columns.Transform
	imputer   *imputer // nil without a transform
	// logCorrections has the part of [Model.LogDet] that the trees add, for the test rows of [Model.Encoded].
	logCorrections map[*datasets.Dataset][]float64
}

// Tabular is a model as a table: the transform of its columns, its rules and trees, and its cells and missing values. Other models have none
// of these.
type Tabular struct {
	*tableState
	model *Model
}

// Table returns the model as a table.
func (m *Model) Table() Tabular { return Tabular{&m.table, m} }

// Transform returns the map from the units of the file to the states of a table's model; nil if the states are the rows of Data.
func (tb Tabular) Transform() *columns.Transform { return tb.transform }

// MaxFittedRows limits the rows for fitting a mixture.
const MaxFittedRows = 50_000

// MaxEncodedRows limits the training rows that [Model.Encoded] converts to states, unless there are more test rows.
const MaxEncodedRows = 20_000

func (m tableRecipe) fit(stored *Constants) (models.Fit, error) {
	fit, err := m.plainRecipe.fit(stored)
	if err != nil {
		return fit, err
	}
	if stored != nil {
		m.model.Mixture, m.table.transform = stored.Mixture, stored.transform
	} else if err := m.fitMixture(); err != nil {
		return fit, err
	}
	fit.Mixture = m.model.Mixture
	return fit, nil
}

func (m tableRecipe) wrap(network models.Network, _ models.Fit) (models.Network, error) {
	if energy, ok := network.(models.Energy); ok {
		return models.Whitened(energy, m.model.Mixture), nil
	}
	return network, nil
}

// conditioning finds nothing: the mixture whitens the rows, and has a component for outliers.
func (m tableRecipe) conditioning() Conditioning { return Conditioning{} }

func (m tableRecipe) prepareRows() error {
	m.model.dropScaleNote()
	if m.table.transform == nil {
		return m.plainRecipe.prepareRows()
	}
	m.table.imputer = newImputer(m.model.Mixture) // also without missing values: a model that was opened without its rows may read them later
	m.imputeTestRows()
	m.noteRules()
	if m.table.transform.Corrected() && m.model.Data.N() > 0 {
		m.model.batches = m.residualBatches()
	}
	return nil
}

func (m tableRecipe) configure(chains *engine.TrainerConfig, stored *Constants) error {
	if len(m.model.Config.Loss.Terms) > 0 {
		return advice.Keyf("loss.terms", "not with model.base: mixture, whose network gets transformed rows: use gaussian or none")
	}
	m.setBase(&chains.Spec, m.model.Mixture.Moments(), stored)
	m.useMixture(&chains.Spec)
	m.model.proposeFromReference(&chains.Spec)
	if m.table.transform != nil {
		m.table.readStates(chains)
	}
	return nil
}

// readStates makes the chains read the training rows through the transform of the columns.
func (tb Tabular) readStates(chains *engine.TrainerConfig) {
	chains.Data, chains.SameRows = nil, false
	chains.ReadData = func(out []float64, i int) {
		transformedColumns{tb}.encodeState(out, tb.model.Data, i, rng.New(tb.model.Config.Seed, rng.Dequantise, uint64(i), fixedNoise))
	}
}

func (m tableRecipe) writeBatch(step, from, to int, x []float32, labels []int32) error {
	if m.table.transform == nil {
		return m.plainRecipe.writeBatch(step, from, to, x, labels)
	}
	state, encoding := make([]float64, m.model.Data.Dim), transformedColumns{m.table}
	noise := rng.New(m.model.Config.Seed, rng.Dequantise, uint64(step), batchNoise)
	// The rows take their noise from one stream in turn, so those before from are encoded too.
	return m.model.fillBatch(step, 0, to, x, labels, func(row, _ int) []float64 {
		encoding.encodeState(state, m.model.Data, row, noise)
		return state
	})
}

func (m tableRecipe) encoding() encoding {
	if m.table.transform == nil {
		return m.plainRecipe.encoding()
	}
	return transformedColumns{m.table}
}

func (m tableRecipe) encoded() *Model {
	if m.table.transform == nil {
		return m.model
	}
	out := *m.model
	data, dataLogDets := m.table.StatesOf(m.model.Data, max(m.model.Test.N(), MaxEncodedRows))
	test, testLogDets := m.table.StatesOf(m.model.Test, m.model.Test.N())
	out.Data, out.Test = data, test
	out.logDets = map[*datasets.Dataset][]float64{data: dataLogDets, test: testLogDets}
	out.table.logCorrections = map[*datasets.Dataset][]float64{test: m.table.logCorrectionsOf(test, m.model.Test)}
	return &out
}

func (m tableRecipe) describe(to *ask.Model, ladder engine.SamplerConfig) {
	m.plainRecipe.describe(to, ladder)
	to.Transform, to.Mixture, to.Network = m.table.transform, m.model.Mixture, m.model.Network.(models.Energy)
	to.MixtureRows = min(m.model.TrainingRows(), MaxFittedRows)
}

func (m tableRecipe) startingStates(rows *datasets.Dataset) *datasets.Dataset {
	if m.table.transform == nil || rows == nil || m.model.logDets[rows] != nil { // the last are states already
		return rows
	}
	reader := *m.model
	if rows != m.model.Data { // read for this call: the model's imputer must not keep them alive
		reader.table.imputer = newImputer(m.model.Mixture)
	}
	states, _ := reader.Table().StatesOf(rows, maxStartingRows)
	return states
}

// fitMixture sets Mixture and transform. With model.rules the fit has the validation rows too, and measures its optimism about them. Earlier
// fits left them out: on rows that the mixture has seen, a network gains by overfitting further.
func (m tableRecipe) fitMixture() (err error) {
	section, d := m.model.Config.Model, m.model.Data
	if m.model.hasPlainMixture() && section.Components == nil {
		return m.fitPlainMixture()
	}
	if section.Components == nil || *section.Components == 0 {
		if m.model.Mixture, err = m.earlierMixture(); err != nil {
			return advice.Keyf("model.base", "mixture: %w", err)
		}
		return nil
	}
	o := tablefit.Options{Seed: m.model.Config.Seed, Components: *section.Components, Transform: section.Transform == "auto", Discrete: section.Categories == "discrete"}
	o.Repeated = m.model.Config.Data.Repeats != ""
	o.Refined = o.Transform && len(section.Rules) > 0
	sets := []*datasets.Dataset{d}
	if o.Validated = o.Refined && d.Validation != nil && d.Validation.N() > 0; o.Validated {
		sets = append(sets, d.Validation)
	}
	if section.Trees != nil {
		o.Trees = *section.Trees
		o.Rake = section.Rake != nil && *section.Rake
	}
	fitted := m.model.selectFittedRows(sets, min(MaxFittedRows, max(1, subset.MaxBlock/d.Dim)))
	rows := fitted.values
	o.Gaps = fitted.gaps
	o.Blocks = fitted.blocks
	o.Copies = fitted.copies
	if m.model.hasPlainMixture() {
		plain := o.OfMixture()
		plain.Plain = true
		if m.model.Mixture, _, err = mixturefit.Fit(rows, d.Dim, plain); err != nil {
			return advice.Keyf("model.base", "mixture: %w", err)
		}
		return nil
	}
	if o.Transform {
		o.Ranges = columns.CalendarRanges(d.Columns, d.Times)
		for row := range slices.Chunk(rows, d.Dim) {
			m.model.Unscale(row)
		}
		for _, c := range d.Categories {
			o.Categories = append(o.Categories, [2]int{c.At, len(c.Values)})
		}
	}
	if o.Refined {
		set, err := m.findRules()
		if err != nil {
			return err
		}
		o.Rules = *set
	}
	base, err := tablefit.Fit(rows, d.Dim, o)
	if err != nil {
		return advice.Keyf("model.base", "mixture: %w", err)
	}
	m.model.Mixture, m.table.transform = base.Mixture, base.Transform
	return nil
}

// fitPlainMixture sets Mixture for a network without the key model.components, whose size then limits them.
func (m tableRecipe) fitPlainMixture() error {
	q, err := m.model.gaussian(1)
	if err != nil {
		return advice.Keyf("data", "%w", err)
	}
	network, err := m.model.Config.Model.BuildFitted(m.model.Config.ReadFile, m.model.Data.Dim, m.model.Classes, models.Fit{Gaussian: &q})
	if err != nil {
		return advice.Keyf("model", "%w", err)
	}
	if m.model.Mixture, err = m.model.searchMixture(m.model.Data, models.NumParams(network)); err != nil {
		return advice.Keyf("model.base", "mixture: %w", err)
	}
	return nil
}

// normalDim is the dimension that decides how many components a table can afford. A discrete column costs little, but a table that has
// some is never one of few dimensions.
func normalDim(cfg *experiment.Config, d *datasets.Dataset) int {
	const minMixed = 4
	if cfg.Model.Categories != "discrete" || d.Categories == nil {
		return d.Dim
	}
	return max(minMixed, d.Dim-len(IndicatorColumns(d)))
}

// earlierMixture fits the mixture of model.components: 0, to the training rows including those that validate the network.
func (m tableRecipe) earlierMixture() (*models.NormalMixture, error) {
	const maxRows = 20_000 // rows
	sets := []*datasets.Dataset{m.model.Data}
	if m.model.Data.Validation != nil {
		sets = append(sets, m.model.Data.Validation)
	}
	fitted := m.model.selectFittedRows(sets, maxRows)
	q, _, err := mixturefit.FitEarlier(fitted.values, m.model.Data.Dim, mixturefit.EarlierOptions{Seed: m.model.Config.Seed, Blocks: fitted.blocks})
	return q, err
}
