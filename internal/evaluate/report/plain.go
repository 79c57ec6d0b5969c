package report

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// plainRecipe draws an energy of real numbers. The other recipes embed it.
type plainRecipe struct {
	model    *model.Model
	reporter Reporter // of that model
}

func (r plainRecipe) figureKinds() []string {
	if r.model.Test.N() == 0 && r.model.Missing == nil { // samples are shown alone only if the data are missing
		return nil
	}
	return []string{"samples"}
}

func (r plainRecipe) sections(s *model.Samples) []plots.Section {
	if len(r.model.Data.Categories) == 0 {
		return nil
	}
	return []plots.Section{r.reporter.categoriesSection(s)}
}

func (r plainRecipe) picture(rows, samples []float64, o plots.SamplesOptions) (*plots.Figure, error) {
	if r.model.Data.Dim == 2 && r.model.Data.Times == nil {
		o.Subtitle += whereRows(rows, ", held-out data on the left")
		o.XLabel, o.YLabel = r.reporter.axes()
		return plots.SamplesAgainstData(rows, samples, o)
	}
	return r.reporter.pairsOfColumns(rows, samples, o.Title, o.Subtitle+whereRows(rows, ", with held-out data, which are in front above the diagonal"))
}

func (r plainRecipe) ownFigures(*evaluate.Evaluation) []ownFigure { return nil }

func (r plainRecipe) hasLandscape() bool {
	return r.model.Data.Dim >= 2 && r.model.Data.Dim <= maxPlaneDim
}

func (r plainRecipe) hasPointMasses() bool { return false }

func (r plainRecipe) rowEnergies(l engine.Learner) diagnostics.Energies {
	return model.LearnerEnergies(l)
}

func (r plainRecipe) slice() sliceStates { return r.sliceThrough(r.model.Data, "") }

// sliceThrough names states that stand for the rows of Data. adjective is empty or ends with a space.
func (r plainRecipe) sliceThrough(states *datasets.Dataset, adjective string) sliceStates {
	name := adjective + "data"
	if r.model.HasSampledRows() {
		name = adjective + "samples"
	}
	return sliceStates{Dataset: states, name: name, through: fmt.Sprintf("the %s in %d dimensions", name, states.Dim)}
}

func (r plainRecipe) frameAxes() *frameAxes { return nil }

func (r plainRecipe) liveRows() int { return shownRows }

// liveSample returns the first columns, without the rows of chains that have diverged.
func (r plainRecipe) liveSample(rows []float64) *dashboard.Sample {
	d := r.model.Data
	columns := numbersFirst(d)[:min(d.Dim, shownColumns)]
	s := &dashboard.Sample{Dim: len(columns)}
	if len(d.Columns) == d.Dim {
		s.Names = columnsOf(d.Columns, d.Dim, columns)
	}
	for row := range slices.Chunk(rows, d.Dim) {
		row = columnsOf(row, d.Dim, columns)
		if stats.AllFinite(row) {
			s.Rows = append(s.Rows, backend.To32(row)...)
		}
	}
	return s
}

func (r plainRecipe) liveCharts(engine.Learner) []dashboard.Chart { return nil }
