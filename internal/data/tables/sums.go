package tables

import (
	"fmt"
	"math"
	"strconv"
	"strings"
)

// sumRow is a row that a word describes as the total, the mean or another summary of other rows.
type sumRow struct {
	word   string
	figure figure
	whole  bool // the cell has only this word

	among bool // other rows have words in that column too, so that it may be a name
	row   int
	line  int
	lacks []lack   // its cells without a number, which matter if it is an ordinary row
	fault *refusal // the same for a cell that is not a number
	out   bool
}

// sumIn finds a word such as Total among the cells that are not data. It must be the only word there, except for the name of what is summed.
func (b *rows) sumIn(fields []string) *sumRow {
	var found *sumRow
	for _, i := range b.telling {
		if i >= len(fields) {
			continue
		}
		cell := fields[i]
		if f, whole := figureOf(tidy(cell)); f != noFigure && found == nil {
			found = &sumRow{word: strings.Clone(tidy(cell)), figure: f, whole: whole, among: b.hasNames(i)}
		}
	}
	for _, c := range b.columns {
		if c.words != nil && c.field < len(fields) && found == nil && b.isTotalAmongCategories(c.field, tidy(fields[c.field])) {
			found = &sumRow{word: strings.Clone(tidy(fields[c.field])), figure: sumFigure, whole: true, among: true}
		}
	}
	return found
}

// isTotalAmongCategories reports whether a cell of a training's column of categories marks a total, and is not one of the categories.
func (b *rows) isTotalAmongCategories(field int, cell string) bool {
	if b.Earlier || b.Other || b.Discrete || b.source == fromRecords {
		return false
	}
	if f, _ := figureOf(cell); f != sumFigure || !certain[strings.ToLower(cell)] {
		return false
	}
	if _, known := b.totals[cell]; !known {
		rows := 0
		for _, r := range b.head.sample {
			if field < len(r.fields) && r.fields[field] == cell {
				rows++
			}
		}
		b.totals[strings.Clone(cell)] = rows <= 1
	}
	return b.totals[cell]
}

// hasNames reports whether rows of the sample have words in a column.
func (b *rows) hasNames(field int) bool {
	if b.namesIn == nil {
		b.namesIn = map[int]bool{}
	}
	has, known := b.namesIn[field]
	if !known {
		words, rows := 0, 0
		for _, r := range b.head.sample {
			if field < len(r.fields) && !isMissing(r.fields[field]) {
				f, _ := figureOf(r.fields[field])
				if rows++; kindOf(r.fields[field]) == word && f == noFigure {
					words++
				}
			}
		}
		has = 4*words > rows
		b.namesIn[field] = has
	}
	return has
}

// certain has the words that never name an ordinary row, even if the numbers are not the sums of the others: a total may include rows that
// are not listed.
var certain = setOf("total", "totals", "total:", "grand total", "grand totals", "subtotal", "sub-total", "sub total", "sum", "sums", "sum:", "mean", "mean:", "average", "average:", "averages", "avg", "avg.",
	"std", "stdev", "stddev", "std dev", "std. dev.", "st. dev.", "standard deviation", "summe", "gesamt", "insgesamt", "zwischensumme", "mittelwert", "durchschnitt", "standardabweichung", "moyenne", "promedio")

// leaveOutSums removes the rows that summarise others, and writes a note. A row is a summary if its numbers are what the word says. If the
// word appears only once, it is also a summary if other rows have no words in its column, if the word has no other meaning, or if it is
// next to a summary.
func (b *rows) leaveOutSums() error {
	if len(b.sums) == 0 {
		return nil
	}
	isSum, times := map[int]bool{}, map[string]int{}
	for _, s := range b.sums {
		isSum[s.row] = true
		times[s.word]++
	}
	all := b.momentsOf(0, b.n, isSum)
	above, left := 0, 0
	for _, s := range b.sums {
		alone := !s.among && s.figure <= stdFigure && times[s.word] == 1 // the other rows have dates, numbers or nothing there
		s.out = alone || b.holds(s, all) || b.holds(s, b.momentsOf(above, s.row, isSum)) || s.whole && certain[strings.ToLower(s.word)] && times[s.word] == 1
		above = s.row + 1
	}
	near := func(a, c *sumRow) {
		if a.out && !c.out && (c.row-a.row == 1 || a.row-c.row == 1) && times[c.word] == 1 {
			c.out = true
		}
	}
	for i := 1; i < len(b.sums); i++ {
		near(b.sums[i-1], b.sums[i])
	}
	for i := len(b.sums) - 1; i > 0; i-- {
		near(b.sums[i], b.sums[i-1])
	}
	for _, s := range b.sums {
		if s.out {
			left++
		}
	}
	var out, kept []string
	gone := map[int]bool{}
	for _, s := range b.sums {
		text := fmt.Sprintf("%d (%s)", s.line, s.word)
		if s.out && left < b.n {
			out, gone[s.row] = append(out, text), true
			continue
		}
		if s.fault != nil && !b.Every {
			return s.fault
		}
		for _, l := range s.lacks {
			l.count()
		}
		kept = append(kept, text)
	}
	if len(out) > 0 {
		b.note("%s %s up other rows: left out", verb(out, "line", "lines")+" "+listed(out), verb(out, "sums", "sum"))
	}
	if len(kept) > 0 && len(kept) <= 3 {
		b.note("%s by its name a total or a mean, but is used as a row", verb(kept, "line", "lines")+" "+listed(kept)+" "+verb(kept, "is", "are each"))
	}
	if b.Every { // every row of the file keeps its number
		for row := range gone {
			if b.unfit == nil {
				b.unfit = map[int]string{}
			}
			b.unfit[row] = "sums up other rows"
		}
		return nil
	}
	b.dropRows(func(row int) bool { return gone[row] })
	return nil
}

// moments has the moments and limits of the numbers of a column.
type moments struct{ n, sum, size, mean, squares, smallest, largest float64 }

// momentsOf returns the moments of each column over a range of rows, without the sums among them.
func (b *rows) momentsOf(from, to int, isSum map[int]bool) []moments {
	out := make([]moments, len(b.columns))
	for row := from; row < to; row++ {
		if isSum[row] {
			continue
		}
		for i := range out {
			v, m := b.data[row*len(out)+i], &out[i]
			if math.IsNaN(v) {
				continue
			}
			if m.n == 0 {
				m.smallest, m.largest = v, v
			}
			m.n++
			off := v - m.mean
			m.mean += off / m.n
			m.squares += float64(off * (v - m.mean))
			m.sum, m.size, m.smallest, m.largest = m.sum+v, m.size+math.Abs(v), min(m.smallest, v), max(m.largest, v)
		}
	}
	return out
}

// holds reports whether the numbers of a row are the summary that its word promises, in most columns and within the precision of their digits.
func (b *rows) holds(s *sumRow, of []moments) bool {
	right, all := 0, 0
	for i, m := range of {
		v := b.data[s.row*len(of)+i]
		if math.IsNaN(v) || m.n < 2 || m.size == 0 {
			continue
		}
		near := func(want, scale float64) bool {
			return math.Abs(v-want) <= float64(0.501*lastPlace(v))+float64(1e-3*scale)
		}
		all++
		ok := false
		switch s.figure {
		case sumFigure:
			ok = near(m.sum, m.size)
		case meanFigure:
			ok = near(m.mean, math.Abs(m.mean))
		case stdFigure:
			ok = near(math.Sqrt(m.squares/(m.n-1)), math.Sqrt(m.squares/m.n)) || near(math.Sqrt(m.squares/m.n), 0)
		case minFigure:
			ok = v == m.smallest
		case maxFigure:
			ok = v == m.largest
		case countFigure:
			ok = v == m.n
		}
		if ok {
			right++
		}
	}
	return right > 0 && 2*right >= all && (all > 1 || s.figure != minFigure && s.figure != maxFigure) // with a single column, the largest value is always some row
}

// lastPlace returns the value of the last digit of a number: 0.01 for 1.25.
func lastPlace(v float64) float64 {
	text := strconv.FormatFloat(v, 'f', -1, 64)
	if at := strings.IndexByte(text, '.'); at >= 0 {
		return math.Pow10(at + 1 - len(text))
	}
	return 1
}
