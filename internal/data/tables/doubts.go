package tables

import (
	"fmt"
	"slices"
	"strings"
)

// This file refuses the lines above the rows that have two readings, and names the key that settles them.

// maxTitleLines is the number of lines among which names are looked for below a line that seemed to have them.
const maxTitleLines = 30

// maxJudgedRows is the number of rows with which a line is compared.
const maxJudgedRows = 1000

// isSettled reports whether the keys say where the table begins.
func (t *reader) isSettled() bool { return t.EarlierGuesses || t.Header != nil || t.Skip > 0 }

// habits has what the columns of some rows usually have.
type habits struct {
	numeric []bool           // for each column, whether it has numbers
	words   []map[string]int // the counts of the cells of a column of few words; nil for other columns
	chance  float64          // that a row has a word of its own in each of these columns
}

// habitsOf describes the first rows of a width.
func habitsOf(rows []record, width int) habits {
	const maxUnique = 0.2
	rows = rows[:min(len(rows), maxJudgedRows)]
	h := habits{numeric: make([]bool, width), words: make([]map[string]int, width), chance: 1}
	for c := range width {
		if h.numeric[c] = isColumnOfNumbers(rows, c); h.numeric[c] {
			continue
		}
		counts, unique := map[string]int{}, 1.0 // The next row may be the first of its kind.
		for _, r := range rows {
			if c < len(r.fields) {
				counts[r.fields[c]]++
			}
		}
		for _, count := range counts {
			if count == 1 {
				unique++
			}
		}
		if share := unique / float64(len(rows)+1); share <= maxUnique {
			h.words[c], h.chance = counts, h.chance*share
		}
	}
	return h
}

// judge returns in how many columns of numbers or of few words a line is unlike the rows, and in how many it is like them.
func (h habits) judge(fields []string) (unlike, like int) {
	for c, cell := range fields[:min(len(fields), len(h.numeric))] {
		switch {
		case h.numeric[c] && !isNumeric(cell) && !isMissing(cell), h.words[c] != nil && h.words[c][cell] == 0 && cell != "":
			unlike++
		case h.numeric[c], h.words[c] != nil:
			like++
		}
	}
	return unlike, like
}

// looksLikeRow reports whether the first line of a table of words has the usual words of its columns.
func (t *reader) looksLikeRow(body []record, width int) bool {
	if t.EarlierGuesses || t.Header != nil || t.asks(body[0]) {
		return false
	}
	const minPart = 20 // rows of a file that was joined to others, whose names recur
	rows := slices.DeleteFunc(slices.Clone(body), func(r record) bool { return slices.Equal(r.fields, body[0].fields) })
	if len(rows) < minPart*(len(body)-len(rows)-1) {
		rows = body[1:]
	}
	unlike, like := habitsOf(rows, width).judge(body[0].fields)
	return unlike == 0 && like > 0
}

// rowsBelow returns the first lines below line i of body, without those that repeat it below the same title, as in joined files.
func rowsBelow(body []record, i int) (rows []record) {
	for k := i + 1; k < min(len(body), i+maxJudgedRows); k++ {
		if k == i+1 || !slices.Equal(body[k].fields, body[i].fields) || body[k-1].fields[0] != body[i-1].fields[0] {
			rows = append(rows, body[k])
		}
	}
	return rows
}

// mayName reports whether a line could have the names of the rows below it: a different word for each column, which no row has.
func (t *reader) mayName(r record, rows []record, width int) bool {
	const maxChance = 0.02
	if len(r.fields) < width || r.width() != width || hasNumber(r) || !allDiffer(r) || len(rows) < 2 {
		return false
	}
	for c, cell := range r.fields[:width] {
		if figure, _ := figureOf(cell); figure != noFigure || isMissing(cell) && (c > 0 || width == 1) {
			return false
		}
	}
	h := habitsOf(rows, width)
	if r.fields[0] == "" { // the index of pandas
		h.numeric[0], h.words[0] = false, nil
	}
	unlike, like := h.judge(r.fields)
	return unlike > 0 && like == 0 && (slices.Contains(h.numeric, true) || h.chance <= maxChance)
}

// hasUnits reports whether a line has the units of the columns of numbers, which the line above names. Single letters are names too: they
// only count if all are units, below single words.
func (t *reader) hasUnits(r, above record, numeric []bool) bool {
	columns, letters, longer := 0, 0, 0
	for c, isNumbers := range numeric {
		if !isNumbers {
			continue
		}
		if columns++; len(r.fields[c]) == 1 && isUnit(r.fields[c]) {
			letters++
		} else if isUnit(r.fields[c]) {
			longer++
		}
	}
	areAll := letters+longer == columns && (longer > 0 || countSpaces(above) == 0)
	return columns > 0 && (areAll || 2*longer >= columns) && !t.followsGap(r)
}

func countSpaces(r record) int { return strings.Count(strings.Join(r.fields, ""), " ") }

// followsGap reports whether the line above a record of a text is empty.
func (t *reader) followsGap(r record) bool {
	if t.sample == nil || r.line < 2 {
		return false
	}
	above := t.from(r.line - 1)
	return strings.Trim(string(above[:len(above)-len(t.from(r.line))]), string(t.comma)+" \t\n") == ""
}

// checkNames returns an error if a later line may have the names, so that those above it would be titles. h is the head that was found
// among the lines of body, or nil.
func (t *reader) checkNames(h *head, body []record, width int) error {
	if t.isSettled() {
		return nil
	}
	from := 0
	if h != nil {
		from = max(0, slices.IndexFunc(body, func(r record) bool { return r.line == h.line }))
	}
	if t.asks(body[from]) {
		return nil
	}
	usual, last := habitsOf(body[from+1:], width), -1
	for i := from + 1; i < min(len(body), from+maxTitleLines); i++ {
		r := body[i]
		isMarked := !hasNumber(body[from]) && slices.ContainsFunc(r.fields, func(cell string) bool { return slices.Contains(t.MissingValues, cell) })
		if !isMarked && !sameNames(r.fields, body[from].fields) && t.mayName(r, rowsBelow(body, i), width) &&
			!t.hasUnits(r, body[i-1], usual.numeric) && (width > 1 || h == nil || r.line >= h.first) {
			last = i
			continue
		}
		// Below a line of numbers, titles may look like rows: Station,4711 and Height,320.
		if unlike, _ := usual.judge(r.fields); unlike == 0 && r.width() == width && !hasNumber(body[from]) && !usual.isRare(r.fields) {
			break
		}
	}
	if last < 0 {
		return nil
	}
	names := body[last]
	out := refuse(t.place(names, 0), Keys{Skip: t.lineOf(names) - 1}, "%q may be the names of the columns, and line %d, %q, a title", brief(names), t.lineOf(body[from]), brief(body[from]))
	out.Does, out.Else = "reads them so", fmt.Sprintf("data.header: true takes the names from line %d", t.lineOf(body[from]))
	if h != nil && names.line < h.first && countSpaces(names) > countSpaces(body[from]) {
		out.Way, out.Does, out.Else = Keys{Header: new(true)}, "takes the upper line, and leaves out descriptions below it", fmt.Sprintf("%v takes the lower one", out.Way)
	}
	if hasNumber(body[from]) {
		out.Else += ", and data.header: false reads rows alone"
	}
	return out
}

// isRare reports whether a line of these rows is the only one with its word in some column of few words.
func (h habits) isRare(fields []string) bool {
	for c, counts := range h.words {
		if c < len(fields) && counts[fields[c]] == 1 {
			return true
		}
	}
	return false
}

// refuseFirstRow returns the error for a table of words whose first line looks like its rows.
func (t *reader) refuseFirstRow(first record) error {
	out := refuse(t.place(first, 0), Keys{Header: new(false)}, "%q may be the names of the columns or a row", brief(first))
	out.Does, out.Else = "reads the line as a row", "data.header: true reads it as the names"
	return out
}

// smallWords are frequent in sentences, and rare as names of columns.
var smallWords = setOf("at", "by", "for", "from", "in", "is", "of", "on", "the", "was", "were", "with")

// commentedNames returns the names in the comments above the rows, if there are any. A comment has them if it has a word for each column,
// between the table's separators; a later one may have the units. It is an error if several have, or one only between other separators.
func (t *reader) commentedNames(remarks []record, width int) (names record, found bool, err error) {
	const nearest = 2 // comments above the rows that count with other separators too
	if names, found = t.attributeNames(remarks, width); found || len(remarks) == 0 {
		return names, found, nil
	}
	if t.EarlierGuesses {
		names, found = t.earlierCommentedNames(remarks, width)
		return names, found, nil
	}
	var sure, unsure []record
	for i, r := range remarks {
		names, comma, ok := t.namesInComment(r, width)
		isSentence := comma == ' ' && slices.ContainsFunc(names.fields, func(name string) bool { return smallWords[name] })
		isNear := i >= len(remarks)-nearest
		switch {
		case !ok, len(sure)+len(unsure) > 0 && !slices.ContainsFunc(names.fields, func(name string) bool { return !isUnit(name) && name != "-" }):
		case t.asks(names):
			return names, true, nil
		case comma == t.comma && !isSentence && (isNear || comma != ' ' && width > 1):
			sure = append(sure, names)
		case isNear:
			unsure = append(unsure, names)
		}
	}
	if len(sure) == 1 || len(sure)+len(unsure) > 0 && t.Header != nil {
		return slices.Concat(sure, unsure)[0], true, nil
	}
	if len(sure) > 1 {
		first, last := sure[0], sure[len(sure)-1]
		out := refuse(t.place(first, 0), Keys{Header: new(true)}, "the comments %q and %q may each name the columns", brief(first), brief(last))
		out.Does, out.Else = "takes the first", fmt.Sprintf("data.skip: %d takes the last", t.lineOf(last)-1)
		return names, false, out
	}
	if len(unsure) > 0 {
		out := refuse(t.place(unsure[0], 0), Keys{Header: new(true)}, "the comment %q may name the columns, or be a remark", brief(unsure[0]))
		out.Does, out.Else = "takes it for the names", "data.header: false leaves it out"
		return names, false, out
	}
	return names, false, nil
}
