package model

import (
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// The Gaussian is that of models.FitGaussian, bit for bit, at every call.
func TestGaussianIsFittedOnce(t *testing.T) {
	rows := []float64{0.1, 7, 0.4, 7, 1.7, 7}
	p := &Model{Data: &datasets.Dataset{Dim: 2, Rows: rows}}
	for _, scale := range []float64{1, 1.3, 2} {
		want, err := models.FitGaussian(rows, 2, scale)
		if err != nil {
			t.Fatal(err)
		}
		got, err := p.gaussian(scale)
		if err != nil || !slices.Equal(got.Mean, want.Mean) || !slices.Equal(got.Std, want.Std) {
			t.Errorf("scale %g: %v, %v, want %v", scale, got, err, want)
		}
		got.Std[0] = 0 // a copy
	}
}
