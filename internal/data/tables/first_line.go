package tables

import (
	"bytes"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// judgeFirst reports whether a first line that contains numbers has the names of the columns: years, the numbers that pandas assigns, or
// words next to numbers.
func (t *reader) judgeFirst(body []record, width int) (isHeader bool, err error) {
	first, rows := body[0], body[1:]
	if t.Header != nil || t.asks(first) || isTextAboveNumbers(first, rows) {
		return true, nil // header: false does not get here
	}
	var words, text int // how many words are above numbers, and above words
	var values []float64
	whole, lacking := true, ""
	for c, f := range first.fields[:min(len(first.fields), width)] {
		switch k := kindOf(f); {
		case k == number:
			n := *t.numbers
			v, _ := n.parse(f)
			values, whole = append(values, v), whole && allDigits(f)
		case k == blank:
			if lacking == "" && f != "" {
				lacking = f
			}
		case isColumnOfNumbers(rows, c):
			words++
		default:
			text++
		}
	}
	if len(values) == 0 {
		return false, nil // a row without numbers
	}
	at := t.place(first, 0)
	rising := arithmetic(values) && values[1] > values[0] || len(values) == 1
	counted := whole && (values[0] == 0 || values[0] == 1) && (len(values) == 1 || arithmetic(values) && values[1] == values[0]+1)
	switch {
	case words > 0 && (whole || rising || slices.IsSorted(values)):
		return true, nil
	case text > 0 && whole && len(values) > 1 && arithmetic(values) && values[0] >= 1500 && values[len(values)-1] <= 2200 && isHeading(first, rows): // years
		return true, nil
	case first.fields[0] == "" && counted && len(first.fields) > 1 && countsFrom(rows, 0): // pandas: the column of row numbers has no name, the others have numbers
		return true, nil
	case words == 0 && t.asked(func(name string) bool { n, err := strconv.Atoi(name); return err == nil && 1 <= n && n <= width }):
		return false, nil // columns are called by their numbers: there are no names
	case words > 0 || text > 0 || lacking != "":
		if t.Missing == "drop" && text+words == 0 {
			return false, nil
		}
		out := refuse(at, Keys{Header: new(false)}, "no header: numbers where the names of the columns should be")
		out.Does, out.Else = "reads the line as a row", "data.header: true reads it as the names"
		if c := slices.IndexFunc(first.fields, func(f string) bool { k := kindOf(f); return k == word }); c >= 0 {
			out.Else += fmt.Sprintf("; column %d is text (%.40q): data.labels: %q uses it as the classes", c+1, first.fields[c], strconv.Itoa(c+1))
		}
		return false, out
	case !whole && (width < 4 || !arithmetic(values)):
		t.note("no header: the columns are called by their numbers, from 1 on")
		return false, nil
	case counted && width > 1 && len(rows) > 0 && allFractions(rows, width):
		t.note("line %d (%s) has the names of the columns, as pandas numbers them; data.header: false reads it as a row", t.lineOf(first), brief(first))
		return true, nil
	}
	out := refuse(at, Keys{Header: new(false)}, "numbers instead of the names of columns")
	out.Does, out.Else = "reads the line as a row", "data.header: true reads it as the names"
	if t.open != sure {
		out.Else += fmt.Sprintf("; data.decimal: comma if %q is one number", strings.Join(first.fields, ","))
	}
	return false, out
}

// isTitle reports whether the words above the columns of a file with spaces between them are a title, as "Sensor data" above two columns. A
// title has a capital only as its first letter, and ends with a word for a kind of file or is followed by an empty line. In doubt the words
// are names of columns.
func (t *reader) isTitle(r record, rows []record, width int) bool {
	text := strings.Join(r.fields, " ")
	if t.comma != ' ' || t.Header != nil || width < 2 || len(r.fields) != width || t.asks(r) || len(rows) == 0 || !bytes.HasPrefix(bytes.TrimSpace(t.from(r.line)), []byte(text)) {
		return false
	}
	begin, size := utf8.DecodeRuneInString(text)
	if !unicode.IsUpper(begin) || strings.ContainsFunc(text[size:], func(c rune) bool { return !unicode.IsLower(c) && c != ' ' }) || size == len(r.fields[0]) {
		return false
	}
	last := r.fields[width-1]
	if slices.Contains([]string{"data", "dataset", "measurements", "observations", "points", "positions", "readings", "results", "samples", "series", "table", "values"}, last) || rows[0].line > r.line+1 {
		t.note("line %d above the rows is left out: %q; data.header: true reads it as the names of the columns", t.lineOf(r), text)
		return true
	}
	t.note("line %d names the columns: %s; data.header: false leaves it out, if it is a title", t.lineOf(r), brief(r))
	return false
}

// countsFrom reports whether a column has 0, 1, … or 1, 2, ….
func countsFrom(rows []record, c int) bool {
	from := 0
	for i, r := range rows {
		v, err := strconv.Atoi(r.fields[c])
		if i == 0 {
			from = v
		}
		if err != nil || v != from+i || from < 0 || from > 1 {
			return false
		}
	}
	return len(rows) > 0
}

// allFractions reports whether every number has a decimal mark or an exponent, as programs write a column of real numbers.
func allFractions(rows []record, width int) bool {
	for _, r := range rows {
		for _, f := range r.fields[:min(width, len(r.fields))] {
			if !isMissing(f) && !strings.ContainsAny(f, ".,eE") {
				return false
			}
		}
	}
	return true
}

// arithmetic reports whether numbers go up or down by equal steps.
func arithmetic(v []float64) bool {
	if len(v) < 2 || v[1] == v[0] {
		return false
	}
	step := v[1] - v[0]
	for i := 2; i < len(v); i++ {
		if math.Abs(v[i]-v[i-1]-step) > 1e-9*math.Abs(step) {
			return false
		}
	}
	return true
}

// words has the values of a column of words, numbered in the order of their appearance. The empty word counts as a value.
type words struct {
	codes map[string]int
	list  []string
}

func (w *words) code(word string) float64 {
	code, known := w.codes[usertext.UnescapeFormula(word)]
	if !known {
		word = strings.Clone(word) // the memory of the record is reused
		code = len(w.list)
		w.codes[usertext.UnescapeFormula(word)] = code
		w.list = append(w.list, word)
	}
	return float64(code)
}

// hasWords reports whether a column has a cell that is not a number.
func hasWords(sample []record, c int) bool {
	return slices.ContainsFunc(sample, func(r record) bool { return c >= len(r.fields) || kindOf(r.fields[c]) != number })
}

// nameValues numbers the remaining words of each column in alphabetical order, and returns them; nil if no column has words.
func (b *rows) nameValues(keep []bool) [][]string {
	var out [][]string
	found := false
	width := 0
	for _, k := range keep {
		if k {
			width++
		}
	}
	for i, c := range b.columns {
		if !keep[i] {
			continue
		}
		at := len(out)
		out = append(out, nil)
		if c.words == nil {
			continue
		}
		found = true
		used := make([]bool, len(c.words.list))
		for k := at; k < len(b.data); k += width {
			if !math.IsNaN(b.data[k]) {
				used[int(b.data[k])] = true
			}
		}
		for code, word := range c.words.list {
			if used[code] {
				out[at] = append(out[at], word)
			}
		}
		slices.Sort(out[at])
		for k := at; k < len(b.data); k += width {
			if !math.IsNaN(b.data[k]) {
				number, _ := slices.BinarySearch(out[at], c.words.list[int(b.data[k])])
				b.data[k] = float64(number)
			}
		}
	}
	if !found {
		return nil
	}
	return out
}
