package stats

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
)

func TestFloatsAreSorted(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 4))
	for _, n := range []int{0, 1, 511, 512, 5000} {
		for name, draw := range map[string]func() float64{
			"normal":    r.NormFloat64,
			"32 bits":   func() float64 { return float64(float32(r.NormFloat64())) },
			"few":       func() float64 { return float64(r.IntN(3) - 1) },
			"constant":  func() float64 { return -2.5 },
			"any order": func() float64 { return math.Ldexp(r.Float64()-0.5, r.IntN(2000)-1000) },
			"NaN":       func() float64 { return math.Log(r.NormFloat64()) },
			"infinite":  func() float64 { return math.Inf(r.IntN(3) - 1) },
		} {
			xs := make([]float64, n)
			for i := range xs {
				xs[i] = draw()
			}
			want := slices.Sorted(slices.Values(xs))
			if SortFloats(xs); slices.Compare(xs, want) != 0 {
				t.Errorf("%d numbers, %s: not sorted", n, name)
			}
		}
	}
}

func BenchmarkSortFloats(b *testing.B) {
	r := rand.New(rand.NewPCG(3, 4))
	from, xs := make([]float64, 20000), make([]float64, 20000)
	for i := range from {
		from[i] = r.NormFloat64()
	}
	for name, sort := range map[string]func([]float64){"digits": SortFloats, "comparisons": slices.Sort[[]float64]} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				copy(xs, from)
				sort(xs)
			}
		})
	}
}
