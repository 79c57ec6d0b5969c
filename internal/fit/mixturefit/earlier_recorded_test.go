package mixturefit

import (
	"math"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// The values were recorded with commit 40f897bd, whose EM had scalar loops in float64. The tolerance is that of products in float32.
func TestFitIsThatOfEarlierVersions(t *testing.T) {
	testlength.Slow(t)
	t.Parallel()
	bent := rng.New(4, rng.Sample, 0, 0).Normals(3000 * 5)
	for i := 0; i < len(bent); i += 5 {
		bent[i+1] = 0.2*bent[i+1] + math.Sin(2*bent[i])
		bent[i+2] = math.Round(bent[i+2] + bent[i+1]*bent[i+3])
	}
	few, _ := clusters(300, 7)
	for _, tc := range []struct {
		rows            []float64
		dim, components int
		density         float64
	}{
		{bent, 5, 12, -5.554557468},
		{few, 3, 3, 5.011727015},
		{rng.New(5, rng.Sample, 0, 0).Normals(40 * 300), 300, 1, -416.317258708},
	} {
		q, about, err := FitEarlier(tc.rows, tc.dim, EarlierOptions{Seed: 3})
		if err != nil {
			t.Fatal(err)
		}
		if got := held(q, tc.rows); about.Components != tc.components || math.Abs(got-tc.density) > 1e-4 {
			t.Errorf("%d columns: %d components and %.9f nats, want %d and %.9f", tc.dim, about.Components, got, tc.components, tc.density)
		}
	}
}
