package tables

import (
	"slices"
	"strconv"
	"strings"
)

// source says how much a file tells about its table. The rest has to be inferred.
type source int

const (
	fromText    source = iota // only characters
	fromSheet                 // the type and the position of each cell; titles, units and totals are cells like others
	fromRecords               // also the names of the columns, and that every row is data
)

// isStored reports whether the file stores a field as a number.
func isStored(numbers []bool, field int) bool { return field < len(numbers) && numbers[field] }

// recordsHead returns the head of a table of records. names is nil if the records are lists of values. The first list then has the names
// if data.header says so, or if it has only text.
func (t *reader) recordsHead(names []string, sample []record) (*head, error) {
	if len(sample) == 0 {
		return nil, refuse(t.path, Keys{}, "no rows, want at least one")
	}
	h, rows := &head{}, sample
	if names == nil && t.beginsWithNames(sample) {
		names, rows = sample[0].fields, sample[1:]
	}
	if len(rows) == 0 {
		return nil, refuse(t.path, Keys{}, "no rows, want at least one")
	}
	var err error
	if names == nil {
		err = h.begin(t, rows, nil, usualLength(rows))
	} else {
		above := record{fields: make([]string, len(names)), line: 1, columns: []int{1}}
		for i, name := range names {
			above.fields[i] = tidy(name)
		}
		err = h.begin(t, rows, &above, len(names))
	}
	h.at = t.path
	return h, err
}

// beginsWithNames reports whether the first of several lists has the names of the columns.
func (t *reader) beginsWithNames(sample []record) bool {
	if t.Header != nil {
		return *t.Header
	}
	first := sample[0]
	if first.filled() == 0 || slices.Contains(first.numbers, true) {
		return false
	}
	return isTextAboveNumbers(first, sample[1:]) || !slices.ContainsFunc(first.fields, func(f string) bool { k := kindOf(f); return k == number || k == boolean })
}

// isTextAboveNumbers reports whether a row has no stored number, and has text that looks like a number above one. Such text is a name: a
// year, a wavelength.
func isTextAboveNumbers(first record, rows []record) bool {
	if len(rows) == 0 || slices.Contains(first.numbers, true) {
		return false
	}
	for c, f := range first.fields {
		if k := kindOf(f); (k == number || k == amount) && isStored(rows[0].numbers, c) {
			return true
		}
	}
	return false
}

// usualLength returns the most frequent number of fields, at least 1; in a tie the larger one.
func usualLength(rows []record) int {
	counts, usual := map[int]int{}, 1
	for _, r := range rows {
		if n := len(r.fields); n > 0 {
			if counts[n]++; counts[n] > counts[usual] || counts[n] == counts[usual] && n > usual {
				usual = n
			}
		}
	}
	return usual
}

// holdsText reports whether a column is text: it is left out, or has classes or categories.
//
// A column without stored numbers is text, except if its cells are dates, booleans or numbers that were saved as text. In records these
// must be plain numbers, and a single other word makes the column text. In a sheet people also type units and decimal commas.
func (t *reader) holdsText(sample []record, c int) bool {
	if t.source == fromText {
		return isTextColumn(sample, c) || !t.EarlierLines && isMarkedColumn(sample, c)
	}
	var values, words, codes, dates, marks int
	for _, r := range sample {
		if c >= len(r.fields) || r.fields[c] == "" {
			continue
		}
		if isStored(r.numbers, c) {
			return false
		}
		switch f, k := r.fields[c], kindOf(r.fields[c]); {
		case k == blank && f != "NaN" && t.source == fromRecords:
			marks++
		case k == blank:
		case isCode(f):
			codes++
		case k == boolean, isPlainNumber(f), isInfinite(f), t.source == fromSheet && (k == number || k == amount):
			values++
		case '0' <= f[0] && f[0] <= '9' && isDate(f) && strings.Trim(f, "0123456789-/.:+ TZ") == "": // a UUID has dashes too
			dates++
		default:
			words++
		}
	}
	if t.source == fromSheet {
		return codes > dates || words > dates && values == 0 || isTextColumn(sample, c)
	}
	return words+codes > dates || marks > 0 && values+dates == 0
}

// isCode reports whether text has digits that a number would lose, as the postcode 01234.
func isCode(s string) bool { return len(s) > 1 && s[0] == '0' && allDigits(s) }

// isPlainNumber reports whether text is a decimal number as programs write it.
func isPlainNumber(s string) bool {
	_, err := strconv.ParseFloat(s, 64)
	return err == nil && isPlain(s)
}

// storedNumber reads a number that needs no rules of notation.
func storedNumber(s string) (float64, error) {
	if v, ok := parseShort(s); ok {
		return v, nil
	}
	s = strings.TrimSpace(s)
	v, err := strconv.ParseFloat(s, 64)
	switch {
	case isPlain(s) && err == nil:
		return v, nil
	case v > 1e308 || v < -1e308:
		return 0, errFinite
	}
	return 0, errNumber
}

// sayConverted writes a note about the columns in which text is read as numbers.
func (t *reader) sayConverted(sample []record, columns []*column) {
	var names []string
	for _, c := range columns {
		if c.words == nil && slices.ContainsFunc(sample, func(r record) bool {
			return c.field < len(r.fields) && !isStored(r.numbers, c.field) && kindOf(r.fields[c.field]) == number
		}) {
			names = append(names, c.name)
		}
	}
	if len(names) > 0 {
		t.note("numbers that are stored as text are read as numbers: %s; data.categories or data.labels takes such a column as text", listed(names))
	}
}
