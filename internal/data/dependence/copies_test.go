package dependence

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
)

// tripled returns the blocks of n rows that follow each other three times.
func tripled(n int) *Blocks {
	originals := make([]int, 3*n)
	for i := range originals {
		originals[i] = i % n
	}
	return (*Blocks)(nil).WithCopies(originals)
}

func TestNoCutDividesCopies(t *testing.T) {
	b := tripled(50)
	order := b.Split(rand.New(rand.NewPCG(1, 2)).Perm(150), 31, 62)
	partOf := map[int]int{}
	for part, rows := range [][]int{order[:31], order[31:62], order[62:]} {
		for _, i := range rows {
			if was, seen := partOf[b.Original(i)]; seen && was != part {
				t.Errorf("copies of row %d are in the parts %d and %d", b.Original(i), was, part)
			}
			partOf[b.Original(i)] = part
		}
	}
	if len(partOf) != 50 {
		t.Errorf("%d different rows are left, want 50", len(partOf))
	}
}

func TestCopiesCountOnce(t *testing.T) {
	b, r, values := tripled(300), rand.New(rand.NewPCG(1, 2)), make([]float64, 300)
	for i := range values {
		values[i] = r.NormFloat64()
	}
	if got := b.Inflation(slices.Repeat(values, 3), nil); math.Abs(got/math.Sqrt(3)-1) > 0.01 { // Student's t adds half a per cent.
		t.Errorf("the error grows by %.3f, want √3", got)
	}
	if got := b.Reduced(); !slices.Equal(got, b.Distinct()) || len(got) != 300 {
		t.Errorf("a fit gets %d rows, want each of the 300 once", len(got))
	}
}
