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

// Tempering has the measurements of a run about its ladder of K rungs, where rung 0 is the hottest and the last one the target. Every
// figure needs some of them; if one is missing, the error names it:
//
//	t := plots.Tempering{Name: "two-moons", Betas: []float64{0, 0.2, 1}, Rejections: []float64{0.3, 0.32}}
//	figure, err := t.LadderFigure()
//	if err != nil {
//		return err
//	}
//	err = figure.Save("ladder.png")
//
// Values that were not measured are NaN, and leave a gap in the picture.
type Tempering struct {
	Name       string
	Betas      []float64 // β of every rung, [K], rising
	Steps      []int     // on a ladder of past models, the training step of every rung, [K], -1 for the reference; else nil
	Sigmas     []float64 // on a ladder of noise levels, σ of every rung, [K], falling; β is then only its place; else nil
	Rejections []float64 // share of rejected swaps of every pair of neighbours, [K-1]; NaN: not tried
	Up         []float64 // share of the walkers seen on a rung that were on rung 0 last, not on the target, [K]; NaN: none seen
	Overlap    []float64 // shared mass of the energy histograms of neighbours, [K-1]; NaN: not known

	GridBeta    []float64 // increasing β, with the resolution of the curves
	GridLambda  []float64 // local communication barrier λ(β) on it
	GridBarrier []float64 // Λ(β) = ∫λ from the first β on it
	Barrier     float64   // Λ, over the whole ladder
	LowerBound  bool      // Λ is only a lower bound, since some pair rejected every swap
	Suggested   int       // the number of rungs that suits Λ; 0: not known

	Rounds   []TemperingRound // in their order
	Training []TemperingRound // the ladder during the training, where Scan is the training step; only their Betas are used

	Index       [][]int32 // rung of some walkers, [rows, walkers]; 16 of them are drawn at most
	IndexStride int       // scans between two rows; 0 means 1

	Histograms []EnergyHistogram // of the energy on every rung, [K]
	EnergyName string            // what the histograms count, "energy (nats)" by default
}

// TemperingRound has the measurements of one round of scans with a fixed ladder.
type TemperingRound struct {
	Scan      int       // scans from the run's start to the round's end
	Betas     []float64 // the ladder of the round; another round's may have another number of rungs
	TripRate  float64   // round trips per scan and ladder, summed over its walkers; NaN: too few scans for any
	Predicted float64   // the rate that the rejections allow if energies are independent from scan to scan; NaN: not known
	Bound     float64   // the rate of infinitely many rungs, 1/(2 + 2Λ); NaN: not known
	Restarts  int       // walkers that came from rung 0 to the target within the round
}

// EnergyHistogram counts the energies of a rung in bins of equal width from Lo to Hi.
type EnergyHistogram struct {
	Lo, Hi float64
	Counts []int
}

// temperingPicture is a figure of a tempering, with its position in a report.
type temperingPicture struct {
	kind    string // its name, and that of its file without .png
	there   bool   // its data exist
	draw    func() (*Figure, error)
	caption string
	wide    bool
}

// placeName says what β is.
func (t Tempering) placeName() string {
	if t.Sigmas != nil {
		return "place on the noise path"
	}
	return "inverse temperature"
}

func (t Tempering) pictures() []temperingPicture {
	return []temperingPicture{
		{"ladder", len(t.Rejections) > 0, t.ladderFigure, strings.ToUpper(t.placeName()[:1]) + t.placeName()[1:] + " of every rung and how often neighbours swap.", false},
		{"barrier", len(t.GridBeta) > 0, t.barrierFigure, "Where along the ladder swaps are lost. An ideal ladder cuts Λ(β) into equal shares.", false},
		{"trips", len(t.Rounds) > 0, t.tripsFigure, "Round trips from the hottest rung to the target and back, measured and as the rejections allow.", false},
		{"updown", len(t.Up) > 2, t.upFigure, "Walkers on their way from the hottest rung. A straight line is ideal; a cliff is a bottleneck.", false},
		{"energies", len(t.Histograms) > 0, t.energiesFigure, "Energies on every rung. Neighbours swap where their histograms overlap.", false},
		{"index", len(t.Index) > 1, t.indexFigure, "The rung of every walker, scan by scan.", true},
	}
}

// Kinds returns the names of the figures whose data exist, for Figure.
func (t Tempering) Kinds() (kinds []string) {
	for _, p := range t.pictures() {
		if p.there {
			kinds = append(kinds, p.kind)
		}
	}
	return kinds
}

// Figure draws the picture of a kind.
func (t Tempering) Figure(kind string) (*Figure, error) {
	var kinds []string
	for _, p := range t.pictures() {
		if p.kind == kind {
			return p.draw()
		}
		kinds = append(kinds, p.kind)
	}
	return nil, fmt.Errorf("figure %q, want one of %s", kind, strings.Join(kinds, ", "))
}

// Section draws every figure whose data exist, and a table of the rungs. The figures' titles are names for their files, such as
// "ladder.png". If some cannot be drawn, the error says why, and the section has the others.
func (t Tempering) Section() (Section, error) {
	s := Section{Title: "Tempering"}
	var errs []error
	for _, p := range t.pictures() {
		if !p.there {
			continue
		}
		fig, err := p.draw()
		if err != nil {
			errs = append(errs, err)
			continue
		}
		s.Figures = append(s.Figures, ReportFigure{Figure: fig, Title: p.kind + ".png", Caption: p.caption, Wide: p.wide})
	}
	if len(t.Betas) > 0 {
		s.Tables = []DataTable{t.table()}
	}
	return s, errors.Join(errs...)
}

// table lists the rungs; the numbers of a pair are in the row of its hotter rung.
func (t Tempering) table() DataTable {
	d := DataTable{Title: "Rungs, from the hottest to the target", Columns: []string{"rung", "β"}}
	if t.Steps != nil {
		d.Title, d.Columns[1] = "Rungs, from the reference to the target", "model of step"
	}
	if t.Sigmas != nil {
		d.Title, d.Columns[1] = "Rungs, from the reference to the target", "σ"
	}
	for i, b := range t.Betas {
		place := shortNumber(b)
		if i < len(t.Sigmas) {
			place = shortNumber(t.Sigmas[i])
		}
		if i < len(t.Steps) {
			if place = fmt.Sprint(t.Steps[i]); t.Steps[i] < 0 {
				place = "reference"
			}
		}
		d.Rows = append(d.Rows, []string{fmt.Sprint(i), place})
	}
	column := func(name string, xs []float64) {
		if len(xs) == 0 {
			return
		}
		d.Columns = append(d.Columns, name)
		for i := range d.Rows {
			cell := "–"
			if i < len(xs) && !math.IsNaN(xs[i]) {
				cell = fmt.Sprintf("%.3f", xs[i])
			}
			d.Rows[i] = append(d.Rows[i], cell)
		}
	}
	column("swaps accepted with the next", t.acceptance())
	column("energy overlap with the next", t.Overlap)
	column("walkers from rung 0", t.Up)
	return d
}

func (t Tempering) acceptance() []float64 {
	a := make([]float64, len(t.Rejections))
	for i, r := range t.Rejections {
		a[i] = 1 - r
	}
	return a
}

// checkLadder checks the β of a ladder.
func checkLadder(name string, betas []float64) error {
	if len(betas) < 2 {
		return fmt.Errorf("%s: %d, want at least 2 rungs", name, len(betas))
	}
	if err := checkFinite(name, betas); err != nil {
		return err
	}
	if betas[0] < 0 {
		return fmt.Errorf("%s[0]: %g, want at least 0", name, betas[0])
	}
	return checkRising(name, betas)
}

func checkRising(name string, xs []float64) error {
	for i := 1; i < len(xs); i++ {
		if !(xs[i] > xs[i-1]) {
			return fmt.Errorf("%s[%d]: %g after %g, want rising values", name, i, xs[i], xs[i-1])
		}
	}
	return nil
}

// checkShares checks n numbers from 0 to 1, of which some, not all, may be NaN.
func checkShares(name string, xs []float64, n int) error {
	if len(xs) != n {
		return fmt.Errorf("%s: %d, want %d", name, len(xs), n)
	}
	known := 0
	for i, x := range xs {
		if x < 0 || x > 1 {
			return fmt.Errorf("%s[%d]: %g, want a share from 0 to 1", name, i, x)
		}
		if !math.IsNaN(x) {
			known++
		}
	}
	if known == 0 {
		return fmt.Errorf("%s: all NaN, want at least one share", name)
	}
	return nil
}

// subtitle joins the run's name and the given parts.
func (t Tempering) subtitle(parts ...string) string {
	all := slices.DeleteFunc(append([]string{t.Name}, parts...), func(s string) bool { return s == "" })
	return strings.Join(all, " · ")
}

// warnColor is the colour for important warnings, in either theme.
func warnColor(th Theme) color.NRGBA { return th.Model }

// minShare is the smallest good share of accepted swaps, or of common mass, of a pair.
const minShare = 0.1

// temperingWidth lets two figures of tempering fit side by side in a report.
const temperingWidth = 420

// strip is one pair of axes of a stack.
type strip struct {
	title  string               // left out on paper, where the axes have names
	keys   func(th Theme) []key // next to the title, or below it; may be nil
	height vg.Length            // of the data area
	axes   func(th Theme) *plot.Plot
}

const stripHeading = 20

// head returns the layout above the data area: its height, the title, and the rows of keys, which are next to the title if there is space.
func (s strip) head(th Theme, paper bool, width vg.Length) (height vg.Length, title string, keys [][]key, beside vg.Length) {
	title = s.title
	if paper {
		title = ""
	}
	for title != "" && style(panelSize, true, nil).Width(title) > width {
		title = title[:max(0, strings.LastIndexAny(title, " "))]
	}
	if s.keys != nil {
		all := s.keys(th)
		if title != "" {
			beside = style(panelSize, true, nil).Width(title) + 14
		}
		if keys = legendRows(all, width-beside); len(keys) > 1 && beside > 0 {
			keys, beside = legendRows(all, width), 0
		}
	}
	switch {
	case title != "" && beside == 0:
		height = stripHeading + legendRow*vg.Length(len(keys))
	case title != "":
		height = stripHeading
	case len(keys) > 0:
		height = legendRow*vg.Length(len(keys)) + 4
	}
	return height, title, keys, beside
}

// stack draws strips below each other, with data areas of one width. The left and the right margin are for marks outside the data area.
func stack(title, subtitle string, width, left, right vg.Length, strips ...strip) *Figure {
	names := make([]string, len(strips))
	for i, s := range strips {
		names[i] = s.title
		left = max(left, leftOf(s.axes(Light)))
	}
	return newFigure(title, subtitle, names, func(l layout) page {
		const gap, tickRoom, labelRoom = 12, 13, 15
		shown := strips
		if l.panel >= 0 {
			shown = strips[l.panel : l.panel+1]
		}
		width := l.room(width)
		right := max(right, l.lastLabel())
		inner := width - left - right
		heights := make([]vg.Length, len(shown)) // of the data area and what is below it
		height := l.around() - gap
		axesOf := func(i int, th Theme) *plot.Plot {
			axes := shown[i].axes(th)
			if i == len(shown)-1 && axes.X.Label.Text == "" { // it is alone, without the strip that names the axis for both
				axes.X.Label.Text = strips[len(strips)-1].axes(th).X.Label.Text
			}
			return axes
		}
		for i, s := range shown {
			heights[i] = s.height + tickRoom
			if axesOf(i, Light).X.Label.Text != "" {
				heights[i] += labelRoom
			}
			head, _, _, _ := s.head(Light, l.paper, inner)
			height += head + heights[i] + gap
		}
		f := page{width: width + 2*l.margin, height: height}
		f.draw = func(c draw.Canvas, th Theme) {
			c = l.header(c, th)
			for i, s := range shown {
				axes := axesOf(i, th)
				x := c.Min.X + left
				head, title, keys, beside := s.head(th, l.paper, inner)
				if title != "" {
					panelTitle(c, th, x, title, "")
				}
				if keys != nil {
					at := c
					at.Min.X = x + beside
					at.Max.Y++
					if beside == 0 && title != "" {
						at.Max.Y -= stripHeading - 4
					}
					legend(at, th, keys)
				}
				c = draw.Crop(c, 0, 0, 0, -head)
				area := draw.Crop(c, 0, -right, 0, 0)
				inner := axes.DataCanvas(area)
				area.Min.X += x - inner.Min.X
				area.Max.X += area.Max.X - inner.Max.X
				area.Min.Y = area.Max.Y - s.height - (inner.Min.Y - area.Min.Y) - (area.Max.Y - inner.Max.Y)
				axes.Draw(area)
				c = draw.Crop(c, 0, 0, 0, -heights[i]-gap)
			}
		}
		return f
	})
}

// rungAxis makes an axis of n rungs, or of the pairs between them: with half a rung of space at each end, and only whole numbers.
func rungAxis(a *plot.Axis, n int) {
	a.Min, a.Max = -0.5, float64(n)-0.5
	a.Tick.Marker = rungTicks(n)
}

// rungTicks labels every rung of a short ladder, and every second, fifth, … of a longer one.
func rungTicks(n int) plot.TickerFunc {
	return func(lo, hi float64) []plot.Tick {
		step := 1
		if n > 16 {
			step = int(math.Max(1, niceStep(float64(n)/8)))
		}
		var out []plot.Tick
		for i := 0; i < n; i += step {
			if x := float64(i); x >= lo && x <= hi {
				out = append(out, plot.Tick{Value: x, Label: fmt.Sprint(i)})
			}
		}
		return out
	}
}

// dots draws points, each with its colour.
func dots(x, y []float64, color func(i int) color.Color, radius vg.Length) drawing {
	return func(c draw.Canvas, p *plot.Plot) {
		xs, ys := p.Transforms(&c)
		for i := range x {
			c.DrawGlyph(draw.GlyphStyle{Color: color(i), Radius: radius, Shape: draw.CircleGlyph{}}, vg.Point{X: xs(x[i]), Y: ys(y[i])})
		}
	}
}

// label draws a text at a position of the axes, moved by some points.
func label(x, y float64, dx, dy vg.Length, text string, style text.Style) drawing {
	return func(c draw.Canvas, p *plot.Plot) {
		xs, ys := p.Transforms(&c)
		c.FillText(style, vg.Point{X: xs(x) + dx, Y: ys(y) + dy}, text)
	}
}

// filled fills the area from a curve down to the axis.
func filled(s Series, color color.Color) drawing {
	return func(c draw.Canvas, p *plot.Plot) {
		area := s.on(c, p)
		for i := range area {
			area[i].Y = max(c.Min.Y, area[i].Y)
		}
		area = append(area, vg.Point{X: area[len(area)-1].X, Y: c.Min.Y}, vg.Point{X: area[0].X, Y: c.Min.Y})
		c.FillPolygon(color, c.ClipPolygonXY(area))
	}
}

// knownPieces returns the part of a curve that is not NaN, as pieces without gaps.
func knownPieces(x, y []float64) (pieces []Series) {
	open := false
	for i := range x {
		if math.IsNaN(y[i]) {
			open = false
			continue
		}
		if !open {
			pieces, open = append(pieces, Series{}), true
		}
		s := &pieces[len(pieces)-1]
		s.X, s.Y = append(s.X, x[i]), append(s.Y, y[i])
	}
	return pieces
}
