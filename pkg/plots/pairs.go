package plots

import (
	"errors"
	"fmt"
	"image"
	"image/color"
	"math"
	"slices"
	"strconv"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// PairsOptions says how Pairs draws.
type PairsOptions struct {
	Title, Subtitle string
	Names           []string // of the columns; x1, x2, … by default
	columns         int      // the largest number of columns, of which the first are drawn; 5 by default
	// Ticks writes the numbers on the axes of some columns, by their index, such as dates. step is the distance between two of them.
	Ticks map[int]func(v, step float64) string
}

// Pairs draws every pair of columns of rows [n, dim]: the data and a model's samples on the same axes, with the samples on top below the
// diagonal and the data above it; and the histograms of both on the diagonal. All axes fit the data. Points beyond
// them are not drawn. Without data only the samples are drawn, and the axes fit them.
func Pairs(data, samples []float64, dim int, o PairsOptions) (*Figure, error) {
	var errs []error
	around := data
	if len(data) == 0 {
		around = samples
	}
	for _, set := range []struct {
		name string
		rows []float64
	}{{"data", around}, {"samples", samples}} {
		if dim < 1 || len(set.rows) == 0 || len(set.rows)%dim != 0 {
			errs = append(errs, fmt.Errorf("%s: %d numbers, want rows of %d", set.name, len(set.rows), dim))
			continue
		}
		errs = append(errs, checkFinite(set.name, set.rows))
	}
	if o.Names != nil && len(o.Names) != dim {
		errs = append(errs, fmt.Errorf("names: %d, want the %d of the columns", len(o.Names), dim))
	}
	if o.columns < 0 {
		errs = append(errs, fmt.Errorf("columns: %d, want at least 1", o.columns))
	}
	if err := errors.Join(errs...); err != nil {
		return nil, fmt.Errorf("plots: pairs: %w", err)
	}
	if o.columns == 0 {
		o.columns = 5
	}
	k := min(o.columns, dim)
	axes := make([][2]float64, k)
	for i := range axes {
		lo, hi := math.Inf(1), math.Inf(-1)
		for at := i; at < len(around); at += dim {
			lo, hi = min(lo, around[at]), max(hi, around[at])
		}
		pad := 0.12 * (hi - lo)
		if pad == 0 {
			pad = max(1, math.Abs(hi)) / 2
		}
		axes[i] = [2]float64{lo - pad, hi + pad}
	}
	name := func(i int) string {
		if o.Names != nil {
			return o.Names[i]
		}
		return fmt.Sprintf("x%d", i+1)
	}
	const gap, left, bottom = 6, 34 + labelSize + 3, 14 + labelSize + 3
	keys := func(th Theme) [][]key {
		if len(data) == 0 {
			return [][]key{{{name: fmt.Sprintf("model, %s samples", count(len(samples)/dim)), color: th.Model, mark: markDot}}}
		}
		return [][]key{{{name: fmt.Sprintf("data, %s rows", count(len(data)/dim)), color: th.Data, mark: markDot}, {name: fmt.Sprintf("model, %s samples", count(len(samples)/dim)), color: th.Model, mark: markDot}}}
	}
	return newFigure(o.Title, o.Subtitle, nil, func(l layout) page {
		side := vg.Length(min(190, max(90, 560/k)))
		width := max(left+vg.Length(k)*(side+gap)-gap, 300, style(titleSize, true, nil).Width(l.title), style(subtitleSize, false, nil).Width(l.subtitle))
		if l.width > 0 {
			width = l.room(0)
			side = (width-left+gap)/vg.Length(k) - gap
		}
		rows := len(legendRows(keys(Light)[0], width))
		f := page{width: 2*l.margin + width, height: l.around() + legendRow*vg.Length(rows) + 6 + vg.Length(k)*(side+gap) - gap + bottom}
		f.draw = func(c draw.Canvas, th Theme) {
			c = draw.Crop(legend(l.header(c, th), th, legendRows(keys(th)[0], width)), 0, 0, 0, -6)
			for row := range k {
				for col := range k {
					if len(data) == 0 && col > row { // no data to compare with the samples
						continue
					}
					x, y := c.Min.X+left+vg.Length(col)*(side+gap), c.Max.Y-vg.Length(row)*(side+gap)-side
					cell := cell{draw.Canvas{Canvas: c.Canvas, Rectangle: vg.Rectangle{Min: vg.Point{X: x, Y: y}, Max: vg.Point{X: x + side, Y: y + side}}}, axes[col], axes[row]}
					cell.frame(th.Grid)
					switch {
					case row == col:
						ofData, ofModel := histogramHeights(data, samples, dim, col, axes[col])
						if len(data) > 0 {
							cell.histogram(ofData, th.Data)
						}
						cell.histogram(ofModel, th.Model)
					case row < col:
						cell.points(samples, dim, col, row, th.Model)
						cell.points(data, dim, col, row, th.Data)
					default:
						if len(data) > 0 {
							cell.points(data, dim, col, row, th.Data)
						}
						cell.points(samples, dim, col, row, th.Model)
					}
					st := style(labelSize, false, th.Foreground)
					st.XAlign = text.XCenter
					if col == 0 {
						of := name(row)
						if row > 0 {
							cell.labels(th.Muted, false, o.Ticks[row])
						} else if k == 1 {
							of = "share of the rows"
						}
						st.Rotation = math.Pi / 2
						cell.FillText(st, vg.Point{X: c.Min.X + labelSize, Y: y + side/2}, shortened(of, st, side))
					}
					if row == k-1 {
						cell.labels(th.Muted, true, o.Ticks[col])
						st.Rotation = 0
						cell.FillText(st, vg.Point{X: x + side/2, Y: y - bottom + 2}, shortened(name(col), st, side))
					}
				}
			}
		}
		return f
	}), nil
}

// shortened cuts a name to a width, and ends it with dots.
func shortened(name string, st text.Style, width vg.Length) string {
	letters := []rune(name)
	for n := len(letters); st.Width(name) > width && n > 1; n-- {
		name = string(letters[:n-1]) + "…"
	}
	return name
}

// cell is a small pair of axes.
type cell struct {
	draw.Canvas
	x, y [2]float64
}

// at returns the position of a point, and whether it is inside.
func (c cell) at(x, y float64) (vg.Point, bool) {
	u, v := (x-c.x[0])/(c.x[1]-c.x[0]), (y-c.y[0])/(c.y[1]-c.y[0])
	return vg.Point{X: c.Min.X + vg.Length(u)*(c.Max.X-c.Min.X), Y: c.Min.Y + vg.Length(v)*(c.Max.Y-c.Min.Y)}, u >= 0 && u <= 1 && v >= 0 && v <= 1
}

func (c cell) frame(line color.Color) {
	c.StrokeLines(draw.LineStyle{Color: line, Width: 0.8}, []vg.Point{c.Min, {X: c.Max.X, Y: c.Min.Y}, c.Max, {X: c.Min.X, Y: c.Max.Y}, c.Min})
}

func (c cell) points(rows []float64, dim, col, row int, in color.NRGBA) {
	st := draw.GlyphStyle{Color: withAlpha(in, samplesAlpha(len(rows)/dim)), Radius: 1.1, Shape: draw.CircleGlyph{}}
	for i := 0; i < len(rows); i += dim {
		if p, inside := c.at(rows[i+col], rows[i+row]); inside {
			c.DrawGlyph(st, p)
		}
	}
}

// pairBins is the number of bins of a histogram in [Pairs].
const pairBins = 24

// histogramHeights returns the shares of data and samples [n, dim] in the bins of a column, both divided by the largest share of either.
func histogramHeights(data, samples []float64, dim, col int, span [2]float64) (ofData, ofModel []float64) {
	// A whole number is spread over its unit interval. Otherwise the bins would have different numbers of values, which looks like teeth.
	const rounding = 1e-3 // of samples in float32
	whole, perUnit := true, pairBins/(span[1]-span[0])
	for _, rows := range [][]float64{data, samples} {
		for i := col; i < len(rows) && whole; i += dim {
			whole = math.Abs(rows[i]-math.Round(rows[i])) < rounding
		}
	}
	whole = whole && span[1]-span[0] > 2
	shares := func(rows []float64) []float64 {
		out := make([]float64, pairBins)
		for i := col; i < len(rows); i += dim {
			bin, share := (rows[i]-span[0])*perUnit, float64(dim)/float64(len(rows))
			if !whole && bin >= 0 && bin < pairBins {
				out[int(bin)] += share
			}
			for k := 0; whole && k < pairBins; k++ {
				out[k] += share * max(0, min(bin+perUnit/2, float64(k+1))-max(bin-perUnit/2, float64(k))) / perUnit
			}
		}
		return out
	}
	ofData, ofModel = shares(data), shares(samples)
	tallest := max(slices.Max(ofData), slices.Max(ofModel), math.SmallestNonzeroFloat64)
	for i := range pairBins {
		ofData[i] /= tallest
		ofModel[i] /= tallest
	}
	return ofData, ofModel
}

// histogram draws heights from 0 to 1.
func (c cell) histogram(heights []float64, in color.NRGBA) {
	var line []vg.Point
	room := c.Max.Y - c.Min.Y - labelSize - 8
	for i, height := range heights {
		y := c.Min.Y + room*vg.Length(height)
		for _, edge := range []int{i, i + 1} {
			line = append(line, vg.Point{X: c.Min.X + (c.Max.X-c.Min.X)*vg.Length(edge)/pairBins, Y: y})
		}
	}
	c.StrokeLines(draw.LineStyle{Color: in, Width: 1.2}, line)
}

// labels writes two or three numbers below the cell, or on its left. label may be nil.
func (c cell) labels(in color.Color, below bool, label func(v, step float64) string) {
	span := c.y
	if below {
		span = c.x
	}
	st := style(tickSize, false, in)
	step := niceStep((span[1] - span[0]) / 3)
	room := (span[1] - span[0]) / 15 // at the ends, for the labels of the next cell
	places := multiples(step, span[0]+room, span[1]-room)
	if len(places) < 2 { // a single number does not show the scale
		step = niceStep(step / 2.1)
		places = multiples(step, span[0]+room, span[1]-room)
	}
	if label == nil {
		label = columnLabel
	} else if len(places) > 2 { // such labels are long
		places = []float64{places[0], places[len(places)-1]}
	}
	for _, v := range places {
		p, _ := c.at(v, v)
		if below {
			st.XAlign, st.YAlign = text.XCenter, text.YTop
			p.Y = c.Min.Y - 3
		} else {
			st.XAlign, st.YAlign = text.XRight, text.YCenter
			p.X = c.Min.X - 4
		}
		c.FillText(st, p, label(v, step))
	}
}

// columnLabel is tickLabel without a separator in numbers of four digits, which may be years.
func columnLabel(v, step float64) string {
	if v >= 1000 && v < 10_000 && step >= 1 {
		return strconv.FormatFloat(v, 'f', 0, 64)
	}
	return tickLabel(v, step)
}

// MatrixOptions says how Matrix draws.
type MatrixOptions struct {
	Title, Subtitle string
	Axis            string // the name of rows and columns, "column" by default
	Scale           string // the meaning of the numbers
	First           int    // number of the first row and column
}

// Matrix draws a square table of numbers, [n][n], as squares of a colour each, row 0 at the bottom: how strongly the sites of a model are coupled.
func Matrix(values [][]float64, o MatrixOptions) (*Figure, error) {
	n := len(values)
	var errs []error
	if n < 2 {
		errs = append(errs, fmt.Errorf("%d rows, want at least 2", n))
	}
	highest := 0.0
	for i, row := range values {
		if len(row) != n {
			errs = append(errs, fmt.Errorf("row %d: %d numbers, want %d", i, len(row), n))
			break
		}
		if err := checkFinite(fmt.Sprintf("row %d", i), row); err != nil {
			errs = append(errs, err)
			break
		}
		for _, v := range row {
			highest = max(highest, v)
		}
	}
	if err := errors.Join(errs...); err != nil {
		return nil, fmt.Errorf("plots: matrix: %w", err)
	}
	if o.Axis == "" {
		o.Axis = "column"
	}
	scale := colorScale{hi: highest, label: o.Scale}
	const bottom = 30
	lo, hi := float64(o.First)-0.5, float64(o.First+n)-0.5
	left := yLabelWidth(lo, hi)
	beside := left + barGap + barWidth + scale.labelWidth()
	return newFigure(o.Title, o.Subtitle, nil, func(l layout) page {
		side := l.room(380+beside+2*l.margin) - beside
		f := page{width: 2*l.margin + side + beside, height: l.around() + 6 + side + bottom}
		f.draw = func(c draw.Canvas, th Theme) {
			c = draw.Crop(l.header(c, th), 0, 0, 0, -6)
			p := newAxes(th, o.Axis, o.Axis)
			p.X.Min, p.X.Max, p.Y.Min, p.Y.Max = lo, hi, lo, hi
			p.X.Tick.Marker, p.Y.Tick.Marker = plot.TickerFunc(wholeTicks), plot.TickerFunc(wholeTicks)
			p.Add(squares(values, scale, th))
			area := frame(p, c, side, side)
			p.Draw(area)
			scale.bar(c, th, p.DataCanvas(area).Rectangle)
		}
		return f
	}), nil
}

// wholeTicks returns ticks only at whole numbers.
func wholeTicks(lo, hi float64) []plot.Tick {
	var out []plot.Tick
	for _, t := range ticks(lo, hi) {
		if t.Value == math.Trunc(t.Value) {
			if t.Label != "" { // it may have decimals
				t.Label = count(int(t.Value))
			}
			out = append(out, t)
		}
	}
	return out
}

// squares fills the data area with a matrix.
func squares(values [][]float64, scale colorScale, th Theme) drawing {
	return func(c draw.Canvas, _ *plot.Plot) {
		n := len(values)
		each := max(1, (th.pixels(c.Size().X)+n-1)/n) // whole pixels per square, so that all squares look the same
		img := image.NewNRGBA(image.Rect(0, 0, n*each, n*each))
		for i, row := range values {
			top := img.Pix[(n-1-i)*each*img.Stride:]
			for x := range n * each {
				color := scale.at(row[x/each])
				copy(top[4*x:], []uint8{color.R, color.G, color.B, color.A})
			}
			for y := 1; y < each; y++ {
				copy(top[y*img.Stride:][:img.Stride], top)
			}
		}
		c.DrawImage(c.Rectangle, img)
	}
}

// Compared has numbers of the data and the same numbers of a model, such as frequencies.
type Compared struct {
	Name, Note  string // above the panel
	Data, Model []float64
}

// Agreement draws a panel for each comparison, with a point for each number: the data's value on the x axis, the model's on the y axis. If
// the two agree the point is on the diagonal.
func Agreement(title, subtitle string, of ...Compared) (*Figure, error) {
	if len(of) == 0 {
		return nil, errors.New("plots: agreement: nothing to compare")
	}
	panels := make([]sidePanel, len(of))
	for i, c := range of {
		if len(c.Data) == 0 || len(c.Data) != len(c.Model) {
			return nil, fmt.Errorf("plots: agreement: %s: %d figures of the data and %d of the model, want as many, and some", c.Name, len(c.Data), len(c.Model))
		}
		if err := errors.Join(checkFinite(c.Name+" of the data", c.Data), checkFinite(c.Name+" of the model", c.Model)); err != nil {
			return nil, fmt.Errorf("plots: agreement: %w", err)
		}
		var points []float64
		for j := range c.Data {
			points = append(points, c.Data[j], c.Model[j])
		}
		span := spanOf(points)
		panels[i] = sidePanel{name: c.Name, note: c.Note, box: [4]float64{span[0], span[1], span[0], span[1]}, xLabel: "data", yLabel: "model", plotters: func(th Theme) []plot.Plotter {
			return []plot.Plotter{cloud(points, withAlpha(th.Model, samplesAlpha(len(c.Data))), 1.2), diagonal(th.Muted), edges(th)}
		}}
	}
	return sideBySide(title, subtitle, 280, 280, panels...), nil
}

// Named is a set of numbers with a name, such as the energies of some rows.
type Named struct {
	Name   string
	Values []float64
}

// Histograms draws the distributions of some sets of numbers as densities over one axis, so that a small set can be compared with a large one. The
// axis leaves out the outermost thousandth at each end.
func Histograms(title, subtitle, axis string, of ...Named) (*Figure, error) {
	var all []float64
	for _, set := range of {
		if len(set.Values) == 0 {
			return nil, fmt.Errorf("plots: histograms: %s: no numbers", set.Name)
		}
		if err := checkFinite(set.Name, set.Values); err != nil {
			return nil, fmt.Errorf("plots: histograms: %w", err)
		}
		all = append(all, set.Values...)
	}
	if len(all) == 0 {
		return nil, errors.New("plots: histograms: nothing to draw")
	}
	slices.Sort(all)
	cut := len(all) / 1000
	span := spanOf(all[cut : len(all)-cut])
	const bins = 50
	width, highest := (span[1]-span[0])/bins, 0.0
	curves := make([]Series, len(of))
	for i, set := range of {
		heights := make([]float64, bins)
		for _, v := range set.Values {
			if bin := int(math.Floor((v - span[0]) / width)); bin >= 0 && bin < bins {
				heights[bin] += 1 / (width * float64(len(set.Values)))
			}
		}
		for bin, h := range heights {
			highest = max(highest, h)
			from := span[0] + float64(bin)*width
			curves[i].X, curves[i].Y = append(curves[i].X, from, from+width), append(curves[i].Y, h, h)
		}
	}
	return stack(title, subtitle, temperingWidth, 0, 0, strip{height: 160, keys: func(th Theme) (keys []key) {
		for i, set := range of {
			keys = append(keys, key{fmt.Sprintf("%s, %s", set.Name, count(len(set.Values))), th.Series[i%len(th.Series)], markLine})
		}
		return keys
	}, axes: func(th Theme) *plot.Plot {
		p := newAxes(th, axis, "density")
		p.X.Min, p.X.Max, p.Y.Min, p.Y.Max = span[0], span[1], 0, 1.05*highest
		for i, s := range curves {
			color := th.Series[i%len(th.Series)]
			p.Add(filled(s, withAlpha(color, 0.2)), curve(s, color, 1.3))
		}
		return p
	}}), nil
}

// spanOf returns an interval that is a little wider than the range of the numbers.
func spanOf(v []float64) [2]float64 {
	lo, hi := math.Inf(1), math.Inf(-1)
	for _, x := range v {
		lo, hi = min(lo, x), max(hi, x)
	}
	pad := 0.03 * (hi - lo)
	if pad == 0 {
		pad = max(1e-3, 0.1*math.Abs(hi))
	}
	return [2]float64{lo - pad, hi + pad}
}

// diagonal is the line of equal coordinates, for axes with one range.
func diagonal(color color.Color) drawing {
	return func(c draw.Canvas, _ *plot.Plot) {
		c.StrokeLine2(draw.LineStyle{Color: color, Width: 0.8}, c.Min.X, c.Min.Y, c.Max.X, c.Max.Y)
	}
}
