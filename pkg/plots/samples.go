package plots

import (
	"errors"
	"fmt"
	"image/color"
	"math"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// SamplesOptions says how SamplesAgainstData draws.
type SamplesOptions struct {
	Title, Subtitle string
	// box is the box shown, {x0, x1, y0, y1}, such as the landscape's; a box around the data where it is zero. Points
	// outside it are counted in the panel's heading, not drawn.
	box            [4]float64
	XLabel, YLabel string // "x" and "y" by default
}

// SamplesAgainstData draws two panels side by side with the same axes, equally scaled: the data and a model's samples,
// both [n, 2]. Without data it draws only the samples.
func SamplesAgainstData(data, samples []float64, o SamplesOptions) (*Figure, error) {
	err, around := checkPoints("samples", samples), samples
	if len(data) > 0 {
		err, around = errors.Join(checkPoints("data", data), err), data
	}
	if err != nil {
		return nil, fmt.Errorf("plots: samples: %w", err)
	}
	box := o.box
	if box == [4]float64{} {
		g, err := GridAround(around, 0.25, 2)
		if err != nil {
			return nil, err
		}
		box = [4]float64{g.X0, g.X1, g.Y0, g.Y1}
	}
	if err := errors.Join(checkFinite("box", box[:]), rising("box", box[0], box[1]), rising("box", box[2], box[3])); err != nil {
		return nil, fmt.Errorf("plots: samples: %w", err)
	}
	if o.XLabel == "" && o.YLabel == "" {
		o.XLabel, o.YLabel = "x", "y"
	}
	w, h := dataSize(box[1]-box[0], box[3]-box[2], 300)
	panel := func(name string, points []float64, color func(Theme) color.NRGBA) sidePanel {
		return sidePanel{name: name, note: countNote(points, box), box: box, xLabel: o.XLabel, yLabel: o.YLabel, plotters: func(th Theme) []plot.Plotter {
			return []plot.Plotter{cloud(points, withAlpha(color(th), samplesAlpha(len(points)/2)), 1.4), edges(th)}
		}}
	}
	panels := []sidePanel{panel("model", samples, func(th Theme) color.NRGBA { return th.Model })}
	if len(data) > 0 {
		panels = append([]sidePanel{panel("data", data, func(th Theme) color.NRGBA { return th.Data })}, panels...)
	}
	return sideBySide(o.Title, o.Subtitle, w, h, panels...), nil
}

// sidePanel is a pair of axes next to others.
type sidePanel struct {
	name, note     string     // above it
	box            [4]float64 // x0, x1, y0, y1
	xLabel, yLabel string
	plotters       func(Theme) []plot.Plotter
}

// sideBySide draws panels whose data areas are w×h points.
func sideBySide(title, subtitle string, w, h vg.Length, panels ...sidePanel) *Figure {
	const bottom, gap, heading = 30, 18, 18
	left := vg.Length(0)
	var names []string
	for _, panel := range panels {
		left = max(left, yLabelWidth(panel.box[2], panel.box[3]))
		names = append(names, panel.name)
	}
	return newFigure(title, subtitle, names, func(l layout) page {
		shown := panels
		if l.panel >= 0 {
			shown = panels[l.panel : l.panel+1]
		}
		const maxColumns = 3
		w, h, columns := w, h, min(len(shown), maxColumns)
		if l.width > 0 { // as many side by side as are still readable
			const minWidth = 80
			fits := func(n int) vg.Length { return (l.room(0)+gap)/vg.Length(n) - gap - left }
			for columns > 1 && fits(columns) < minWidth {
				columns--
			}
			h, w = h*fits(columns)/w, fits(columns)
		}
		rows := (len(shown) + columns - 1) / columns
		pitch := heading + h + bottom
		f := page{width: 2*l.margin + vg.Length(columns)*(left+w+gap) - gap, height: l.around() + vg.Length(rows)*pitch}
		f.draw = func(c draw.Canvas, th Theme) {
			c = l.header(c, th)
			for i, panel := range shown {
				part := draw.Crop(c, 0, 0, 0, -pitch*vg.Length(i/columns))
				part.Min.X += vg.Length(i%columns) * (left + w + gap)
				part.Max.X = part.Min.X + left + w + 4
				p := newAxes(th, panel.xLabel, panel.yLabel)
				p.X.Min, p.X.Max, p.Y.Min, p.Y.Max = panel.box[0], panel.box[1], panel.box[2], panel.box[3]
				p.Add(panel.plotters(th)...)
				area := frame(p, draw.Crop(part, 0, 0, 0, -heading), w, h)
				p.Draw(area)
				note := panel.note
				if style(panelSize, true, nil).Width(panel.name)+8+style(labelSize, false, nil).Width(note) > w {
					note = ""
				}
				panelTitle(part, th, p.DataCanvas(area).Min.X, panel.name, note)
			}
		}
		return f
	})
}

// countNote returns the number of points, and how many of them are outside the box.
func countNote(points []float64, box [4]float64) string {
	outside := 0
	for i := 0; i < len(points); i += 2 {
		if points[i] < box[0] || points[i] > box[1] || points[i+1] < box[2] || points[i+1] > box[3] {
			outside++
		}
	}
	s := count(len(points)/2) + " points"
	if outside > 0 {
		s += ", " + count(outside) + " of them outside"
	}
	return s
}

func samplesAlpha(n int) float64 { return min(0.85, max(0.2, 20/math.Sqrt(float64(n)))) }

func rising(name string, lo, hi float64) error {
	if !(lo < hi) {
		return fmt.Errorf("%s: edges %g and %g, want rising ones", name, lo, hi)
	}
	return nil
}

// edges closes the data area with thin lines at the top and on the right.
func edges(th Theme) drawing {
	return func(c draw.Canvas, _ *plot.Plot) {
		ls := draw.LineStyle{Color: th.Grid, Width: 0.6}
		c.StrokeLine2(ls, c.Min.X, c.Max.Y, c.Max.X, c.Max.Y)
		c.StrokeLine2(ls, c.Max.X, c.Min.Y, c.Max.X, c.Max.Y)
	}
}
