package datasets

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/data/tables"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file keeps the rows of one subject together in a split.

var subjectParam = Param{Key: "subject", Want: "auto, none or the name of a column",
	Doc: "column that names the subject of a row, such as a patient, whether it is modelled or left out; in an array, its number from 1 on. " +
		"Rows of one subject are held out together, and errors are over subjects. auto, the default of a new run, looks for such a column " +
		"in a table without a number in block_rows, and the run stores what it has found; none looks for none"}

// subjectKey returns data.subject for a view of the rows: a column, auto, or "" for none.
func (c Config) subjectKey(view View) string {
	hasOwnBlocks := c.BlockRows != nil && *c.BlockRows > 0
	if view.plain && !view.withSubjects || view.scored || c.Subject == dependence.SubjectNone || c.Subject == dependence.SubjectAuto && (!c.IsTable() || hasOwnBlocks) {
		return ""
	}
	return c.Subject
}

// readSubjects sets the table's column of subjects, before its categories are encoded. A file of held-out rows may lack it.
func (t *table) readSubjects(cfg Config, view View) error {
	defer func() { t.unread = nil }()
	name := cfg.subjectKey(view)
	if name == dependence.SubjectAuto {
		name = t.findSubjectColumn(cfg)
	}
	if name == "" {
		return nil
	}
	if t.subject = t.namedColumn(name); t.subject.Values == nil && !view.second {
		return fmt.Errorf("data.subject: no column %q among the %d numbers of a row: want its name, or without names its number from 1 on", name, t.row())
	}
	return nil
}

// columnName returns the name of column j, or else its number from 1 on.
func (t *table) columnName(j int) string {
	if j < len(t.columns) {
		return t.columns[j]
	}
	return strconv.Itoa(j + 1)
}

// namedColumn returns all rows of a column, whether it is data or not. It has no values if there is no such column.
func (t *table) namedColumn(name string) dependence.Candidate {
	for _, matches := range []func(a, b string) bool{func(a, b string) bool { return a == b }, strings.EqualFold} {
		for j := range t.row() {
			if matches(t.columnName(j), name) {
				return t.readColumn(j, rng.Indices(t.shape[0]))
			}
		}
		if at := slices.IndexFunc(t.unread, func(c dependence.Candidate) bool { return matches(c.Name, name) }); at >= 0 {
			return t.unread[at]
		}
	}
	return dependence.Candidate{}
}

// readColumn returns some rows of column j.
func (t *table) readColumn(j int, rows []int) dependence.Candidate {
	name, words := t.columnName(j), t.wordsOf(j)
	c := dependence.Candidate{Name: name, Values: make([]float64, len(rows)), IsWord: words != nil, IsIdentifier: tables.IsIdentifier(name)}
	for k, i := range rows {
		t.read(c.Values[k:k+1], i*t.row()+j)
		if t.gaps != nil && t.gaps[i] != nil && t.gaps[i][j] {
			c.Values[k] = math.NaN()
		} else if c.IsWord {
			c.Values[k] = tables.WordValue(words[int(c.Values[k])])
		}
	}
	return c
}

// findSubjectColumn returns the name of the column that the first rows show to have the subjects; "" if there is none. Dates are left to
// the blocks of a series, and a model that is asked to depend on a name must see all names.
func (t *table) findSubjectColumn(cfg Config) string {
	const maxRows, maxColumns, maxCells = 30_000, 128, 1 << 19
	width := min(t.row(), maxColumns)
	var rows []int
	seen := map[uint64]bool{}
	row := make([]float64, t.row())
	for i := range min(t.shape[0], maxRows, maxCells/width) {
		var key dependence.Key
		t.read(row, i*len(row))
		for _, v := range row {
			key = key.With(math.Float64bits(v))
		}
		if !seen[uint64(key)] { // Copies have their own key.
			seen[uint64(key)], rows = true, append(rows, i)
		}
	}
	var modelled, candidates []dependence.Candidate
	for j := range width {
		c := t.readColumn(j, rows)
		modelled = append(modelled, c)
		_, isTime := t.times[c.Name]
		isGiven := slices.Contains(cfg.Context, c.Name) && (c.IsWord || c.IsIdentifier || dependence.NamesSubjects(c.Name))
		if !isTime && !isGiven {
			candidates = append(candidates, c)
		}
	}
	for _, c := range t.unread {
		c.Values = selectEntries(c.Values, rows)
		candidates = append(candidates, c)
	}
	for _, name := range dependence.FindSubjects(candidates, modelled) {
		if dependence.NamesSubjects(name) || dependence.AreSmallSubjects(t.namedColumn(name).Values) {
			return name
		}
	}
	return ""
}

// groupSubjects sets the subjects of the rows in all files, after their copies were found, and marks the rows whose subject an earlier
// file has.
func (f sourceTables) groupSubjects() {
	if f.data.subject.Values == nil {
		return
	}
	earlier := map[float64]bool{}
	for _, t := range f.inOrderOfUse() {
		values := t.subject.Values
		if values == nil {
			continue
		}
		t.subjects = dependence.Unite(len(values), dependence.SubjectsOf(values), t.originals)
		t.sharesSubject = make([]bool, len(values))
		for i, v := range values {
			t.sharesSubject[i] = earlier[v]
		}
		for _, v := range values {
			earlier[v] = true
		}
	}
	t := f.data
	t.notes = append(t.notes, fmt.Sprintf("by column %s the %d rows belong to %d subjects, which are held out whole (data.subject); if new rows will have the same ones, use data.subject: none",
		t.subject.Name, t.shape[0], len(t.leadingRows())))
}

// poolSubjects returns the category for column j, which names the subjects. It has one value for all, since a held-out or new subject has
// none of the training's names.
func (t *table) poolSubjects(j int) Category {
	t.notes = append(t.notes, fmt.Sprintf("column %s names subjects, and new rows have others: the model has one value for all, %s", t.columns[j], pooledSubject))
	return Category{Values: []string{pooledSubject}, Rare: []string{pooledSubject}, RareRows: []int{t.shape[0]}}
}

// pooledSubject is that value.
const pooledSubject = "(subject)"

// leaders returns for each row the first one with which it is held out: that of its subject, or else its original. It is nil if all rows
// are drawn singly.
func (t *table) leaders() []int {
	if t.subjects != nil {
		return t.subjects
	}
	return t.originals
}

// leadingRows returns the rows that a split draws. The others follow their [table.leaders].
func (t *table) leadingRows() []int { return firstRows(t.shape[0], t.leaders()) }

// firstRows returns those of n rows that are their own first ones; firsts is nil if all are.
func firstRows(n int, firsts []int) []int {
	return slices.DeleteFunc(rng.Indices(n), func(i int) bool { return firsts != nil && firsts[i] != i })
}
