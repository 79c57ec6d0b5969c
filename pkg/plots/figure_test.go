package plots

import (
	"bytes"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// everyKind is a figure of each kind.
func everyKind(t *testing.T) map[string]*Figure {
	t.Helper()
	out := map[string]*Figure{}
	add := func(name string, f *Figure, err error) {
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		out[name] = f
	}
	points := ring(50)
	f, err := Landscape(density(t, bump(30, 20)), LandscapeOptions{Title: "bump", Points: points})
	add("landscape", f, err)
	f, err = SamplesAgainstData(points, points, SamplesOptions{Title: "samples"})
	add("samples", f, err)
	f, err = Pairs(points, points, 2, PairsOptions{Names: []string{"height (cm)", "weight (kg)"}})
	add("pairs", f, err)
	f, err = Matrix([][]float64{{0, 1}, {1, 0}}, MatrixOptions{Scale: "coupling"})
	add("matrix", f, err)
	f, err = SampleSheet(SheetOptions{Height: 1, Width: 2}, Sheet{"data", []float64{0, 1, 1, 0}}, Sheet{"model", []float64{0, 1}})
	add("sheet", f, err)
	cosine := steps(200, math.Cos)
	cosine.Name = "model"
	f, err = Curves(CurvesOptions{Title: "training"}, Panel{Title: "loss", Series: []Series{steps(200, math.Sqrt)}}, Panel{Title: "mean energy (nats)", Series: []Series{cosine}})
	add("curves", f, err)
	for i, draw := range []func(Tempering) (*Figure, error){Tempering.ladderFigure, Tempering.barrierFigure, Tempering.tripsFigure, Tempering.upFigure, Tempering.energiesFigure, Tempering.indexFigure} {
		f, err = draw(tempered(6))
		add(fmt.Sprint("tempering ", i), f, err)
	}
	return out
}

var mediaBox = regexp.MustCompile(`/MediaBox \[0 0 ([0-9.]+) ([0-9.]+)\]`)

func TestEveryFigureFitsAColumnOfAPaper(t *testing.T) {
	testlength.Slow(t)
	none := ""
	for name, f := range everyKind(t) {
		t.Run(name, func(t *testing.T) {
			on, err := f.On(Paper{Width: 3.3 * 72, FontSize: 8, Title: &none})
			if err != nil {
				t.Fatal(err)
			}
			pdf, err := on.pdf(Light)
			if err != nil {
				t.Fatal(err)
			}
			size := mediaBox.FindSubmatch(pdf)
			if !bytes.HasPrefix(pdf, []byte("%PDF-")) || size == nil {
				t.Fatalf("no PDF: %.100q", pdf)
			}
			if width, _ := strconv.ParseFloat(string(size[1]), 64); math.Abs(width-3.3*72) > 0.5 {
				t.Errorf("%g points wide, want %g", width, 3.3*72)
			}
			if again, _ := on.pdf(Light); !bytes.Equal(pdf, again) {
				t.Error("drawn again it has other bytes")
			}
			for _, theme := range []Theme{Light, Dark} {
				wellFormed(t, validSVG(t, f, theme))
				wellFormed(t, validSVG(t, on, theme))
			}
			if picture := on.Image(Light).Bounds(); math.Abs(float64(picture.Dx())-3.3*paperDPI) > 5 {
				t.Errorf("%d pixels wide, want 300 an inch", picture.Dx())
			}
		})
	}
}

func TestPanelsStandAlone(t *testing.T) {
	f := everyKind(t)["curves"]
	for name, want := range map[string]string{"": "", "loss": "", "ENERGY": "", "s": `"s", want one of ["loss" "mean energy (nats)"]`, "swaps": `want one of ["loss" "mean energy (nats)"]`} {
		on, err := f.On(Paper{Panel: name})
		if want == "" && err != nil || want != "" && (err == nil || !strings.Contains(err.Error(), want)) {
			t.Errorf("%q: %v, want %q", name, err, want)
		}
		if name == "ENERGY" {
			if svg := svgOf(t, on, err); strings.Contains(svg, ">loss<") || !strings.Contains(svg, "mean energy (nats)") || !strings.Contains(svg, ">step<") {
				t.Error("it is not the panel alone, with both axes named")
			}
		}
	}
	if _, err := everyKind(t)["landscape"].On(Paper{Panel: "x"}); err == nil || !strings.Contains(err.Error(), "has one alone") {
		t.Error(err)
	}
}

func TestPapersHaveLimits(t *testing.T) {
	f := everyKind(t)["curves"]
	for _, p := range []Paper{{Width: 10}, {Width: math.NaN()}, {FontSize: 1}, {FontSize: math.Inf(1)}} {
		if _, err := f.On(p); err == nil {
			t.Errorf("%+v was taken", p)
		}
	}
}

// Greek letters are in no code page of Western Europe, and users name their runs as they like.
func TestPDFsHaveLettersOfAllAlphabets(t *testing.T) {
	f, err := Curves(CurvesOptions{Title: "β Λ ≥ − Ж (a\\b) 🜚"}, Panel{Title: "loss", Series: []Series{steps(5, math.Sqrt)}})
	if err != nil {
		t.Fatal(err)
	}
	pdf, err := f.pdf(Light)
	if err != nil || !bytes.Contains(pdf, []byte("/Identity-H")) || !bytes.Contains(pdf, []byte("/ToUnicode")) {
		t.Errorf("the text is no Unicode: %v", err)
	}
}
