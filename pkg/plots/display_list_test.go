package plots

import (
	"bytes"
	"math"
	"testing"
)

// A figure with discs, lines and rotated text, and one with an image, have the same file through a display list.
func TestADisplayListGivesTheSameFile(t *testing.T) {
	var rows []float64
	for i := range 90 {
		rows = append(rows, math.Sin(float64(i*i)))
	}
	pairs, err := Pairs(rows[:45], rows[45:], 3, PairsOptions{Title: "pairs"})
	if err != nil {
		t.Fatal(err)
	}
	matrix, err := Matrix([][]float64{{0, 1}, {2, 3}}, MatrixOptions{Title: "matrix"})
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range []*Figure{pairs, matrix} {
		want, err := f.png(Dark)
		if err != nil {
			t.Fatal(err)
		}
		if err := f.Prepare(true, Rasterise); err != nil || !bytes.Equal(f.dark, want) {
			t.Errorf("%s: %v, and a file of %d bytes, want that of %d", f.title, err, len(f.dark), len(want))
		}
	}
	if _, err := Rasterise([]byte("no list")); err == nil {
		t.Error("no error for other bytes")
	}
}
