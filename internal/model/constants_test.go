package model

import (
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// The metadata of a wide table's weights have its whole mixture, or are read as having no constants.
func TestLargeMixturesInMetadata(t *testing.T) {
	const dim = 80
	identity := make([]float64, dim*dim)
	for j := range dim {
		identity[j*dim+j] = 1
	}
	for k, listed := range map[int]bool{32: true, 170: false} {
		zeros := make([]float64, dim)
		q := &models.NormalMixture{Weights: slices.Repeat([]float64{1 / float64(k)}, k), Means: slices.Repeat([][]float64{zeros}, k),
			Factors: slices.Repeat([][]float64{identity}, k), Shares: []float64{1}, Widths: []float64{1}}
		c := Constants{Mixture: q, Data: datasets.Affine{Shift: zeros, Scale: slices.Repeat([]float64{1}, dim)}, Temperature: 1}
		_, got, err := TakeConstants(nil, c.metadata())
		if err != nil || (got != nil) != listed || listed && !sameMixture(got.Mixture, q) {
			t.Errorf("%d components: constants found: %v (%v), want %v", k, got != nil, err, listed)
		}
	}
}

func TestConstantsThatAreRefused(t *testing.T) {
	good := Constants{Base: &models.Gaussian{Mean: []float64{0, 1}, Std: []float64{1, 2}}, Data: datasets.Affine{Shift: []float64{3, 4}, Scale: []float64{1, 0.5}}, Temperature: 1}
	for _, tc := range []struct {
		key, value, want string
	}{
		{baseMean, "[0]", "std: 2 numbers, want 1"},
		{baseStd, "[1, -2]", "std: element 1 is -2"},
		{dataScale, "[1, 0]", "a scale of 0"},
		{dataShift, "[1]", "kelvin.data.shift: 1 numbers, want 2"},
		{temperatureKey, "0", "kelvin.temperature: 0, want a positive number"},
		{dataScale, "one", "metadata kelvin.data.scale: "},
	} {
		metadata := good.metadata()
		metadata[tc.key] = tc.value
		if _, _, err := TakeConstants(nil, metadata); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s %s: %v, want %q", tc.key, tc.value, err, tc.want)
		}
	}
	if _, got, err := TakeConstants(nil, good.metadata()); err != nil || got.Differs(good) != "" {
		t.Errorf("%+v came back as %+v (%v)", good, got, err)
	}
}
