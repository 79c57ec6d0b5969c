package plots

import (
	"image/color"
	"math"
	"strings"
	"testing"
)

// rowsOf are n rows of three columns: one that rises, its square, and a constant.
func rowsOf(n int) (rows []float64) {
	for i := range n {
		x := float64(i)/float64(n-1)*2 - 1
		rows = append(rows, x, x*x, 3)
	}
	return rows
}

func TestPairsShowDataAndModelOnTheSameAxes(t *testing.T) {
	samples := rowsOf(150)
	for i := 2; i < len(samples); i += 3 {
		samples[i] += 0.2 // so that they do not hide the data
	}
	fig, err := Pairs(rowsOf(200), samples, 3, PairsOptions{Title: "three columns", Names: []string{"rise", "square", "constant"}})
	if err != nil {
		t.Fatal(err)
	}
	img := fig.Image(Light)
	w, h := img.Bounds().Dx(), img.Bounds().Dy()
	near := func(c color.Color, want color.NRGBA) bool {
		r, g, b, _ := c.RGBA()
		return math.Abs(float64(r>>8)-float64(want.R))+math.Abs(float64(g>>8)-float64(want.G))+math.Abs(float64(b>>8)-float64(want.B)) < 60
	}
	count := func(want color.NRGBA, x0, y0, x1, y1 float64) (n int) {
		for x := int(x0 * float64(w)); x < int(x1*float64(w)); x++ {
			for y := int(y0 * float64(h)); y < int(y1*float64(h)); y++ {
				if near(img.At(x, y), want) {
					n++
				}
			}
		}
		return n
	}
	if data, model := count(Light.Data, 0.7, 0.15, 0.95, 0.35), count(Light.Model, 0.7, 0.15, 0.95, 0.35); data < 20 || model < 20 {
		t.Errorf("above the diagonal %d points of the data's colour and %d of the model's", data, model)
	}
	if data, model := count(Light.Data, 0.1, 0.72, 0.35, 0.9), count(Light.Model, 0.1, 0.72, 0.35, 0.9); data < 20 || model < 20 {
		t.Errorf("below the diagonal %d points of the data's colour and %d of the model's", data, model)
	}
	if svg, err := fig.SVG(Dark); err != nil || !strings.Contains(string(svg), "square") {
		t.Errorf("the column's name is not there: %v", err)
	}
}

func TestPairsRefuseWhatIsNoSetOfRows(t *testing.T) {
	for _, tc := range []struct {
		name          string
		data, samples []float64
		dim           int
		o             PairsOptions
		want          string
	}{
		{"no samples", rowsOf(3), nil, 3, PairsOptions{}, "samples: 0 numbers, want rows of 3"},
		{"half a row", rowsOf(3), rowsOf(3)[:4], 3, PairsOptions{}, "samples: 4 numbers, want rows of 3"},
		{"a number that is none", rowsOf(3), []float64{1, math.NaN(), 2}, 3, PairsOptions{}, "samples[1]: NaN"},
		{"too few names", rowsOf(3), rowsOf(3), 3, PairsOptions{Names: []string{"a"}}, "names: 1, want the 3"},
		{"less than no column", rowsOf(3), rowsOf(3), 3, PairsOptions{columns: -1}, "columns: -1"},
	} {
		if _, err := Pairs(tc.data, tc.samples, tc.dim, tc.o); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: %v, want %q", tc.name, err, tc.want)
		}
	}
}

// TestTheDensityIsSeenBehindThePoints: however many points are given, most of a landscape keeps its colours.
func TestTheDensityIsSeenBehindThePoints(t *testing.T) {
	g := NewGrid(-1, 1, -1, 1, 20, 20)
	for i := range g.Values {
		g.Values[i] = 1
	}
	var points []float64
	for i := range 20_000 {
		a := float64(i)
		points = append(points, 0.9*math.Sin(a), 0.9*math.Sin(1.7*a))
	}
	bare, err := Landscape(g, LandscapeOptions{})
	if err != nil {
		t.Fatal(err)
	}
	dotted, err := Landscape(g, LandscapeOptions{Points: points})
	if err != nil {
		t.Fatal(err)
	}
	// The legend moves the picture down: colours are counted, not places.
	with, without := dotted.Image(Light), bare.Image(Light)
	field := without.At(without.Bounds().Dx()/2, without.Bounds().Dy()/2)
	count := func(img interface{ At(x, y int) color.Color }, w, h int) (n float64) {
		for x := range w {
			for y := range h {
				if img.At(x, y) == field {
					n++
				}
			}
		}
		return n
	}
	seen := count(with, with.Bounds().Dx(), with.Bounds().Dy()) / count(without, without.Bounds().Dx(), without.Bounds().Dy())
	if seen < 0.9 {
		t.Errorf("%.0f %% of the density is seen behind 20,000 points, want 90 %%", 100*seen)
	}
}

// Tall bins keep their proportions, within a set and between the two.
func TestHistogramsAreNotClipped(t *testing.T) {
	data, samples := []float64{0.5, 1.5}, []float64{0.5, 0.5, 0.5, 0.5, 1.5}
	ofData, ofModel := histogramHeights(data, samples, 1, 0, [2]float64{0, pairBins})
	got := []float64{ofData[0], ofData[1], ofModel[0], ofModel[1]}
	for i, share := range []float64{0.5, 0.5, 0.8, 0.2} {
		if math.Abs(got[i]-share/0.8) > 1e-12 {
			t.Errorf("a share of %g has the height %g beside one of 0.8", share, got[i])
		}
	}
}

// Thirty equally frequent values would otherwise give 24 bins one or two each.
func TestHistogramsOfWholeNumbersHaveNoTeeth(t *testing.T) {
	values := make([]float64, 30)
	for i := range values {
		values[i] = float64(i)
	}
	heights, _ := histogramHeights(values, values, 1, 0, [2]float64{-0.5, 29.5})
	for bin, height := range heights {
		if math.Abs(height-1) > 1e-12 {
			t.Errorf("bin %d has the height %g, want 1", bin, height)
		}
	}
}
