package diagnostics

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/mathext"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

// draw is a number of several chains of equal length, and its place if they stand one after the other.
type draw struct {
	v  float64
	at int
}

// sorted returns the finite draws of all chains in ascending order, as [stats.SortFloats] does: rounds look at R̂ of a million draws several times.
func sorted(chains [][]float64) []draw {
	all := make([]draw, 0, len(chains)*len(chains[0]))
	for _, chain := range chains {
		for _, v := range chain {
			if v == 0 {
				v = 0 // -0 is equal, but has other bits
			}
			all = append(all, draw{v, len(all)})
		}
	}
	if len(all) < stats.FewToSort {
		slices.SortFunc(all, func(a, b draw) int { return cmp.Or(cmp.Compare(a.v, b.v), a.at-b.at) })
		return all
	}
	return stats.SortByKey(all, func(x draw) uint64 { return stats.SortKey(x.v) })
}

// normalScores replaces every draw by Φ⁻¹((r − 3/8)/(S + 1/4)), where r is its rank among all S draws, and equal draws share the mean of
// their ranks (Blom, "Statistical Estimates and Transformed Beta-Variables", 1958). Results from the scores also exist for draws without
// mean or variance. The draws are sorted, and the result has their chains of n draws again. known [S] keeps the scores of whole ranks for
// further calls, 0 if there is none yet.
func normalScores(sorted []draw, n int, known []float64) [][]float64 {
	out := make([]float64, len(sorted))
	for i := 0; i < len(sorted); {
		end := i + 1
		for end < len(sorted) && sorted[end].v == sorted[i].v {
			end++
		}
		score, whole := 0.0, (i+1+end)%2 == 0
		if whole {
			score = known[(i+1+end)/2-1]
		}
		if score == 0 {
			rank := float64(i+1+end) / 2
			score = mathext.NormalQuantile((rank - 0.375) / (float64(len(sorted)) + 0.25))
		}
		if whole {
			known[(i+1+end)/2-1] = score
		}
		for ; i < end; i++ {
			out[sorted[i].at] = score
		}
	}
	return slices.Collect(slices.Chunk(out, n))
}

// folded returns |x − median| of sorted draws, sorted. It differs between chains if their spread does.
func folded(sorted []draw) []draw {
	size := len(sorted)
	median := sorted[(size-1)/2].v/2 + sorted[size/2].v/2
	above := (size - 1) / 2 // the first draw that is not below the median
	for above < size && sorted[above].v < median {
		above++
	}
	for above > 0 && sorted[above-1].v >= median {
		above--
	}
	out := make([]draw, 0, size)
	for below := above - 1; len(out) < size; {
		if above == size || below >= 0 && median-sorted[below].v < sorted[above].v-median {
			out = append(out, draw{median - sorted[below].v, sorted[below].at})
			below--
		} else {
			out = append(out, draw{sorted[above].v - median, sorted[above].at})
			above++
		}
	}
	return out
}

// Spearman is the rank correlation of two lists of finite numbers, in which equal numbers share the mean of their ranks. It is NaN if the
// lengths differ, or if one list does not vary.
func Spearman(x, y []float64) float64 {
	if len(x) != len(y) {
		return math.NaN()
	}
	ranks := func(v []float64) []float64 {
		order, out := sorted([][]float64{v}), make([]float64, len(v))
		for from, to := 0, 1; from < len(v); from, to = to, to+1 {
			for to < len(v) && order[to].v == order[from].v {
				to++
			}
			for _, d := range order[from:to] {
				out[d.at] = float64(from + to - len(v)) // twice the distance from the middle rank
			}
		}
		return out
	}
	var sums pearson
	others := ranks(y)
	for i, rank := range ranks(x) {
		sums.add(rank, others[i])
	}
	return sums.coefficient()
}
