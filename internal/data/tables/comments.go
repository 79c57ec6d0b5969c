package tables

import (
	"slices"
	"strings"
	"unicode"

	"github.com/kelvin-ebm/kelvin/internal/data/cells"
)

// This file tells comments from rows that begin like one, as those of the channel #general or the order #1001 do.

// The values of [Options.Comments].
const (
	AutoComments = "auto" // a line with the mark of a comment is a row if it looks like one
	AllComments  = "all"  // every such line is a comment
	NoComments   = "none" // no line is a comment
)

// layout is what the rows of a text have in common.
type layout struct {
	width   int
	numeric []bool // for each column, whether it has numbers; for the first, also dates and the like
}

// layoutOf finds the layout from the sample. Lines with a mark do not count for the first column, which has the mark.
func (t *reader) layoutOf(records []record) layout {
	plain := slices.DeleteFunc(slices.Clone(records), t.isRemark)
	if len(plain) == 0 {
		return layout{}
	}
	l := layout{width: t.widthOf(plain)}
	rows := slices.DeleteFunc(slices.Clone(records), func(r record) bool { return !l.hasWidth(r.fields) })
	if first := slices.IndexFunc(rows, hasNumber); first >= 0 {
		rows = rows[first:]
	}
	isName := t.Every && t.asks(plain[0]) && indexOf(t.Columns, plain[0].fields[0]) < 0 // of a row to be scored, which may be anything
	l.numeric = []bool{t.beginWithValues(rows) && !isName}
	for c := 1; c < l.width; c++ {
		l.numeric = append(l.numeric, isColumnOfNumbers(rows, c))
	}
	return l
}

// beginWithValues reports whether most rows without a mark begin with a number, an amount in the column's unit, or a date. Grades such
// as 2B and addresses are words.
func (t *reader) beginWithValues(rows []record) bool {
	rows = slices.DeleteFunc(slices.Clone(rows), func(r record) bool { return r.marked || isMissing(r.fields[0]) })
	var first []string
	for _, r := range rows {
		first = append(first, r.fields[0])
	}
	if !(shareOf(first, beginsLikeValue) > 0.5) {
		return false
	}
	isPlain := func(cell string) bool {
		return kindOf(cell) == number || allDigits(cell[:1]) && !strings.ContainsFunc(cell, unicode.IsLetter)
	}
	if t.EarlierGuesses || shareOf(first, isPlain) > 0.5 || unitOf(rows, 0) != "" {
		return true
	}
	format, err := cells.DetectTimeFormat(first)
	return format != nil || err != nil
}

// beginsLikeValue reports whether a cell is a number, or begins with a digit as a date does.
func beginsLikeValue(cell string) bool { return isNumeric(cell) || cell != "" && allDigits(cell[:1]) }

func hasNumber(r record) bool { return slices.ContainsFunc(r.fields, isNumeric) }

// hasWidth reports whether there is a field for each column, and only empty ones beyond.
func (l layout) hasWidth(fields []string) bool {
	return l.width > 0 && len(fields) >= l.width && !slices.ContainsFunc(fields[l.width:], func(f string) bool { return tidy(f) != "" })
}

// fits reports whether a line has the width of a row and, from a column on, a number and no words in the columns of numbers.
func (l layout) fits(fields []string, from int) bool {
	if !l.hasWidth(fields) {
		return false
	}
	found := false
	for c := from; c < l.width; c++ {
		if cell := tidy(fields[c]); isNumeric(cell) {
			found = true
		} else if l.numeric[c] && kindOf(cell) == word {
			return false
		}
	}
	return found
}

// A marking is what a line with the mark of a comment is.
type marking int

const (
	markedComment marking = iota
	markedRow
	disabledRow // a row of numbers with a mark before it
	markedEither
)

// marking judges a line whose first field begins like a comment.
func (t *reader) marking(fields []string) marking {
	l := t.layout
	switch {
	case t.Comments == AllComments || !l.hasWidth(fields):
		return markedComment
	case l.numeric[0] && beginsLikeValue(strings.TrimLeft(fields[0], commentMarks+" ")):
		return disabledRow
	case l.numeric[0] && !isProse(tidy(fields[0])) && l.fits(fields, 1):
		return markedEither
	case l.numeric[0]:
		return markedComment
	case !isProse(tidy(fields[0])) || l.fits(fields, 1):
		return markedRow
	case t.comma != ' ' && !slices.Contains(l.numeric, true) && firstFilled(fields[1:]) >= 0 && fields[0][0] != '@':
		return markedEither
	}
	return markedComment
}

// commentMarks has the characters of the marks in [comments].
const commentMarks = "#%!;/`+-=@"

// isProse reports whether the mark of a comment is a word of its own, as in "# by hand" and unlike in "#general".
func isProse(text string) bool {
	mark, _, _ := strings.Cut(strings.ReplaceAll(text, "\t", " "), " ")
	return strings.Trim(mark, commentMarks) == "" || slices.Contains(comments, mark)
}

// partRemarks separates the comments of the sample from its other lines.
func (t *reader) partRemarks(records []record) (remarks, body []record) {
	wide := slices.ContainsFunc(records, func(r record) bool { return r.filled() > 1 })
	first := slices.IndexFunc(records, func(r record) bool { return !t.isRemark(r) })
	isRow := func(i int) bool {
		r := records[i]
		switch {
		case t.source != fromText: // In a sheet, "% fat" is a name and "#ff0000" a value: only a single cell above a wider table can be a comment.
			return !wide || len(body) > 0 || r.filled() > 1
		case t.EarlierLines || t.marking(r.fields) != markedRow:
			return false
		case i > first:
			return true
		case slices.Contains(t.layout.numeric, true): // A first row of a table without names, and nothing above the names.
			return t.layout.fits(r.fields, 1) && (t.Header != nil && !*t.Header || hasNumber(records[first]) || !t.layout.hasWidth(records[first].fields))
		}
		return t.layout.width > 1 || t.Header != nil && !*t.Header
	}
	for i, r := range records {
		if t.isRemark(r) && !isRow(i) {
			remarks = append(remarks, r)
		} else {
			body = append(body, r)
		}
	}
	return remarks, body
}

// isCommentAmongRows reports whether a line below the names is a comment, and counts the rows that begin like one. width is its number of
// fields, without empty ones at the end. It is an error if the line can be both.
func (b *rows) isCommentAmongRows(fields []string, width, line int) (bool, error) {
	switch {
	case !b.isComment(tidy(fields[0])):
		return false, nil
	case b.source == fromSheet:
		return width == 1 && len(b.head.names) > 1 && b.firstIsNumber(), nil
	case b.EarlierLines:
		return len(fields) != len(b.head.names) || b.firstIsNumber(), nil
	}
	switch b.marking(fields) {
	case markedRow:
		b.markedRows.add(line, 1)
		return false, nil
	case disabledRow:
		b.disabled.add(line, 1)
	case markedEither:
		return false, b.refuseMarked(line, "%.40q may begin a comment or a row", tidy(fields[0]))
	}
	return true, nil
}

func (b *rows) firstIsNumber() bool {
	return slices.ContainsFunc(b.columns, func(c *column) bool { return c.field == 0 && c.words == nil })
}

// countRemarks counts the comments above the rows, except for the one that has the names.
func (t *reader) countRemarks(remarks []record, h *head) error {
	for _, r := range remarks {
		if h.first > 0 && r.line >= h.first || r.line == h.line {
			continue
		}
		t.remarks.add(t.lineOf(r), 1+breaksIn(r.fields))
		if t.source != fromText || t.EarlierLines || r.line < h.line {
			continue
		}
		switch m := t.marking(r.fields); {
		case m == disabledRow:
			t.disabled.add(t.lineOf(r), 1)
		case m == markedEither && h.line > 0:
			return t.refuseMarked(t.lineOf(r), "%.40q may begin a comment or a row", r.fields[0])
		}
	}
	return nil
}

// refuseMarked returns the error for lines that may be comments or rows.
func (t *reader) refuseMarked(line int, format string, args ...any) error {
	out := refuse(t.at(line, 1), Keys{}, format, args...)
	out.Else = "data.comments: none reads such lines as rows, and data.comments: all leaves them out"
	return out
}

// noteComments counts the comments and the rows that look like one. It is an error if a large part of the table has a mark before it.
func (b *rows) noteComments() error {
	if d := b.disabled; d.n > max(1, (b.n+d.n)/mostlyComplete) {
		return b.refuseMarked(d.first[0], "%d lines are rows with the mark of a comment before them, and %d have none", d.n, b.n)
	}
	if r := b.remarks; r.n > 0 {
		b.note("comments are left out: %s", r)
	}
	if r := b.markedRows; r.n > 0 {
		b.note("rows that begin like a comment are read as rows: %s; data.comments: all leaves them out", r)
	}
	return nil
}
