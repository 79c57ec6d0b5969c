package plots

import (
	"errors"
	"fmt"
	"image/color"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// Series is one curve: X increases, such as steps, and Y has the same length.
type Series struct {
	Name string
	X, Y []float64
	// Errors has the half widths of a band around Y, or is nil.
	Errors []float64
	// Color is the number of its colour from 1, so that it has the same in all panels; 0 takes its place in the panel.
	Color int
	// Doubtful marks the points whose values are not reliable, or is nil. The line to and from such a point is dashed.
	Doubtful []bool
	// Marks are points that get a dot, such as the step whose weights were kept. With them X may be empty.
	Marks [][2]float64
}

// Level is a dashed horizontal line, such as the entropy of the data distribution below a loss.
type Level struct {
	Name string
	Y    float64
}

// Panel is one pair of axes of Curves.
type Panel struct {
	Title  string // what is measured, with its unit: the name of the y axis
	Series []Series
	Levels []Level
	LogY   bool       // all Y and levels above 0
	Range  [2]float64 // range of the y axis if the second number is larger; otherwise it fits the curves
	// Ordered says that the series have an order, such as pairs of rungs from the hottest to the coldest: their colours
	// then run from warm to cool.
	Ordered bool
	// Smooth draws noisy curves as faint bands, with a bold mean over one fiftieth of the axis on top.
	Smooth bool
}

// CurvesOptions says how Curves draws.
type CurvesOptions struct {
	Title, Subtitle string
	XLabel          string // "step" by default
	LogX            bool
}

// Curves stacks panels with one x axis for all. If a curve would be flat because of a few extreme values, the y axis leaves them out and
// the panel's title says how many.
func Curves(o CurvesOptions, panels ...Panel) (*Figure, error) {
	if len(panels) == 0 {
		return nil, errors.New("plots: curves: no panels")
	}
	var errs []error
	lo, hi := math.Inf(1), math.Inf(-1)
	for i, p := range panels {
		if err := p.check(o.LogX); err != nil {
			errs = append(errs, fmt.Errorf("plots: curves: panel %d (%s): %w", i, p.Title, err))
			continue
		}
		for _, s := range p.Series {
			for _, x := range s.list(0, s.X) {
				lo, hi = min(lo, x), max(hi, x)
			}
		}
	}
	if err := errors.Join(errs...); err != nil {
		return nil, err
	}
	if lo == hi {
		lo, hi = lo-0.5, hi+0.5
		if o.LogX {
			lo = hi / 2
		}
	}
	if o.XLabel == "" {
		o.XLabel = "step"
	}
	names := make([]string, len(panels))
	for i, p := range panels {
		names[i] = p.Title
	}
	return newFigure(o.Title, o.Subtitle, names, func(l layout) page {
		shown := panels
		if l.panel >= 0 {
			shown = panels[l.panel : l.panel+1]
		}
		return stackedCurves(o, l, shown, lo, hi)
	}), nil
}

// stackedCurves lays panels out with an x axis from lo to hi.
func stackedCurves(o CurvesOptions, l layout, panels []Panel, lo, hi float64) page {
	const heading, bottom, gap, lowest = 17, 30, 14, 50
	right := l.lastLabel()
	width := l.room(660) - right
	panelHeight := min(150, 0.5*width)
	axes := func(i int, th Theme) (p *plot.Plot, outside int) {
		label := ""
		if i == len(panels)-1 {
			label = o.XLabel
		}
		p = newAxes(th, label, panels[i].axisName(panelHeight))
		p.X.Min, p.X.Max = lo, hi
		if o.LogX {
			logarithmic(&p.X)
		}
		outside = panels[i].yRange(p)
		if panels[i].LogY {
			logarithmic(&p.Y)
		}
		return p, outside
	}
	left := vg.Length(0)
	for i := range panels {
		p, _ := axes(i, Light)
		left = max(left, leftOf(p))
	}
	heads, rows := make([]vg.Length, len(panels)), make([]int, len(panels))
	measure := func() vg.Length {
		height := l.around() + bottom - gap
		for i, p := range panels {
			if _, outside := axes(i, Light); outside > 0 || p.axisName(panelHeight) == "" {
				heads[i] = heading
			}
			switch {
			case i > 0 && slices.Equal(p.keys(Light), panels[i-1].keys(Light)): // the legend of the panel above applies to both
			case p.ramp():
				rows[i] = 1
			default:
				rows[i] = len(legendRows(p.keys(Light), width-left))
			}
			height += heads[i] + legendRow*vg.Length(rows[i]) + 3 + panelHeight + 12 + gap
		}
		return height
	}
	height := measure()
	for l.tallest > 0 && height > l.tallest && panelHeight > lowest { // lower panels may need headings instead of names along their axes
		panelHeight = max(lowest, panelHeight-(height-l.tallest)/vg.Length(len(panels)))
		height = measure()
	}
	f := page{width: width + right + 2*l.margin, height: height}
	f.draw = func(c draw.Canvas, th Theme) {
		c = draw.Crop(l.header(c, th), 0, -right, 0, 0)
		for i, p := range panels {
			axes, outside := axes(i, th)
			for _, l := range p.Levels {
				axes.Add(level(l.Y, th.Foreground))
			}
			for k, s := range p.Series {
				col := p.color(th, k)
				isNoisy := p.Smooth && len(s.X) > 100 && s.Doubtful == nil
				if len(s.X) > 0 && s.Errors != nil {
					if isNoisy {
						s = smoothWithErrors(s, o.LogX)
					}
					axes.Add(errorBand(s, withAlpha(col, 0.28)), curve(s, col, 1.4))
				} else if isNoisy {
					axes.Add(band(s, withAlpha(col, 0.28)), curve(smooth(s, o.LogX, axes.Y.Min, axes.Y.Max), col, 1.6))
				} else {
					axes.Add(curve(s, col, 1.4))
				}
				axes.Add(marks(p.Series[k], col))
			}
			x := c.Min.X + left
			if p.axisName(panelHeight) == "" {
				panelTitle(c, th, x, p.Title, "")
			}
			if outside > 0 {
				note := style(labelSize, false, th.Muted)
				note.YAlign, note.XAlign = text.YTop, text.XRight
				words := count(outside) + " values outside the axis"
				if longer := words + ", left out of the mean"; p.Smooth && note.Width(longer) < width {
					words = longer
				}
				c.FillText(note, vg.Point{X: c.Max.X, Y: c.Max.Y}, words)
			}
			c = draw.Crop(c, 0, 0, 0, -heads[i])
			keys := c
			keys.Min.X = x
			if rows[i] > 0 && p.ramp() {
				p.drawRamp(keys, th)
			} else if rows[i] > 0 {
				legend(keys, th, legendRows(p.keys(th), keys.Max.X-keys.Min.X))
			}
			c = draw.Crop(c, 0, 0, 0, -legendRow*vg.Length(rows[i])-3)
			// The data areas are aligned, regardless of the widths of their labels.
			area := c
			inner := axes.DataCanvas(area)
			area.Min.X += x - inner.Min.X
			area.Min.Y = area.Max.Y - panelHeight - (inner.Min.Y - area.Min.Y)
			axes.Draw(area)
			c = draw.Crop(c, 0, 0, 0, -panelHeight-12-gap)
		}
	}
	return f
}

// list returns some values followed by those of the marks on an axis, which is 0 for x and 1 for y.
func (s Series) list(axis int, values []float64) []float64 {
	values = slices.Clip(values)
	for _, mark := range s.Marks {
		values = append(values, mark[axis])
	}
	return values
}

// marks draws those of a series.
func marks(s Series, color color.NRGBA) drawing {
	return func(c draw.Canvas, p *plot.Plot) {
		xs, ys := p.Transforms(&c)
		for _, mark := range s.Marks {
			if y := ys(mark[1]); c.ContainsY(y) {
				c.DrawGlyphNoClip(draw.GlyphStyle{Color: color, Radius: 3.5, Shape: draw.CircleGlyph{}}, vg.Point{X: xs(mark[0]), Y: y})
			}
		}
	}
}

// smoothWithErrors returns the running means of a curve and of the widths of its band.
func smoothWithErrors(s Series, logX bool) Series {
	errs := smooth(Series{X: s.X, Y: s.Errors}, logX, 0, math.Inf(1))
	s = smooth(s, logX, math.Inf(-1), math.Inf(1))
	s.Errors = errs.Y
	return s
}

// errorBand fills the area within the errors of a curve.
func errorBand(s Series, color color.NRGBA) drawing {
	return func(c draw.Canvas, p *plot.Plot) {
		xs, ys := p.Transforms(&c)
		outline := make([]vg.Point, 2*len(s.X))
		for i, x := range s.X {
			outline[i] = vg.Point{X: xs(x), Y: ys(s.Y[i] + s.Errors[i])}
			outline[len(outline)-1-i] = vg.Point{X: xs(x), Y: ys(max(p.Y.Min, s.Y[i]-s.Errors[i]))}
		}
		c.FillPolygon(color, c.ClipPolygonXY(outline))
	}
}

// axisName returns the panel's title if there is space for it along the y axis, and "" if the title goes above the panel.
func (p Panel) axisName(height vg.Length) string {
	if style(labelSize, false, nil).Width(p.Title) > height {
		return ""
	}
	return p.Title
}

func (p Panel) check(logX bool) error {
	var errs []error
	if len(p.Series) == 0 {
		errs = append(errs, errors.New("no series"))
	}
	for _, s := range p.Series {
		if len(s.X)+len(s.Marks) == 0 || len(s.X) != len(s.Y) {
			errs = append(errs, fmt.Errorf("series %q: %d x and %d y, want as many of both, at least one", s.Name, len(s.X), len(s.Y)))
			continue
		}
		if s.Errors != nil && (len(s.Errors) != len(s.X) || slices.ContainsFunc(s.Errors, func(e float64) bool { return !(e >= 0) || math.IsInf(e, 1) })) {
			errs = append(errs, fmt.Errorf("series %q: %d errors for %d x, want as many, finite and at least 0", s.Name, len(s.Errors), len(s.X)))
		}
		if s.Doubtful != nil && len(s.Doubtful) != len(s.X) {
			errs = append(errs, fmt.Errorf("series %q: %d doubts for %d x, want as many", s.Name, len(s.Doubtful), len(s.X)))
		}
		errs = append(errs, checkFinite("marks", s.list(0, s.list(1, nil))))
		for i := range s.X {
			switch x, y := s.X[i], s.Y[i]; {
			case math.IsNaN(x) || math.IsInf(x, 0) || i > 0 && !(x > s.X[i-1]) || logX && x <= 0:
				errs = append(errs, fmt.Errorf("series %q: x[%d] = %g, want finite, rising values%s", s.Name, i, x, above(logX)))
			case math.IsNaN(y) || math.IsInf(y, 0) || p.LogY && y <= 0:
				errs = append(errs, fmt.Errorf("series %q: at x = %g: %g, want a finite value%s", s.Name, x, y, above(p.LogY)))
			default:
				continue
			}
			break // one fault per series is enough
		}
	}
	for _, l := range p.Levels {
		if math.IsNaN(l.Y) || math.IsInf(l.Y, 0) || p.LogY && l.Y <= 0 {
			errs = append(errs, fmt.Errorf("level %q: %g, want a finite value%s", l.Name, l.Y, above(p.LogY)))
		}
	}
	if err := checkFinite("range", p.Range[:]); err != nil {
		errs = append(errs, err)
	} else if p.Range[0] < p.Range[1] && p.LogY && p.Range[0] <= 0 {
		errs = append(errs, fmt.Errorf("range: from %g, want a value above 0 on a logarithmic axis", p.Range[0]))
	}
	return errors.Join(errs...)
}

func above(logarithmic bool) string {
	if logarithmic {
		return " above 0 on a logarithmic axis"
	}
	return ""
}

// yRange sets the y axis and returns how many values it leaves out.
func (p Panel) yRange(axes *plot.Plot) (outside int) {
	var all []float64
	for _, s := range p.Series {
		all = append(all, s.list(1, s.Y)...)
	}
	slices.Sort(all)
	forward, back := func(x float64) float64 { return x }, func(x float64) float64 { return x }
	if p.LogY {
		forward, back = math.Log, math.Exp
	}
	at := func(q float64) float64 { return forward(all[int(math.Round(q*float64(len(all)-1)))]) }
	lo, hi := at(0), at(1)
	if low, high := at(0.01), at(0.99); high > low && hi-lo > 6*(high-low) {
		lo, hi = max(lo, low-0.5*(high-low)), min(hi, high+0.5*(high-low))
	}
	for _, l := range p.Levels {
		lo, hi = min(lo, forward(l.Y)), max(hi, forward(l.Y))
	}
	if lo == hi {
		pad := 0.05 * math.Abs(lo)
		if pad == 0 {
			pad = 0.5
		}
		lo, hi = lo-pad, hi+pad
	}
	pad := 0.04 * (hi - lo)
	axes.Y.Min, axes.Y.Max = back(lo-pad), back(hi+pad)
	if p.Range[0] < p.Range[1] {
		axes.Y.Min, axes.Y.Max = p.Range[0], p.Range[1]
	}
	for _, y := range all {
		if y < axes.Y.Min || y > axes.Y.Max {
			outside++
		}
	}
	return outside
}

func (p Panel) color(th Theme, i int) color.NRGBA {
	if p.Ordered {
		return th.orderedColor(i, len(p.Series))
	}
	if own := p.Series[i].Color; own > 0 {
		i = own - 1
	}
	return th.Series[i%len(th.Series)]
}

func (p Panel) keys(th Theme) []key {
	var keys []key
	for i, s := range p.Series {
		named := s.Name == p.Title || strings.HasPrefix(p.Title, s.Name+" (") // the axis says the same, with the unit
		if s.Name != "" && (len(p.Series) > 1 || !named) {
			keys = append(keys, key{s.Name, p.color(th, i), markLine})
		}
	}
	for _, l := range p.Levels {
		keys = append(keys, key{l.Name, th.Foreground, markDashes})
	}
	return keys
}

// ramp reports whether a panel has so many ordered series that the legend only shows the first and last name, with
// the colours between them.
func (p Panel) ramp() bool { return p.Ordered && len(p.Series) > 10 }

func (p Panel) drawRamp(c draw.Canvas, th Theme) {
	st := style(labelSize, false, th.Foreground)
	st.YAlign = text.YCenter
	y := c.Max.Y - legendRow/2
	first, last := p.Series[0].Name, p.Series[len(p.Series)-1].Name
	c.FillText(st, vg.Point{X: c.Min.X, Y: y}, first)
	x := c.Min.X + st.Width(first) + 6
	const width = 9
	for i := range p.Series {
		c.StrokeLine2(draw.LineStyle{Color: p.color(th, i), Width: 5}, x, y, x+width, y)
		x += width
	}
	c.FillText(st, vg.Point{X: x + 6, Y: y}, last)
	x += 6 + st.Width(last) + keyGap
	rest := Panel{Levels: p.Levels}
	c.Min.X = x
	legend(c, th, [][]key{rest.keys(th)})
}

// PairNames returns names for the pairs of n+1 rungs, hottest first: "0–1", "1–2", ….
func PairNames(n int) []string {
	names := make([]string, n)
	for i := range names {
		names[i] = fmt.Sprintf("%d–%d", i, i+1)
	}
	return names
}

// SeriesOf returns one series for each list of numbers, such as runlog.ListSeries returns, named by a prefix and names[i].
func SeriesOf(prefix string, names []string, x, y [][]float64) []Series {
	series := make([]Series, len(y))
	for i := range y {
		name := fmt.Sprint(i)
		if i < len(names) {
			name = names[i]
		}
		series[i] = Series{Name: strings.TrimSpace(prefix + " " + name), X: x[i], Y: y[i]}
	}
	return series
}
