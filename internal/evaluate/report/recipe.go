package report

import (
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// Reporter draws the figures of one model.
type Reporter struct{ *model.Model }

// New returns the reporter of a model.
func New(m *model.Model) Reporter { return Reporter{m} }

// recipe returns how the model's kind is drawn. A model of rows with noise is drawn like a plain one.
func (r Reporter) recipe() recipe {
	plain := plainRecipe{r.Model, r}
	switch r.Kind() {
	case model.Table:
		return tableRecipe{plain}
	case model.Discrete:
		return discreteRecipe{plain}
	case model.Conditional:
		return conditionalRecipe{plain}
	case model.Flow, model.Opaque:
		return flowRecipe{plain}
	}
	return plain
}

// A recipe is what differs between families of models in figures. Each embeds plainRecipe, and overrides what it does differently.
type recipe interface {
	// figureKinds returns the possible figures other than the landscape, as the plot command names them.
	figureKinds() []string
	// sections returns the recipe's own parts of a report, which compare samples with test rows.
	sections(s *model.Samples) []plots.Section
	// samplesFigure implements [Reporter.SamplesFigure].
	samplesFigure(samples *model.Samples, step int) (*plots.Figure, error)
	// ownFigures returns the further figures of a report that only this recipe has.
	ownFigures(ev *evaluate.Evaluation) []ownFigure
	// picture draws samples that are not images next to held-out rows, if there are any; both are [n·dim].
	picture(rows, samples []float64, o plots.SamplesOptions) (*plots.Figure, error)

	// hasLandscape reports whether the energy can be drawn over a plane.
	hasLandscape() bool
	// hasPointMasses reports whether the density has peaks beside which nothing else would be visible.
	hasPointMasses() bool
	// rowEnergies returns the energy of the learner's model as a function of rows, up to a constant.
	rowEnergies(l engine.Learner) diagnostics.Energies
	// slice returns the states through which a plane is laid in more than two dimensions.
	slice() sliceStates
	// frameAxes returns how the states of chains are converted for a frame; nil if they are rows.
	frameAxes() *frameAxes

	// liveRows returns the number of rows that the live page shows, unless they are images.
	liveRows() int
	// liveSample converts such rows [n·dim] for the page.
	liveSample(rows []float64) *dashboard.Sample
	// liveCharts returns pictures of the parameters for the page.
	liveCharts(l engine.Learner) []dashboard.Chart
}

// ownFigure is a figure of a report that is yet to be drawn.
type ownFigure struct {
	file, caption string
	draw          func() (*plots.Figure, error)
}

// sliceStates are the states through which a slice of the energy is drawn.
type sliceStates struct {
	*datasets.Dataset
	name    string // what they are, for the axes
	through string // the same for the subtitle
}
