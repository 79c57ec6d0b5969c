package plots

import (
	"bytes"
	_ "embed"
	"encoding/base64"
	"errors"
	"fmt"
	"html/template"
	"image/gif"
	"image/png"
	"io"
	"math"
	"runtime"
	"strings"

	"golang.org/x/sync/errgroup"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

// ReportData is what report.html shows, from the top. Only Name is needed; empty parts are left out.
type ReportData struct {
	Name     string
	Subtitle string   // one line, such as "9,600 steps on xla:cpu in 31 s"
	Verdict  string   // one or two sentences: how good the model is
	Answers  []Row    // questions of a reader as Key, a short answer as Value, and the reasons as Note
	Warnings []string // what a reader must know before believing the numbers
	Numbers  []Number
	Figures  []ReportFigure
	Sections []Section
	Tables   []Table  // metrics, configuration
	Commands []string // the command that made the run, and others to continue with
	Footer   string   // version and time
}

// Number is one of the numbers at the top.
type Number struct {
	Label, Value string
	Note         string // smaller text below it: an error, a unit, a value for comparison
}

// ReportFigure is a picture with its caption: a Figure, or a file in the form of PNG or GIF.
type ReportFigure struct {
	Figure  *Figure
	File    []byte
	Title   string
	Caption string
	Wide    bool // uses the whole width; other figures are side by side
}

// Section is a part of the page with its own figures and tables, such as Tempering.Section makes. Its verdict and notes
// are sentences.
type Section struct {
	Title, Verdict string
	Notes          []string
	Figures        []ReportFigure
	Tables         []DataTable
}

// DataTable is a table of named columns; every row has one cell per column.
type DataTable struct {
	Title   string
	Columns []string
	Rows    [][]string
	Marked  [][]bool // the cells that stand out, with the shape of Rows; nil for none
}

// Table is a table of keys and values.
type Table struct {
	Title string
	Rows  []Row
}

// Row is a row of a table; Note follows the value, fainter, and may be empty.
type Row struct{ Key, Value, Note string }

//go:embed report.html
var reportHTML string

// Report writes report.html to a path: a single file that needs no network, no script and no other files, with the figures in a light and a
// dark theme for the reader's settings. After an error there is no incomplete file.
func Report(path string, d ReportData) error {
	var out bytes.Buffer
	if err := WriteReport(&out, d); err != nil {
		return err
	}
	if err := files.WriteAtomic(path, out.Bytes(), 0o666); err != nil {
		return fmt.Errorf("plots: %w", err)
	}
	return nil
}

// WriteReport writes the same to a writer.
func WriteReport(w io.Writer, d ReportData) error {
	if d.Name == "" {
		return errors.New("plots: report: no name")
	}
	type section struct {
		Section
		Pictures []picture
	}
	page := struct {
		ReportData
		Pictures            []picture
		Parts               []section
		LightVars, DarkVars template.CSS
	}{ReportData: d, LightVars: cssVars(Light), DarkVars: cssVars(Dark)}
	var err error
	if page.Pictures, err = newPictures(d.Figures); err != nil {
		return fmt.Errorf("plots: report: %w", err)
	}
	for _, s := range d.Sections {
		pictures, err := newPictures(s.Figures)
		if err != nil {
			return fmt.Errorf("plots: report: section %s: %w", s.Title, err)
		}
		for _, t := range s.Tables {
			for i, row := range t.Rows {
				if len(row) != len(t.Columns) {
					return fmt.Errorf("plots: report: section %s: table %s: row %d: %d cells, want %d", s.Title, t.Title, i, len(row), len(t.Columns))
				}
			}
		}
		page.Parts = append(page.Parts, section{s, pictures})
	}
	t, err := template.New("report").Funcs(template.FuncMap{"prose": prose}).Parse(reportHTML)
	if err != nil {
		return fmt.Errorf("plots: report: %w", err)
	}
	if err := t.Execute(w, page); err != nil {
		return fmt.Errorf("plots: report: %w", err)
	}
	return nil
}

// picture is a figure in the form for the template.
type picture struct {
	Title, Caption, Alt string
	Wide                bool
	Width, Height       int // in CSS pixels
	Light               template.HTMLAttr
	Dark                template.HTMLAttr // empty if both themes use the same file
}

// newPictures draws several figures at once, as a reader waits for the report.
func newPictures(figures []ReportFigure) ([]picture, error) {
	const atOnce = 8 // each takes some ten megabytes
	pictures := make([]picture, len(figures))
	var all errgroup.Group
	all.SetLimit(min(atOnce, runtime.GOMAXPROCS(0)))
	for i, f := range figures {
		all.Go(func() (err error) {
			if pictures[i], err = newPicture(f); err != nil {
				return fmt.Errorf("figure %d (%s): %w", i, f.Title, err)
			}
			return nil
		})
	}
	return pictures, all.Wait()
}

func newPicture(f ReportFigure) (picture, error) {
	p := picture{Title: f.Title, Caption: f.Caption, Wide: f.Wide, Alt: strings.TrimSuffix(f.Title, ".")}
	if f.Caption != "" {
		p.Alt += ". " + f.Caption
	}
	if f.Figure != nil {
		light, err := f.Figure.lightPNG()
		if err != nil {
			return p, err
		}
		dark, err := f.Figure.darkPNG()
		if err != nil {
			return p, err
		}
		p.Light, p.Dark = dataAttribute("src", "image/png", light), dataAttribute("srcset", "image/png", dark)
		p.Width = int(math.Ceil(float64(f.Figure.width) * 96 / 72))
		p.Height = int(math.Ceil(float64(f.Figure.height) * 96 / 72))
		return p, nil
	}
	if c, err := png.DecodeConfig(bytes.NewReader(f.File)); err == nil {
		p.Width, p.Height, p.Light = c.Width, c.Height, dataAttribute("src", "image/png", f.File)
		return p, nil
	}
	c, err := gif.DecodeConfig(bytes.NewReader(f.File))
	if err != nil {
		return p, fmt.Errorf("%d bytes that are neither a PNG nor a GIF", len(f.File))
	}
	p.Width, p.Height, p.Light = c.Width, c.Height, dataAttribute("src", "image/gif", f.File)
	return p, nil
}

// dataAttribute returns an attribute whose value is a file of a media type. Base64 needs no escaping, which would take longer than the rest
// of the page.
func dataAttribute(name, kind string, data []byte) template.HTMLAttr {
	return template.HTMLAttr(name + `="data:` + kind + ";base64," + base64.StdEncoding.EncodeToString(data) + `"`)
}

var unbroken = strings.NewReplacer(" ± ", "\u00a0±\u00a0", " σ)", "\u00a0σ)")

// prose returns a text as HTML, with the text between back quotes as code. No line ends between a number and its error or unit.
func prose(text string) template.HTML {
	parts := strings.Split(template.HTMLEscapeString(unbroken.Replace(text)), "`")
	for i := 1; i < len(parts)-1; i += 2 {
		parts[i] = "<code>" + parts[i] + "</code>"
	}
	if len(parts)%2 == 0 { // an unpaired back quote
		parts[len(parts)-1] = "`" + parts[len(parts)-1]
	}
	return template.HTML(strings.Join(parts, ""))
}

// cssVars returns the colours of the figures for the page.
func cssVars(th Theme) template.CSS {
	hex := func(c interface{ RGBA() (r, g, b, a uint32) }) string {
		r, g, b, _ := c.RGBA()
		return fmt.Sprintf("#%02x%02x%02x", r>>8, g>>8, b>>8)
	}
	return template.CSS(fmt.Sprintf("--card:%s;--ink:%s;--muted:%s;--line:%s;--accent:%s",
		hex(th.Background), hex(th.Foreground), hex(th.Muted), hex(th.Grid), hex(th.Model)))
}
