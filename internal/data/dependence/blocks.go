// Package dependence handles rows that depend on their neighbours in a file, such as the frames of a trajectory. A random test row would
// have near copies among the training rows, so splits hold out contiguous blocks, and standard errors are computed over these:
//
//	found := dependence.Measure(rows)
//	blocks := dependence.Divide(rows.N, found.BlockRows, found.Time)
//	order := blocks.Split(stream.Perm(rows.N), rows.N/5)
//
// internal/data/DESIGN.md has the reasons.
package dependence

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// Blocks says which rows of a set belong together. A nil *Blocks stands for independent rows, and all methods work on it.
type Blocks struct {
	Of     []int   // [n], the number of each row's block in the file
	Length int     // rows of the file in a block
	ESS    float64 // the effective number of rows of the set, before any were left out by [Blocks.Thinned]
	// Originals has for each row the number of the first one in the file that it is a copy of, [n]; nil if the file has no copies. They are
	// in the block of that row, and count neither in Length nor in ESS. Length is 1 if the rows depend on each other in no other way.
	Originals []int
	// SubjectRows is the mean number of rows of a subject, without copies; 0 if the rows have no subjects. Length then counts subjects.
	SubjectRows float64
}

// Divide returns blocks of a length for a file of n rows with an integrated autocorrelation time. It is nil for a length below 2.
func Divide(n, length int, time float64) *Blocks {
	if length < 2 {
		return nil
	}
	b := &Blocks{Of: make([]int, n), Length: length, ESS: float64(n) / max(1, time)}
	for i := range b.Of {
		b.Of[i] = i / length
	}
	return b
}

// Thinned returns the blocks of a sample of the rows that is spread over all of them.
func (b *Blocks) Thinned(rows []int) *Blocks {
	if b == nil {
		return nil
	}
	out := &Blocks{Of: rng.Rows(b.Of, 1, rows), Length: b.Length, ESS: b.ESS, SubjectRows: b.SubjectRows}
	if b.Originals != nil {
		out.Originals = rng.Rows(b.Originals, 1, rows)
	}
	return out
}

// Evenly is [Blocks.Thinned] for the n rows i·N/n.
func (b *Blocks) Evenly(n int) *Blocks {
	if b == nil {
		return nil
	}
	rows := make([]int, n)
	for i := range rows {
		rows[i] = i * len(b.Of) / n
	}
	return b.Thinned(rows)
}

// Part returns the blocks of a part of [Blocks.Split].
func (b *Blocks) Part(rows []int) *Blocks {
	part := b.Thinned(rows)
	if part != nil {
		part.ESS *= min(1, float64(part.CountDistinct())/float64(b.CountDistinct()))
	}
	return part
}

// Join returns the blocks of some parts of a file, one after another; nil if a part has none.
func Join(parts ...*Blocks) *Blocks {
	if slices.Contains(parts, nil) {
		return nil
	}
	all := &Blocks{}
	for _, part := range parts {
		if !slices.ContainsFunc(parts, func(b *Blocks) bool { return !b.HasCopies() }) {
			all.Originals = append(all.Originals, part.Originals...)
		}
		all.Of, all.Length = append(all.Of, part.Of...), part.Length
		all.SubjectRows = part.SubjectRows
		all.ESS += part.ESS
	}
	return all
}

// Effective returns the effective number of n rows that are spread over the set.
func (b *Blocks) Effective(n int) float64 {
	if b == nil {
		return float64(n)
	}
	return min(float64(n), b.ESS)
}

// Together reports whether two rows are the same, or in one block.
func (b *Blocks) Together(i, k int) bool { return i == k || b != nil && b.Of[i] == b.Of[k] }

// Split rearranges rows in a random order so that those between two ascending cuts are blocks, which are spread evenly over the file. Within
// such a part the order stays random. A cut may divide one block, but no copies of a row:
// those behind it give way to other rows of their part. Independent rows are returned as they are.
func (b *Blocks) Split(rows []int, cuts ...int) []int {
	if b == nil || len(rows) == 0 {
		return rows
	}
	// Multiples of the golden ratio modulo 1 return to any interval at nearly equal distances. The first row chooses where they begin.
	const goldenRatio = 0x9E3779B97F4A7C15
	key := func(row int) uint64 { return uint64(b.Of[row]+rows[0]) * goldenRatio }
	places := rng.Indices(len(rows))
	slices.SortFunc(places, func(i, k int) int {
		return cmp.Or(cmp.Compare(key(rows[i]), key(rows[k])), cmp.Compare(b.Original(rows[i]), b.Original(rows[k])), cmp.Compare(rows[i], rows[k]))
	})
	if b.HasCopies() {
		closeCuts(places, cuts, func(place int) int { return b.Originals[rows[place]] })
	}
	from := 0
	for _, to := range append(slices.Clip(cuts), len(rows)) {
		slices.Sort(places[from:to])
		from = to
	}
	return rng.Rows(rows, 1, places)
}

// Inflation returns the factor, at least 1, by which the standard error of the mean of values [n] over blocks exceeds that over rows.
// weights [n] may be nil. With few blocks that error is itself uncertain, so it is widened to the deviation of Student's t.
func (b *Blocks) Inflation(values, weights []float64) float64 {
	const minBlocks = 4 // for which that deviation is finite
	if b == nil || len(values) < 2 {
		return 1
	}
	if weights == nil {
		weights = slices.Repeat([]float64{1}, len(values))
	}
	mean, total := 0.0, 0.0
	for i, v := range values {
		mean += float64(weights[i] * v)
		total += weights[i]
	}
	var sums []float64
	places, overRows, overBlocks := map[int]int{}, 0.0, 0.0
	for i, v := range values {
		if _, known := places[b.Of[i]]; !known {
			places[b.Of[i]], sums = len(sums), append(sums, 0)
		}
		residual := float64(weights[i] * (v - mean/total))
		sums[places[b.Of[i]]] += residual
		overRows += float64(residual * residual)
	}
	if !(overRows > 0) {
		return 1
	}
	if len(sums) < minBlocks {
		return math.Sqrt(float64(len(values)) / max(1, b.Effective(len(values))))
	}
	for _, sum := range sums {
		overBlocks += float64(sum * sum)
	}
	return math.Sqrt(max(1, overBlocks/overRows*float64(len(sums))/float64(len(sums)-3)))
}

// Remeasured returns the blocks with the ESS of their rows, in any order, after a change that may have removed a slow drift. It never lowers
// the ESS: blocks cannot show a dependence beyond their length, and the earlier one stays if they are not far longer than the new time.
func (b *Blocks) Remeasured(rows Rows) *Blocks {
	const minTimesInBlock = 3
	if b == nil {
		return nil
	}
	var chosen []int
	columns, row := make([][]float64, min(rows.Dim, maxColumns)), make([]float64, rows.Dim)
	for i, block := range b.Of {
		if block%(1+rows.N/maxRows) != 0 {
			continue
		}
		rows.Read(row, i)
		chosen = append(chosen, i)
		for j := range columns {
			columns[j] = append(columns[j], row[j*rows.Dim/len(columns)])
		}
	}
	part, time := b.Thinned(chosen), 1.0
	for _, values := range columns {
		time = max(time, math.Pow(part.Inflation(values, nil), 2))
	}
	if minTimesInBlock*time > float64(b.Length) {
		return b
	}
	return &Blocks{Of: b.Of, Length: b.Length, ESS: max(b.ESS, float64(rows.N)/time), Originals: b.Originals, SubjectRows: b.SubjectRows}
}

// String has the whole content, for the keys of cached fits.
func (b *Blocks) String() string {
	if b == nil {
		return "independent"
	}
	return fmt.Sprint(b.Of, b.ESS)
}
