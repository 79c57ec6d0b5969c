package dashboard

import (
	"fmt"
	"image/color"
	"sync"

	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// made has the files of the page that are generated from tables of the program, so that both agree.
var made = map[string]func() []byte{
	"palette.js": sync.OnceValue(func() []byte { return module("palette", palette()) }),
	"metrics.js": sync.OnceValue(func() []byte { return module("columns", runlog.Columns()) }),
}

// module returns a JavaScript module with one constant.
func module(name string, value any) []byte {
	return fmt.Appendf(nil, "export const %s = %s;\n", name, encode(value))
}

// scheme has the colours of one theme of the figures.
type scheme struct {
	Background string   `json:"background"`
	Foreground string   `json:"foreground"`
	Muted      string   `json:"muted"`
	Grid       string   `json:"grid"`
	Data       string   `json:"data"`
	Model      string   `json:"model"`
	Series     []string `json:"series"`
	Ordered    []string `json:"ordered"` // from the hottest rung to the target
}

// orderedColors is the number of colours that the page has for ordered things, which is enough for the rungs of a ladder.
const orderedColors = 64

func palette() map[string]any {
	heat := make([][3]uint8, len(plots.Heat))
	for i, c := range plots.Heat {
		heat[i] = [3]uint8{c.R, c.G, c.B}
	}
	return map[string]any{"light": schemeOf(plots.Light), "dark": schemeOf(plots.Dark), "heat": heat}
}

func schemeOf(t plots.Theme) scheme {
	s := scheme{hexOf(t.Background), hexOf(t.Foreground), hexOf(t.Muted), hexOf(t.Grid), hexOf(t.Data), hexOf(t.Model), nil, nil}
	for _, c := range t.Series {
		s.Series = append(s.Series, hexOf(c))
	}
	for i := range orderedColors {
		s.Ordered = append(s.Ordered, hexOf(t.Ordered(i, orderedColors)))
	}
	return s
}

func hexOf(c color.NRGBA) string { return fmt.Sprintf("#%02x%02x%02x", c.R, c.G, c.B) }
