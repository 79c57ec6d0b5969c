package dependence

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file measures the dependence of a file's rows. An experiment on a cluster may store data.block_rows: auto, so a change to the
// results needs a way back for such a training, see [EarlierAuto].

// Rows are those of a file, in its order.
type Rows struct {
	N, Dim int
	// Read writes row i, [Dim], without the noise of a dequantisation. Missing numbers are NaN.
	Read       func(out []float64, i int)
	Categories [][2]int // the first index and the number of the indicators of each column of categories
	Times      []int    // the indices of dates and times
	Labels     []int    // [N]; nil for none
}

// Auto stands for the word auto in data.block_rows.
const Auto = -1

// EarlierAuto stands for auto as it was up to commit 362d507d, which knew neither [Result.Classes] nor [Result.LongPeriod].
const EarlierAuto = math.MinInt32

// Result is what [Measure] has found. It is zero for independent rows.
type Result struct {
	Time      float64 // the integrated autocorrelation time of the slowest columns, in rows
	BlockRows int     // a length of blocks that are nearly independent, as far as the file allows
	// Classes is about the number of sorted classes that explain this dependence; 0 for a series. Blocks would hold out whole classes.
	Classes int
	// LongPeriod says that more than shortPeriods series take turns.
	LongPeriod bool
}

// Choose returns the length of blocks for a value of data.block_rows; 0 for none.
func (r Result) Choose(blockRows int) int {
	switch {
	case blockRows > 0:
		return blockRows
	case blockRows == Auto && r.Classes > 0, blockRows == EarlierAuto && r.LongPeriod:
		return 0
	}
	return r.BlockRows
}

const (
	minRows = 50 // of which a dependence can be shown
	// Limits of what is measured, and of the numbers that are read for it.
	maxColumns, maxRows, maxCells, maxNumbers, minLimit = 64, 20_000, 1 << 18, 1 << 21, 1000
	// A block has so many autocorrelation times, if the file then has minBlocks. A fifth of these gives a standard error.
	timesInBlock, minBlocks = 10, 25
	// Below minTime, standard errors over rows are less than a quarter too small.
	minTime = 1.75
	// slowRatio is the factor within which a column counts as one of the slowest. The largest of many estimates alone would be too large.
	slowRatio = 4
)

// Measure finds out whether rows depend on their neighbours. Rows that are only sorted, by columns or by a few classes, do not.
func Measure(rows Rows) Result {
	if rows.N < minRows {
		return Result{}
	}
	limit := max(minLimit, min(maxRows, maxCells/min(rows.Dim, maxColumns), maxNumbers/rows.Dim))
	step := (rows.N + limit - 1) / limit
	ranks := rankColumns(rows.read(0, step, rows.N/step))
	found := ranks.measure(periodOf(ranks.all))
	if found.time == 0 && step > 1 { // The dependence may be shorter than a step.
		step = 1
		ranks = rankColumns(rows.read((rows.N-limit)/2, step, limit))
		found = ranks.measure(periodOf(ranks.all))
	}
	longPeriod := 1
	if found.time == 0 {
		longPeriod = longPeriodOf(ranks.all)
	}
	if longPeriod > 1 {
		found = ranks.measure(longPeriod)
	}
	if found.time*float64(step) < minTime {
		return Result{}
	}
	result := Result{Time: found.time * float64(step), BlockRows: max(2, min(int(found.length)*step, rows.N/minBlocks)), LongPeriod: longPeriod > 1}
	result.Classes = countClasses(found.dependent)
	if result.Classes > 0 && step > 1 { // The rows of a class may be a series that is faster than a step.
		ranks = rankColumns(rows.read((rows.N-limit)/2, 1, limit))
		if near := ranks.measure(1); near.time > 0 && countClasses(near.dependent) == 0 {
			result.Classes = 0
		}
	}
	return result
}

// read returns the labels and up to maxColumns columns of n rows at equal steps. A category is the index of its value.
func (r Rows) read(first, step, n int) []column {
	var spans [][2]int
	for j := 0; j < r.Dim; j += spans[len(spans)-1][1] {
		spans = append(spans, [2]int{j, 1})
		if k := slices.IndexFunc(r.Categories, func(c [2]int) bool { return c[0] == j }); k >= 0 {
			spans[len(spans)-1] = r.Categories[k]
		}
	}
	if all := spans; len(all) > maxColumns { // An even step could follow the edge of an image.
		spans = rng.Rows(all, 1, rng.New(0, rng.Split, 0, columnStream).Perm(len(all))[:maxColumns])
	}
	columns, labels, row := make([]column, len(spans)), column{}, make([]float64, r.Dim)
	for k, span := range spans {
		columns[k].isTime = slices.Contains(r.Times, span[0])
	}
	for i := first; i < first+n*step; i += step {
		r.Read(row, i)
		for k, span := range spans {
			cells := row[span[0]:][:span[1]]
			value := slices.Max(cells)
			if len(cells) > 1 && !math.IsNaN(value) {
				value = float64(slices.Index(cells, value))
			}
			columns[k].values = append(columns[k].values, value)
		}
		if r.Labels != nil {
			labels.values = append(labels.values, float64(r.Labels[i]))
		}
	}
	if r.Labels != nil {
		columns = append(columns, labels)
	}
	return columns
}

// columnStream is the stream of rng.Split that chooses among many columns.
const columnStream = 2

// rankedColumns has the sorting of a file, and the ranks of the columns that are no keys of it.
type rankedColumns struct {
	order sorting
	all   []series
}

// measurement is zero for independent rows.
type measurement struct {
	time, length float64  // the autocorrelation time and the length of a block, in rows that were read
	dependent    []series // the columns that show the dependence; nil if several series take turns
}

func rankColumns(columns []column) rankedColumns {
	order, others := findOrder(columns)
	var all []series
	for _, c := range others {
		ranks := ranksOf(c.values)
		all = append(all, ranks)
		if len(others) == len(columns) { // Beside a sort key, the spread may follow that.
			all = append(all, ranks.folded())
		}
	}
	return rankedColumns{order, all}
}

// measure measures the dependence of rows in which so many series take turns.
func (r rankedColumns) measure(period int) measurement {
	if period == 1 || r.order.byValue {
		return slowest(r.all, r.order)
	}
	// Classes, walkers or stations take turns. Each has a mean of its own, and may be a series of its own.
	centred := make([]series, len(r.all))
	apart := make([]series, len(r.all))
	for i, s := range r.all {
		centred[i] = slices.Clone(s)
		apart[i] = centred[i].separate(period)
	}
	together := slowest(centred, r.order)
	each := slowest(apart, sorting{runs: []int{0, len(apart[0])}})
	return measurement{time: max(together.time, each.time), length: max(together.length, each.length*float64(period))}
}

// slowest measures the slowest columns of a single series.
func slowest(all []series, order sorting) (m measurement) {
	var times []float64
	continues := false
	for _, s := range all {
		within := s.centredWithin(order.runs)
		if !s.wanders(order.runs) && (order.byValue || !within.decays()) {
			continue
		}
		if order.hasPeriods() && s.continuesAcross(order.runs) { // as the hours of a file that is sorted by days
			within, continues = s, true
		}
		m.dependent = append(m.dependent, s)
		times = append(times, within.autocorrelationTime())
	}
	if times == nil {
		return m
	}
	longest := slices.Max(times)
	times = slices.DeleteFunc(times, func(t float64) bool { return slowRatio*t < longest })
	for _, t := range times {
		m.time += t / float64(len(times))
	}
	m.length = timesInBlock * m.time
	if !continues { // The runs may be classes, of which each needs training rows.
		m.length = min(m.length, order.meanRun()/2)
	}
	return m
}
