package model

import (
	"context"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Kind says how a model is put together.
type Kind = experiment.Kind

// The kinds of models.
const (
	Plain, Table, Noise, Scales = experiment.Plain, experiment.Table, experiment.Noise, experiment.Scales
	Discrete, Flow, Conditional = experiment.Discrete, experiment.Flow, experiment.Conditional
	Opaque                      = experiment.Opaque
)

// Kind returns that of the experiment's recipe. For a model that has only rows, these decide.
func (m *Model) Kind() Kind {
	_, isField := m.Network.(models.Field)
	switch {
	case m.kind != "":
		return m.kind
	case m.Data.Space.Discrete():
		return Discrete
	case isField:
		return Flow
	}
	return Plain
}

// recipe returns the implementation of the model's kind. It is not stored, since models are copied with other rows and settings.
func (m *Model) recipe() recipe {
	plain := newPlainRecipe(m)
	switch m.Kind() {
	case Table:
		return tableRecipe{plain, m.Table()}
	case Noise:
		return noiseRecipe{plain, &m.Noise}
	case Scales:
		return scalesRecipe{noiseRecipe{plain, &m.Noise}}
	case Discrete:
		return discreteRecipe{plain, m.Discrete()}
	case Flow:
		return flowRecipe{plain}
	case Opaque:
		return opaqueRecipe{flowRecipe{plain}}
	case Conditional:
		return conditionalRecipe{plain, m.Contexts()}
	}
	return plain
}

// A recipe is what differs between families of models. Each embeds plainRecipe, overrides what it does differently, and has the type with
// its own state, such as [Tabular]. None embeds the model, since the compiler would write a wrapper for each of its methods in every recipe.
type recipe interface {
	builder
	samplingRecipe
	writer
	// encoding returns the map between the rows of the data and the states of the chains.
	encoding() encoding
	// encoded implements [Model.Encoded].
	encoded() *Model
	// conditioning implements [Model.Conditioning].
	conditioning() Conditioning
	// describe adds what conditional questions need to know about the recipe. ladder explores the model with an exact kernel.
	describe(to *ask.Model, ladder engine.SamplerConfig)
}

// A builder makes a model from an experiment and its rows. [Build] calls the first four methods in this order. Their argument stored has
// the constants of a trained model, and is nil if these are to be estimated from the rows.
type builder interface {
	// fit estimates or restores what the network takes from the data.
	fit(stored *Constants) (models.Fit, error)
	// wrap returns the network that is trained, given the caller's or that of the model section.
	wrap(network models.Network, fit models.Fit) (models.Network, error)
	// prepareRows checks that the recipe can model the rows, and adapts the notes about them.
	prepareRows() error
	// configure sets the base, the reference and the source of the rows for the chains of an energy.
	configure(chains *engine.TrainerConfig, stored *Constants) error
	// writeBatch writes at least rows from to to of the batch of a step into x, [batch·dim], and their labels unless that is nil.
	writeBatch(step, from, to int, x []float32, labels []int32) error
	// storeStatistics adds the statistics of the training rows that a checkpoint keeps.
	storeStatistics(f *Facts) error
}

// A samplingRecipe has what a [Sampler] does differently for a family of models.
type samplingRecipe interface {
	// features says which options of a draw the recipe reads.
	features() drawFeatures
	// defaultGap returns the scans between two of n samples in a chain.
	defaultGap(n int) int
	// sample draws states, with options that are valid and have a seed.
	sample(ctx context.Context, b *backend.Backend, w Snapshot, o DrawOptions) (*Samples, error)
	// restrict replaces the drawn states that the model rules out, although its chains reach them.
	restrict(ctx context.Context, b *backend.Backend, w Snapshot, s *Samples, seed uint64) error
	// addLadder sets the reference and the number of ladders for a model whose experiment has no linear path.
	addLadder(cfg *engine.SamplerConfig)
	// startingStates converts training rows, which may be nil, to states at which chains can start.
	startingStates(rows *datasets.Dataset) *datasets.Dataset
}

// drawFeatures are the options of [DrawOptions] that not every recipe reads.
type drawFeatures struct {
	label, guidance bool
	denoising       bool // Raw, Quick and PNG
	fixedPath       bool // the rungs belong to the model, so past models cannot replace them
	repulsion       bool // see [Sampler.SampleRepulsive]
	separate        bool // each sample has a run of its own, so that they can be drawn in parts
}

// A writer gives samples the form of the data's file.
type writer interface {
	// records returns the header of a table of samples, nil for none, and a function that appends the fields of sample i.
	records(s *Samples) (names []string, record func(out []string, i int) []string, err error)
	// textColumns reports for each column of that table whether it has words.
	textColumns() []bool
	// arrays returns further arrays for an npz file of samples, and a remark about them that begins with a separator.
	arrays(s *Samples) (arrays []datasets.Array, note string, err error)
}

// An encoding maps between the three forms of a data point:
//
//	point   in the units of the data's file; what users give and get
//	row     as Model.Data has it: scaled, with the noise of categories and of data.dequantise; also Samples.X and figures
//	state   the coordinates z of the base, the network and the chains; what a learner takes
//
// logDet is log |det ∂z/∂x| where it depends on the point. The constant of a scaling is left out, as it is in the energy.
type encoding interface {
	// encodeRow writes the state for row i of d, [dim]. noise places it within the intervals that its values stand for.
	encodeRow(state []float64, d *datasets.Dataset, i int, noise *rng.Stream) (logDet float64)
	// decodeRows converts states [n·dim] to rows.
	decodeRows(states []float32) []float64
	// decodeSamples replaces the states of samples by rows, and keeps their points if these cannot be recovered from the rows.
	decodeSamples(s *Samples)
	// encodePoints converts points [n·dim] to states without noise. logDets is [n], or nil if all are 0.
	encodePoints(x []float64) (states, logDets []float64)
	// pullBack converts the scores of states, [n·dim] or nil, in place to those of the points x.
	pullBack(scores, x []float64)
	// sampleEnergies returns the energies of the rows x [n·dim] of samples. points has them in the units of the file, or is nil.
	sampleEnergies(l engine.Learner, x []float32, points []float64) ([]float64, error)
	// scalingNote returns what an npz file of scaled samples says about its shift and scale, beginning with a separator; it may be empty.
	scalingNote() string
}
