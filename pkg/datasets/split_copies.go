package datasets

import (
	"fmt"
	"math"
	"reflect"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file keeps the copies of a row together in a split.

var copiesParam = Param{Key: "copies", Want: "auto, together or apart",
	valid: func(v reflect.Value) bool {
		return slices.Contains([]string{dependence.CopiesAuto, dependence.CopiesTogether, dependence.CopiesApart}, v.String())
	},
	Doc: "together: equal rows are copies, which are held out together, count once in errors, and leave a file of test rows if they are trained on. " +
		"apart: they are independent draws. auto, the default of a new run, takes together unless chance explains them, and the run stores that"}

// findCopies sets the originals of the rows in all files, and marks the rows that an earlier file has too. It reports whether there are any.
func (f sourceTables) findCopies(cfg Config) bool {
	if cfg.Copies != dependence.CopiesAuto && cfg.Copies != dependence.CopiesTogether {
		return false
	}
	all := f.inOrderOfUse()
	var keys []uint64
	for _, t := range all {
		keys = append(keys, t.content.keys()...)
	}
	rows := withoutNoise(all)
	refineKeys(all, rows, keys)
	originals := dependence.Originals(rows, keys)
	if originals == nil || cfg.Copies == dependence.CopiesAuto && !dependence.AreCopies(rows, originals) {
		return false
	}
	from := 0
	for _, t := range all {
		t.setOriginals(originals[from:][:t.shape[0]], from, cfg.Split == "clusters")
		from += t.shape[0]
	}
	if t := f.data; t.originals != nil {
		t.notes = append(t.notes, fmt.Sprintf("%d of %d rows are copies of others: they are held out together, and count once in errors (data.copies)",
			t.shape[0]-len(firstRows(t.shape[0], t.originals)), t.shape[0]))
	}
	return true
}

// refineKeys tells rows apart that are only equal in float32, as those far from the origin are. If one of the files has no more digits than
// float32, it may have been rounded from another one, and the keys stay.
func refineKeys(files []*table, rows dependence.KeyedRows, keys []uint64) {
	repeated, row := dependence.CountRepeated(keys), make([]float64, rows.Dim)
	refined, from := slices.Clone(keys), 0
	for _, t := range files {
		hasRepeated, hasDigits := false, false
		for i := from; i < from+t.shape[0]; i++ {
			if repeated[keys[i]] == 0 {
				continue
			}
			hasRepeated = true
			rows.Read(row, i)
			for _, v := range row {
				if !math.IsNaN(v) && v != float64(float32(v)) {
					refined[i], hasDigits = uint64(dependence.Key(refined[i]).With(math.Float64bits(v))), true
				}
			}
		}
		if hasRepeated && !hasDigits {
			return
		}
		from += t.shape[0]
	}
	copy(keys, refined)
}

// setOriginals takes the originals of the table's rows among those of several files, where its first has the index from. Clusters of
// sequences keep their copies together anyway.
func (t *table) setOriginals(among []int, from int, inClusters bool) {
	t.shared = make([]bool, len(among))
	own, hasCopies := rng.Indices(len(among)), false
	for i, first := range among {
		if t.shared[i] = first < from; !t.shared[i] {
			own[i], hasCopies = first-from, hasCopies || first-from != i
		}
	}
	if hasCopies && !inClusters {
		t.originals = own
	}
}

// addFollowers returns the sets with the copies and the subjects of their rows. A row whose copies are a large share of the file is trained
// on, since it would decide every figure of a held-out set.
func (t *table) addFollowers(s sets) sets {
	const minCopies, maxShare = 10, 20
	leaders := t.leaders()
	if leaders == nil {
		return s
	}
	counts := make([]int, len(leaders))
	for _, first := range t.originals {
		counts[first]++
	}
	isFrequent := func(i int) bool { return counts[i] >= minCopies && counts[i]*maxShare > len(counts) }
	var out sets
	to := slices.Repeat([]*[]int{&out.train}, len(counts))
	for part, rows := range map[*[]int][]int{&out.validation: s.validation, &out.test: s.test} {
		hasOthers := slices.ContainsFunc(rows, func(i int) bool { return !isFrequent(i) })
		for _, i := range rows {
			if !hasOthers || !isFrequent(i) {
				to[i] = part
			}
		}
	}
	for i, first := range leaders {
		*to[first] = append(*to[first], i)
	}
	return out
}

// heldOutRows returns the rows of a file of held-out rows that no training has seen, and whether there are any. Otherwise it returns all.
// earlier may be nil.
func (f sourceTables) heldOutRows(t *table, use dependence.Use, earlier *earlierRows) (rows []int, ok bool) {
	n := t.shape[0]
	rows = slices.DeleteFunc(rng.Indices(n), func(i int) bool { return t.shared != nil && t.shared[i] })
	why := "they are copies of rows that are trained on (data.copies)"
	if others := slices.DeleteFunc(slices.Clone(rows), func(i int) bool { return t.sharesSubject != nil && t.sharesSubject[i] }); len(others) < len(rows) {
		rows, why = others, "their subjects are trained on (data.subject)"
	}
	if allowed := earlier.filterFile(t, use, rows); len(allowed) < len(rows) {
		rows, why = allowed, "this model or the one at which it begins may have been trained on them"
	}
	if len(rows) == 0 {
		return rng.Indices(n), false
	}
	if len(rows) < n {
		f.data.notes = append(f.data.notes, fmt.Sprintf("%d of the %d rows of %s are left out: %s", n-len(rows), n, t.title(), why))
	}
	return rows, true
}
