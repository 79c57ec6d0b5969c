package tables

import (
	"fmt"
	"slices"
	"strings"
)

// This file recognises the lines of a file's head among the rows, where files were joined.

// sameNames reports whether two lines have the same cells in any order and case, apart from empty ones.
func sameNames(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(lowerCells(a))), slices.Sorted(slices.Values(lowerCells(b))))
}

// lowerCells returns the cells that are not empty, tidy and in lower case.
func lowerCells(cells []string) (out []string) {
	for _, cell := range cells {
		if cell = tidy(cell); cell != "" {
			out = append(out, strings.ToLower(cell))
		}
	}
	return out
}

// headLines has the lines of a head that no row can be mistaken for.
type headLines struct {
	names  []string   // the cells of the line of names; nil if rows may look like it
	others [][]string // those of the titles and the units
	begins map[string]bool
}

// findHeadLines takes them from the lines above the rows.
func (t *reader) findHeadLines(h *head, records []record) (lines headLines) {
	if !h.named || t.EarlierGuesses {
		return lines
	}
	lines.begins = map[string]bool{}
	end := max(0, slices.IndexFunc(records, func(r record) bool { return r.line >= h.first }))
	for _, r := range slices.Concat(t.skippedLines, records[max(0, end-maxTitleLines):end]) {
		isNames := r.line == h.line
		if cells := lowerCells(r.fields); r.marked && !isNames || !isForeign(r, h.sample) || !isNames && isNumeric(cells[0]) {
			continue
		} else if isNames {
			lines.names = r.fields
			for _, cell := range cells {
				lines.begins[cell] = true
			}
		} else {
			lines.others, lines.begins[cells[0]] = append(lines.others, r.fields), true
		}
	}
	return lines
}

// isForeign reports whether a line is unlike the rows that differ from it: one of its cells does not occur in its column. A single word
// must moreover be rare.
func isForeign(line record, rows []record) bool {
	const maxShare = 10
	others := slices.DeleteFunc(slices.Clone(rows), func(r record) bool { return r.fields[0] == line.fields[0] && slices.Equal(r.fields, line.fields) })
	if line.filled() == 1 && maxShare*(len(rows)-len(others)) > len(rows) && !isColumnOfNumbers(others, 0) {
		return false
	}
	for c, cell := range line.fields {
		occurs := func(r record) bool {
			return c < len(r.fields) && r.fields[c] == cell && !sameNames(r.fields, line.fields)
		}
		if cell != "" && !slices.ContainsFunc(others, occurs) {
			return true
		}
	}
	return false
}

// repeatsHead reports whether a line among the rows repeats one above them, and notes that. It is an error if it has the names in
// another order.
func (b *rows) repeatsHead(fields []string, line func() int) (bool, error) {
	lines := b.head.lines
	if lines.begins == nil {
		return false, nil
	}
	if first := tidy(fields[firstFilled(fields)]); !lines.begins[strings.ToLower(first)] {
		return false, nil
	}
	lower := lowerCells(fields)
	isLine := func(cells []string) bool { return slices.Equal(lowerCells(cells), lower) }
	switch {
	case isLine(lines.names):
		b.note("line %d has the names of the columns again: left out", line())
	case slices.ContainsFunc(lines.others, isLine):
		b.note("line %d repeats a line above the rows: left out", line())
	case sameNames(lines.names, fields):
		return false, refuse(b.at(line(), 1), Keys{}, "the names of the columns again, in another order (%s): give all parts of the file one order", brief(record{fields: fields}))
	default:
		return false, nil
	}
	return true, nil
}

// adviseOnLine changes the advice for a wrong cell if its whole line may belong to a head. As missing values, its words would hide that the
// lines around it are no rows, or have other columns.
func (b *rows) adviseOnLine(fault *refusal, fields []string, line int) *refusal {
	if b.EarlierGuesses || b.source == fromRecords || fault.Way.MissingValues == nil {
		return fault
	}
	var words []string
	numeric := 0
	for _, c := range b.columns {
		if c.words != nil {
			continue
		}
		numeric++
		if c.field < len(fields) && isWord(tidy(fields[c.field])) {
			words = append(words, tidy(fields[c.field]))
		}
	}
	isAllWords := len(words) == numeric && allDiffer(record{fields: words})
	isTitle := slices.ContainsFunc(b.head.lines.others, func(cells []string) bool { return lowerCells(cells)[0] == lowerCells(fields)[0] })
	asNames := ""
	if isAllWords && b.n < maxTitleLines {
		asNames = fmt.Sprintf("if this line has the names of the columns, data.skip: %d leaves out those above it", line-1)
	}
	switch {
	case isTitle, isAllWords && numeric > 1 && asNames == "":
		return &refusal{At: fault.At, Problem: fault.Problem, Else: "the line looks like one above a table, as in joined files: remove such lines, or read the files themselves, as with part-*.csv"}
	case isAllWords && numeric > 1:
		return &refusal{At: fault.At, Problem: fault.Problem, Else: asNames + "; else remove it"}
	case fault.Else == "":
		fault.Else = asNames
	}
	return fault
}

// isWord reports whether a cell could be a name, since it is no value.
func isWord(cell string) bool {
	return !isMissing(cell) && !isNumeric(cell) && !(beginsLikeValue(cell) && isDate(cell))
}
