package evaluation

import (
	"encoding/json"
	"fmt"
	"math"
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/dashboard"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"gonum.org/v1/gonum/floats"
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
	pixels := as.pixels(spread(d, n)) // data are often sorted by class
	o.Lo, o.Hi = bounds(pixels)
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

// classify compares samples and data with a classifier for the data's labels: by the labels that it assigns to samples, and by the Fréchet
// distance in its features. Points in the plane are left to the other figures.
func (p *Parts) classify(ev *Evaluation) (err error) {
	classes := p.Data.Classes()
	if p.Data.Dim <= 2 || classes < 2 || p.Data.CheckLabels() != nil {
		return nil
	}
	rows, labels := labelled(p.Data, impression(p.Data))
	if ev.classifier == nil {
		if ev.classifier, err = diagnostics.TrainClassifierFrom(rows, labels, classes, diagnostics.ClassifierOptions{Seed: p.Config.Seed, Epochs: classifierEpochs(rows)}); err != nil {
			return err
		}
	}
	c := ev.classifier
	ev.Classes = classes
	var real []float64 // features of the test rows
	test, right := impression(p.Test), 0
	if p.Test.Weights != nil {
		test = dealt(p.Test, len(test), p.Config.Seed)
	}
	_, labels = labelled(p.Test, test)
	err = eachBlock(p.Test, test, atOnce/16, func(from int, rows []float64) error { // smaller blocks, since the classifier copies its input
		shown, err := c.Predict(rows)
		if err != nil {
			return err
		}
		for i, y := range shown {
			if y == labels[from+i] {
				right++
			}
		}
		features, err := c.Features(rows)
		real = append(real, features...)
		return err
	})
	if err != nil {
		return err
	}
	ev.ClassifierTest = new(float64(right) / float64(len(test)))
	samples := backend.To64(ev.samples.X)
	shown, err := c.Predict(samples)
	if err != nil {
		return err
	}
	ev.ClassTV = new(classDistance(shown, p.Data.Labels, p.Data.Weights, classes))
	if wanted := ev.samples.Labels; wanted != nil {
		right := 0.0
		for i, y := range shown {
			if y == int(wanted[i]) {
				right++
			}
		}
		right /= float64(len(shown))
		ev.LabelAccuracy = &right
	}
	features, err := c.Features(samples)
	if err != nil {
		return err
	}
	f, err := diagnostics.FrechetDistance(features, real, c.NumFeatures(), diagnostics.FrechetOptions{Seed: p.Config.Seed})
	if err != nil {
		return err
	}
	ev.Frechet, ev.FrechetNull = &f.Squared, &f.Null
	return nil
}

// classDistance is the total variation distance between the labels of samples and those of the data, which may be weighted; nil: all equal.
func classDistance(shown, labels []int, weights []float64, classes int) float64 {
	share := make([]float64, classes)
	for _, y := range shown {
		share[y] += 1 / float64(len(shown))
	}
	total := float64(len(labels))
	if weights != nil {
		total = floats.Sum(weights)
	}
	for i, y := range labels {
		w := 1.0
		if weights != nil {
			w = weights[i]
		}
		share[y] -= w / total
	}
	tv := 0.0
	for _, s := range share {
		tv += math.Abs(s) / 2
	}
	return tv
}

// Shares are numbers from 0 to 1. NaN means that there is none, for example for a pair that was never tried; it becomes null in JSON.
type Shares []float64

// MarshalJSON implements [json.Marshaler].
func (s Shares) MarshalJSON() ([]byte, error) {
	if s == nil {
		return []byte("null"), nil
	}
	out := make([]*float64, len(s))
	for i, x := range s {
		if !math.IsNaN(x) {
			out[i] = &x
		}
	}
	return json.Marshal(out)
}

// String formats them as "98 60 – %".
func (s Shares) String() string {
	out := make([]string, len(s))
	for i, x := range s {
		out[i] = "–"
		if !math.IsNaN(x) {
			out[i] = fmt.Sprintf("%.0f", 100*x)
		}
	}
	return strings.Join(out, " ") + " %"
}
