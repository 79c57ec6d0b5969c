package plots

import (
	"image/color"
	"math"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// smooth returns the mean of a series over windows with a fiftieth of its width (on a logarithmic axis, of the logarithm's width), or less
// near the ends. Values outside the axis are left out.
func smooth(s Series, logX bool, lo, hi float64) Series {
	var pos []float64
	out := Series{Name: s.Name}
	sums := []float64{0}
	for i, y := range s.Y {
		if y < lo || y > hi {
			continue
		}
		x := s.X[i]
		out.X = append(out.X, x)
		if logX {
			x = math.Log(x)
		}
		pos = append(pos, x)
		sums = append(sums, sums[len(sums)-1]+y)
	}
	n := len(pos)
	if n == 0 {
		return s
	}
	half := (pos[n-1] - pos[0]) / 100
	out.Y = make([]float64, n)
	for i, a, b := 0, 0, 0; i < n; i++ {
		for pos[a] < pos[i]-half {
			a++
		}
		for b < n && pos[b] <= pos[i]+half {
			b++
		}
		out.Y[i] = (sums[b] - sums[a]) / float64(b-a)
	}
	return out
}

// drawing is a function that draws on a pair of axes.
type drawing func(c draw.Canvas, p *plot.Plot)

// Plot implements [plot.Plotter].
func (d drawing) Plot(c draw.Canvas, p *plot.Plot) { d(c, p) }

// level draws a dashed horizontal line.
func level(y float64, color color.NRGBA) drawing {
	return func(c draw.Canvas, p *plot.Plot) {
		_, ys := p.Transforms(&c)
		y := ys(y)
		if y >= c.Min.Y && y <= c.Max.Y {
			c.StrokeLine2(draw.LineStyle{Color: color, Width: 1, Dashes: dashes}, c.Min.X, y, c.Max.X, y)
		}
	}
}

// on returns the points of a series on a canvas.
func (s Series) on(c draw.Canvas, p *plot.Plot) []vg.Point {
	xs, ys := p.Transforms(&c)
	line := make([]vg.Point, len(s.X))
	for i := range line {
		line[i] = vg.Point{X: xs(s.X[i]), Y: ys(s.Y[i])}
	}
	return line
}

// curve draws a series, reduced to visible points and clipped at the axes' edges.
func curve(s Series, color color.NRGBA, width vg.Length) drawing {
	return func(c draw.Canvas, p *plot.Plot) {
		ls := draw.LineStyle{Color: color, Width: width}
		if line := s.on(c, p); len(line) == 0 || s.Doubtful != nil && len(line) > 1 {
			for i := 1; i < len(line); i++ {
				if ls.Dashes = nil; s.Doubtful[i-1] || s.Doubtful[i] {
					ls.Dashes = dashes
				}
				c.StrokeLines(ls, c.ClipLinesXY(line[i-1:i+1])...)
			}
			return
		}
		line := thin(s.on(c, p), 0.5)
		if len(line) == 1 {
			c.DrawGlyph(draw.GlyphStyle{Color: color, Radius: 2, Shape: draw.CircleGlyph{}}, line[0])
			return
		}
		c.StrokeLines(ls, c.ClipLinesXY(line)...)
	}
}

// band fills the range of a dense series in every column of pixels; a sparse series is drawn as a thin line.
func band(s Series, color color.NRGBA) drawing {
	return func(c draw.Canvas, p *plot.Plot) {
		xs, ys := p.Transforms(&c)
		const width = 1
		inside := func(y vg.Length) vg.Length { return min(c.Max.Y, max(c.Min.Y, y)) }
		var upper, lower []vg.Point
		for i, x := range s.X {
			at := vg.Length(math.Floor(float64(xs(x)/width))+0.5) * width
			at = min(c.Max.X, max(c.Min.X, at))
			y := inside(ys(s.Y[i]))
			if n := len(upper) - 1; n >= 0 && upper[n].X == at {
				upper[n].Y, lower[n].Y = max(upper[n].Y, y), min(lower[n].Y, y)
				continue
			}
			upper, lower = append(upper, vg.Point{X: at, Y: y}), append(lower, vg.Point{X: at, Y: y})
		}
		if len(s.X) < 2*len(upper) {
			curve(s, color, 0.7)(c, p)
			return
		}
		slices.Reverse(lower)
		c.FillPolygon(color, append(upper, lower...))
	}
}

// thin keeps the first, lowest, highest and last point in every column with the given width.
func thin(line []vg.Point, width vg.Length) []vg.Point {
	var out []vg.Point
	for i := 0; i < len(line); {
		column := math.Floor(float64(line[i].X / width))
		lo, hi, end := i, i, i+1
		for ; end < len(line) && math.Floor(float64(line[end].X/width)) == column; end++ {
			if line[end].Y < line[lo].Y {
				lo = end
			}
			if line[end].Y > line[hi].Y {
				hi = end
			}
		}
		kept := []int{i, min(lo, hi), max(lo, hi), end - 1}
		for n, k := range kept {
			if n == 0 || k != kept[n-1] {
				out = append(out, line[k])
			}
		}
		i = end
	}
	return out
}
