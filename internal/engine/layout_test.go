package engine

import (
	"slices"
	"testing"
)

func TestADrawnRungHasNoGPUOfItsOwn(t *testing.T) {
	drawn := Layout{Placement: "rung", Split: 2, Rungs: 3, Chains: 2, Groups: 1, Drawn: true}
	explored := drawn
	explored.Drawn = false
	for _, c := range []struct {
		layout   Layout
		replicas int
		onGPUs   bool
		want     []int
	}{
		{drawn, 6, true, []int{0, 0, 1, 2, 2, 3}},
		{drawn, 4, true, []int{0, 0, 1, 2, 2, 3}},
		{drawn, 3, true, []int{0, 0, 0, 1, 1, 2}},
		{drawn, 6, false, []int{0, 1, 2, 3, 4, 5}},
		{explored, 6, true, []int{0, 1, 2, 3, 4, 5}},
	} {
		if got := c.layout.Holders(c.replicas, c.onGPUs); !slices.Equal(got, c.want) {
			t.Errorf("%+v: %v", c, got)
		}
	}
}
