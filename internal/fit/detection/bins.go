package detection

import (
	"maps"
	"math"
	"slices"
)

// Limits of the values of an encoded column.
const usualBins, maxBins = 64, 256

// Bins has the bins of each column.
type Bins []struct {
	thresholds []float64 // ascending
	unordered  bool
}

// NewBins returns quantile bins of rows [n·dim], which should be other real rows than those of the test. Thresholds lie midway between
// two values, so a continuous sample counts as the nearest value of a column of whole numbers. A positive step first rounds the rows to
// a grid of that spacing, which hides finer differences.
func NewBins(rows []float64, dim int, step float64) Bins {
	return newBins(rows, dim, step, usualBins)
}

// NewTableBins is [NewBins] for samples that should have the recorded values of a table, which takes finer bins. isCategory [dim] marks
// the columns whose numbers have no order.
func NewTableBins(rows []float64, isCategory []bool) Bins {
	bins := newBins(rows, len(isCategory), 0, maxBins)
	for j := range bins {
		bins[j].unordered = isCategory[j]
		seen := map[float64]bool{}
		for at := j; at < len(rows); at += len(bins) {
			seen[rows[at]] = true
		}
		if !isCategory[j] && len(seen) <= usualBins {
			bins[j].thresholds = aroundEach(slices.Sorted(maps.Keys(seen)))
		}
	}
	return bins
}

// aroundEach returns thresholds that give the numbers between two ascending values a bin of their own.
func aroundEach(values []float64) (thresholds []float64) {
	const rounding = 1e-5 // relative to the largest value; samples are float32
	for k := 1; k < len(values); k++ {
		margin := min(rounding*max(-values[0], values[len(values)-1]), (values[k]-values[k-1])/2)
		thresholds = append(thresholds, values[k-1]+margin, values[k]-margin)
	}
	slices.Sort(thresholds) // two that meet may have been rounded apart
	return thresholds
}

func newBins(rows []float64, dim int, step float64, limit int) Bins {
	bins := make(Bins, dim)
	column := make([]float64, len(rows)/dim)
	for j := range bins {
		for i := range column {
			column[i] = rows[i*dim+j]
		}
		slices.Sort(column)
		var values []float64
		var starts []int // the index at which each value begins, and then the end
		for i, v := range column {
			if step > 0 {
				v = column[0] + step*math.Round((v-column[0])/step)
			}
			if i == 0 || v > values[len(values)-1] {
				values = append(values, v)
				starts = append(starts, i)
			}
		}
		starts = append(starts, len(column))
		// A value's bin is that of its middle rank, so a frequent value is alone in it.
		binOf := func(k int) int { return (starts[k] + starts[k+1]) * limit / (2 * len(column)) }
		for k := 1; k < len(values); k++ {
			if len(values) <= limit || binOf(k) > binOf(k-1) {
				bins[j].thresholds = append(bins[j].thresholds, (values[k-1]+values[k])/2)
			}
		}
	}
	return bins
}

// column has the bin of each row.
type column struct {
	bins      []uint8
	numBins   int
	index     int // in a row
	unordered bool
}

// encode returns the columns of several sets of rows, one set after another. It leaves out columns with a single bin.
func (b Bins) encode(sets ...[]float64) (columns []column) {
	for j := range b {
		thresholds := b[j].thresholds
		if len(thresholds) == 0 {
			continue
		}
		c := column{numBins: len(thresholds) + 1, index: j, unordered: b[j].unordered}
		for _, rows := range sets {
			for at := j; at < len(rows); at += len(b) {
				bin, _ := slices.BinarySearch(thresholds, rows[at])
				c.bins = append(c.bins, uint8(bin))
			}
		}
		columns = append(columns, c)
	}
	return columns
}
