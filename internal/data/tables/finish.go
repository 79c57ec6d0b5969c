package tables

import (
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strings"
)

// finish removes what is not data, after the whole file was read: sums, empty columns, identifiers, rows that lack a value.
func (b *rows) finish() (*Table, error) {
	if err := b.leaveOutSums(); err != nil {
		return nil, err
	}
	if b.n == 0 {
		return nil, noData(b.path, "no rows, want at least one")
	}
	keep := make([]bool, len(b.columns))
	var filled []int
	for i, c := range b.columns {
		switch {
		case c.lacks < b.n, b.Gaps && (b.Columns != nil || !c.nameless || !b.head.named):
			keep[i] = true
			filled = append(filled, i)
		case b.Columns != nil || !c.nameless && b.Missing != "drop":
			out := refuse(c.at, b.without(c.name), "%s: column %s has no values", c.problem, c.name)
			out.Does = "leaves it out"
			return nil, out
		case !c.nameless:
			b.note("column %s has no values: left out", c.name)
		}
	}
	if len(filled) == 0 {
		c := b.columns[0]
		return nil, noData(c.at, "%s: no column has a number", c.problem)
	}
	var numbers []string
	if b.Columns == nil {
		if err := b.leaveOutIdentifiers(keep, filled); err != nil {
			return nil, err
		}
		if slices.ContainsFunc(filled, func(i int) bool { return !keep[i] }) {
			for _, i := range filled {
				numbers = append(numbers, b.columns[i].name)
			}
		}
	}
	b.leaveOutWeightless()
	if l := b.label; l != nil && l.chosen && !b.Every && l.sparse() {
		b.label = nil
		b.note("column %s is text, with empty cells: left out; data.labels: %s and data.missing: drop use it as the classes", l.name, yaml(l.name))
	}
	drop, err := b.lacking(keep)
	if err != nil {
		return nil, err
	}
	out := &Table{Names: b.names, Unfit: b.unfit, Numbers: numbers, Sheet: b.finishSheet(keep), Times: b.finishTimes(keep)}
	if b.n == len(b.unfit) && b.Every {
		return nil, refuse(b.path, Keys{}, "no row has all its numbers: %s", b.unfit[0])
	}
	b.noteLacking(keep, b.compact(keep, drop))
	out.Positions, out.Unread = b.positions, b.finishUnread()
	for i, c := range b.columns {
		if keep[i] {
			out.Columns = append(out.Columns, c.name)
		}
	}
	if out.Data = b.data; b.keepsGaps() && !b.Every {
		b.noteGaps(keep, len(out.Columns))
	}
	out.Values = b.nameValues(keep)
	if b.label != nil && !b.Every {
		if out.Labels, out.Classes, err = b.label.number(); err != nil {
			return nil, err
		}
		if b.label.chosen {
			if len(out.Classes) < 2 || b.n >= 20 && 2*len(out.Classes) > b.n {
				out.Labels, out.Classes = nil, nil
				b.note("column %s is text: left out; data.labels: %s uses it as the classes", b.label.name, yaml(b.label.name))
			} else {
				b.note(`column %s is text: used as the classes (data.labels); to model it use data.categories: ["*"]`, b.label.name)
				b.advice.Labels = b.label.name
			}
		}
	}
	if b.numbers.grouped {
		b.note("marks between thousands are left out of numbers")
	}
	if !b.Every {
		b.judgeColumns(out)
	}
	out.Notes, out.Advice = b.notes, b.advice
	return out, nil
}

// leaveOutIdentifiers removes the columns that identify rows or number them. A first column without a name is one if it holds different
// whole numbers: the index of pandas and R, in any order. A column with a name is one if the name is typical of identifiers and its
// numbers differ, or if the name is typical of counters and its numbers rise. Other columns that count are data, and a note says so.
func (b *rows) leaveOutIdentifiers(keep []bool, filled []int) error {
	left := len(filled)
	var counting, repeated, ids []string
	for _, i := range filled {
		c := b.columns[i]
		if c.time != nil || c.name == b.Weights || c.words != nil && !c.nameless && !identifiers.MatchString(c.name) {
			continue
		}
		counts, differ := b.counts(i), b.differ(i)
		named := identifiers.MatchString(c.name) && !c.nameless
		index := b.head.named && (c.nameless || strings.HasPrefix(c.name, "Unnamed: ")) && i == filled[len(filled)-left] && (counts || differ) || named && differ || counters.MatchString(c.name) && (counts || b.rises(i))
		switch {
		case left == 1 && !index, c.nameless && left == 1:
		case left == 1:
			return noData(b.head.at, "no column of numbers: %s identifies rows, and is not data; use others, or data.columns: [%s] if it is", c.name, yaml(c.name))
		case index && c.nameless:
			b.note("row numbers are left out: the first column, which has no name; data.columns: [%s, …] takes it", yaml(c.name))
		case index:
			ids = append(ids, c.name)
		case counts && b.n >= 10:
			counting = append(counting, c.name)
		case named && b.whole(i) && b.n >= 10:
			repeated = append(repeated, c.name)
		case c.nameless && b.head.named:
			b.note("column %d has no name, and is data all the same; data.leave_out can leave it out", c.field+1)
		}
		if index && left > 1 {
			keep[i] = false
			left--
		}
	}
	if len(ids) > 0 {
		b.note("row numbers are left out: %s; data.columns takes %s where it names %s", verb(ids, "column", "columns")+" "+listed(ids), verb(ids, "it", "them"), verb(ids, "it", "them"))
	}
	if len(counting) > 0 {
		b.suggest(b.without(counting...))
		b.note("%s the rows, and %s data all the same: %s; %s", verb(counting, "a column counts", "columns count"), verb(counting, "is", "are"), listed(counting), b.leaving(counting))
	}
	if len(repeated) > 0 {
		b.suggest(b.without(repeated...))
		b.note("%s by %s seem to identify rows, but %s data: %s; %s", verb(repeated, "a column is", "columns are"), verb(repeated, "its", "their"), verb(repeated, "is", "are"), listed(repeated), b.leaving(repeated))
	}
	return nil
}

func (b *rows) suggest(k Keys) { b.advice = b.advice.and(k) }

// leaving tells, for a message, how to leave out columns.
func (b *rows) leaving(names []string) string {
	way := b.without(names...)
	if way.None() {
		return "use others"
	}
	return way.String() + verb(names, " leaves it out", " leaves them out")
}

// counts reports whether a column has 0, 1, … or 1, 2, ….
func (b *rows) counts(i int) bool {
	from := b.data[i]
	for row := range b.n {
		if b.data[row*len(b.columns)+i] != from+float64(row) {
			return false
		}
	}
	return from == 0 || from == 1
}

// differ reports whether a column has whole numbers, from 0 on, of which no two are equal.
func (b *rows) differ(i int) bool {
	var values []float64
	for row := range b.n {
		v := b.data[row*len(b.columns)+i]
		if math.IsNaN(v) {
			continue
		}
		if v < 0 || v != math.Trunc(v) {
			return false
		}
		values = append(values, v)
	}
	slices.Sort(values)
	n := len(values)
	return n > 1 && len(slices.Compact(values)) == n
}

// rises reports whether a column has whole numbers, each above the one before.
func (b *rows) rises(i int) bool {
	for row := 1; row < b.n; row++ {
		if !(b.data[row*len(b.columns)+i] > b.data[(row-1)*len(b.columns)+i]) {
			return false
		}
	}
	return b.n >= 5 && b.whole(i)
}

// whole reports whether a column has only whole numbers.
func (b *rows) whole(i int) bool {
	for row := range b.n {
		if v := b.data[row*len(b.columns)+i]; v != math.Trunc(v) && !math.IsNaN(v) {
			return false
		}
	}
	return true
}

// Without data.missing, one row in so many may be left out: with more, the rest may no longer represent the table.
const mostlyComplete = 4

// isComplete reports whether every cell of the columns is known to have a value.
func (b *rows) isComplete() bool {
	return len(b.sums) == 0 && !slices.ContainsFunc(b.columns, func(c *column) bool { return c.lacks > 0 })
}

// lacking finds the rows that lack a value; if that is a fault, it returns an error for the first.
func (b *rows) lacking(keep []bool) (drop func(row int) bool, err error) {
	if b.Every || b.label == nil && b.isComplete() {
		return nil, nil
	}
	var first *column
	for i, c := range b.columns {
		if keep[i] && c.lacks > 0 && first == nil && !b.keepsGaps() {
			first = c
		}
	}
	drop = func(row int) bool {
		lacks, has := false, false
		for i := range b.columns {
			gap := math.IsNaN(b.data[row*len(b.columns)+i])
			lacks, has = lacks || keep[i] && gap, has || keep[i] && !gap && b.columns[i].name != b.Weights
		}
		return lacks && !(has && b.keepsGaps()) || b.label != nil && b.label.lacks(row)
	}
	if first == nil && b.Missing == "refuse" {
		return nil, nil
	}
	rows := 0
	for row := range b.n {
		if drop(row) {
			rows++
		}
	}
	if b.Missing == "drop" && rows < b.n || (b.Missing == "" || b.Missing == "keep") && !b.cut && rows < b.n && rows <= max(1, b.n/mostlyComplete) {
		return drop, nil
	}
	if first == nil && b.Missing != "drop" { // the labels report it
		return nil, nil
	}
	at, problem := b.path, "data.missing: drop leaves no row: each lacks a value"
	if first != nil && b.Missing != "drop" {
		at, problem = first.at, first.problem
	} else if first == nil {
		return nil, noData(at, "%s, that of its label", problem)
	}
	out := refuse(at, Keys{Missing: "drop"}, "%s", problem)
	out.Does = fmt.Sprintf("leaves out rows that lack a value, %d of %d", rows, b.n)
	if empty, lost := b.emptiest(keep); 2*rows > b.n && len(empty) > 0 {
		out.Way, out.Does = b.without(empty...), fmt.Sprintf("%s out %s that %s many values", verb(empty, "leaves", "leave"), verb(empty, "a column", "columns"), verb(empty, "lacks", "lack"))
		if lost > 0 {
			out.Way.Missing = "drop"
			out.Does += fmt.Sprintf(", and %s of %d", count(lost, "row"), b.n)
		}
	}
	return nil, out
}

// emptiest returns the columns that must be left out so that most rows have all their values, the emptiest first; lost is the number of the
// other rows.
func (b *rows) emptiest(keep []bool) (names []string, lost int) {
	lacks := make([]int, b.n) // for each row, the missing values in the remaining columns
	var order []int
	for i, c := range b.columns {
		if !keep[i] || c.lacks == 0 {
			continue
		}
		order = append(order, i)
		for row := range lacks {
			if math.IsNaN(b.data[row*len(b.columns)+i]) {
				lacks[row]++
			}
		}
	}
	slices.SortStableFunc(order, func(i, j int) int { return b.columns[j].lacks - b.columns[i].lacks })
	left := 0
	for _, k := range keep {
		if k {
			left++
		}
	}
	for _, i := range order {
		lost = 0
		for _, n := range lacks {
			if n > 0 {
				lost++
			}
		}
		if 2*lost <= b.n || left == 1 {
			break
		}
		names = append(names, b.columns[i].name)
		left--
		for row := range lacks {
			if math.IsNaN(b.data[row*len(b.columns)+i]) {
				lacks[row]--
			}
		}
	}
	lost = 0
	for _, n := range lacks {
		if n > 0 {
			lost++
		}
	}
	if lost == b.n {
		return nil, lost
	}
	return names, lost
}

// compact removes the columns and rows that are not kept, and returns the number of such rows. drop may be nil.
func (b *rows) compact(keep []bool, drop func(row int) bool) (lost int) {
	if drop != nil {
		lost = b.dropRows(drop)
	}
	if b.isComplete() && !slices.Contains(keep, false) {
		return lost
	}
	width, to := len(b.columns), 0
	for row := range b.n {
		for i, v := range b.data[row*width : (row+1)*width] {
			if keep[i] {
				if math.IsNaN(v) && !b.keepsGaps() { // in a row that cannot be used
					v = 0
				}
				b.data[to] = v
				to++
			}
		}
	}
	b.data = b.data[:to]
	return lost
}

// dropRows removes some rows, and returns their number.
func (b *rows) dropRows(drop func(row int) bool) (lost int) {
	width := len(b.columns)
	for row := range b.n {
		if drop(row) {
			lost++
			continue
		}
		copy(b.data[(row-lost)*width:], b.data[row*width:][:width])
		if b.label != nil {
			b.label.rowsOf[row-lost] = b.label.rowsOf[row]
		}
		for _, c := range b.unread {
			c.Values[row-lost] = c.Values[row]
		}
		if b.positions != nil {
			b.positions[row-lost] = b.positions[row]
		}
	}
	b.n -= lost
	b.data = b.data[:b.n*width]
	if b.label != nil {
		b.label.rowsOf = b.label.rowsOf[:b.n]
	}
	if b.positions != nil {
		b.positions = b.positions[:b.n]
	}
	return lost
}

// noteLacking says how many rows were left out because they lack a value.
func (b *rows) noteLacking(keep []bool, lost int) {
	all := b.n + lost
	switch {
	case lost == 0:
	case b.Missing == "drop":
		b.note("%s of %d left out because a value is missing (data.missing: drop)", count(lost, "row"), all)
	case b.keepsGaps():
		b.note("%s of %d left out because the label or all values are missing", count(lost, "row"), all)
	default:
		b.note("%s of %d left out because a value is missing%s; data.missing: refuse makes this an error", count(lost, "row"), all, b.firstLacking(keep))
	}
}

// firstLacking tells, for a note, where a value is missing in the first column that lacks any; "" if only labels are missing.
func (b *rows) firstLacking(keep []bool) string {
	for i, c := range b.columns {
		if keep[i] && c.lacks > 0 {
			return fmt.Sprintf(", as in column %s at %s", c.name, filepath.Base(c.at))
		}
	}
	return ""
}
