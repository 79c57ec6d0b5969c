package evaluation

import (
	"slices"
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
