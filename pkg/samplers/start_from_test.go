package samplers

import (
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Every chain begins at a draw of the same Gaussian, whatever their number.
func TestManyChainsStartFromAGaussian(t *testing.T) {
	x := make([]float64, 3*2)
	RunOptions{StartStd: 1, StartFrom: &models.Gaussian{Mean: []float64{5, -5}, Std: []float64{0.01, 0.01}}}.drawStart(rng.New(1, rng.InitChains, 0, 0), x)
	for i, v := range x {
		if want := []float64{5, -5}[i%2]; v < want-0.1 || v > want+0.1 {
			t.Errorf("number %d is %g, want about %g", i, v, want)
		}
	}
}
