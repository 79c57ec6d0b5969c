package compute_test

import (
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/compute"
)

func TestForCallsEachIndexOnce(t *testing.T) {
	for _, n := range []int{0, 1, 1000} {
		calls := make([]int, n)
		compute.Parallel(n, func(i int) { calls[i]++ })
		if !slices.Equal(calls, slices.Repeat([]int{1}, n)) {
			t.Errorf("%d indices have the calls %v", n, calls)
		}
	}
}
