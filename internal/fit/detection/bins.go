package detection

import (
	"math"
	"slices"
)

// maxBins limits the values of an encoded column.
const maxBins = 64

// Bins has the ascending thresholds of each column.
type Bins [][]float64

// NewBins returns quantile bins of rows [n·dim], which should be other real rows than those of the test. Thresholds lie midway between
// two values, so a continuous sample counts as the nearest value of a column of whole numbers. A positive step first rounds the rows to
// a grid of that spacing, which hides finer differences.
func NewBins(rows []float64, dim int, step float64) Bins {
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
		binOf := func(k int) int { return (starts[k] + starts[k+1]) * maxBins / (2 * len(column)) }
		for k := 1; k < len(values); k++ {
			if len(values) <= maxBins || binOf(k) > binOf(k-1) {
				bins[j] = append(bins[j], (values[k-1]+values[k])/2)
			}
		}
	}
	return bins
}

// column has the bin of each row.
type column struct {
	bins    []uint8
	numBins int
}

// encode returns the columns of several sets of rows, one set after another. It leaves out columns with a single bin.
func (b Bins) encode(sets ...[]float64) (columns []column) {
	for j, thresholds := range b {
		if len(thresholds) == 0 {
			continue
		}
		c := column{numBins: len(thresholds) + 1}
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
