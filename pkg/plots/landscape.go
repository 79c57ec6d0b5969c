package plots

import (
	"cmp"
	"errors"
	"fmt"
	"image"
	"image/color"
	"math"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// Quantity is the meaning of a landscape's values.
type Quantity int

const (
	Density Quantity = iota // a density, at least 0: bright is likely; contours enclose half, 90 % and 99 % of the mass
	Energy                  // an energy: bright is low, which also means likely; contours are equally spaced
)

// LandscapeOptions says how Landscape draws.
type LandscapeOptions struct {
	Title, Subtitle string
	Quantity        Quantity
	// depth is the range of an energy's colours, in nats above the lowest value; 12 by default. Without it, high walls would use most of
	// the colours.
	depth float64
	// Points [n, 2] are drawn as rings, through which the density is visible; of more than 400 points, only evenly spaced ones. May be empty.
	Points []float64
	Label  string // of Points, "data" by default

	XLabel, YLabel string // "x" and "y" by default
}

// Landscape draws a density or an energy over a box, equally scaled along both axes, with contours and a colour bar.
func Landscape(g Grid, o LandscapeOptions) (*Figure, error) {
	if err := g.check(); err != nil {
		return nil, fmt.Errorf("plots: landscape: %w", err)
	}
	var errs []error
	if len(o.Points) > 0 {
		errs = append(errs, checkPoints("points", o.Points))
	}
	if o.depth == 0 {
		o.depth = 12
	}
	if !(o.depth > 0) || math.IsInf(o.depth, 0) {
		errs = append(errs, fmt.Errorf("depth: %g, want a finite number above 0", o.depth))
	}
	minValue := slices.Min(g.Values)
	if o.Quantity == Density && minValue < 0 {
		errs = append(errs, fmt.Errorf("grid: density %g, want at least 0", minValue))
	}
	if err := errors.Join(errs...); err != nil {
		return nil, fmt.Errorf("plots: landscape: %w", err)
	}
	if o.XLabel == "" && o.YLabel == "" {
		o.XLabel, o.YLabel = "x", "y"
	}
	if o.Label == "" {
		o.Label = "data"
	}
	scale, levels, note := landscapeScale(g, o)
	const bottom = 30
	left := yLabelWidth(g.Y0, g.Y1)
	right := barGap + barWidth + scale.labelWidth()
	return newFigure(o.Title, o.Subtitle, nil, func(l layout) page {
		const onScreen = 340
		w, h := dataSize(g.X1-g.X0, g.Y1-g.Y0, l.room(onScreen+left+right+2*l.margin)-left-right)
		var keys []key
		points := o.Points
		if all := len(points) / 2; all > 0 {
			ringLimit, label := maxRings, o.Label
			if l.paper { // as dense as on a screen
				ringLimit = max(int(maxRings*min(1, w*w/(onScreen*onScreen))), 1)
			}
			points = thinned(points, ringLimit)
			if shown := len(points) / 2; shown < all {
				label += fmt.Sprintf(", %s shown", count(shown)) // callers may have thinned the points already
			}
			keys = append(keys, key{name: label, color: pointColor, mark: markDot})
		}
		if note != "" {
			keys = append(keys, key{name: note, mark: markLine})
		}
		width := left + w + right
		rows := [][]key{keys}
		if l.width > 0 {
			width = l.room(0)
			rows = legendRows(keys, width)
		}
		f := page{width: 2*l.margin + width, height: l.around() + legendRow*vg.Length(min(len(rows), len(keys))) + 6 + h + bottom}
		f.draw = func(c draw.Canvas, th Theme) {
			c = l.header(c, th)
			for _, row := range rows {
				for i := range row {
					if row[i].mark == markLine {
						row[i].color = th.Muted
					}
				}
			}
			if len(keys) > 0 {
				c = legend(c, th, rows)
			}
			c = draw.Crop(c, 0, 0, 0, -6)
			p := newAxes(th, o.XLabel, o.YLabel)
			p.X.Min, p.X.Max, p.Y.Min, p.Y.Max = g.X0, g.X1, g.Y0, g.Y1
			p.Add(heat(g, scale, th), contours{g, levels, color.NRGBA{255, 255, 255, 150}})
			if len(points) > 0 {
				p.Add(rings(points, withAlpha(pointColor, 0.85), 1.6))
			}
			area := frame(p, c, w, h)
			p.Draw(area)
			scale.bar(c, th, p.DataCanvas(area).Rectangle)
		}
		return f
	}), nil
}

// pointColor is clearly different from every colour of Heat.
var pointColor = rgb(0x5fd3f3)

// maxRings is the largest number of points on a landscape: more would hide it.
const maxRings = 400

// thinned returns at most n evenly spaced points of points [·, 2].
func thinned(points []float64, n int) []float64 {
	all := len(points) / 2
	if all <= n {
		return points
	}
	out := make([]float64, 0, 2*n)
	for i := range n {
		at := i * all / n
		out = append(out, points[2*at], points[2*at+1])
	}
	return out
}

// rings draws points [n, 2] as thin circles, but only those inside the axes.
func rings(points []float64, color color.NRGBA, radius vg.Length) drawing {
	return func(c draw.Canvas, p *plot.Plot) {
		xs, ys := p.Transforms(&c)
		c.SetLineStyle(draw.LineStyle{Color: color, Width: 0.55})
		for i := 0; i < len(points); i += 2 {
			at := vg.Point{X: xs(points[i]), Y: ys(points[i+1])}
			if !c.Contains(at) {
				continue
			}
			var ring vg.Path
			ring.Move(vg.Point{X: at.X + radius, Y: at.Y})
			ring.Arc(at, radius, 0, 2*math.Pi)
			ring.Close()
			c.Stroke(ring)
		}
	}
}

// dataSize returns the size of a data area with equal scales, whose width is at most longest, and whose height may be a little more.
func dataSize(dx, dy float64, longest vg.Length) (w, h vg.Length) {
	ratio := dy / dx
	if OwnUnits(dx, dy) {
		ratio = 1
	}
	w = longest
	h = vg.Length(math.Round(float64(w) * ratio))
	if h > 1.2*longest {
		h = vg.Length(math.Round(1.2 * float64(longest)))
		w = vg.Length(math.Round(float64(h) / ratio))
	}
	return w, h
}

// colorScale maps values to colours.
type colorScale struct {
	lo, hi  float64
	flip    bool    // low is bright
	gamma   float64 // the colour is ((v−lo)/(hi−lo))^gamma along the palette; 0 means 1
	label   string
	clipped bool // values above hi have hi's colour
}

// share returns the position of v in the palette, in [0, 1].
func (s colorScale) share(v float64) float64 {
	t := 0.0
	if s.hi > s.lo {
		t = math.Min(1, math.Max(0, (v-s.lo)/(s.hi-s.lo)))
	}
	if s.gamma != 0 {
		t = math.Pow(t, s.gamma)
	}
	if s.flip {
		t = 1 - t
	}
	return t
}

func (s colorScale) at(v float64) color.NRGBA { return Heat[int(math.Round(255*s.share(v)))] }

func landscapeScale(g Grid, o LandscapeOptions) (s colorScale, levels []float64, note string) {
	lo, hi := slices.Min(g.Values), slices.Max(g.Values)
	if o.Quantity == Energy {
		s = colorScale{lo: lo, hi: min(hi, lo+o.depth), flip: true, label: "energy (nats)", clipped: hi > lo+o.depth}
		step := niceStep((s.hi - s.lo) / 6)
		if s.hi > s.lo {
			for k := 1.0; lo+k*step < s.hi; k++ {
				levels = append(levels, lo+k*step)
			}
			note = fmt.Sprintf("contours %s nats apart", tickLabel(step, step))
		}
		return s, levels, note
	}
	s = colorScale{lo: 0, hi: hi, label: "density"}
	if lo == hi { // flat: nothing to enclose
		return s, nil, ""
	}
	levels = g.massLevels([]float64{0.99, 0.9, 0.5})
	levels = slices.DeleteFunc(levels, func(v float64) bool { return v <= lo || v >= hi })
	if len(levels) > 0 {
		note = "contours around 50, 90, 99 % of the mass"
	}
	return s, slices.Compact(levels), note
}

const (
	barGap   = 14 // between the data area and the colour bar
	barWidth = 12
)

// labels returns the bar's labels with their values.
func (s colorScale) labels() []plot.Tick {
	if s.hi <= s.lo {
		return []plot.Tick{{Value: s.lo, Label: tickLabel(s.lo, math.Max(1e-3, math.Abs(s.lo)))}}
	}
	list := ticks(s.lo, s.hi)
	for i, t := range list {
		if s.clipped && t.Value > s.hi-1e-6*(s.hi-s.lo) {
			list[i].Label = "≥ " + t.Label
		}
	}
	return list
}

// labelWidth returns the space that the labels and the name of the scale need next to the bar.
func (s colorScale) labelWidth() vg.Length {
	st := style(tickSize, false, nil)
	widest := vg.Length(0)
	for _, t := range s.labels() {
		widest = max(widest, st.Width(t.Label))
	}
	return vg.Length(math.Ceil(float64(widest))) + 5 + 6 + labelSize + 2
}

// bar draws the scale, with its labels, to the right of a data area.
func (s colorScale) bar(c draw.Canvas, th Theme, data vg.Rectangle) {
	r := vg.Rectangle{Min: vg.Point{X: data.Max.X + barGap, Y: data.Min.Y}, Max: vg.Point{X: data.Max.X + barGap + barWidth, Y: data.Max.Y}}
	const n, wide = 256, 64 // several columns, since renderers blur the edges of a picture
	strip := image.NewNRGBA(image.Rect(0, 0, wide, n))
	for i := range n {
		color := s.at(s.lo + (s.hi-s.lo)*float64(n-1-i)/(n-1))
		for x := range wide {
			strip.SetNRGBA(x, i, color)
		}
	}
	c.DrawImage(r, strip)
	st := style(tickSize, false, th.Muted)
	st.YAlign = text.YCenter
	for _, t := range s.labels() {
		y := (r.Min.Y + r.Max.Y) / 2
		if s.hi > s.lo {
			y = r.Min.Y + (r.Max.Y-r.Min.Y)*vg.Length((t.Value-s.lo)/(s.hi-s.lo))
			c.StrokeLine2(draw.LineStyle{Color: th.Muted, Width: 0.6}, r.Max.X, y, r.Max.X+3, y)
		}
		c.FillText(st, vg.Point{X: r.Max.X + 5, Y: y}, t.Label)
	}
	st = style(labelSize, false, th.Foreground)
	st.Rotation = math.Pi / 2
	st.XAlign, st.YAlign = text.XCenter, text.YBottom
	c.FillText(st, vg.Point{X: r.Max.X + s.labelWidth() - 2, Y: (r.Min.Y + r.Max.Y) / 2}, s.label)
}

// heat fills the data area with a grid's colours. The values are interpolated, not the colours.
func heat(g Grid, scale colorScale, th Theme) drawing {
	return func(c draw.Canvas, _ *plot.Plot) {
		size := c.Size()
		w, ht := th.pixels(size.X), th.pixels(size.Y)
		img := image.NewNRGBA(image.Rect(0, 0, w, ht))
		for y := range ht {
			for x := range w {
				img.SetNRGBA(x, y, scale.at(g.at((float64(x)+0.5)/float64(w), 1-(float64(y)+0.5)/float64(ht))))
			}
		}
		c.DrawImage(c.Rectangle, img)
	}
}

// contours strokes the lines on which a grid has given values.
type contours struct {
	g      Grid
	levels []float64
	color  color.Color
}

// Dims, Z, X and Y make contours a plotter.GridXYZ.
func (k contours) Dims() (columns, rows int) { return k.g.NX, k.g.NY }
func (k contours) Z(i, j int) float64        { return k.g.Values[j*k.g.NX+i] }
func (k contours) X(i int) float64           { return k.g.x(i) }
func (k contours) Y(j int) float64           { return k.g.y(j) }

func (k contours) Plot(c draw.Canvas, p *plot.Plot) {
	if len(k.levels) == 0 {
		return
	}
	lines := plotter.NewContour(k, k.levels, nil)
	lines.LineStyles = []draw.LineStyle{{Color: k.color, Width: 0.7}}
	// The contours are in the random order of a map. Equal figures must have equal bytes, and where translucent lines cross, the result
	// depends on their order.
	found := &strokes{Canvas: c.Canvas}
	c.Canvas = found
	lines.Plot(c, p)
	slices.SortFunc(found.paths, func(a, b vg.Path) int {
		return slices.CompareFunc(a, b, func(a, b vg.PathComp) int {
			return cmp.Or(cmp.Compare(a.Pos.X, b.Pos.X), cmp.Compare(a.Pos.Y, b.Pos.Y), cmp.Compare(a.Type, b.Type))
		})
	})
	for _, line := range found.paths {
		found.Canvas.Stroke(line)
	}
}

// strokes is a canvas that stores the lines instead of drawing them.
type strokes struct {
	vg.Canvas
	paths []vg.Path
}

// Stroke implements [vg.Canvas].
func (s *strokes) Stroke(line vg.Path) { s.paths = append(s.paths, line) }

// cloud draws points [n, 2], but only those inside the axes.
func cloud(points []float64, color color.NRGBA, radius vg.Length) drawing {
	return func(c draw.Canvas, p *plot.Plot) {
		xs, ys := p.Transforms(&c)
		st := draw.GlyphStyle{Color: color, Radius: radius, Shape: draw.CircleGlyph{}}
		for i := 0; i < len(points); i += 2 {
			at := vg.Point{X: xs(points[i]), Y: ys(points[i+1])}
			if c.Contains(at) {
				c.DrawGlyph(st, at)
			}
		}
	}
}
