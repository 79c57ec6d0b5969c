package tables

import (
	"math"
	"slices"
	"strconv"
	"strings"
)

// judgeColumns warns about constant columns, about numbers that may stand for a missing value, and about empty categories.
func (b *rows) judgeColumns(t *Table) {
	lowest, highest := b.findExtremes(len(t.Columns))
	b.findMarks(t, lowest, highest)
	if b.Discrete {
		return
	}
	var constant, empty []string
	for i, name := range t.Columns {
		if t.Values != nil && t.Values[i] != nil {
			if slices.Contains(t.Values[i], "") {
				empty = append(empty, name)
			}
			continue
		}
		if b.n > 1 && name != b.Weights && (b.Whole == nil || !b.Whole(name)) && len(lowest[i]) == 1 {
			constant = append(constant, name)
		}
	}
	if len(constant) > 0 && len(constant) < len(t.Columns) {
		b.suggest(b.without(constant...))
		b.note("%s one value alone: %s; %s", verb(constant, "a column has", "columns have"), listed(constant), b.leaving(constant))
	}
	if len(empty) > 0 {
		b.note("empty cells of categories are a value of their own, and their rows are kept: %s", listed(empty))
	}
}

// extreme is one of the lowest or highest values of a column.
type extreme struct {
	value float64
	rows  int
}

// findMarks writes a note about numbers that are far from all others of their column and look like marks for a missing value: −999, −200,
// 9.96921e+36.
func (b *rows) findMarks(t *Table, lowest, highest [][]extreme) {
	var marks, names []string
	lost := map[int]bool{}
	for i, name := range t.Columns {
		if t.Values != nil && t.Values[i] != nil || name == b.Weights {
			continue
		}
		low, high := lowest[i], highest[i]
		for _, ends := range [][2][]extreme{{low, high}, {high, low}} {
			at := markIn(ends[0], ends[1])
			for _, mark := range ends[0][:at] {
				text := strconv.FormatFloat(mark.value, 'g', -1, 64)
				if !slices.Contains(marks, text) {
					marks = append(marks, text)
				}
				if !slices.Contains(names, name) {
					names = append(names, name)
				}
				for row := range b.n {
					if b.data[row*len(t.Columns)+i] == mark.value {
						lost[row] = true
					}
				}
			}
		}
	}
	if len(marks) == 0 || len(lost) == b.n {
		return
	}
	way, does := Keys{MissingValues: marks, Missing: "drop"}, "leave out"
	if b.keepsGaps() {
		way.Missing, does = "", "makes them missing values, in"
	}
	b.suggest(way)
	b.note("%s far from all other values of %s, and may stand for a missing one: %s; %s %s %s of %d", verb(marks, "a number is", "numbers are"), verb(names, "column", "columns")+" "+listed(names),
		strings.Join(marks, ", "), way, does, count(len(lost), "row"), b.n)
}

// maxMarksAtEnd is the largest number of different marks that are looked for at each end of a column.
const maxMarksAtEnd = 3

// findExtremes returns the lowest and the highest different values of each column, the outermost first. It passes once over the rows.
func (b *rows) findExtremes(width int) (lowest, highest [][]extreme) {
	lowest, highest = make([][]extreme, width), make([][]extreme, width)
	above, below := slices.Repeat([]float64{math.Inf(1)}, width), slices.Repeat([]float64{math.Inf(-1)}, width) // these, a value is at no end
	for row := range slices.Chunk(b.data[:b.n*width], width) {
		for i, v := range row {
			if v <= above[i] {
				lowest[i], above[i] = addExtreme(lowest[i], v, 1)
			}
			if v >= below[i] {
				highest[i], below[i] = addExtreme(highest[i], v, -1)
			}
		}
	}
	return lowest, highest
}

// addExtreme counts a value among the lowest ones, or the highest if sign is −1. It returns the value beyond which no further one counts.
func addExtreme(end []extreme, v, sign float64) (_ []extreme, limit float64) {
	const kept = maxMarksAtEnd + 2
	at := 0
	for at < len(end) && sign*end[at].value < sign*v {
		at++
	}
	if at < len(end) && end[at].value == v {
		end[at].rows++
	} else {
		end = slices.Insert(end, at, extreme{v, 1})
	}
	if len(end) < kept {
		return end, sign * math.Inf(1)
	}
	return end[:kept], end[kept-1].value
}

// markIn returns how many values at one end of a column are marks: their distance from the other values is larger than the range of these.
func markIn(end, other []extreme) int {
	for k := min(maxMarksAtEnd, len(end)-2); k > 0; k-- {
		inner, far := end[k].value, other[0].value
		width, gap := math.Abs(far-inner), math.Abs(inner-end[k-1].value)
		if width == 0 {
			continue
		}
		right := true
		for _, e := range end[:k] {
			apart := gap > width || isNines(e.value) && e.value < 0 && inner >= 0 && far >= 0
			large := math.Abs(e.value) >= 5*max(math.Abs(inner), math.Abs(far)) && math.Mod(e.value, 100) == 0 && e.rows > 1
			capped := isNines(e.value) && e.value > 0 && 4*inner > e.value && e.rows > 1 // values that nearly reach it were cut off there
			right = right && apart && !capped && (isFill(e.value) || large)
		}
		if right {
			return k
		}
	}
	return 0
}

// isNines reports whether a number has only nines as digits, at least three before the decimal mark, or two if it is negative: 999, −99.9.
func isNines(v float64) bool {
	whole, fraction, _ := strings.Cut(strconv.FormatFloat(math.Abs(v), 'f', -1, 32), ".")
	return len(whole) < 12 && strings.Trim(whole+fraction, "9") == "" && (len(whole) > 2 || v < 0 && len(whole) == 2)
}
