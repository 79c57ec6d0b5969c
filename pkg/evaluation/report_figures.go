package evaluation

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/support/atomicfile"
	"github.com/kelvin-ebm/kelvin/internal/support/subsample"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// landscapeGrid is the number of points of the longer side of the landscape figure.
const landscapeGrid = 240

// ShownPoints limits the number of points in a figure, since more would hide what is below them.
const ShownPoints = 2000

// WithKeptStep returns the parts for the weights that early stopping kept at a step, which figures then name in their titles. With nil
// they name the learner's step.
func (p *Parts) WithKeptStep(step *int) *Parts {
	titled := *p
	titled.weightsOf = step
	return &titled
}

// title returns the title and the subtitle of a run's figures.
func (p *Parts) title(what string, step int) (title, subtitle string) {
	if p.weightsOf != nil && *p.weightsOf != step {
		return p.Config.Name + ": " + what, fmt.Sprintf("step %d, the best of %d", *p.weightsOf, step)
	}
	return p.Config.Name + ": " + what, fmt.Sprintf("step %d", step)
}

// hasLandscape reports whether LandscapeFigure can draw the model.
func (p *Parts) hasLandscape() bool {
	return p.field() == nil && !p.Data.Space.Discrete() && p.Data.Dim >= 2 && p.Data.Dim <= mostPlaneDim
}

// LandscapeFigure draws the model's density in two dimensions with the training data over it. In more dimensions it draws the energy on a
// slice, with the data projected onto it.
func (p *Parts) LandscapeFigure(t engine.Learner) (*plots.Figure, error) {
	switch {
	case p.Data.Dim == 2:
	case p.hasLandscape():
		return p.sliceFigure(t)
	default:
		return nil, fmt.Errorf("landscape: the data have %d dimensions (%s), want 2 to %d of real numbers", p.Data.Dim, p.Data.Name, mostPlaneDim)
	}
	grid, err := plots.GridAround(all(p.Data), 0.25, landscapeGrid)
	if err != nil {
		return nil, err
	}
	if grid.Values, err = p.energiesOfRows(t)(grid.Points()); err != nil {
		return nil, err
	}
	density, err := grid.Density()
	if err != nil {
		return nil, err
	}
	title, subtitle := p.title("model density", t.Step())
	o := plots.LandscapeOptions{Title: title, Subtitle: subtitle + ", with training data", Quantity: plots.Density, Points: spread(p.Data, ShownPoints)}
	o.XLabel, o.YLabel = p.axes()
	if p.sampled {
		o.Subtitle, o.Label = subtitle+", with samples of the model", "samples"
	}
	if p.hasPointMasses() { // on a linear scale of the density only these would show
		o.Title, _ = p.title("model energy", t.Step())
		o.Quantity, density = plots.Energy, grid
	}
	return plots.Landscape(density, o)
}

// axes returns the names of a table's two columns, with a remark if they are not in the units of the file; "" without names.
func (p *Parts) axes() (x, y string) {
	if len(p.Data.Columns) != 2 {
		return "", ""
	}
	names := slices.Clone(p.Data.Columns)
	scaling := p.Data.Affine
	for i := range names {
		if i < len(scaling.Scale) && (scaling.Scale[i] != 1 || scaling.Shift[i] != 0) {
			names[i] += " (scaled)"
		}
	}
	return names[0], names[1]
}

// Sampled returns parts with samples of the model, [n, dim] in its scaling, instead of missing training rows, so that figures have points
// and a range. If the rows are available it returns p.
func (p *Parts) Sampled(x []float32) *Parts {
	if p.Data.N() > 0 || len(x) == 0 {
		return p
	}
	out, data := *p, *p.Data
	data.Rows = backend.To64(x)
	out.Data, out.sampled = &data, true
	return &out
}

// sliceFigure draws the energy on the plane through the mean of the data and their first two principal axes.
func (p *Parts) sliceFigure(t engine.Learner) (*plots.Figure, error) {
	p = p.sliced()
	slice, err := principalPlane(p.Data)
	if err != nil {
		return nil, fmt.Errorf("landscape: %w", err)
	}
	points := slice.Of(spread(p.Data, ShownPoints))
	grid, err := slice.slice(t, points, sliceGrid)
	if err != nil {
		return nil, err
	}
	title, subtitle := p.title("energy on a slice", t.Step())
	of := "data"
	if p.sampled {
		of = "samples"
	}
	if p.transform != nil {
		of = "transformed " + of
	}
	through := fmt.Sprintf("the %s in %d dimensions", of, p.Data.Dim)
	if p.slicesNumbers() {
		through = "the numbers, for typical categories"
	}
	return plots.Landscape(grid, plots.LandscapeOptions{Title: title, Subtitle: subtitle + ", through the mean of " + through, Quantity: plots.Energy,
		Points: points, Label: of + ", projected", XLabel: "widest direction of the " + of, YLabel: "second widest"})
}

// SamplesFigure compares model samples with the data: next to each other in two dimensions, as images if rows are images, else by column
// and by pair of columns. For a conditional model, there is one row of samples for each label. Without the data, it shows the samples alone.
func (p *Parts) SamplesFigure(samples *Samples, step int) (*plots.Figure, error) {
	if p.Test.N() == 0 && p.Missing == nil {
		return nil, fmt.Errorf("samples: no picture of %d held-out rows of shape %v, want some of real numbers or images", p.Test.N(), p.Data.Shape)
	}
	p = p.Sampled(samples.X)
	title, subtitle := p.title("samples", step)
	x := backend.To64(samples.X)
	if as, image := imagesOf(p.Data); image {
		if samples.Tempering == nil && samples.Chains > 0 { // without swaps, later states of a chain look like its first
			x = x[:min(len(x), samples.Chains*p.Data.Dim)]
		}
		return p.imagesFigure(as, x, samples.Labels, title, subtitle)
	}
	return p.space().picture(spread(p.Test, ShownPoints), firstPoints(x, p.Data.Dim), plots.SamplesOptions{Title: title, Subtitle: subtitle})
}

// pairsOfColumns draws data and samples [n, dim] by pairs of columns, in the units of the table.
func (p *Parts) pairsOfColumns(data, samples []float64, title, subtitle string) (*plots.Figure, error) {
	order, dim := numbersFirst(p.Data), p.Data.Dim
	if numbers := dim - len(categoryColumns(p.Data)); numbers > 2 { // enough without categories
		order = order[:numbers]
	}
	of := func(rows []float64) []float64 { return columnsOf(p.Constants().Data.Raw(rows), dim, order) }
	var names []string
	if p.Data.Columns != nil {
		names = columnsOf(p.Data.Columns, dim, order)
	}
	if len(data) > 0 {
		data = of(data)
	}
	return plots.Pairs(data, of(samples), len(order), plots.PairsOptions{Title: title, Subtitle: subtitle, Names: names})
}

// numbersFirst returns the columns of a table in the order in which figures show them: numbers first, then the indicators of categories. Figures
// have room for a few columns only.
func numbersFirst(d *datasets.Dataset) (order []int) {
	categories := categoryColumns(d)
	for i := range d.Dim {
		if !slices.Contains(categories, i) {
			order = append(order, i)
		}
	}
	return append(order, categories...)
}

// categoryColumns returns the columns that are indicators of categories.
func categoryColumns(d *datasets.Dataset) (columns []int) {
	for _, c := range d.Categories {
		for i := range c.Values {
			columns = append(columns, c.At+i)
		}
	}
	return columns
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

func (p *Parts) imagesFigure(as images, x []float64, labels []int32, title, subtitle string) (*plots.Figure, error) {
	o := as.sheet(title, subtitle)
	o.Lo, o.Hi = boundsOf(p.Data, as.pixels)
	count := min(64, len(x)/p.Data.Dim)
	if p.Test.N() == 0 {
		return plots.SampleSheet(o, plots.Sheet{Name: "model", Images: as.pixels(x[:count*p.Data.Dim])})
	}
	count = min(count, p.Test.N())
	data, model := p.Test.Block(0, count), x[:count*p.Data.Dim]
	if label, one := only(labels); one { // samples of one label, next to data of that label
		var alike []float64
		for i, y := range p.Test.Labels {
			if y == int(label) && len(alike) < len(data) {
				alike = append(alike, p.Test.Row(i)...)
			}
		}
		if o.Subtitle = subtitle + ", label " + p.labelName(int(label)); alike != nil {
			data = alike
		}
	} else if labels != nil {
		const columns = 16
		o.Columns, o.Rows, o.Subtitle = columns, p.Classes, subtitle+", one label in each row"
		data = byLabel(p.Test.Row, p.Test.Labels, p.Classes, columns)
		model = byLabel(func(i int) []float64 { return x[i*p.Data.Dim : (i+1)*p.Data.Dim] }, labels, p.Classes, columns)
	}
	return plots.SampleSheet(o, plots.Sheet{Name: "held-out data", Images: as.pixels(data)}, plots.Sheet{Name: "model", Images: as.pixels(model)})
}

// only returns the label that all samples have; false if they have several, or none.
func only(labels []int32) (label int32, one bool) {
	if len(labels) == 0 {
		return 0, false
	}
	return labels[0], !slices.ContainsFunc(labels, func(y int32) bool { return y != labels[0] })
}

// labelName returns the name of a label, or its number if it has none.
func (p *Parts) labelName(y int) string {
	if names := p.Data.ClassNames; y < len(names) {
		return names[y]
	}
	return strconv.Itoa(y)
}

// byLabel returns the first rows of every label, with equal counts and at most n each.
func byLabel[L int | int32](row func(i int) []float64, labels []L, classes, n int) []float64 {
	of := make([][]int, classes)
	for i, y := range labels {
		if int(y) < classes {
			of[y] = append(of[y], i)
		}
	}
	of = slices.DeleteFunc(of, func(rows []int) bool { return len(rows) == 0 }) // labels without rows
	for _, members := range of {
		n = min(n, len(members))
	}
	var out []float64
	for _, members := range of {
		for _, i := range members[:n] {
			out = append(out, row(i)...)
		}
	}
	return out
}

// firstPoints limits rows [n, dim] to the number that a figure shows.
func firstPoints(rows []float64, dim int) []float64 { return subsample.Evenly(rows, dim, ShownPoints) }

// FormingGIF draws the landscapes that were saved during the run as an animation; nil if there are none.
func FormingGIF(dir, name string) ([]byte, error) {
	kept, err := Frames(dir, 0)
	if err != nil || len(kept) == 0 {
		return nil, err
	}
	frames := make([]plots.Frame, len(kept))
	for i, l := range kept {
		density, err := l.grid().Density()
		if err != nil {
			return nil, fmt.Errorf("frame of step %d: %w", l.Step, err)
		}
		frames[i] = plots.Frame{Grid: density, Samples: l.Points, Label: fmt.Sprintf("step %d", l.Step)}
	}
	var out bytes.Buffer
	if err := plots.FormingGIF(&out, frames, plots.FormingOptions{Title: name}); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}

// Figures draws everything that exists for a run into its folder, unless the experiment wants no figures, and writes report.html. If a
// figure cannot be drawn, the evaluation gets a note and the others are still drawn.
func Figures(dir string, info runlog.RunInfo, p *Parts, t engine.Learner, ev *Evaluation) error {
	if p.hasContacts() {
		if table, err := p.contactsTable(t); err == nil {
			if err := atomicfile.WriteFile(filepath.Join(dir, contactsFile), table, 0o644); err != nil {
				return err
			}
		}
	}
	var figures []plots.ReportFigure
	var sections []plots.Section
	if p.transform != nil && p.Test.N() > 0 && ev.samples != nil && len(ev.samples.X) > 0 {
		sections = append(sections, p.believableSection(ev.samples))
	}
	if len(p.Data.Categories) > 0 && p.Test.N() > 0 && ev.samples != nil {
		sections = append(sections, p.categoriesSection(ev.samples))
	}
	if p.Config.Evaluate.Figures {
		var err error
		if figures, err = p.pictures(dir, t, ev); err != nil {
			return err
		}
		if section, err := ev.ladderSection(dir); err != nil {
			ev.Notes = append(ev.Notes, err.Error())
		} else if section.Title != "" {
			sections = append(sections, section)
		}
	}
	return p.writeReport(dir, figures, sections, info, ev)
}

// pictures draws a run's figures into its folder, and returns them for the report.
func (p *Parts) pictures(dir string, t engine.Learner, ev *Evaluation) (figures []plots.ReportFigure, err error) {
	p = p.WithKeptStep(ev.Kept)
	add := func(file, caption string, wide bool, draw func() (*plots.Figure, error)) {
		var fig *plots.Figure
		err := drawn(func() (err error) { fig, err = draw(); return err })
		if err != nil {
			ev.Notes = append(ev.Notes, fmt.Sprintf("no %s: %v", file, err))
			return
		}
		figures = append(figures, plots.ReportFigure{Figure: fig, Title: file, Caption: caption, Wide: wide})
	}
	if p.hasLandscape() {
		caption := "The model's density, with the training data."
		if p.hasPointMasses() {
			caption = "The model's energy, with the training data."
		}
		if p.Data.Dim > 2 {
			caption = "The model's energy on a slice through the mean of the data, along the two directions in which they spread most, with the data projected onto it. " +
				"Rows far from the slice, such as those of other categories, can appear at a high energy even in a good model."
		}
		shown := p
		if ev.samples != nil {
			shown = p.Sampled(ev.samples.X)
		}
		if shown.sampled {
			caption = "The model's density, or its energy on a slice, with samples of it: the training data are not here."
		}
		add("landscape.png", caption, false, func() (*plots.Figure, error) { return shown.LandscapeFigure(t) })
	}
	kinds := p.FigureKinds()
	if slices.Contains(kinds, "samples") && ev.samples != nil {
		add("samples.png", "Held-out data and samples of the model.", true, func() (*plots.Figure, error) { return p.SamplesFigure(ev.samples, t.Step()) })
	}
	if slices.Contains(kinds, "samples") && ev.buffer != nil {
		add("buffer.png", "Held-out data and states of the replay buffer.", true, func() (*plots.Figure, error) { return p.bufferFigure(ev.buffer, t.Step()) })
	}
	if ev.pairsOf[0] != nil {
		add("pairs.png", "Frequencies and pair correlations of samples and of the training rows.", true, func() (*plots.Figure, error) {
			return p.pairsFigure(ev.pairsOf[0], ev.pairsOf[1], ev.Samples, t.Step())
		})
	}
	if p.hasContacts() {
		add("contacts.png", "How strongly each pair of sites is coupled.", false, func() (*plots.Figure, error) { return p.ContactsFigure(t) })
	}
	if slices.Contains(kinds, "weights") {
		add("weights.png", "The weights of the hidden units.", true, func() (*plots.Figure, error) { return p.WeightsFigure(t) })
	}
	add("curves.png", "Loss, energies and acceptance while training.", true, func() (*plots.Figure, error) { return CurvesFigure(dir, p.Config.Name) })
	const gif = "landscape.gif"
	figures = slices.Insert(figures, min(1, len(figures)), plots.ReportFigure{Title: gif, Caption: "The landscape forming, with the chains of the target rung."})

	// A slice shows little of a model in more dimensions, so its samples come first.
	if i := slices.IndexFunc(figures, func(f plots.ReportFigure) bool { return f.Title == "samples.png" }); i > 0 && p.Data.Dim > 2 {
		figures = slices.Concat(figures[i:i+1], figures[:i], figures[i+1:])
	}

	// The learner is not needed any more: the files are drawn at the same time.
	undrawn, unsaved := make([]error, len(figures)), make([]error, len(figures))
	var files sync.WaitGroup
	for i := range figures {
		f := &figures[i]
		files.Go(func() {
			undrawn[i] = drawn(func() (err error) {
				path := filepath.Join(dir, f.Title)
				if f.Figure != nil {
					unsaved[i] = f.Figure.Save(path)
				} else if f.File, err = FormingGIF(dir, p.Config.Name); f.File != nil {
					unsaved[i] = atomicfile.WriteFile(path, f.File, 0o644)
				}
				return err
			})
		})
	}
	files.Wait()
	out := figures[:0]
	for i, f := range figures {
		if undrawn[i] != nil {
			ev.Notes = append(ev.Notes, fmt.Sprintf("no %s: %v", f.Title, undrawn[i]))
		} else if f.Figure != nil || f.File != nil {
			out = append(out, f)
		}
	}
	return out, errors.Join(unsaved...) // errors of writing concern all figures, not a single one
}

// FigureKinds returns the kinds of figures that are possible for the model, as named by the plot command.
func (p *Parts) FigureKinds() (kinds []string) {
	_, image := imagesOf(p.Data)
	real := !p.Data.Space.Discrete()
	for _, k := range []struct {
		name  string
		there bool
	}{
		{"landscape", p.hasLandscape()},
		{"samples", (p.Test.N() > 0 || p.Missing != nil) && (real || p.Data.Dim > 1)},
		{"pairs", !real && p.Data.N() > 0 && p.Data.Dim > 1},
		{"contacts", p.hasContacts()},
		{"weights", image && p.hiddenUnits() > 0 && p.Data.Space.Binary()},
	} {
		if k.there {
			kinds = append(kinds, k.name)
		}
	}
	return kinds
}

// hasContacts reports whether the couplings of a pairwise model can be drawn.
func (p *Parts) hasContacts() bool {
	_, pairwise := p.Network.(*models.Pairwise)
	return pairwise && p.Data.Space.Sites > 1
}

// ladderSection draws how the ladder mixes; its title is empty if there is none.
func (ev *Evaluation) ladderSection(dir string) (section plots.Section, err error) {
	t := ev.Drawn()
	if t == nil {
		return section, nil
	}
	err = drawn(func() error {
		training, err := ladderHistory(dir)
		if err != nil {
			return err
		}
		section, err = temperingSection(t, training)
		return err
	})
	return section, err
}

// drawn calls a function that draws a figure, and converts panics to errors: the plotting library can panic on some numbers, which must not
// end a run.
func drawn(draw func() error) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("the plot failed: %v", r)
		}
	}()
	return draw()
}

// plane is the plane of the data's first two principal axes, for showing energies of any dimension.
type plane struct{ diagnostics.Plane }

const (
	principalRows = 2000 // largest number of rows used to find it
	mostPlaneDim  = 1024 // beyond this dimension a slice shows little of a state
)

func principalPlane(d *datasets.Dataset) (*plane, error) {
	if d.Dim > mostPlaneDim {
		return nil, fmt.Errorf("no slice through %d dimensions, want %d at most", d.Dim, mostPlaneDim)
	}
	p, err := diagnostics.PrincipalPlane(spread(d, principalRows), d.Dim)
	return &plane{p}, err
}

// lift converts points [n, 2] of the plane to rows [n, dim].
func (p *plane) lift(points []float64) []float32 {
	dim := len(p.Mean)
	out := make([]float32, 0, len(points)/2*dim)
	for at := 0; at+1 < len(points); at += 2 {
		for i, o := range p.Mean {
			out = append(out, float32(o+points[at]*p.Axes[0][i]+points[at+1]*p.Axes[1][i]))
		}
	}
	return out
}

// slice evaluates the energy on the plane, around the projected points.
func (p *plane) slice(l engine.Learner, around []float64, resolution int) (plots.Grid, error) {
	grid, err := plots.GridAround(around, 0.25, resolution)
	if err != nil {
		return grid, err
	}
	grid.Values, err = l.Energies(p.lift(grid.Points()))
	return grid, err
}

// CurvesFigure draws loss, energies and acceptance over the steps of a run's metrics.
func CurvesFigure(dir, name string) (*plots.Figure, error) {
	records, err := runlog.ReadMetrics(dir)
	if err != nil {
		return nil, err
	}
	if len(records) == 0 {
		return nil, fmt.Errorf("curves: %s has no records yet", filepath.Join(dir, runlog.MetricsFile))
	}
	var panels []plots.Panel
	for _, c := range runlog.Columns() {
		series := seriesOf(c, records)
		if len(series) == 0 || !c.Drawn(false) {
			continue
		}
		panel := plots.Panel{Title: c.Measure(c.Group()), Series: series, Range: c.Range(), Ordered: c.By != "", Smooth: true}
		if n := len(panels); n > 0 && panels[n-1].Title == panel.Title {
			panels[n-1].Series = append(panels[n-1].Series, series...)
			continue
		}
		panels = append(panels, panel)
	}
	return plots.Curves(plots.CurvesOptions{Title: name + ": training", Subtitle: fmt.Sprintf("%d steps", records[len(records)-1].Step)}, panels...)
}

// seriesOf returns the curves of a column, none if no record has it.
func seriesOf(c runlog.Column, records []runlog.Record) []plots.Series {
	if c.By != "" {
		x, y := runlog.ListSeries(records, c.Key)
		if c.By == "pair" {
			return plots.SeriesOf("rungs", plots.PairNames(len(y)), x, y)
		}
		return plots.SeriesOf(c.By, nil, x, y)
	}
	x, y := runlog.Series(records, c.Key)
	if len(x) == 0 {
		return nil
	}
	return []plots.Series{{Name: cmp.Or(c.Name, c.Title), X: x, Y: y}}
}
