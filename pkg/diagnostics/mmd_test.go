package diagnostics

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// For equal distributions a p-value is uniform. In one dimension MMD² is very skewed, and in twenty nearly normal.
func TestMMDPValueIsCalibrated(t *testing.T) {
	testlength.Slow(t)
	const trials, rows = 1500, 40
	for _, dim := range []int{1, 20} {
		stream := rng.New(1, rng.Dataset, 0, 0)
		pValue := func(shift float64) float64 {
			x, y := make([]float64, rows*dim), make([]float64, rows*dim)
			for i := range x {
				x[i], y[i] = shift+stream.Normal(), stream.Normal()
			}
			mmd, err := MMD2(x, y, dim, MMDOptions{})
			if err != nil {
				t.Fatal(err)
			}
			return mmd.PValue
		}
		below := map[float64]float64{0.01: 0, 0.05: 0, 0.5: 0}
		for range trials {
			p := pValue(0)
			for level := range below {
				if p < level {
					below[level] += 1.0 / trials
				}
			}
		}
		for level, share := range below {
			if math.Abs(share-level) > 4*math.Sqrt(level*(1-level)/trials) { // four binomial errors
				t.Errorf("dimension %d: %.3f of the p-values are below %g", dim, share, level)
			}
		}
		if p := pValue(2); p > 0.001 {
			t.Errorf("dimension %d: p = %g for means that are two deviations apart", dim, p)
		}
	}
}
