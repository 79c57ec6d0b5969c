package plots

import (
	"bytes"
	"fmt"
	"image"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/vgsvg"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

const (
	dpi      = 144 // of PNG files: two pixels per point, sharp on high-density screens
	paperDPI = 300 // of pictures on paper
)

// Figure is a picture that can be drawn in either theme and written as PNG, SVG or PDF.
type Figure struct {
	page
	title, subtitle string
	panels          []string // names of the panels that can be drawn alone
	plan            func(l layout) page
	scale           float64 // points of the file per point of the page; 0 means 1
	paper           bool

	mu    sync.Mutex
	light []byte // the PNG in the light theme, once it was drawn: Save and Report both use it
	dark  []byte // that in the dark theme after [Figure.Prepare]; else nil
}

// page is a figure after its layout.
type page struct {
	width, height vg.Length
	draw          func(c draw.Canvas, th Theme)
}

// layout describes how to lay out a figure.
type layout struct {
	title, subtitle string    // with line breaks if they are wider than the page
	width           vg.Length // of the page; 0: the natural width of the figure
	tallest         vg.Length // that a column of a document has room for, if there is a width
	margin          vg.Length
	panel           int  // the only panel to draw; -1: all
	paper           bool // no headings over panels whose axes are named
}

// newFigure returns a figure with the layout for a screen. It may call plan again for other layouts.
func newFigure(title, subtitle string, panels []string, plan func(l layout) page) *Figure {
	return &Figure{title: title, subtitle: subtitle, panels: panels, plan: plan,
		page: plan(layout{title: title, subtitle: subtitle, margin: margin, panel: -1})}
}

// room returns the width between the margins, for a figure of this natural width.
func (l layout) room(own vg.Length) vg.Length {
	if l.width > 0 {
		own = l.width
	}
	return own - 2*l.margin
}

// lastLabel is the space that the last label of an x axis needs on the right of the data, if the margin has none.
func (l layout) lastLabel() vg.Length { return max(0, 11-l.margin) }

// shown reports whether a panel is drawn.
func (l layout) shown(panel int) bool { return l.panel < 0 || l.panel == panel }

// header draws title and subtitle and returns the canvas below, without the margins.
func (l layout) header(c draw.Canvas, th Theme) draw.Canvas {
	return header(draw.Crop(c, l.margin, -l.margin, l.margin, -l.margin), th, l.title, l.subtitle)
}

// around returns the height of margins and header.
func (l layout) around() vg.Length { return 2*l.margin + headerHeight(l.title, l.subtitle) }

// Paper describes the layout of a figure in a document.
type Paper struct {
	Width    float64 // of the figure in points, 72 an inch; 0: as on a screen
	FontSize float64 // of the names of axes in points, 9 by default; the numbers on them are a ninth smaller
	Title    *string // replaces title and subtitle; "" for none, nil to keep them
	Panel    string  // draws only one panel, by its name or a unique part of it; "" for all
}

// On returns the figure with a layout for a document: with the width of a column and the size of the surrounding text. Images have 300 dots
// per inch.
func (f *Figure) On(p Paper) (*Figure, error) {
	if p == (Paper{}) {
		return f, nil
	}
	const narrowest, smallest, largest, column = 72, 4, 48, 9 * 72
	switch {
	case p.Width != 0 && !(p.Width >= narrowest && p.Width <= 100*narrowest):
		return nil, fmt.Errorf("width: %g points, want %d (one inch) to %d", p.Width, narrowest, 100*narrowest)
	case p.FontSize != 0 && !(p.FontSize >= smallest && p.FontSize <= largest):
		return nil, fmt.Errorf("font size: %g points, want %d to %d", p.FontSize, smallest, largest)
	}
	panel, err := f.find(p.Panel)
	if err != nil {
		return nil, err
	}
	out := &Figure{title: f.title, subtitle: f.subtitle, panels: f.panels, plan: f.plan, scale: 1, paper: true}
	if p.FontSize > 0 {
		out.scale = p.FontSize / labelSize
	}
	if p.Title != nil {
		out.title, out.subtitle = *p.Title, ""
	}
	l := layout{title: out.title, subtitle: out.subtitle, width: vg.Length(p.Width / out.scale), margin: 2, panel: panel, paper: true}
	if l.width > 0 {
		l.tallest = vg.Length(column / out.scale)
		l.title, l.subtitle = broken(l.title, style(titleSize, true, nil), l.room(0)), broken(l.subtitle, style(subtitleSize, false, nil), l.room(0))
	}
	out.page = out.plan(l)
	return out, nil
}

// find returns the number of a panel; -1 for "".
func (f *Figure) find(name string) (int, error) {
	if name == "" {
		return -1, nil
	}
	var found []int
	for i, own := range f.panels {
		if strings.EqualFold(own, name) {
			return i, nil
		}
		if strings.Contains(strings.ToLower(own), strings.ToLower(name)) {
			found = append(found, i)
		}
	}
	if len(found) == 1 {
		return found[0], nil
	}
	if len(f.panels) < 2 {
		return 0, fmt.Errorf("panel: %q, and the figure has one alone: leave out the panel", name)
	}
	return 0, fmt.Errorf("panel: %q, want one of %q", name, f.panels)
}

// leftOf returns the space to the left of a plot's data that its labels need.
func leftOf(p *plot.Plot) vg.Length {
	const enough = 400
	c := draw.Canvas{Rectangle: vg.Rectangle{Max: vg.Point{X: enough, Y: enough}}}
	return p.DataCanvas(c).Min.X
}

// Image draws the figure.
func (f *Figure) Image(th Theme) image.Image {
	if f.paper {
		return f.image(th, int(paperDPI*f.scale+0.5))
	}
	return f.image(th, dpi)
}

func (f *Figure) image(th Theme, dots int) image.Image {
	canvas := newPixels(f.width, f.height, dots, th.Background)
	th.dots = dots
	f.draw(draw.New(canvas), th)
	return canvas.Image()
}

// png draws the figure as a png file.
func (f *Figure) png(th Theme) ([]byte, error) {
	data, err := encodePNG(f.Image(th))
	if err != nil {
		return nil, fmt.Errorf("plots: png: %w", err)
	}
	return data, nil
}

// lightPNG is the figure as a PNG file in the light theme, drawn once.
func (f *Figure) lightPNG() ([]byte, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.light != nil {
		return f.light, nil
	}
	var err error
	f.light, err = f.png(Light)
	return f.light, err
}

// darkPNG is the figure as a PNG file in the dark theme.
func (f *Figure) darkPNG() ([]byte, error) {
	f.mu.Lock()
	prepared := f.dark
	f.mu.Unlock()
	if prepared != nil {
		return prepared, nil
	}
	return f.png(Dark)
}

// size returns the size of a vector file, and the scale of its content.
func (f *Figure) size() (width, height vg.Length, scale float64) {
	scale = 1
	if f.scale > 0 {
		scale = f.scale
	}
	return f.width * vg.Length(scale), f.height * vg.Length(scale), scale
}

// SVG draws the figure as an SVG file. Its text names Liberation Sans and, for viewers without it, fonts of nearly the same widths.
func (f *Figure) SVG(th Theme) ([]byte, error) {
	width, height, scale := f.size()
	canvas := vgsvg.New(width, height)
	c := draw.New(canvas)
	c.SetColor(th.Background)
	c.Fill(c.Rectangle.Path())
	if scale != 1 {
		c.Scale(scale, scale)
	}
	if f.paper {
		th.dots = int(paperDPI * scale)
	}
	c.Max = vg.Point{X: f.width, Y: f.height}
	f.draw(c, th)
	var out bytes.Buffer
	if _, err := canvas.WriteTo(&out); err != nil {
		return nil, fmt.Errorf("plots: svg: %w", err)
	}
	svg := bytes.Map(func(r rune) rune { // names may have characters that XML does not allow
		if r < ' ' && r != '\t' && r != '\n' && r != '\r' || r == 0xfffe || r == 0xffff {
			return -1
		}
		return r
	}, out.Bytes())
	svg = bytes.ReplaceAll(svg, []byte("font-family:Liberation Sans"), []byte("font-family:'Liberation Sans',Arimo,Arial,Helvetica,sans-serif"))
	// gonum labels its PNGs as JPEGs and lets viewers keep their aspect.
	svg = bytes.ReplaceAll(svg, []byte("data:image/jpg;"), []byte("data:image/png;"))
	svg = bytes.ReplaceAll(svg, []byte("<image "), []byte(`<image preserveAspectRatio="none" `))
	return svg, nil
}

// pdf draws the figure as a pdf file of one page, with embedded fonts: text can be searched and copied.
func (f *Figure) pdf(th Theme) ([]byte, error) {
	width, height, scale := f.size()
	canvas := newPDF(width, height, f.title)
	canvas.Scale(scale, scale)
	c := draw.Canvas{Canvas: canvas, Rectangle: vg.Rectangle{Max: vg.Point{X: f.width, Y: f.height}}}
	th.dots = int(paperDPI * scale)
	if th.Background != Light.Background { // paper is already white
		c.SetColor(th.Background)
		c.Fill(c.Rectangle.Path())
	}
	f.draw(c, th)
	return canvas.bytes()
}

// Formats lists the formats of figures, which are also the endings of their files.
func Formats() []string { return []string{"png", "svg", "pdf"} }

// As returns the figure in the light theme, in one of [Formats].
func (f *Figure) As(format string) ([]byte, error) {
	switch format {
	case "png":
		return f.lightPNG()
	case "svg":
		return f.SVG(Light)
	case "pdf":
		return f.pdf(Light)
	}
	return nil, fmt.Errorf("plots: format %q, want .png, .svg or .pdf", format)
}

// Save writes the figure in the light theme to a file that ends in .png, .svg or .pdf. After an error there is no incomplete file.
func (f *Figure) Save(path string) error {
	ending := strings.ToLower(filepath.Ext(path))
	if !slices.Contains(Formats(), strings.TrimPrefix(ending, ".")) {
		return fmt.Errorf("plots: %s: ending %q, want .png, .svg or .pdf", path, ending)
	}
	data, err := f.As(ending[1:])
	if err != nil {
		return err
	}
	if err := files.WriteAtomic(path, data, 0o666); err != nil {
		return fmt.Errorf("plots: %w", err)
	}
	return nil
}
