package diagnostics

import (
	"math"
	"slices"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// TestSortedDraws compares with sorts by comparisons: of the draws, and of their distances from the median.
func TestSortedDraws(t *testing.T) {
	for seed := range uint64(300) {
		z := rng.New(seed, rng.Evaluate, 0, 0)
		chains := make([][]float64, 1+seed%5)
		for m := range chains {
			chains[m] = z.Normals(4 + int(seed%97)*(1+4*int(seed%2))) // fewer than stats.FewToSort in all, and more
			for i, v := range chains[m] {
				switch seed % 7 {
				case 0: // many equal ones, and both zeros
					chains[m][i] = math.Round(v)
				case 1:
					chains[m][i] = float64(float32(v))
				case 2: // many sizes, subnormal numbers too
					chains[m][i] = math.Copysign(math.Exp(-740*math.Abs(v)), v)
				case 3:
					chains[m][i] = v * 1e307
				case 4: // all of one sign
					chains[m][i] = -math.Exp(v)
				}
			}
		}
		all := slices.Concat(chains...)
		want := slices.Sorted(slices.Values(all))
		median := want[(len(want)-1)/2]/2 + want[len(want)/2]/2
		draws := sorted(chains)
		check := func(name string, got []draw, of func(v float64) float64) {
			seen := make([]bool, len(all))
			for i, x := range got {
				if seen[x.at] || x.v != of(all[x.at]) || i > 0 && x.v < got[i-1].v {
					t.Fatalf("seed %d, %s: draw %d is %v, after %v, of %g", seed, name, i, x, got[max(i-1, 0)], all[x.at])
				}
				seen[x.at] = true
			}
			if len(got) != len(all) {
				t.Fatalf("seed %d, %s: %d draws, want %d", seed, name, len(got), len(all))
			}
		}
		check("sorted", draws, func(v float64) float64 { return v })
		check("folded", folded(draws), func(v float64) float64 { return math.Abs(v - median) })
	}
}
