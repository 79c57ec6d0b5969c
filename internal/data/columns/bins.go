package columns

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/stat/distuv"

	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
)

// This file has the columns whose levels are bins, see [Number.Edges]. Within a bin, Map has a standard normal distribution, and the
// noise of the coordinate is the place in that distribution.

// Bin sets Map, Levels and Edges from the values of a column. If it has a point mass, each value that repeats gets a bin. The n other
// values get about √n bins with equal counts. ok is false if the values have no normal scores; n is then of no use.
func (n *Number) Bin(values []float64) (ok bool) {
	const maxBins = 24 // besides those that point masses cause
	sorted := withoutOutliers(slices.Sorted(slices.Values(values)))
	if len(n.Masses) > 0 {
		n.addRepeated(sorted)
	} else {
		n.Width = max(n.Step, massWidth*n.Std) // which keeps the edges apart from the values
	}
	if n.Map, ok = Fit(NormalScores, n.Form, values); !ok {
		return false
	}
	isMass := func(v float64) bool {
		_, is := n.mass(v, n.Width/2)
		return is
	}
	others := len(slices.DeleteFunc(slices.Clone(sorted), isMass))
	size := max(minMassRows, int(math.Sqrt(float64(others))), others/maxBins)
	margin := func(v float64) float64 { return max(n.Interval(v), n.Width/1000) / 2 }
	n.Levels, n.Edges = nil, []float64{sorted[0] - margin(sorted[0])}
	from := 0
	for i, v := range sorted {
		edge := v + margin(v)
		if i+1 < len(sorted) {
			next := sorted[i+1]
			if isMass(next) && !isMass(v) {
				edge = next - margin(next)
			}
			if edge <= v || edge >= next || !isMass(v) && !isMass(next) && i+1-from < size {
				continue
			}
		}
		n.Levels = append(n.Levels, sorted[(from+i)/2])
		n.Edges = append(n.Edges, edge)
		from = i + 1
	}
	return true
}

// addRepeated makes point masses of the most frequent values. [Detect] asks for more rows than the few beside a dominant value can have.
func (f *Form) addRepeated(sorted []float64) {
	const minRows, maxMasses = 4, 32
	levels := levelsOf(sorted)
	slices.SortStableFunc(levels, func(a, b level) int { return cmp.Compare(b.count, a.count) })
	f.Masses = slices.Clone(f.Masses)
	for _, l := range levels {
		if _, overlaps := f.mass(l.value, f.Width); !overlaps && l.count >= minRows && len(f.Masses) < maxMasses {
			f.Masses = append(f.Masses, Mass{l.value, float64(l.count) / float64(len(sorted))})
			slices.SortFunc(f.Masses, func(a, b Mass) int { return cmp.Compare(a.Value, b.Value) })
		}
	}
}

// bin is [Number.Level] with Edges.
func (n *Number) bin(x float64) int {
	if !(x >= n.Edges[0] && x <= n.Edges[len(n.Levels)]) {
		return len(n.Levels)
	}
	return segment(n.Edges, x)
}

// below returns the probability of the values below x, by Map alone.
func (n *Number) below(x float64) float64 {
	z, _, _ := n.Map.At(x)
	return distuv.UnitNormal.CDF(z)
}

// binRange returns the probabilities below a bin and within it, by Map alone.
func (n *Number) binRange(bin int) (below, within float64) {
	const smallest = 1e-12 // keeps densities finite
	below = n.below(n.Edges[bin])
	return below, max(n.below(n.Edges[bin+1])-below, smallest)
}

// inBin returns the place of x in its bin, from 0 to 1, and its density given the bin.
func (n *Number) inBin(bin int, x float64) (place, density float64) {
	below, within := n.binRange(bin)
	z, slope, _ := n.Map.At(x)
	return (distuv.UnitNormal.CDF(z) - below) / within, distuv.UnitNormal.Prob(z) * slope / within
}

// fromBin returns the value in a bin whose coordinate is z.
func (n *Number) fromBin(bin int, z float64) float64 {
	below, within := n.binRange(bin)
	place := distuv.UnitNormal.CDF((z - float64(bin)) / categorical.Noise)
	x := n.Map.Inverse(distuv.UnitNormal.Quantile(min(below+float64(place*within), 1)))
	return min(max(x, n.Edges[bin]), n.Edges[bin+1])
}
