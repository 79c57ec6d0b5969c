package tablefit

import "slices"

// This file keeps the copies of a row together, see [Options.Repeated]. Otherwise held-out rows would favour a component for each row.

// isCopy reports whether row i is a copy of the row before it.
func (t *table) isCopy(i int) bool {
	if t.Copies != nil && t.Copies[i] {
		return true
	}
	return t.Repeated && i > 0 && slices.Equal(t.values[(i-1)*t.dim:][:t.dim], t.values[i*t.dim:][:t.dim])
}

// withCopiesTogether returns the rows that are no copies in their random order, and all rows with the copies after their original.
func (t *table) withCopiesTogether() (originals, all []int) {
	n := len(t.rows)
	for _, i := range t.rows {
		if t.isCopy(i) {
			continue
		}
		originals, all = append(originals, i), append(all, i)
		for next := i + 1; next < n && t.isCopy(next); next++ {
			all = append(all, next)
		}
	}
	return originals, all
}

// pastCopies returns the first position in rows, from the given one on, that does not have a copy.
func (t *table) pastCopies(rows []int, at int) int {
	for at < len(rows) && t.isCopy(rows[at]) {
		at++
	}
	return at
}
