package tables

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/kelvin-ebm/kelvin/internal/data/cells"
)

// This file recognises columns that are not plain numbers: categories, times and free text.

// Survey is what the first rows of a table say about its columns.
type Survey struct {
	// Categories has the columns that look like categories. It is nil for a table of numbers or booleans beside words: programs rely on
	// its words being left out, or being the classes, unless a key asks for them.
	Categories []string

	columns []string
}

// Has reports whether the table has a column.
func (s *Survey) Has(column string) bool { return indexOf(s.columns, column) >= 0 }

// errSurveyed ends the reading after [Options.Survey] was filled.
var errSurveyed = errors.New("only the first rows were read")

// minJudged is the number of cells below which it means nothing that all differ.
const minJudged = 20

// present returns the cells of a column that have a value, without words such as Total.
func (t *reader) present(sample []record, c int) (cells []string) {
	for _, r := range sample {
		if c >= len(r.fields) || isMissing(r.fields[c]) || slices.Contains(t.MissingValues, r.fields[c]) {
			continue
		}
		if f, _ := figureOf(r.fields[c]); f == noFigure {
			cells = append(cells, r.fields[c])
		}
	}
	return cells
}

// shareOf returns the share of the cells that pass a test; NaN without cells.
func shareOf(cells []string, test func(string) bool) float64 {
	passed := 0.0
	for _, cell := range cells {
		if test(cell) {
			passed++
		}
	}
	return passed / float64(len(cells))
}

// uniqueShare returns the share of the cells whose value no other one has.
func uniqueShare(cells []string) float64 {
	counts := map[string]int{}
	for _, cell := range cells {
		counts[cell]++
	}
	return shareOf(cells, func(cell string) bool { return counts[cell] == 1 })
}

// mostlyText reports whether most cells of a column are neither numbers, amounts nor times: 9E, #12, ++, a UUID, titles beside "1984".
func (t *reader) mostlyText(sample []record, c int) bool {
	stored := 0
	for _, r := range sample {
		if t.source == fromRecords && isStored(r.numbers, c) && c < len(r.fields) && r.fields[c] != "" && looksNumeric(r.fields[c]) {
			stored++
		}
	}
	if 2*stored >= len(sample) { // The others cannot be most.
		return false
	}
	texts := t.present(sample, c)
	isText := func(cell string) bool {
		k := kindOf(cell)
		if k != other || isInfinite(cell) {
			return k == word
		}
		return strings.ContainsAny(cell, "#=@") || strings.ContainsFunc(cell, unicode.IsLetter) || !strings.ContainsFunc(cell, unicode.IsDigit)
	}
	if len(texts) < minJudged || shareOf(texts, isText) <= 0.5 {
		return false
	}
	format, _ := cells.DetectTimeFormat(texts)
	return format == nil
}

// findCategories returns the columns that look like categories, and whether one of them would otherwise be refused or misread as numbers.
// label is the column that a key names as the classes, or −1.
func (t *reader) findCategories(h *head, sample []record, label int, leftOut map[int]bool) (names []string, needed bool) {
	const maxUnique = 2.0 / 3 // with more, a column has names or free text
	others := false
	for i, name := range h.names {
		cells := t.present(sample, i)
		named := slices.ContainsFunc(t.Columns, func(column string) bool { return indexOf(h.names, column) == i })
		identifies := slices.Contains(t.index, i) || identifiers.MatchString(name) || h.named && h.blank[i]
		switch {
		case i == label, leftOut[i], !named && (t.Columns != nil || identifies), t.Whole != nil && t.Whole(name):
		case named && (unitOf(sample, i) != "" || isMostlyMissing(sample, i)): // data.columns converts text to numbers
		case isBoolean(sample, i):
			names = append(names, name)
		case areCodes(cells) && uniqueShare(cells) < 1,
			areLongCodes(cells) && uniqueShare(cells) <= maxUnique,
			(t.holdsText(sample, i) || t.hasRanks(sample, i) || t.mostlyText(sample, i)) && uniqueShare(cells) <= maxUnique:
			names = append(names, name)
			others = true
			needed = needed || named || !t.holdsText(sample, i)
		}
	}
	if !others { // true and false among numbers alone stay 1 and 0
		return nil, false
	}
	return names, needed
}

// areCodes reports whether cells are digits of one length, some with a leading zero. Two digits are more likely a month or an hour.
func areCodes(cells []string) bool {
	return slices.ContainsFunc(cells, isCode) && len(cells[0]) > 2 &&
		shareOf(cells, func(cell string) bool { return allDigits(cell) && len(cell) == len(cells[0]) }) == 1
}

// areLongCodes reports whether cells are digits, of which some are beyond 2⁵³, where a float64 no longer has every whole number.
func areLongCodes(cells []string) bool {
	const exact = "9007199254740992"
	isLong := func(cell string) bool {
		digits := strings.TrimLeft(cell, "0")
		return len(digits) > len(exact) || len(digits) == len(exact) && digits > exact
	}
	return slices.ContainsFunc(cells, isLong) && shareOf(cells, allDigits) == 1
}

// survey fills [Options.Survey].
func (b *rows) survey(sample []record, leftOut map[int]bool) error {
	label := -1
	if b.Labels != "" {
		label = b.label.field
	}
	names, needed := b.findCategories(b.head, sample, label, leftOut)
	if needed || len(b.columns) == 0 || slices.ContainsFunc(b.columns, func(c *column) bool { return c.time != nil }) {
		b.Survey.Categories = names
	}
	return errSurveyed
}

// findTimes sets the formats of the columns of dates and times.
func (b *rows) findTimes(sample []record) error {
	names := slices.Sorted(maps.Keys(b.Times))
	for _, c := range b.columns {
		if at := indexOf(names, c.name); at >= 0 && indexOf(b.head.names, names[at]) == c.field {
			if err := b.adaptTime(c, b.Times[names[at]], b.present(sample, c.field)); err != nil {
				return err
			}
		}
		if b.Other || b.Discrete || c.words != nil {
			continue
		}
		var err error
		if c.time, err = cells.DetectTimeFormat(b.present(sample, c.field)); err != nil {
			out := refuse(b.head.at, b.without(c.name), "column %s: %v", c.name, err)
			out.Does = "leaves it out"
			return out
		}
	}
	return nil
}

// adaptTime sets the format of a column that had the known one in the rows that were read before.
func (b *rows) adaptTime(c *column, known cells.TimeFormat, cells []string) error {
	own, example, err := known.Adapt(cells)
	if err != nil {
		return refuse(b.head.at, Keys{}, "column %s: %v", c.name, err)
	}
	if c.time = &own; own != known {
		c.known = &known
		v, _ := own.Parse(example)
		b.note("column %s has its dates in another form than the training rows: %s is read as %s", c.name, example, known.Text(v))
	}
	return nil
}

// finishTimes converts the columns of times that were detected from seconds to their units, and returns [Table.Times].
func (b *rows) finishTimes(keep []bool) (formats map[string]cells.TimeFormat) {
	for i, c := range b.columns {
		if c.time == nil || !keep[i] {
			continue
		}
		if !b.Other {
			seconds := make([]float64, b.n)
			for row := range seconds {
				seconds[row] = b.data[row*len(b.columns)+i]
			}
			c.time.FitUnit(seconds)
			for row, v := range seconds {
				b.data[row*len(b.columns)+i] = v / c.time.Unit
			}
			b.note("column %s has dates or times: read as %v", c.name, c.time)
		}
		if formats == nil {
			formats = map[string]cells.TimeFormat{}
		}
		formats[c.name] = *c.time
	}
	return formats
}
