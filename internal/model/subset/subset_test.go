package subset

import (
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Figures read every row of data of usual size; of larger data they read a share of each label that does not depend on the order of the rows.
func TestImpression(t *testing.T) {
	const n, dim = 110_000, 200
	labels := make([]int, n) // 0, 1, …, 9, 0, …, and a rare 10
	for i := range labels {
		if labels[i] = i % 10; i%1000 == 0 {
			labels[i] = 10
		}
	}
	few := &datasets.Dataset{Dim: 1, Rows: make([]float64, maxWholeRows), Labels: labels[:maxWholeRows]}
	if got := Stratified(few); len(got) != maxWholeRows || !slices.IsSorted(got) {
		t.Errorf("%d of %d rows", len(got), maxWholeRows)
	}
	many := &datasets.Dataset{Dim: dim, Rows: make([]float64, n*dim), Labels: labels} // zeros that are never read
	got := Stratified(many)
	want := MaxNumbers / dim
	if len(got) != want || !slices.IsSorted(got) || len(slices.Compact(slices.Clone(got))) != want {
		t.Fatalf("%d rows, want %d different ones in order", len(got), want)
	}
	count := make([]int, 11)
	_, of := Labelled(many, got)
	for _, y := range of {
		count[y]++
	}
	all := make([]int, 11)
	for _, y := range labels {
		all[y]++
	}
	for y := range count {
		if d := float64(count[y]) - float64(all[y])*float64(want)/n; d < -1 || d > 1 {
			t.Errorf("label %d: %d of %d rows", y, count[y], want)
		}
	}
}

// If rows alternate between two weights, they are read in this proportion: one of the second kind for nine of the first.
func TestRowsAreReadByTheirWeightsInAnyOrder(t *testing.T) {
	d := &datasets.Dataset{Dim: 1}
	for i := range 1000 {
		d.Rows = append(d.Rows, float64(i%2))
		d.Weights = append(d.Weights, []float64{9, 1}[i%2])
	}
	for seed := range uint64(5) {
		rows, second, x := Reader(d, seed), 0.0, make([]float64, 1)
		for i := range rows.N {
			rows.Read(x, i)
			second += x[0]
		}
		if second < 70 || second > 130 {
			t.Errorf("seed %d: %g of 1000 rows are of the second kind, want about 100", seed, second)
		}
	}
}
