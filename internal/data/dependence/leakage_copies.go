package dependence

import "slices"

// This file finds the copies among the rows of one data set, before it is split.

// Originals returns for each row the index of the first one with its key, see [Key]; nil if all rows are their own. A frequent row of
// one number, such as a row of zeros, is a point mass, and no copy. Stored runs depend on this rule, so it must not change.
func Originals(rows KeyedRows, keys []uint64) []int {
	const maxShare = 100 // a point mass has more than one of so many rows
	counts := CountRepeated(keys)
	if len(counts) == 0 {
		return nil
	}
	originals, first, row := make([]int, len(keys)), map[uint64]int{}, make([]float64, rows.Dim)
	found := false
	for i, key := range keys {
		originals[i] = i
		if at, seen := first[key]; seen {
			originals[i], found = at, true
			continue
		}
		if count := counts[key]; count >= minPatternRepeats && count*maxShare > len(keys) {
			if rows.Read(row, i); slices.Min(row) == slices.Max(row) {
				delete(counts, key)
			}
		}
		if counts[key] > 0 {
			first[key] = i
		}
	}
	if !found {
		return nil
	}
	return originals
}

// CountRepeated returns how often the keys occur that do so more than once.
func CountRepeated(keys []uint64) map[uint64]int {
	sorted, counts := slices.Sorted(slices.Values(keys)), map[uint64]int{}
	for i := 1; i < len(sorted); i++ {
		if sorted[i] == sorted[i-1] {
			counts[sorted[i]] = max(1, counts[sorted[i]]) + 1
		}
	}
	return counts
}

// AreCopies reports whether chance fails to explain the equal rows that [Originals] has found.
func AreCopies(rows KeyedRows, originals []int) bool {
	const minDistinct = 10 // that can be split
	counts := make([]int, len(originals))
	for _, first := range originals {
		counts[first]++
	}
	var distinct, repeated []int
	withCount := map[int]int{}
	for i, count := range counts {
		if withCount[count]++; count > 0 {
			distinct = append(distinct, i)
		}
		if count > 1 {
			repeated = append(repeated, i)
		}
	}
	if len(distinct) < minDistinct {
		return false
	}
	c := newChance(rows, distinct)
	if c.arePatterns(len(distinct), rows.N/len(distinct)) {
		return false
	}
	return !c.isDiscrete && hasCommonCount(withCount) || c.rejects(rows, repeated, len(distinct), len(distinct))
}

// hasCommonCount reports whether many rows occur equally often, and few once more or less, as after a join or a concatenation. withCount has
// the number of rows with each count. Independent draws have Poisson counts, for which the two neighbours of a count from 2 on are together
// at least 1.6 times as frequent as it is.
func hasCommonCount(withCount map[int]int) bool {
	const minRows = 30
	for count, rows := range withCount {
		if count > 1 && rows >= minRows && 2*(withCount[count-1]+withCount[count+1]) < rows {
			return true
		}
	}
	return false
}
