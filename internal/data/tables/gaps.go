package tables

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/cells"
)

// keepsGaps reports whether cells without a value stay in the data, as NaN. Lines that were cut off are not gaps of a training.
func (b *rows) keepsGaps() bool { return b.Gaps || b.Missing == "keep" && !b.cut && !b.Every }

// isGap reports whether a tidy cell of a column of words is a gap of a training. The usual marks, such as NA, may be categories.
func (b *rows) isGap(cell string) bool {
	return b.Missing == "keep" && !b.Discrete && !b.Every && (cell == "" || slices.Contains(b.MissingValues, cell))
}

// IsMissing reports whether a cell is empty, or has a usual mark of a missing value such as NA.
func IsMissing(cell string) bool { return isMissing(cell) }

// keepCells adds the latest row to the sheet.
func (b *rows) keepCells(r lines, fields []string) {
	if b.sheet == nil {
		b.sheet = &cells.Sheet{Places: map[int][]cells.Place{}, Examples: map[int]string{}, Times: map[int]func(float64) string{}}
	}
	b.sheet.Rows = append(b.sheet.Rows, slices.Clone(fields[:min(len(fields), len(b.head.names))]))
	if b.source == fromText && (len(fields) < b.needed || slices.ContainsFunc(fields, func(cell string) bool { return b.lacksValue(tidy(cell)) })) {
		for field := range fields {
			line, column := r.FieldPos(field)
			b.sheet.Places[b.n] = append(b.sheet.Places[b.n], cells.Place{Line: line + b.line, Column: column})
		}
	}
}

// finishSheet returns the sheet for the columns that are kept; nil if none was asked for.
func (b *rows) finishSheet(keep []bool) *cells.Sheet {
	s := b.sheet
	if s == nil {
		return nil
	}
	s.Names, s.Separator, s.DecimalComma = b.head.names, b.comma, b.source == fromText && b.numbers.decimal == ','
	for i, name := range s.Names {
		if b.head.blank[i] {
			name = ""
		}
		if b.head.named {
			s.Header = append(s.Header, name)
		}
	}
	for i, c := range b.columns {
		if !keep[i] {
			continue
		}
		for _, r := range b.head.sample {
			if c.words != nil || c.field >= len(r.fields) {
				continue
			}
			_, boolean := truth(r.fields[c.field])
			if _, unit, ok := amountOf(r.fields[c.field]); boolean || ok && c.unit != "" && unit == c.unit {
				s.Examples[len(s.Fields)] = r.fields[c.field]
				break
			}
		}
		if own, known := c.time, c.known; known != nil {
			s.Times[len(s.Fields)] = func(v float64) string { return known.TextLike(*own, v) }
		}
		s.Fields = append(s.Fields, c.field)
	}
	return s
}

// noteGaps says how many cells of the remaining rows lack a value.
func (b *rows) noteGaps(keep []bool, width int) {
	cells, rows := 0, 0
	for row := range slices.Chunk(b.data, width) {
		before := cells
		for _, v := range row {
			if math.IsNaN(v) {
				cells++
			}
		}
		rows += min(1, cells-before)
	}
	if cells > 0 {
		b.note("%s in %s of %d without a value%s: the other cells of such rows are used; data.missing: drop leaves them out", count(cells, "cell"), count(rows, "row"), b.n, b.firstLacking(keep))
	}
}

// dropBareEnd removes the lines of separators alone below the last row, which spreadsheets write for cells that were once used.
func (b *rows) dropBareEnd() {
	if b.bare == 0 || b.bare == b.n {
		return
	}
	b.note("%s of separators alone below the last row: not filled", count(b.bare, "line"))
	b.n -= b.bare
	b.data = b.data[:b.n*len(b.columns)]
	b.names = b.names[:min(b.n, len(b.names))]
	b.sheet.Rows = b.sheet.Rows[:b.n]
}
