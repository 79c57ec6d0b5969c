package students

import (
	"math"
	"slices"
	"testing"
)

// The components alternate between two far regions. In their own order, a group for every second one would put all groups in one region.
func TestARegionGetsItsShareOfTheGroups(t *testing.T) {
	const components, groups = 32, 16
	var means []float64
	for k := range components {
		means = append(means, float64(k%2*1000+k))
	}
	d := newDrawer(slices.Repeat([]float64{1.0 / components}, components), means, slices.Repeat([][]float64{{1}}, components), nil)
	for _, u := range []float64{0.1, 0.4, 0.9} {
		chosen := d.Choose(groups, u)
		far := 0.0
		for _, k := range chosen {
			far += float64(k % 2)
		}
		if len(chosen) != groups || math.Abs(far-groups/2) > 1 {
			t.Errorf("with u = %g, %g of %d groups are in the second region, want half", u, far, len(chosen))
		}
	}
}

func TestCoveringGroupsReachRareComponentsAndKeepTheirShares(t *testing.T) {
	const groups = 20
	shares := []float64{0.6, 0.39, 0.009, 0.001 - 1e-6, 1e-6}
	components, logWeights := newDrawer(shares, make([]float64, 5), slices.Repeat([][]float64{{1}}, 5), nil).Cover(groups)
	counts := make([]int, len(shares))
	for _, k := range components {
		counts[k]++
	}
	if want := []int{11, 7, 1, 1, 0}; !slices.Equal(counts, want) { // The first two divide 18 groups as 10.9 to 7.1.
		t.Errorf("the components have %v groups, want %v", counts, want)
	}
	for k, count := range counts[:4] {
		if got := float64(count) * math.Exp(logWeights[k]) / groups; math.Abs(got/shares[k]-1) > 1e-12 {
			t.Errorf("the weights give component %d the share %g, want %g", k, got, shares[k])
		}
	}
}
