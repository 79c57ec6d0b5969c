package evaluate

import (
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

func TestOutside(t *testing.T) {
	t.Parallel()
	data := []float64{0, 5, 1, 5} // a column from 0 to 1, and a constant one
	samples := []float64{0.5, 5, 1.9, 5.05, 2.1, 5, 0.5, 5.2}
	if got := shareOutside(samples, &datasets.Dataset{Dim: 2, Rows: data}, 0); got != 0.5 {
		t.Errorf("%g, want the last two of four", got)
	}
}

func TestNoiseAndSinglePixelsAreNotOutside(t *testing.T) {
	t.Parallel()
	const dim = 100
	data := &datasets.Dataset{Dim: dim, Rows: make([]float64, 2*dim)}
	data.Rows[0] = 2 // all other pixels are black
	odd, grey := make([]float64, dim), slices.Repeat([]float64{0.4}, dim)
	odd[7] = 0.5
	for _, tc := range []struct {
		sample      []float64
		noise, want float64
	}{{odd, 0, 0}, {grey, 0, 1}, {grey, 0.2, 0}, {slices.Repeat([]float64{-18}, dim), 0.2, 1}} {
		if got := shareOutside(tc.sample, data, tc.noise); got != tc.want {
			t.Errorf("pixel %g with noise %g: %g, want %g", tc.sample[7], tc.noise, got, tc.want)
		}
	}
}
