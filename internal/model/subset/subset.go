package subset

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
)

// MaxBlock limits the numbers of the data that are converted to float64 at a time.
const MaxBlock = 4 << 20

// EachBlock calls visit with blocks of the selected rows, [n, Dim], of about the given number of values. from is the index of a block's
// first row in of. Blocks share their memory.
func EachBlock(d *datasets.Dataset, of []int, numbers int, visit func(from int, rows []float64) error) error {
	step := max(1, numbers/max(1, d.Dim))
	block := make([]float64, min(step, len(of))*d.Dim)
	for from := 0; from < len(of); from += step {
		rows := block[:min(step, len(of)-from)*d.Dim]
		for k := range len(rows) / d.Dim {
			d.ReadRow(rows[k*d.Dim:(k+1)*d.Dim], of[from+k])
		}
		if err := visit(from, rows); err != nil {
			return err
		}
	}
	return nil
}

// All returns all rows, [N, Dim]; only for dimensions 1 and 2.
func All(d *datasets.Dataset) []float64 { return d.Block(0, d.N()) }

// Evenly returns at most n evenly spaced rows, since toy sets may be sorted.
func Evenly(d *datasets.Dataset, n int) []float64 {
	if d.N() <= n {
		return All(d)
	}
	out := make([]float64, 0, n*d.Dim)
	for i := range n {
		out = append(out, d.Row(i*d.N()/n)...)
	}
	return out
}

// Reader returns the rows for a diagnostic that reads them one by one. Weighted rows are repeated or left out according to their weights.
func Reader(d *datasets.Dataset, seed uint64) diagnostics.Rows {
	rows := diagnostics.Rows{N: d.N(), Dim: d.Dim, Read: d.ReadRow}
	if d.Weights != nil {
		of := ByWeight(d, d.N(), seed)
		rows.Read = func(out []float64, i int) { d.ReadRow(out, of[i]) }
	}
	return rows
}

// ByWeight returns the indices of n rows, each repeated according to its weight.
func ByWeight(d *datasets.Dataset, n int, seed uint64) []int {
	return datasets.NewWeightedBatcher(d.Weights, n, seed).Indices(0)
}

// Representative returns at most n rows [n·dim] of equal weight that represent the data.
func Representative(d *datasets.Dataset, n int, seed uint64) (rows []float64) {
	if d.Weights == nil && d.N() <= n {
		return All(d)
	}
	indices := Random(d.N(), d.Weights, n, seed)
	rows = make([]float64, len(indices)*d.Dim)
	for k, i := range indices {
		d.ReadRow(rows[k*d.Dim:(k+1)*d.Dim], i)
	}
	return rows
}

// Shown returns at most n rows [n·dim] for a figure or a check: evenly spaced ones, unless they have weights.
func Shown(d *datasets.Dataset, n int, seed uint64) []float64 {
	if d.Weights == nil {
		return Evenly(d, n)
	}
	return Representative(d, n, seed)
}

// RepresentativeBlocks returns the blocks of the rows of [Representative].
func RepresentativeBlocks(d *datasets.Dataset, n int, seed uint64) *dependence.Blocks {
	return BlocksOf(d, Random(d.N(), d.Weights, n, seed))
}

// BlocksOf returns the blocks of the rows that [Random] has chosen; nil if they are independent. The copies of a weighted row are in one
// block, since a fit that holds out only some of them would be rewarded for memorising.
func BlocksOf(d *datasets.Dataset, indices []int) *dependence.Blocks {
	blocks := d.Blocks.Thinned(indices)
	if d.Weights == nil {
		return blocks
	}
	copies := make([]float64, d.N())
	numbers := make([]int, len(indices))
	for k, i := range indices {
		copies[i]++
		numbers[k] = d.RowNumber(i)
	}
	if blocks == nil {
		return &dependence.Blocks{Of: numbers, Length: 1, ESS: rowset.ESS(copies)}
	}
	blocks.ESS = min(blocks.ESS, rowset.ESS(copies))
	return blocks
}

// Independent is [Reader] for a test that needs independent rows. It thins dependent, copied and weighted ones to their effective number.
func Independent(d *datasets.Dataset, seed uint64) diagnostics.Rows {
	const minRows = 4
	n := d.N()
	if d.Blocks != nil {
		n = int(d.Blocks.Effective(n))
	}
	if d.Weights != nil && !d.Space.Discrete() { // A repeated row of real numbers would look like a point mass.
		const unrepeated = 0.99
		n = min(n, int(floats.Sum(d.Weights)/slices.Sorted(slices.Values(d.Weights))[int(unrepeated*float64(d.N()))]))
	} else if d.Blocks == nil {
		return Reader(d, seed)
	}
	of := Random(d.N(), d.Weights, max(minRows, n), seed)
	if d.Weights == nil && d.Blocks.HasCopies() {
		distinct := d.Blocks.Distinct()
		of = rng.Rows(distinct, 1, Random(len(distinct), nil, max(minRows, n), seed))
	}
	return diagnostics.Rows{N: len(of), Dim: d.Dim, Read: func(out []float64, i int) { d.ReadRow(out, of[i]) }}
}

// Random returns min(n, total) ascending indices below total. With weights [total] they are repeated or left out according to these.
// Otherwise there is one from each of n equal ranges, since an even step could follow a period of the rows.
func Random(total int, weights []float64, n int, seed uint64) []int {
	const rowStream = 44
	n = min(n, total)
	if weights != nil {
		return slices.Sorted(slices.Values(datasets.NewWeightedBatcher(weights, n, seed).Indices(0)))
	}
	stream := rng.New(seed, rng.Evaluate, rowStream, 0)
	out := make([]int, n)
	for k := range out {
		from, to := k*total/n, (k+1)*total/n
		out[k] = from + stream.IntN(to-from)
	}
	return out
}

// Labelled returns some rows for such a diagnostic, with their labels.
func Labelled(d *datasets.Dataset, of []int) (rows diagnostics.Rows, labels []int) {
	labels = make([]int, len(of))
	for k, i := range of {
		labels[k] = d.Labels[i]
	}
	return diagnostics.Rows{N: len(of), Dim: d.Dim, Read: func(out []float64, k int) { d.ReadRow(out, of[k]) }}, labels
}

// Figures that do not need every row read all rows up to wholeRows. Of more rows, they read evenly spaced ones with impressionOf numbers in
// total.
const (
	maxWholeRows = 100_000
	MaxNumbers   = 16 << 20
)

// Stratified returns the indices of rows that represent the data in such figures, with the right share of each label.
func Stratified(d *datasets.Dataset) []int {
	rows := make([]int, d.N())
	for i := range rows {
		rows[i] = i
	}
	n := max(1, MaxNumbers/max(1, d.Dim))
	if len(rows) <= max(maxWholeRows, n) {
		return rows
	}
	if len(d.Labels) == len(rows) { // an even step could always hit the same label
		slices.SortStableFunc(rows, func(a, b int) int { return cmp.Compare(d.Labels[a], d.Labels[b]) })
	}
	for i := range n {
		rows[i] = rows[i*len(rows)/n]
	}
	rows = slices.Clone(rows[:n])
	slices.Sort(rows)
	return rows
}

func Range(rows []float64) (lo, hi float64) {
	lo, hi = math.Inf(1), math.Inf(-1)
	for _, v := range rows {
		lo, hi = min(lo, v), max(hi, v)
	}
	return lo, hi
}

// RangeOf returns the lowest and the highest value of f over the rows.
func RangeOf(d *datasets.Dataset, f func(rows []float64) []float64) (lo, hi float64) {
	return RangeAmong(d, Stratified(d), f)
}

// RangeAmong is [RangeOf] for the rows with the given indices.
func RangeAmong(d *datasets.Dataset, of []int, f func(rows []float64) []float64) (lo, hi float64) {
	lo, hi = math.Inf(1), math.Inf(-1)
	_ = EachBlock(d, of, MaxBlock/16, func(_ int, rows []float64) error { // it fails only if this callback does
		a, b := Range(f(rows))
		lo, hi = min(lo, a), max(hi, b)
		return nil
	})
	return lo, hi
}

// Augmented returns a reader of the rows as a training sees them, each with one fixed draw of the augmentation.
func Augmented(d *datasets.Dataset) func(out []float64, i int) {
	return func(out []float64, i int) {
		d.ReadRow(out, i)
		d.Augment(out, -1, i)
	}
}
