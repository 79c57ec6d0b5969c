package ask

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// Figures show the beginning of a file.
const shownImages, shownDraws, shownRows, shownColumns = 16, 6, 100, 4

// FilledFigure draws the first rows with their given and their filled parts apart: images as a sheet, tables column by column.
func (p *Product) FilledFigure(title string, rows [][]float64, f *Filled, o FillOptions) (*plots.Figure, error) {
	if _, _, _, image := p.first.Data.Picture(); image {
		return p.filledImages(title, rows, f)
	}
	// The figure ends after so many rows from the first gap on.
	n := min(len(rows), shownRows+max(0, slices.IndexFunc(rows, func(row []float64) bool { return slices.ContainsFunc(row, math.IsNaN) })))
	var columns, categories []plots.FilledColumn
	for j, cell := range p.first.cells {
		c := plots.FilledColumn{Name: cell.Name}
		at := func(of [][]float64, i int) float64 {
			if of[i] == nil {
				return math.NaN()
			}
			return of[i][j]
		}
		for i := range n {
			c.Values, c.Filled = append(c.Values, at(f.Rows, i)), append(c.Filled, math.IsNaN(at(rows, i)))
			if f.Lower != nil && cell.Values == nil {
				c.Lower, c.Upper = append(c.Lower, at(f.Lower, i)), append(c.Upper, at(f.Upper, i))
			}
		}
		switch {
		case !slices.Contains(c.Filled, true):
		case cell.Values == nil:
			columns = append(columns, c)
		default:
			c.Name += ", index of the value"
			categories = append(categories, c)
		}
	}
	if columns == nil {
		columns = categories
	}
	if columns == nil {
		return nil, errors.New("no row has a missing value, so there is no figure of filled ones")
	}
	subtitle := "conditional means"
	if o.Interval > 0 {
		subtitle += fmt.Sprintf(" with %g %% intervals", 100*o.Interval)
	}
	if n < len(rows) {
		subtitle += fmt.Sprintf("; the first %d of %d rows", n, len(rows))
	}
	return plots.FilledCells(title, subtitle, columns[:min(len(columns), shownColumns)]...)
}

func (p *Product) filledImages(title string, rows [][]float64, f *Filled) (*plots.Figure, error) {
	var shown []int
	for i, row := range rows {
		if len(shown) < shownImages && slices.ContainsFunc(row, math.IsNaN) {
			shown = append(shown, i)
		}
	}
	if len(shown) == 0 {
		return nil, errors.New("no image has a missing pixel, so there is no figure of filled ones")
	}
	paint := p.painter(f.Rows)
	sheets := []plots.Sheet{{Name: "given"}, {Name: "filled: the mean"}}
	if p.first.discrete() {
		sheets[1].Name = "filled: the likeliest values"
	}
	for _, i := range shown {
		sheets[0].Images, sheets[1].Images = append(sheets[0].Images, paint(rows[i], rows[i])...), append(sheets[1].Images, paint(rows[i], f.Rows[i])...)
	}
	if f.Draws != nil {
		draws := plots.Sheet{Name: "filled: draws"}
		for k := range min(shownDraws, len(f.Draws[shown[0]])) {
			for _, i := range shown {
				draws.Images = append(draws.Images, paint(rows[i], f.Draws[i][k])...)
			}
		}
		sheets = append(sheets, draws)
	}
	return plots.SampleSheet(p.sheet(title, len(shown), shownDraws), sheets...)
}

func (p *Product) sheet(title string, columns, rows int) plots.SheetOptions {
	_, height, width, _ := p.first.Data.Picture()
	return plots.SheetOptions{Title: title, Channels: 3, Height: height, Width: width, Columns: columns, Rows: rows}
}

// painter returns a function that turns a row into an image [3, height, width] with values from 0 to 1, in the range of all. The gaps of
// given are blue where the row has none of their values; filled pixels of a grey image go from dark blue to orange.
func (p *Product) painter(all [][]float64) func(given, row []float64) []float64 {
	d := p.first.Data
	channels, height, width, _ := d.Picture()
	layout := *d // of rows that are in the units of the file already
	layout.Shift, layout.Scale, layout.Dim = nil, nil, len(p.first.cells)
	lo, hi := math.Inf(1), math.Inf(-1)
	for _, v := range slices.Concat(all...) {
		if !math.IsNaN(v) {
			lo, hi = min(lo, v), max(hi, v)
		}
	}
	dark, bright, empty := [3]float64{0.05, 0.1, 0.25}, [3]float64{1, 0.7, 0.3}, [3]float64{0.35, 0.5, 0.75}
	return func(given, row []float64) []float64 {
		partial := slices.ContainsFunc(given, func(v float64) bool { return !math.IsNaN(v) })
		given, row = layout.Pictures(given), layout.Pictures(row)
		size := height * width
		out := make([]float64, 3*size)
		for at := range out {
			colour, own := at/size, min(at/size, channels-1)*size+at%size
			switch v := (row[own] - lo) / cmp.Or(hi-lo, 1); {
			case math.IsNaN(v):
				out[at] = empty[colour]
			case math.IsNaN(given[own]) && partial && channels != 3:
				out[at] = dark[colour] + v*(bright[colour]-dark[colour])
			default:
				out[at] = v
			}
		}
		return out
	}
}

// SamplesFigure draws samples of [Product.Sample]: images as a sheet, else the columns of numbers that were not given.
func (p *Product) SamplesFigure(title, subtitle string, given []float64, s *Samples) (*plots.Figure, error) {
	if _, _, _, image := p.first.Data.Picture(); image {
		paint, sheet, o := p.painter(s.Rows), plots.Sheet{Name: "model"}, p.sheet(title, shownImages, 4)
		for _, row := range s.Rows[:min(len(s.Rows), o.Columns*o.Rows)] {
			sheet.Images = append(sheet.Images, paint(given, row)...)
		}
		o.Subtitle = subtitle
		return plots.SampleSheet(o, sheet)
	}
	var free, categories []int
	for j, c := range p.first.cells {
		if math.IsNaN(given[j]) && c.Values == nil {
			free = append(free, j)
		} else if math.IsNaN(given[j]) {
			categories = append(categories, j)
		}
	}
	if free == nil {
		free = categories
	}
	var names []string
	for _, j := range free {
		names = append(names, p.first.cells[j].Name)
	}
	var x []float64
	for _, row := range s.Rows[:min(len(s.Rows), 5000)] {
		for _, j := range free {
			x = append(x, row[j])
		}
	}
	switch len(free) {
	case 1:
		return plots.Histograms(title, subtitle, names[0], plots.Named{Name: "model", Values: x})
	case 2:
		return plots.SamplesAgainstData(nil, x, plots.SamplesOptions{Title: title, Subtitle: subtitle, XLabel: names[0], YLabel: names[1]})
	}
	return plots.Pairs(nil, x, len(free), plots.PairsOptions{Title: title, Subtitle: subtitle, Names: names})
}
