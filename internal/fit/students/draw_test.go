package students

import (
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// The components alternate between two far regions. In their own order, a group for every second one would put all groups in one region.
func TestARegionGetsItsShareOfTheGroups(t *testing.T) {
	const components, groups = 32, 16
	var means []float64
	for k := range components {
		means = append(means, float64(k%2*1000+k))
	}
	d := newDrawer(slices.Repeat([]float64{1.0 / components}, components), means, slices.Repeat([][]float64{{1}}, components),
		func(*rng.Stream, int) float64 { return 1 })
	for _, u := range []float64{0.1, 0.4, 0.9} {
		chosen, _ := d.Choose(rng.New(1, rng.Sample, 0, 0), groups, u)
		far := 0.0
		for _, k := range chosen {
			far += float64(k % 2)
		}
		if len(chosen) != groups || math.Abs(far-groups/2) > 1 {
			t.Errorf("with u = %g, %g of %d groups are in the second region, want half", u, far, len(chosen))
		}
	}
}
