package rng

import (
	"slices"
	"testing"
)

func TestEvenly(t *testing.T) {
	rows := []int{0, 1, 10, 11, 20, 21, 30, 31, 40, 41}
	for n, want := range map[int][]int{0: {}, 2: {0, 1, 20, 21}, 3: {0, 1, 10, 11, 30, 31}, 5: rows, 6: rows} {
		if got := Evenly(rows, 2, n); !slices.Equal(got, want) {
			t.Errorf("%d rows: %v, want %v", n, got, want)
		}
	}
}
