package report

import (
	"fmt"
	"maps"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// conditionalRecipe draws p(y | x), which has another landscape for each context.
type conditionalRecipe struct{ plainRecipe }

func (r conditionalRecipe) hasLandscape() bool { return false }

func (r conditionalRecipe) figureKinds() []string {
	if r.model.Test.N() == 0 { // the samples are those for its contexts
		return nil
	}
	return []string{"samples"}
}

func (r conditionalRecipe) sections(*model.Samples) []plots.Section { return nil }

// samplesFigure draws test rows beside one sample for each of their contexts, together with the first numbers of these.
func (r conditionalRecipe) samplesFigure(samples *model.Samples, step int) (*plots.Figure, error) {
	if r.model.Contexts().AreClasses() {
		return r.plainRecipe.samplesFigure(samples, step)
	}
	const maxTargets, maxColumns = 3, 5
	rows := model.RowsOfSamples(samples)
	if rows = rows[:min(len(rows), ShownPoints)]; len(rows) == 0 {
		return nil, fmt.Errorf("samples: no picture of %d held-out rows, want some whose contexts were sampled", r.model.Test.N())
	}
	dim, context := r.model.Data.Dim, r.model.Test.Context
	y, x := model.RowsWithContexts(r.model.Test, rows)
	scaling := r.model.Constants().Data
	y, x, drawn := scaling.Raw(y), context.Affine.Raw(x), scaling.Raw(backend.To64(samples.X[:len(rows)*dim]))
	targets := min(dim, maxTargets)
	var shown []int // numbers of the context; the pixels of an image would say nothing
	if len(context.Shape) == 1 {
		shown = numbersFirst(context)[:min(context.Dim-len(model.IndicatorColumns(context)), maxColumns-targets)]
	}
	names := slices.Concat(columnsOf(model.NamesOr(context, "x"), context.Dim, shown), model.NamesOr(r.model.Data, "y")[:targets])
	joined := func(y []float64) (out []float64) {
		for i := range rows {
			out = append(append(out, columnsOf(x[i*context.Dim:(i+1)*context.Dim], context.Dim, shown)...), y[i*dim:][:targets]...)
		}
		return out
	}
	title, subtitle := r.reporter.title("samples", step)
	subtitle += ", one sample for the context of each held-out row"
	ticks := timeTicks(names, context.Times)
	maps.Copy(ticks, timeTicks(names, r.model.Data.Times))
	if len(names) == 2 && len(ticks) == 0 {
		return plots.SamplesAgainstData(joined(y), joined(drawn), plots.SamplesOptions{Title: title, Subtitle: subtitle, XLabel: names[0], YLabel: names[1]})
	}
	return plots.Pairs(joined(y), joined(drawn), len(names), plots.PairsOptions{Title: title, Subtitle: subtitle, Names: names, Ticks: ticks})
}

func (r conditionalRecipe) ownFigures(ev *evaluate.Evaluation) (figures []ownFigure) {
	if examples := evaluate.Examples(ev); examples != nil {
		caption := "Samples for the contexts of some held-out rows, and in blue the value that was observed there."
		figures = append(figures, ownFigure{contextsFile, caption, func() (*plots.Figure, error) { return r.examplesFigure(examples, ev.Step) }})
	}
	if levels, covered := evaluate.CoverageCurve(ev, r.model.Data.Dim); levels != nil {
		caption := "The share of the held-out values in central intervals. Below the diagonal the intervals are too narrow."
		figures = append(figures, ownFigure{"coverage.png", caption, func() (*plots.Figure, error) {
			title, subtitle := r.reporter.title("coverage", ev.Step)
			panel := plots.Panel{Title: "share of held-out values inside", Series: []plots.Series{{Name: "ideal", X: levels, Y: levels}, {Name: "model", X: levels, Y: covered}}}
			return plots.Curves(plots.CurvesOptions{Title: title, Subtitle: subtitle, XLabel: "probability of the interval"}, panel)
		}})
	}
	return figures
}

// examplesFigure draws the first one or two coordinates of the samples of each example.
func (r conditionalRecipe) examplesFigure(examples []evaluate.Example, step int) (*plots.Figure, error) {
	dim := r.model.Data.Dim
	columns := []int{0, 1}[:min(dim, 2)]
	var panels []plots.ContextSamples
	for _, e := range examples {
		panels = append(panels, plots.ContextSamples{Name: fmt.Sprint("test row ", e.Row), Samples: columnsOf(e.Samples, dim, columns), Observed: e.Observed[:len(columns)]})
	}
	title, subtitle := r.reporter.title("samples for some contexts", step)
	return plots.SamplesByContext(title, subtitle+", with the held-out value in blue", model.NamesOr(r.model.Data, "y")[:len(columns)], panels...)
}
