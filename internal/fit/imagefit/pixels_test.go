package imagefit

import (
	"bytes"
	"image/color"
	"image/png"
	"slices"
	"testing"
)

func TestFindRange(t *testing.T) {
	const n, dim = 300, 64
	for name, tc := range map[string]struct {
		change func(row []float64, i int)
		want   PixelRange
		worst  float64
	}{
		"plain images":               {func([]float64, int) {}, PixelRange{0, 63}, 0},
		"one hot pixel":              {func(row []float64, i int) { row[3] += map[int]float64{17: 997}[i] }, PixelRange{0, 63}, 1000},
		"a code for missing pixels":  {func(row []float64, i int) { row[0] += map[int]float64{4: -999, 9: -999}[i] }, PixelRange{0, 63}, -999},
		"a hot pixel in every image": {func(row []float64, _ int) { row[3] = 500 }, PixelRange{0, 63}, 500},
		"a tail without a gap":       {func(row []float64, i int) { row[i%dim] += map[int]float64{0: 100, 1: 179, 2: 298}[i] }, PixelRange{0, 300}, 0},
		"a star in every image":      {func(row []float64, i int) { row[i%dim] = 900 }, PixelRange{0, 900}, 0},
		"nothing else varies":        {func(row []float64, i int) { clear(row); row[0] = map[int]float64{5: 7}[i] }, PixelRange{0, 7}, 0},
	} {
		got, worst := FindPixelRange(n, dim, func(out []float64, i int) {
			for j := range out {
				out[j] = float64(j)
			}
			tc.change(out, i)
		})
		if got != tc.want || (worst == nil) != (tc.worst == 0) || worst != nil && worst.Value != tc.worst {
			t.Errorf("%s: %v without %v, want %v without %g", name, got, worst, tc.want, tc.worst)
		}
	}
}

func TestRepairKeepsValuesNearTheRange(t *testing.T) {
	values := []float64{-5, -0.5, 0.5, 1.5, 5}
	RepairPixels(&PixelRange{0, 1}, values)
	if want := []float64{0, -0.5, 0.5, 1.5, 1}; !slices.Equal(values, want) {
		t.Errorf("%v, want %v", values, want)
	}
}

func TestPNGHasThePlanesAsChannels(t *testing.T) {
	for want, values := range map[color.NRGBA][]float64{{51, 255, 0, 255}: {0, 2, 0, 11, 9, -1}, {102, 102, 102, 255}: {0, 4}} {
		file, err := PixelRange{0, 10}.PNG(values, 1, 2)
		if err != nil {
			t.Fatal(err)
		}
		picture, err := png.Decode(bytes.NewReader(file))
		if err != nil {
			t.Fatal(err)
		}
		if got := color.NRGBAModel.Convert(picture.At(1, 0)); got != want {
			t.Errorf("%v: second pixel %v, want %v", values, got, want)
		}
	}
}
