package report

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// DataFigure draws the first images of a dataset, in colour if they have three channels. Black is the lowest number shown, white the
// highest. For other numbers of channels, it draws their mean.
func DataFigure(d *datasets.Dataset) (*plots.Figure, error) {
	as, ok := imagesOf(d)
	if !ok {
		return nil, fmt.Errorf("rows of shape %v are no images, want some of [height, width] or [channels, height, width]", d.Shape)
	}
	o := as.sheet(d.Name, "")
	o.Columns, o.Rows = 16, 8
	n := min(d.N(), o.Columns*o.Rows)
	pixels := as.pixels(subset.Evenly(d, n)) // data are often sorted by class
	o.Lo, o.Hi = subset.Range(pixels)
	if o.Lo == o.Hi { // black if all are equal
		o.Hi = o.Lo + 1
	}
	o.Subtitle = fmt.Sprintf("black %.4g, white %.4g", o.Lo, o.Hi)
	return plots.SampleSheet(o, plots.Sheet{Name: fmt.Sprintf("%d of %d images", n, d.N()), Images: pixels})
}

// images describes how rows of a dataset are drawn as images: in colour if they have three channels, else in grey as the mean of the channels.
type images struct {
	of                      *datasets.Dataset
	given                   int // channels of a row
	channels, height, width int // of what is drawn
}

// imagesOf returns false for rows that are not images.
func imagesOf(d *datasets.Dataset) (images, bool) {
	given, height, width, ok := d.Picture()
	as := images{d, given, 1, height, width}
	if given == 3 {
		as.channels = 3
	}
	return as, ok
}

// pixels converts rows to images [n, channels, height, width], in the units of the data's file.
func (as images) pixels(rows []float64) []float64 {
	rows = as.of.Pictures(rows)
	if as.given == as.channels {
		return rows
	}
	size := as.height * as.width
	out := make([]float64, len(rows)/as.given)
	for i, v := range rows {
		out[i/(as.given*size)*size+i%size] += v / float64(as.given)
	}
	return out
}

func (as images) sheet(title, subtitle string) plots.SheetOptions {
	return plots.SheetOptions{Title: title, Subtitle: subtitle, Channels: as.channels, Height: as.height, Width: as.width}
}

// shades converts rows for the live page, from black for lo to white for hi.
func (as images) shades(rows []float64, lo, hi float64) *dashboard.Images {
	return greys(as.pixels(rows), as.channels, as.height, as.width, lo, hi)
}

// imagesFigure draws states x [n·dim] as images, and withRows beside held-out rows. labels are those of the states, and may be nil.
func (r Reporter) imagesFigure(as images, x []float64, labels []int32, title, subtitle string, withRows bool) (*plots.Figure, error) {
	o := as.sheet(title, subtitle)
	o.Lo, o.Hi = subset.RangeOf(r.Data, as.pixels)
	count := min(64, len(x)/r.Data.Dim)
	if r.Test.N() == 0 || !withRows {
		return plots.SampleSheet(o, plots.Sheet{Name: "model", Images: as.pixels(x[:count*r.Data.Dim])})
	}
	count = min(count, r.Test.N())
	data, sampled := r.Test.Block(0, count), x[:count*r.Data.Dim]
	if label, one := commonLabel(labels); one { // samples of one label, next to data of that label
		var alike []float64
		for i, y := range r.Test.Labels {
			if y == int(label) && len(alike) < len(data) {
				alike = append(alike, r.Test.Row(i)...)
			}
		}
		if o.Subtitle = subtitle + ", label " + r.labelName(int(label)); alike != nil {
			data = alike
		}
	} else if labels != nil {
		const columns = 16
		o.Columns, o.Rows, o.Subtitle = columns, r.Classes, subtitle+", one label in each row"
		sample := func(i int) []float64 { return x[i*r.Data.Dim : (i+1)*r.Data.Dim] }
		return plots.SampleSheet(o, plots.Sheet{Name: "held-out data", Images: byLabel(as, o, r.Test.Row, r.Test.Labels)},
			plots.Sheet{Name: "model", Images: byLabel(as, o, sample, labels)})
	}
	return plots.SampleSheet(o, plots.Sheet{Name: "held-out data", Images: as.pixels(data)}, plots.Sheet{Name: "model", Images: as.pixels(sampled)})
}

// commonLabel returns the label that all samples have; false if they have several, or none.
func commonLabel(labels []int32) (label int32, one bool) {
	if len(labels) == 0 {
		return 0, false
	}
	return labels[0], !slices.ContainsFunc(labels, func(y int32) bool { return y != labels[0] })
}

// labelName returns the name of a label, or its number if it has none.
func (r Reporter) labelName(y int) string {
	if names := r.Data.ClassNames; y < len(names) {
		return names[y]
	}
	return strconv.Itoa(y)
}

// byLabel returns the pictures of a sheet with one line for each label, which has its first rows. Places that stay empty are black.
func byLabel[L int | int32](as images, o plots.SheetOptions, row func(i int) []float64, labels []L) []float64 {
	size := o.Channels * o.Height * o.Width
	out, counts := slices.Repeat([]float64{o.Lo}, o.Rows*o.Columns*size), make([]int, o.Rows)
	for i, y := range labels {
		if int(y) < o.Rows && counts[y] < o.Columns {
			copy(out[(int(y)*o.Columns+counts[y])*size:], as.pixels(row(i)))
			counts[y]++
		}
	}
	return out
}
