package report

import (
	"fmt"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/data/cells"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// ShownPoints limits the number of points in a figure, since more would hide what is below them.
const ShownPoints = 2000

// SamplesFigure compares model samples with the data: next to each other in two dimensions, as images if rows are images, else by column
// and by pair of columns. For a model with labels, there is one row of samples for each label. Without the data, it shows the samples alone.
func (r Reporter) SamplesFigure(samples *model.Samples, step int) (*plots.Figure, error) {
	return r.recipe().samplesFigure(samples, step)
}

func (r plainRecipe) samplesFigure(samples *model.Samples, step int) (*plots.Figure, error) {
	if r.model.Test.N() == 0 && r.model.Missing == nil {
		return nil, fmt.Errorf("samples: no picture of %d held-out rows of shape %v, want some of real numbers or images", r.model.Test.N(), r.model.Data.Shape)
	}
	return New(r.model.WithSampledRows(samples.X)).besideData("samples", samples, step)
}

// bufferFigure draws states of the replay buffer next to held-out rows.
func (r Reporter) bufferFigure(states []float32, step int) (*plots.Figure, error) {
	return r.besideData("replay buffer", &model.Samples{X: states}, step)
}

// whereRows returns the part of a subtitle that says where the rows are.
func whereRows(rows []float64, where string) string {
	if len(rows) == 0 {
		return ", without the data, which are not here"
	}
	return where
}

// pairsOfColumns draws data and samples [n, dim] by pairs of columns, in the units of the table.
func (r Reporter) pairsOfColumns(data, samples []float64, title, subtitle string) (*plots.Figure, error) {
	order, dim := numbersFirst(r.Data), r.Data.Dim
	if numbers := dim - len(model.IndicatorColumns(r.Data)); numbers > 2 { // enough without categories
		order = order[:numbers]
	}
	of := func(rows []float64) []float64 { return columnsOf(r.Constants().Data.Raw(rows), dim, order) }
	var names []string
	if r.Data.Columns != nil {
		names = columnsOf(r.Data.Columns, dim, order)
	}
	if len(data) > 0 {
		data = of(data)
	}
	return plots.Pairs(data, of(samples), len(order), plots.PairsOptions{Title: title, Subtitle: subtitle, Names: names, Ticks: timeTicks(names, r.Data.Times)})
}

// timeTicks returns [plots.PairsOptions.Ticks] for those of the named columns that have dates or times. Labels are as coarse as their
// distance allows, since they have little room.
func timeTicks(names []string, times map[string]cells.TimeFormat) map[int]func(v, step float64) string {
	const day, month = 24 * 60 * 60, 31 * 24 * 60 * 60 // seconds
	ticks := map[int]func(v, step float64) string{}
	for j, name := range names {
		format, isTime := times[name]
		if !isTime {
			continue
		}
		ticks[j] = func(v, step float64) string {
			layout := "15:04"
			switch seconds := step * format.Unit; {
			case format.Date == "" && seconds >= 60:
			case seconds < 60:
				layout = time.TimeOnly
			case seconds >= month:
				layout = "2006-01"
			case seconds >= day:
				layout = "2 Jan"
			default:
				layout = "2. 15:04"
			}
			return time.Unix(int64(v*format.Unit), 0).UTC().Format(layout)
		}
	}
	return ticks
}

// numbersFirst returns the columns of a table in the order in which figures show them: numbers first, then the indicators of categories. Figures
// have room for a few columns only.
func numbersFirst(d *datasets.Dataset) (order []int) {
	categories := model.IndicatorColumns(d)
	for i := range d.Dim {
		if !slices.Contains(categories, i) {
			order = append(order, i)
		}
	}
	return append(order, categories...)
}

// columnsOf returns some columns of rows [n, dim], in the given order.
func columnsOf[T any](rows []T, dim int, columns []int) []T {
	out := make([]T, 0, len(rows)/dim*len(columns))
	for row := range slices.Chunk(rows, dim) {
		for _, i := range columns {
			out = append(out, row[i])
		}
	}
	return out
}

// firstPoints limits rows [n, dim] to the number that a figure shows.
func firstPoints(rows []float64, dim int) []float64 { return rng.Evenly(rows, dim, ShownPoints) }

// besideData draws states next to held-out rows. what names them in the title.
func (r Reporter) besideData(what string, samples *model.Samples, step int) (*plots.Figure, error) {
	title, subtitle := r.title(what, step)
	x := backend.To64(samples.X)
	if as, image := imagesOf(r.Data); image {
		if samples.Tempering == nil && samples.Chains > 0 { // without swaps, later states of a chain look like its first
			x = x[:min(len(x), samples.Chains*r.Data.Dim)]
		}
		return r.imagesFigure(as, x, samples.Labels, title, subtitle, true)
	}
	return r.recipe().picture(subset.Shown(r.Test, ShownPoints, r.Config.Seed), firstPoints(x, r.Data.Dim), plots.SamplesOptions{Title: title, Subtitle: subtitle})
}
