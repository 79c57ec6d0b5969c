package detection

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
)

// This file prepares the columns of a [Contrast] for trees.

// relatedPairs returns the most correlated pairs of numbers with similar spreads. They often have one unit, and then their sum or
// difference has a meaning, which trees can only approach by many splits.
func (c Contrast) relatedPairs() [][2]int {
	const maxPairs, minCorrelation, maxSpreadRatio, maxRows = 4, 0.5, 4, 2000
	type pair struct {
		columns     [2]int
		correlation float64
	}
	dim := len(c.NumValues)
	columns, spreads := make([][]float64, dim), make([]float64, dim)
	var pairs []pair
	for j := range min(dim, maxColumns) {
		for at := j; at < min(len(c.Data), maxRows*dim) && c.NumValues[j] == 0; at += dim {
			columns[j] = append(columns[j], c.Data[at])
		}
		if len(slices.Compact(slices.Sorted(slices.Values(columns[j])))) <= 2 { // a category, a flag or a constant
			continue
		}
		spreads[j] = stat.StdDev(columns[j], nil)
		for i, spread := range spreads[:j] {
			if max(spread, spreads[j]) > maxSpreadRatio*min(spread, spreads[j]) {
				continue
			}
			if r := math.Abs(stat.Correlation(columns[i], columns[j], nil)); r > minCorrelation {
				pairs = append(pairs, pair{[2]int{i, j}, r})
			}
		}
	}
	slices.SortStableFunc(pairs, func(a, b pair) int { return cmp.Compare(b.correlation, a.correlation) })
	var out [][2]int
	for _, p := range pairs[:min(len(pairs), maxPairs)] {
		out = append(out, p.columns)
	}
	return out
}

// extended returns the contrast with the columns of [columns.AppendPairs].
func (c Contrast) extended(pairs [][2]int) Contrast {
	extend := func(rows []float64) []float64 {
		out := make([]float64, 0, len(rows)+len(rows)/len(c.NumValues)*2*len(pairs))
		for row := range slices.Chunk(rows, len(c.NumValues)) {
			out = columns.AppendPairs(append(out, row...), row, pairs)
		}
		return out
	}
	return Contrast{Data: extend(c.Data), Samples: extend(c.Samples), NumValues: slices.Concat(c.NumValues, make([]int, 2*len(pairs))), Blocks: c.Blocks}
}

// bins is [NewTableBins] of the data, with the index of a category's value as its bin.
func (c Contrast) bins() Bins {
	bins := NewTableBins(c.Data, make([]bool, len(c.NumValues)))
	for j, n := range c.NumValues {
		if n == 0 {
			continue
		}
		bins[j].unordered, bins[j].thresholds = true, nil
		for value := 1; value < min(n, maxBins); value++ {
			bins[j].thresholds = append(bins[j].thresholds, float64(value)-0.5)
		}
	}
	return bins
}
