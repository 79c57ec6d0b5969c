package subsample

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

func TestSystematic(t *testing.T) {
	shares := []float64{0.125, 0, 0.625, 0.25, 0} // of four draws: 0.5, 0, 2.5, 1, 0
	for u, want := range map[float64][]int{0: {0, 2, 2, 3}, 0.49: {0, 2, 2, 3}, 0.5: {2, 2, 2, 3}, 0.99: {2, 2, 2, 3}} {
		if got := Systematic(shares, 4, u); !slices.Equal(got, want) {
			t.Errorf("u %v: %v, want %v", u, got, want)
		}
	}
	if got, want := Systematic([]float64{0.25, 0.7499, 0}, 2, 0.9999), []int{1, 1}; !slices.Equal(got, want) {
		t.Errorf("shares whose sum is a little below 1: %v, want %v", got, want)
	}
}
