package plots

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/plot"
)

// ContextSamples are the samples of a conditional model for one context, with the value that was observed there.
type ContextSamples struct {
	Name, note string    // above the panel; the note is left out if there is no room
	Samples    []float64 // [n, dim]
	Observed   []float64 // [dim]
}

// SamplesByContext draws a panel for each context: a histogram if there is one axis, and a scatter plot if there are two. All scatter plots
// have the same range. The observed value has the colour of the data.
func SamplesByContext(title, subtitle string, axes []string, of ...ContextSamples) (*Figure, error) {
	dim := len(axes)
	if dim < 1 || dim > 2 || len(of) == 0 {
		return nil, fmt.Errorf("plots: samples by context: %d axes and %d contexts, want 1 or 2 axes and at least one context", dim, len(of))
	}
	var all []float64
	for _, c := range of {
		if len(c.Samples) == 0 || len(c.Samples)%dim != 0 || len(c.Observed) != dim {
			return nil, fmt.Errorf("plots: samples by context: %s: %d and %d numbers, want points of %d", c.Name, len(c.Samples), len(c.Observed), dim)
		}
		if err := errors.Join(checkFinite(c.Name, c.Samples), checkFinite(c.Name, c.Observed)); err != nil {
			return nil, fmt.Errorf("plots: samples by context: %w", err)
		}
		for j := range dim {
			span := centralSpan(c.Samples, dim, j, c.Observed[j])
			all = append(all, span[:]...)
		}
	}
	panels := make([]sidePanel, len(of))
	for i, c := range of {
		if dim == 1 {
			panels[i] = histogramPanel(c, axes[0], [2]float64(all[2*i:]))
			continue
		}
		box := [4]float64(all)
		for span := range slices.Chunk(all, len(box)) {
			box = [4]float64{min(box[0], span[0]), max(box[1], span[1]), min(box[2], span[2]), max(box[3], span[3])}
		}
		panels[i] = sidePanel{name: c.Name, note: c.note, box: box, xLabel: axes[0], yLabel: axes[1], plotters: func(th Theme) []plot.Plotter {
			return []plot.Plotter{cloud(c.Samples, withAlpha(th.Model, samplesAlpha(len(c.Samples))), 1.2),
				cloud(c.Observed, th.Background, 4.5), cloud(c.Observed, th.Data, 3.2), edges(th)}
		}}
	}
	const width, height = 230, 160
	return sideBySide(title, subtitle, width, height, panels...), nil
}

// centralSpan returns an interval around a value and coordinate j of points [n, dim], without the outermost of these.
func centralSpan(points []float64, dim, j int, value float64) [2]float64 {
	var own []float64
	for at := j; at < len(points); at += dim {
		own = append(own, points[at])
	}
	slices.Sort(own)
	cut := len(own) / 200
	return spanOf([]float64{own[cut], own[len(own)-1-cut], value})
}

func histogramPanel(c ContextSamples, axis string, span [2]float64) sidePanel {
	const bins = 50
	width, heights := (span[1]-span[0])/bins, make([]float64, bins)
	for _, v := range c.Samples {
		if bin := int(math.Floor((v - span[0]) / width)); bin >= 0 && bin < bins {
			heights[bin] += 1 / (width * float64(len(c.Samples)))
		}
	}
	var outline Series
	for bin, h := range heights {
		from := span[0] + float64(bin)*width
		outline.X, outline.Y = append(outline.X, from, from+width), append(outline.Y, h, h)
	}
	top := 1.05 * slices.Max(heights)
	observed := Series{X: []float64{c.Observed[0], c.Observed[0]}, Y: []float64{0, top}}
	return sidePanel{name: c.Name, note: c.note, box: [4]float64{span[0], span[1], 0, top}, xLabel: axis, yLabel: "density", plotters: func(th Theme) []plot.Plotter {
		return []plot.Plotter{filled(outline, withAlpha(th.Model, 0.25)), curve(outline, th.Model, 1.2), curve(observed, th.Data, 1.8), edges(th)}
	}}
}
