package tables

import (
	"math"
	"slices"
	"strconv"
	"strings"
)

// judgeColumns warns about constant columns, about numbers that may stand for a missing value, and about empty categories.
func (b *rows) judgeColumns(t *Table) {
	b.findMarks(t)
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
		if b.n > 1 && name != b.Weights && (b.Whole == nil || !b.Whole(name)) && len(b.extremes(i, len(t.Columns), 1)) == 1 {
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
func (b *rows) findMarks(t *Table) {
	var marks, names []string
	lost := map[int]bool{}
	for i, name := range t.Columns {
		if t.Values != nil && t.Values[i] != nil || name == b.Weights {
			continue
		}
		low, high := b.extremes(i, len(t.Columns), 1), b.extremes(i, len(t.Columns), -1)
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

// extremes returns the lowest different values of a column, or the highest if sign is −1, the outermost first.
func (b *rows) extremes(i, width int, sign float64) []extreme {
	out := make([]extreme, 0, maxMarksAtEnd+2)
	for row := range b.n {
		v := sign * b.data[row*width+i]
		if n := len(out); math.IsNaN(v) || n == cap(out) && v > out[n-1].value {
			continue
		}
		at, found := slices.BinarySearchFunc(out, v, func(e extreme, v float64) int {
			switch {
			case e.value < v:
				return -1
			case e.value > v:
				return 1
			}
			return 0
		})
		if found {
			out[at].rows++
			continue
		}
		if len(out) == cap(out) {
			out = out[:len(out)-1]
		}
		out = slices.Insert(out, at, extreme{v, 1})
	}
	for k := range out {
		out[k].value *= sign
	}
	return out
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
