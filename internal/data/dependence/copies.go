package dependence

import (
	"cmp"
	"maps"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file has the blocks of rows that are copies of one another.

// WithCopies returns the blocks of all rows of a file, from those of the rows that are no copies. See [Blocks.Originals], which may be nil.
func (b *Blocks) WithCopies(originals []int) *Blocks {
	if originals == nil {
		return b
	}
	out, distinct := &Blocks{Of: make([]int, len(originals)), Length: 1, Originals: originals}, 0
	for i, first := range originals {
		if first != i {
			out.Of[i] = out.Of[first]
			continue
		}
		if out.Of[i] = distinct; b != nil {
			out.Of[i] = b.Of[distinct]
		}
		distinct++
	}
	if out.ESS = float64(distinct); b != nil {
		out.Length, out.ESS = b.Length, b.ESS
	}
	return out
}

// IsSeries reports whether rows depend on their neighbours.
func (b *Blocks) IsSeries() bool { return b != nil && b.Length > 1 }

// HasCopies reports whether the file of the rows has copies.
func (b *Blocks) HasCopies() bool { return b != nil && b.Originals != nil }

// Original returns a number that row i shares only with its copies.
func (b *Blocks) Original(i int) int {
	if !b.HasCopies() {
		return i
	}
	return b.Originals[i]
}

// CountDistinct returns the number of rows without their copies. b must not be nil.
func (b *Blocks) CountDistinct() int {
	if !b.HasCopies() {
		return len(b.Of)
	}
	return len(slices.Compact(slices.Sorted(slices.Values(b.Originals))))
}

// Distinct returns the first row of each original, for blocks with copies.
func (b *Blocks) Distinct() []int {
	return slices.CompactFunc(b.SortByOriginal(rng.Indices(len(b.Of))), func(i, k int) bool { return b.Originals[i] == b.Originals[k] })
}

// SortByOriginal puts the copies among some rows next to each other, in place.
func (b *Blocks) SortByOriginal(rows []int) []int {
	slices.SortStableFunc(rows, func(i, k int) int { return cmp.Compare(b.Original(i), b.Original(k)) })
	return rows
}

// Reduced returns rows that have about the proportions of all, with copies next to each other, for blocks with copies. It divides their
// numbers by one that nine in ten rows reach, since a common factor would only weaken the priors of a fit.
func (b *Blocks) Reduced() (rows []int) {
	counts := map[int]int{}
	for _, first := range b.Originals {
		counts[first]++
	}
	factor := slices.Sorted(maps.Values(counts))[len(counts)/10]
	for all := b.SortByOriginal(rng.Indices(len(b.Of))); len(all) > 0; {
		count := counts[b.Originals[all[0]]]
		rows, all = append(rows, all[:max(1, (count+factor/2)/factor)]...), all[count:]
	}
	return rows
}

// Spread returns at most limit evenly spaced rows of a set of n for a fit. With copies they are among those of [Blocks.Reduced].
func (b *Blocks) Spread(n, limit int) []int {
	var among []int
	if b.HasCopies() && n > 0 {
		among = b.Reduced()
		n = len(among)
	}
	rows := make([]int, min(n, limit))
	for k := range rows {
		if rows[k] = k * n / len(rows); among != nil {
			rows[k] = among[rows[k]]
		}
	}
	return rows
}

// closeCuts replaces the entries behind each cut that have the original of the entry before it by later ones of their part, if it has others.
func closeCuts(entries, cuts []int, originalOf func(entry int) int) {
	ends := append(slices.Clip(cuts), len(entries))
	for k, cut := range cuts {
		end := cut
		for cut > 0 && end < ends[k+1] && originalOf(entries[end]) == originalOf(entries[cut-1]) {
			end++
		}
		for i := cut; i < end && end < ends[k+1]; i++ {
			entries[i] = entries[end+(i-cut)%(ends[k+1]-end)]
		}
	}
}
