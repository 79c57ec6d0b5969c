package tables

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// head describes the lines above the rows of a table, and where the rows begin.
type head struct {
	names  []string // of all columns; the name of a column without one is its number, from 1 on
	blank  []bool   // columns without a name
	named  bool     // the names are from the file
	at     string   // where the names are, for messages
	line   int      // the line of the sample that has the names; 0 for none
	first  int      // the line of the sample at which the rows begin, from 1 on
	sample []record // the rows of the sample
	lines  headLines
}

// findHead separates names from rows. A line of words above columns of numbers has the names; lines above it are titles.
func (t *reader) findHead(records []record) (*head, error) {
	remarks, body := t.partRemarks(records)
	if len(body) == 0 {
		out := refuse(t.path, Keys{}, "no rows, want at least one")
		if len(remarks) > 0 && t.source == fromText {
			out.Else = "every line begins like a comment, and data.comments: none reads such lines as rows"
		}
		return nil, out
	}
	first := slices.IndexFunc(remarks, func(r record) bool { return r.line > body[0].line })
	if first < 0 {
		first = len(remarks)
	}
	width := t.widthOf(body)
	body = t.belowPreamble(body)
	h, err := t.findNames(remarks[:first], body, width)
	if err := cmp.Or(t.checkNames(h, body, width), err); err != nil {
		return nil, err
	}
	h.lines = t.findHeadLines(h, records)
	return h, t.countRemarks(remarks, h)
}

// findNames is findHead for the lines that are no comments. remarks are the comments above them.
func (t *reader) findNames(remarks, body []record, width int) (*head, error) {
	first := slices.IndexFunc(body, hasNumber)
	h := &head{}
	above := body[:max(first, 0)]
	if first < 0 { // no numbers: the first line has names, and later checks report what is wrong
		above = body[:1]
		if t.Header != nil && !*t.Header {
			above = nil
		} else if t.looksLikeRow(body, width) {
			if names, found, err := t.commentedNames(remarks, width); found && err == nil {
				return h, h.begin(t, body, &names, width)
			}
			return nil, t.refuseFirstRow(body[0])
		}
	}
	rows := body[len(above):]
	if len(above) > 0 && first >= 0 && !slices.ContainsFunc(above, func(r record) bool { return isHeading(r, rows) }) {
		if !t.namesNumbers(above[0], rows) { // lines without a number can still be rows: a class and missing values
			above, rows = nil, body
		}
	}
	switch {
	case t.Header != nil && !*t.Header:
		for len(above) > 0 && above[0].width() < width && above[0].width() < 2 { // a title
			t.note("line %d above the rows is left out: %q", t.lineOf(above[0]), brief(above[0]))
			above = above[1:]
		}
		h.begin(t, body[len(body)-len(rows)-len(above):], nil, width)
		return h, nil
	case len(above) == 1 && t.isTitle(above[0], rows, width):
		return h, h.begin(t, rows, nil, width)
	case len(above) > 0:
		names, end := t.namesAmong(above, rows, width)
		end += t.unitsAmong(body[end:])
		return h, h.begin(t, body[end:], &names, width)
	}
	if names, found, err := t.commentedNames(remarks, width); err != nil {
		return nil, err
	} else if found {
		return h, h.begin(t, body[t.unitsAmong(body):], &names, width)
	}
	isHeader, err := t.judgeFirst(body, width)
	if err != nil {
		return nil, err
	}
	if isHeader {
		return h, h.begin(t, body[1+t.unitsAmong(body[1:]):], &body[0], width)
	}
	h.begin(t, body, nil, width)
	return h, nil
}

// widthOf returns the number of columns: the usual number of fields, without empty ones at the end of all rows.
func (t *reader) widthOf(body []record) int {
	width := t.usualFields(body)
	filled := 0
	for _, r := range body {
		if len(r.fields) <= width || r.width() <= width {
			filled = max(filled, r.width())
		}
	}
	return max(1, min(width, filled))
}

// usualFields returns the most frequent number of fields. In a text, lines that may be comments do not count.
func (t *reader) usualFields(body []record) int {
	if t.source != fromText {
		return usualLength(body)
	}
	width, _, _ := usualWidth(body)
	return width
}

// belowPreamble removes the lines above a table that have fewer fields: descriptions by instruments and databases, which may contain
// numbers. A line with one field less is kept, since R writes the names of columns that way.
func (t *reader) belowPreamble(body []record) []record {
	usual := t.usualFields(body)
	i := slices.IndexFunc(body, func(r record) bool { return len(r.fields) == usual })
	if i <= 0 || usual < 3 || t.commaHint(len(body[i-1].fields), usual) != "" {
		return body
	}
	isNumber := func(f string) bool { return kindOf(f) == number }
	if slices.ContainsFunc(body[i].fields, isNumber) && slices.ContainsFunc(body[:i], func(r record) bool { return len(r.fields) >= usual-1 }) {
		return body
	}
	if slices.ContainsFunc(body[:i], func(r record) bool { return len(r.fields) > usual }) {
		return body
	}
	for _, r := range body[:i] {
		t.note("line %d above the names of the columns is left out: %s", t.lineOf(r), brief(r))
	}
	return body[i:]
}

// isHeading reports whether a line without a number can be above the rows: it has a word above a column of numbers, or words that no row has.
func isHeading(r record, rows []record) bool {
	words := false
	for c, f := range r.fields {
		if isMissing(f) {
			continue
		}
		words = true
		for _, row := range rows[:min(len(rows), 1000)] {
			if c < len(row.fields) && row.fields[c] == f && !slices.Equal(row.fields, r.fields) { // a row that repeats the names
				return false
			}
		}
	}
	return words
}

// namesNumbers reports whether a line is a header although one of its names is also a value of that column, such as smoker above smoker and
// non-smoker: it has a word above every column of numbers, which does not occur in the column.
func (t *reader) namesNumbers(r record, rows []record) bool {
	if t.Earlier || t.Header != nil || !allDiffer(r) {
		return false
	}
	named := 0
	for c, name := range r.fields {
		if !isColumnOfNumbers(rows, c) || c == 0 && name == "" { // an index has no name
			continue
		}
		repeats := func(row record) bool {
			return c < len(row.fields) && row.fields[c] == name && !slices.Equal(row.fields, r.fields)
		}
		if isMissing(name) || slices.Contains(t.MissingValues, name) || slices.ContainsFunc(rows, repeats) {
			return false
		}
		named++
	}
	if named == 1 { // the one word could also be a mark for a missing number
		t.note("line %d names the columns: %s; data.header: false reads it as a row", t.lineOf(r), brief(r))
	}
	return named > 0
}

// isColumnOfNumbers reports whether most cells of a column are numbers, not counting missing values.
func isColumnOfNumbers(rows []record, c int) bool {
	numbers, others := 0, 0
	for _, r := range rows {
		if c < len(r.fields) {
			switch kindOf(r.fields[c]) {
			case number, amount:
				numbers++
			case blank:
			default:
				others++
			}
		}
	}
	return numbers > others
}

// namesAmong finds the names of the columns in the lines above the rows: the line with the names that the experiment uses, or the first
// line that has a different name for every column, or several lines that have them together, as above groups of columns. Lines above the
// names are titles, lines below them are units and descriptions; end is the number of lines that are not rows.
func (t *reader) namesAmong(above, rows []record, width int) (names record, end int) {
	full := func(r record) bool {
		for c := 1; c < width; c++ { // pandas gives the first column no name
			if (c >= len(r.fields) || r.fields[c] == "") && isColumnOfNumbers(rows, c) {
				return false
			}
		}
		return width > 1 || r.fields[0] != ""
	}
	lacksFirst := func(r record) bool { return len(r.fields) == width-1 && r.width() == width-1 && t.namesRows(rows) }
	pick := -1
	for _, right := range []func(record) bool{t.asks, func(r record) bool { return full(r) && allDiffer(r) }, func(r record) bool { return lacksFirst(r) && allDiffer(r) }} {
		if pick = slices.IndexFunc(above, right); pick >= 0 {
			break
		}
	}
	if width == 1 && (pick < 0 || !t.asks(above[pick])) {
		pick = len(above) - 1 // a title looks like a name: the name is the nearest line, or the one above the unit
		for pick > 0 && isMissing(above[pick].fields[0]) {
			pick--
		}
		if unit := slices.IndexFunc(above, func(r record) bool { return len(r.fields[0]) > 1 && isUnit(r.fields[0]) }); unit > 0 {
			pick = unit - 1
		}
	}
	if pick >= 0 && pick+1 < len(above) && t.namesGroups(above[pick], above[pick+1], rows, width) {
		pick++
	}
	from := pick
	if pick >= 0 {
		names = above[pick]
		if pick > 0 && width > 1 {
			names = names.filledFrom(above[pick-1])
		}
	} else if joined, first, last, ok := joinNames(above, full, width); ok {
		names, from, pick = joined, first, last
		t.note("lines %d to %d name the columns together: %s", t.lineOf(above[first]), t.lineOf(above[last]), brief(names))
	} else {
		if pick = slices.IndexFunc(above, full); pick < 0 {
			pick = len(above) - 1
		}
		names, from = above[pick], pick
	}
	for _, r := range above[:from] {
		t.note("line %d above the names of the columns is left out: %s", t.lineOf(r), brief(r))
	}
	for end = pick + 1; end < len(above); end++ {
		r := above[end]
		if r.filled() == 1 && r.fields[0] != "" && width > 1 && len(names.fields) == width-1 {
			continue // the name of pandas' index, as it is printed on a console
		}
		if r.filled() == 1 && r.fields[0] != "" && names.fields[0] == "" && width > 1 && len(names.fields) == width { // the same in a file
			names.fields = slices.Clone(names.fields)
			names.fields[0] = r.fields[0]
			continue
		}
		if !describes(r, rows) || !isHeading(r, rows) {
			break
		}
		t.note("line %d below the names of the columns is left out: %s", t.lineOf(r), brief(r))
	}
	return names, end
}

// namesGroups reports whether a line names only some columns, or groups of them, and the next one has the names of all.
func (t *reader) namesGroups(r, next record, rows []record, width int) bool {
	return !t.Earlier && !t.asks(r) && r.filled() < width-1 && next.filled() == width && allDiffer(next) && isHeading(next, rows) && !describes(next, rows)
}

// allDiffer reports whether no two names are equal.
func allDiffer(r record) bool {
	names := slices.DeleteFunc(slices.Sorted(slices.Values(r.fields)), func(f string) bool { return f == "" })
	return len(slices.Compact(slices.Clone(names))) == len(names)
}

// filled returns the number of fields that are not empty.
func (r record) filled() int {
	n := 0
	for _, f := range r.fields {
		if f != "" {
			n++
		}
	}
	return n
}

// filledFrom returns the record with its empty names replaced by those of a line above it, which names groups of columns.
func (r record) filledFrom(above record) record {
	if above.filled() < 2 || len(above.fields) != len(r.fields) {
		return r
	}
	fields := slices.Clone(r.fields)
	for c, f := range fields {
		if f == "" && !slices.Contains(r.fields, above.fields[c]) {
			fields[c] = above.fields[c]
		}
	}
	r.fields = fields
	return r
}

// joinNames joins the smallest number of lines that together give every column a different name. The name of a group of columns is above
// its first column, or above each.
func joinNames(above []record, full func(record) bool, width int) (names record, first, last int, ok bool) {
	for first = range above {
		if above[first].filled() < 2 {
			continue // a title
		}
		for last = first + 1; last < len(above); last++ {
			names = record{fields: make([]string, width), line: above[last].line, columns: make([]int, width)}
			for i, r := range above[first : last+1] {
				group := ""
				for c := range width {
					cell := ""
					if c < len(r.fields) {
						cell = r.fields[c]
					}
					if cell != "" {
						group = cell
					} else if first+i < last {
						cell = group
					}
					if cell != "" && !strings.HasSuffix(" "+names.fields[c], " "+cell) {
						names.fields[c] = strings.TrimSpace(names.fields[c] + " " + cell)
					}
				}
			}
			if full(names) && allDiffer(names) {
				for c := range names.columns {
					names.columns[c] = above[last].columns[min(c, len(above[last].columns)-1)]
				}
				return names, first, last, true
			}
		}
	}
	return record{}, 0, 0, false
}

// unitsAmong returns the number of lines at the beginning of rows that have the units of the columns. A unit may be 1, for a number without
// a unit.
func (t *reader) unitsAmong(rows []record) (n int) {
	for n = 0; n < len(rows)-2; n++ { // a single row tells little about the columns
		r := rows[n]
		units := 0
		if !slices.ContainsFunc(r.fields, func(f string) bool { return strings.Trim(f, "-–—") != "" }) {
			units = 1 // only dashes: no column has a unit
		}
		for c, f := range r.fields {
			isNumbers := isMostlyMissing(rows[n+1:], c)
			switch {
			case isMissing(f), f == "1":
			case isNumbers && kindOf(f) != number && kindOf(f) != amount && isUnit(f):
				units++
			default:
				return n
			}
		}
		if units == 0 {
			return n
		}
		t.note("line %d below the names of the columns is left out: %s", t.lineOf(r), brief(r))
	}
	return n
}

// describes reports whether a line has units or descriptions of columns: words above all columns of numbers, of which there must be several
// if there are words above other columns too. One word next to a name may be a row whose number is missing.
func describes(r record, rows []record) bool {
	over, others := 0, 0
	for c, f := range r.fields {
		switch isNumbers := isColumnOfNumbers(rows, c); {
		case isNumbers && isMissing(f) && c > 0: // an index has no unit
			return false
		case isNumbers && !isMissing(f):
			over++
		case !isNumbers && !isMissing(f):
			others++
		}
	}
	return over > 1 || over == 1 && others == 0
}

// asks reports whether the experiment names columns and the line has all of these names.
func (t *reader) asks(r record) bool {
	return t.asked(func(name string) bool { return indexOf(r.fields, name) >= 0 })
}

// asked reports whether the experiment names columns, and right is true for every name.
func (t *reader) asked(right func(name string) bool) bool {
	names := slices.Clone(t.Columns)
	if t.Labels != "" {
		names = append(names, t.Labels)
	}
	return len(names) > 0 && !slices.ContainsFunc(names, func(name string) bool { return !right(name) })
}

// indexOf returns the index of a name, or of the only name that differs from it just in upper and lower case; −1 if there is none.
func indexOf(names []string, name string) int {
	if i := slices.Index(names, name); i >= 0 {
		return i
	}
	like := func(n string) bool { return strings.EqualFold(usertext.UnescapeFormula(n), tidy(name)) }
	i := slices.IndexFunc(names, like)
	if i >= 0 && slices.ContainsFunc(names[i+1:], like) {
		return -1
	}
	return i
}

// namesOfComment returns the record with the line of a comment if it has a different word for each column.
func namesOfComment(names, comment record, width int) (record, bool) {
	unique := slices.Compact(slices.Sorted(slices.Values(names.fields)))
	if len(names.fields) != width || len(unique) != width || slices.ContainsFunc(unique, func(name string) bool {
		k := kindOf(name)
		return k != word && k != other || strings.HasSuffix(name, ":") // as in "Source: WHO"
	}) {
		return record{}, false
	}
	names.line, names.columns = comment.line, slices.Repeat([]int{1}, width)
	return names, true
}

// attributeNames reads the names of the columns from Weka's attributes among the comments.
func (t *reader) attributeNames(remarks []record, width int) (record, bool) {
	var attributes []string
	for _, r := range remarks {
		text := strings.Join(r.fields, string(t.comma))
		if len(text) > 11 && strings.EqualFold(text[:10], "@attribute") {
			text = strings.TrimSpace(text[10:])
			name, _, _ := strings.Cut(text, " ")
			if quote := text[0]; quote == '\'' || quote == '"' {
				name, _, _ = strings.Cut(text[1:], string(quote))
			}
			attributes = append(attributes, strings.TrimSpace(name))
		}
	}
	if attributes == nil {
		return record{}, false
	}
	return namesOfComment(record{fields: attributes}, remarks[len(remarks)-1], width)
}

// namesInComment reads the names from a comment, as numpy.savetxt writes them, and returns what separates them.
func (t *reader) namesInComment(comment record, width int) (names record, comma rune, ok bool) {
	text := tidy(strings.TrimLeft(strings.Join(comment.fields, string(t.comma)), "#%!;/ "))
	for _, s := range append([]separator{{"", t.comma}}, separators...) {
		if lines := t.split([]byte(text), true, s.comma); len(lines) == 1 {
			if names, ok := namesOfComment(lines[0], comment, width); ok {
				return names, s.comma, true
			}
		}
	}
	return record{}, 0, false
}

// begin sets where the rows begin, and the names of the columns; names is nil if the file has none.
func (h *head) begin(t *reader, rows []record, names *record, width int) error {
	h.names, h.blank = make([]string, width), make([]bool, width)
	for i := range h.names {
		h.names[i], h.blank[i] = strconv.Itoa(i+1), true
	}
	if h.sample, h.first = rows, 0; len(rows) > 0 {
		h.first = rows[0].line
	}
	h.at = t.at(t.skipped+max(1, h.first), 1)
	if names == nil {
		return nil
	}
	h.named, h.line, h.at = true, names.line, t.place(*names, 0)
	found := slices.Clone(names.fields)
	if len(found) == width-1 && names.width() == width-1 && t.namesRows(rows) {
		found = append([]string{""}, found...)
	}
	if t.source != fromText && len(found) < width && slices.ContainsFunc(found[1:], func(name string) bool { return name != "" }) {
		found = append(found, make([]string, width-len(found))...) // files leave out empty cells at the end of a row
	}
	if n := len(found); len(rows) > 0 && (names.width() > width || n < width) {
		return refuse(t.place(rows[0], 0), Keys{}, "%d fields, want %d as the first line has%s", len(rows[0].fields), n, t.commaHint(n, len(rows[0].fields)))
	}
	taken := map[string]bool{}
	for _, name := range found {
		taken[name] = true
	}
	used := map[string]bool{}
	for i, name := range found[:min(len(found), width)] {
		if name == "" {
			continue
		}
		if used[name] { // as pandas does
			again := name
			for n := 1; taken[again]; n++ {
				again = fmt.Sprintf("%s.%d", name, n)
			}
			t.note("two columns are called %s: the one of number %d is called %s", name, i+1, again)
			name, taken[again] = again, true
		}
		h.names[i], h.blank[i], used[name] = name, false, true
	}
	for i, blank := range h.blank { // a number that replaces a name must not be the name of another column
		for blank && used[h.names[i]] {
			h.names[i] = "column " + h.names[i]
		}
	}
	return nil
}

// namesRows reports whether the first column has the names or numbers of the rows, in a table with one name less than columns. R writes and
// prints tables in this way. If commas separate the cells, a few numbers without quotes are not enough: 1,5 may be one number.
func (t *reader) namesRows(rows []record) bool {
	if len(rows) < 2 || t.source != fromText {
		return false
	}
	if t.comma != ' ' && t.comma != '\t' && !(t.sample != nil && bytes.HasPrefix(t.from(rows[0].line), []byte(`"`))) && len(rows) < 5 {
		return isText(rows, 0)
	}
	different := map[string]bool{}
	for _, r := range rows {
		if f := r.fields[0]; allDigits(f) {
			different[f] = true
		}
	}
	return len(different) == len(rows) || isText(rows, 0)
}

func (t *reader) commaHint(names, fields int) string {
	if t.comma == ',' && names > 1 && fields == 2*names {
		return "; numbers with decimal commas need another separator between columns, such as semicolons"
	}
	return ""
}

func isText(rows []record, c int) bool {
	return !slices.ContainsFunc(rows, func(r record) bool { return kindOf(r.fields[c]) != word })
}

// brief shortens a line for a message.
func brief(r record) string {
	text := strings.Join(slices.DeleteFunc(slices.Clone(r.fields), func(f string) bool { return f == "" }), ", ")
	if utf8.RuneCountInString(text) > 60 {
		text = string([]rune(text)[:60]) + "…"
	}
	return text
}
