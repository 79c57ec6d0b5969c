package datasets

import (
	"math"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file keeps the rows that an earlier model has learnt from out of the held-out sets of a warm start.

// earlierRows says what the model at which a training begins has done with the rows of a file. It is nil if they are all new.
type earlierRows struct {
	record *dependence.Record
	keys   []uint64         // of each row, see [dependence.Numbered]
	uses   []dependence.Use // of each row; for a leader, the largest among its followers
}

// findEarlier returns the uses of the table's rows in a record that covers them.
func (t *table) findEarlier(record *dependence.Record) *earlierRows {
	plain := t.content.keys()
	e := &earlierRows{record: record, keys: dependence.Numbered(plain)}
	e.uses = record.Uses(e.keys)
	known, equal := 0, 0
	for i, use := range e.uses {
		if use != dependence.Unseen {
			known++
		}
		if leaders := t.leaders(); leaders != nil {
			e.uses[leaders[i]] = max(e.uses[leaders[i]], use)
		}
		if (t.originals == nil || t.originals[i] == i) && e.keys[i] != plain[i] {
			equal++
		}
	}
	if known > 0 && record.IsChance(known, equal, len(plain)) {
		return nil
	}
	return e
}

// allows reports whether the held-out sets have no row that the earlier model has learnt from.
func (e *earlierRows) allows(s sets) bool {
	return e == nil || e.record.Allows(dependence.Tested, selectEntries(e.keys, s.test)) && e.record.Allows(dependence.Validated, selectEntries(e.keys, s.validation))
}

// filterFile returns those of some rows of another file that can have a use.
func (e *earlierRows) filterFile(t *table, use dependence.Use, rows []int) []int {
	if e == nil {
		return rows
	}
	own := t.findEarlier(e.record)
	if own == nil || e.record.Allows(use, selectEntries(own.keys, rows)) {
		return rows
	}
	return slices.DeleteFunc(slices.Clone(rows), func(i int) bool { return own.uses[i] > use })
}

// filter returns the sets with those held-out rows in the training that the earlier model has learnt from.
func (e *earlierRows) filter(s sets) sets {
	out := sets{train: slices.Clone(s.train)}
	keep := func(rows []int, use dependence.Use) (kept []int) {
		for _, i := range rows {
			if e.uses[i] > use {
				out.train = append(out.train, i)
			} else {
				kept = append(kept, i)
			}
		}
		return kept
	}
	out.validation = keep(s.validation, dependence.Validated)
	out.test = keep(s.test, dependence.Tested)
	return out
}

// drawUnseen is [table.draw] for a warm start. New rows and those that the earlier model knows each give their share of the held-out rows,
// the latter only from its own held-out ones. So the sets represent the file, and most new rows are trained on.
func (t *table) drawUnseen(order []int, test, validation int, e *earlierRows) (out sets) {
	with := func(from, to dependence.Use) []int {
		return slices.DeleteFunc(slices.Clone(order), func(i int) bool { return e.uses[i] < from || e.uses[i] > to })
	}
	share := func(rows int, of float64) int { return int(math.Round(float64(rows) * of)) }
	unseen := with(dependence.Unseen, dependence.Unseen)
	ofUnseen := float64(len(unseen)) / float64(len(order))
	newTest := share(test, ofUnseen)
	out = t.draw(unseen, newTest, min(share(validation, ofUnseen), len(unseen)-newTest))
	test, validation = test-len(out.test), validation-len(out.validation)

	tested, validated := with(dependence.Tested, dependence.Tested), with(dependence.Validated, dependence.Validated)
	available := min(1, float64(len(tested)+len(validated))/float64(max(1, test+validation)))
	first := t.draw(tested, min(len(tested), share(test, available)), 0)
	rest := slices.Concat(validated, first.train)
	second := t.draw(rest, 0, min(len(rest), validation))
	return sets{slices.Concat(out.train, second.train, with(dependence.Trained, dependence.Trained)), slices.Concat(out.validation, second.validation), slices.Concat(out.test, first.test)}
}

// areEnough reports whether the held-out sets of a warm start can stand in for the usual ones.
func (s sets) areEnough(usual sets) bool {
	const minRows = 5
	return len(s.train) > 0 && len(s.test) >= min(minRows, len(usual.test)) && len(s.validation) >= min(minRows, len(usual.validation))
}

// describe sets the functions of how for some sets of the files. earlier is nil for a cold start. They keep no table alive.
func (f sourceTables) describe(how *dependence.Split, earlier *dependence.Record, s sets) {
	own, validation, test := f.data.content, f.ofValidation().content, f.ofTest().content
	keysOf := func(c content, rows []int) []uint64 { return rng.Rows(dependence.Numbered(c.keys()), 1, rows) }
	isTooLarge := f.data.shape[0] > dependence.MaxRecordedRows
	how.Record = sync.OnceValue(func() *dependence.Record {
		if isTooLarge {
			return &dependence.Record{Unknown: true}
		}
		return earlier.After(own.layout, keysOf(own, s.train), keysOf(validation, s.validation), keysOf(test, s.test))
	})
	how.IsLearntBy = func(r *dependence.Record) bool { return r.Covers(own.layout) && r.HasLearnt(keysOf(test, s.test)) }
}
