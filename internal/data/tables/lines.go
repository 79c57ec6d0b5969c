package tables

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
)

// This file accounts for the lines of a text that are no rows of their own, since quotes join them or all their cells are empty.

// tally counts lines for a note.
type tally struct {
	n     int
	first []int // the numbers of a few
}

// add counts n lines from a line on.
func (t *tally) add(line, n int) {
	const shown = 3
	t.n += n
	for i := 0; i < n && len(t.first) < shown; i++ {
		t.first = append(t.first, line+i)
	}
}

// String returns "line 2, line 5", or "40 lines (line 2, line 5, line 6, …)". Each has its word, by which it is found in joined files.
func (t tally) String() string {
	var lines []string
	for _, line := range t.first {
		lines = append(lines, fmt.Sprint("line ", line))
	}
	if t.n > len(lines) {
		return fmt.Sprintf("%d lines (%s, …)", t.n, strings.Join(lines, ", "))
	}
	return strings.Join(lines, ", ")
}

// breaksIn returns the number of line ends within fields.
func breaksIn(fields []string) (n int) {
	for _, f := range fields {
		n += strings.Count(f, "\n")
	}
	return n
}

// countJoined counts the further lines of a record that begins at a line. It is an error if several of its lines look like rows: two
// stray quotes, such as ditto marks, have then made one cell of all between them.
func (t *reader) countJoined(fields []string, line int) error {
	breaks := breaksIn(fields)
	if breaks == 0 {
		return nil
	}
	t.joined.add(line+1, breaks)
	if t.Multiline != nil && *t.Multiline {
		return nil
	} else if t.Multiline != nil {
		return refuse(t.at(line, 1), Keys{}, "a quote is only closed in line %d, and data.multiline is false: %s", line+breaks, quoteRemedy)
	}
	rows := 0
	for text := range strings.SplitSeq(strings.Join(fields, string(t.comma)), "\n") {
		cells := strings.Split(text, string(t.comma))
		if t.comma == ' ' {
			cells = strings.Fields(text)
		}
		if t.layout.fits(cells, 0) || t.layout.width > 2 && t.layout.hasWidth(cells) && !slices.Contains(t.layout.numeric, true) {
			rows++
		}
	}
	if rows < 2 || t.EarlierLines {
		return nil
	}
	return refuse(t.at(line, 1), Keys{}, "a quote is only closed in line %d, and makes one cell of %d lines that look like rows: %s; data.multiline: true reads such cells", line+breaks, rows, quoteRemedy)
}

const quoteRemedy = `remove it, or write it as "" within a cell in quotes`

// checkQuotes returns an error if a quote of the sample takes in further lines and is not properly closed. whole says that the sample is
// the rest of the text.
func (t *reader) checkQuotes(records []record, whole bool) error {
	all := t.split(t.sample, true, t.comma)
	for i, r := range all {
		isCut := i == len(all)-1 && !whole
		if breaksIn(r.fields) == 0 || isCut && 2*len(t.from(r.line)) < len(t.sample) && len(records) > 1 { // The rows are read strictly.
			continue
		}
		if _, err := newRecords(bytes.NewReader(t.from(r.line)), t.comma).Read(); err != nil {
			at := slices.IndexFunc(r.fields, func(f string) bool { return strings.Contains(f, "\n") })
			return refuse(t.place(r, at), Keys{}, "a quote that is not closed at the end of a cell: %s", quoteRemedy)
		}
	}
	return nil
}

// checkAbove accounts for the lines above the rows that quotes have joined, and begins the rows at the lines of separators before the first.
func (t *reader) checkAbove(h *head, records []record, whole bool) error {
	if len(h.sample) == 0 && !whole {
		if !t.EarlierLines {
			return refuse(t.path, Keys{}, "no row in the first %d lines: data.skip leaves out lines above the table", t.skipped+bytes.Count(t.sample, []byte("\n")))
		}
		t.note("the first %d lines are left out, as by the earlier version that trained the run", t.skipped+bytes.Count(t.sample, []byte("\n")))
	}
	for _, r := range records {
		if r.line < h.first && r.line != h.line {
			if err := t.countJoined(r.fields, t.lineOf(r)); err != nil {
				return err
			}
		}
	}
	if h.first == 0 {
		return nil
	}
	above := bytes.Split(t.sample[:len(t.sample)-len(t.from(h.first))], []byte("\n"))
	for line := h.first - 1; line > 0 && len(bytes.Trim(above[line-1], string(t.comma)+" \t")) == 0 || line > 0 && string(above[line-1]) == `""`; line-- {
		if len(above[line-1]) > 0 {
			h.first = line
		}
	}
	return nil
}

// noteLines counts the lines that are no rows of their own.
func (b *rows) noteLines() error {
	if e := b.empty; e.n > 0 && b.Every {
		b.note("lines with only empty cells are left out, without a result: %s", e)
	} else if e.n > 0 {
		b.note("lines with only empty cells are left out: %s", e)
	}
	if b.joined.n > 0 {
		b.note("lines within quotes continue a cell of the line above: %s", b.joined)
	}
	return b.noteComments()
}
