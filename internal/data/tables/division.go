package tables

import (
	"slices"
	"strings"
)

// This file chooses between separators that each divide the rows of a sample evenly, as the comma and the space divide "yes,3,Ward 3".

// division is a sample that was split by one separator.
type division struct {
	separator
	records []record
	width   int      // the usual number of fields
	share   float64  // of the records that have it
	table   []record // see newDivision
}

// newDivision finds where the table begins: at the first of several successive records of the usual width. Its table has the records of
// that width from there on, and at least one.
func newDivision(s separator, records []record, width int, share float64) division {
	const successive = 3
	differs := func(r record) bool { return len(r.fields) != width }
	body := slices.DeleteFunc(slices.Clone(records), func(r record) bool { return r.marked })
	first := 0
	for first < len(body) && slices.ContainsFunc(body[first:min(first+successive, len(body))], differs) {
		first++
	}
	if first == len(body) {
		first = 0
	}
	return division{s, records, width, share, slices.DeleteFunc(body[first:], differs)}
}

func (d division) firstLine() int { return d.table[0].line }

// rows returns the table without its first line, which may be the header.
func (d division) rows() []record { return d.table[min(1, len(d.table)-1):] }

// hasHeader reports whether the first line of the table has no number. Above rows without numbers, it must have none within its cells either.
func (d division) hasHeader() bool {
	names := d.table[0].fields
	if !d.hasCell(isNumeric) {
		names = strings.Fields(strings.Join(names, " "))
	}
	return !slices.ContainsFunc(names, isNumeric)
}

// hasCell reports whether a cell of the rows passes a test.
func (d division) hasCell(test func(cell string) bool) bool {
	return slices.ContainsFunc(d.rows(), func(r record) bool { return slices.ContainsFunc(r.fields, test) })
}

// explains reports whether the rows have another separator only within numbers, such as the comma of 70,5 and the space of 12 kg.
func (d division) explains(other division) bool {
	mark := string(other.comma)
	return !d.hasCell(func(cell string) bool {
		return strings.Contains(cell, mark) && (!isNumeric(cell) || strings.HasSuffix(cell, mark))
	})
}

// outranks reports whether d is the right division although best has a larger share of numbers. That share misleads in a table of words,
// where a wrong separator cuts a number off the end of each line.
func (d division) outranks(best division) bool {
	const minRowShare = 0.75
	if d.share < min(minRowShare, best.share) || !best.hasCell(func(cell string) bool { return kindOf(cell) != number && !isMissing(cell) }) {
		return false
	}
	explains, explained := d.explains(best), best.explains(d)
	switch {
	case d.comma == ' ': // it also divides titles and words
		return explains && !explained && d.firstLine() <= best.firstLine() && !best.hasHeader()
	case d.firstLine() < best.firstLine() && !best.hasHeader(): // only d divides the header
		return true
	case best.firstLine() < d.firstLine() && !d.hasHeader():
		return false
	case best.comma == ' ':
		return d.hasHeader() || !explained && d.hasCell(isNumeric)
	}
	return explains && !explained
}

// namesColumns reports whether the first line has a name for each column, and is not a single name with a comma such as "price, net".
func (d division) namesColumns() bool {
	names := d.table[0]
	return d.comma == ',' && d.hasHeader() && names.filled() == d.width && names.columns[1] == names.columns[0]+len(names.fields[0])+1
}

// isNumeric reports whether a cell is a number, with or without a unit.
func isNumeric(cell string) bool {
	k := kindOf(cell)
	return k == number || k == amount
}
