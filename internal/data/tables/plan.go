package tables

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// plan decides which columns are read as numbers, and which one as classes.
func (t *reader) plan(h *head) (*rows, error) {
	b := &rows{reader: t, head: h, totals: map[string]bool{}, stored: func() []bool { return nil }}
	if t.Survey != nil {
		t.Survey.columns = h.names
	}
	sample := h.sample
	if t.source != fromRecords {
		sample = slices.DeleteFunc(slices.Clone(sample), func(r record) bool { return len(h.names) > 1 && r.filled() == 1 }) // a source, a heading
	}
	find := func(key, name string) (int, error) {
		if i := indexOf(h.names, name); i >= 0 {
			return i, nil
		}
		return 0, refuse(h.at, Keys{}, "%s: no column %q, the file has %s", key, name, listed(h.names))
	}
	label := -1
	if t.Labels != "" {
		var err error
		if label, err = find("data.labels", t.Labels); err != nil {
			return nil, err
		}
	}
	categories, err := t.categories(h, sample, label)
	if err != nil {
		return nil, err
	}
	add := func(i int) *column {
		c := &column{name: h.names[i], field: i, nameless: h.blank[i], whole: t.Whole != nil && t.Whole(h.names[i])}
		if categories[i] || t.Words && (hasWords(h.sample, i) || t.holdsText(sample, i)) {
			c.words = &words{codes: map[string]int{}}
		} else if t.source == fromRecords && t.Columns == nil {
			c.plain = true
		} else if c.unit = unitOf(sample, i); c.unit != "" {
			t.note("column %s has its unit with each number (%s): left out of them", c.name, c.unit)
		}
		if c.words == nil && !t.Other && areLongCodes(t.present(sample, i)) {
			t.note("column %s has whole numbers beyond 2⁵³, which are rounded to 16 digits: if they are codes, name it in data.categories or data.leave_out", c.name)
		}
		b.columns = append(b.columns, c)
		return c
	}
	for _, name := range t.Columns {
		i, err := find("data.columns", name)
		if err != nil {
			return nil, err
		}
		if i == label {
			return nil, refuse(h.at, Keys{}, "data.columns: %q has the labels, use other columns", name)
		}
		add(i).booleans = true
	}
	out, err := t.leftOut(h, label)
	if err != nil {
		return nil, err
	}
	var text, ids, truths, index []string
	textAt := -1
	for i, name := range h.names {
		switch isID := identifiers.MatchString(name) && !h.blank[i]; {
		case i == label || t.Columns != nil || out[i]:
		case categories[i]:
			add(i)
		case slices.Contains(t.index, i):
			index = append(index, name)
		case isID && !t.Words && hasWords(sample, i) && !isMostlyMissing(sample, i):
			ids = append(ids, name)
		case !t.Words && t.holdsText(sample, i):
			if i == 0 && h.named && h.blank[0] {
				t.note("the names of the rows are left out: the first column, which has no name")
				continue
			}
			text, textAt = append(text, name), i
		case !t.Words && t.mostlyText(sample, i):
			text, textAt = append(text, name), i
		default:
			c := add(i)
			if c.words == nil && isBoolean(sample, i) {
				c.booleans, truths = true, append(truths, name)
			}
		}
	}
	if len(index) > 0 {
		t.note("the index of the table is left out: %s; data.columns or data.labels takes it by name", listed(index))
	}
	if t.source != fromText && t.Columns == nil {
		t.sayConverted(sample, b.columns)
	}
	if len(ids) > 0 {
		t.note("columns that identify rows are left out: %s", listed(ids))
	}
	if len(truths) > 0 {
		t.note("true and false are read as 1 and 0: %s", listed(truths))
	}
	if len(b.columns) == 0 && t.Survey == nil {
		return nil, t.noNumbers(h, text, ids, label)
	}
	if len(text) == 1 && label < 0 && len(b.columns) > 0 && repeats(sample, textAt) {
		label = textAt
	} else {
		t.sayText(text, label)
	}
	if label >= 0 {
		b.label = &labels{rows: b, field: label, name: h.names[label], chosen: t.Labels == "", text: t.source != fromText && t.holdsText(sample, label), codes: map[string]int32{}}
	}
	if err := b.findTimes(sample); err != nil {
		return nil, err
	}
	if t.Survey != nil {
		return nil, b.survey(sample, out)
	}
	read := map[int]bool{}
	for _, c := range b.columns {
		b.needed = max(b.needed, c.field+1)
		read[c.field] = true
	}
	b.needed = max(b.needed, label+1)
	b.nameFields = t.index
	for i, name := range h.names {
		if !read[i] && t.source != fromRecords {
			b.telling = append(b.telling, i)
		}
		if len(b.nameFields) == 0 && (i == 0 && h.named && h.blank[0] || identifiers.MatchString(name) || i != label && !read[i] && t.holdsText(sample, i) && !repeats(sample, i)) {
			b.nameFields = []int{i}
		}
	}
	return b, b.planUnread(sample, read)
}

// categories returns the columns that data.categories selects.
func (t *reader) categories(h *head, sample []record, label int) (map[int]bool, error) {
	out := map[int]bool{}
	for _, pattern := range t.Categories {
		if i := indexOf(h.names, pattern); i >= 0 {
			if i == label {
				return nil, refuse(h.at, Keys{}, "data.categories: %q is the column of the labels, use others", pattern)
			}
			out[i] = true
			continue
		}
		found := false
		if strings.Contains(pattern, "*") {
			like := LikePattern(pattern)
			for i, name := range h.names {
				if i != label && like.MatchString(name) && !slices.Contains(t.index, i) && (t.Other || (t.holdsText(sample, i) || t.hasRanks(sample, i) || t.mostlyText(sample, i) && !identifiers.MatchString(name)) && repeats(sample, i)) {
					out[i], found = true, true
				}
			}
		}
		if !found {
			return nil, refuse(h.at, Keys{}, "data.categories: no column %q with words that repeat, the file has %s", pattern, listed(h.names))
		}
	}
	return out, nil
}

// ordinal matches 1st, 2nd and so on.
var ordinal = lazyregexp.New(`^[0-9]{1,3}(st|nd|rd|th)$`)

// hasRanks reports whether a column that could not be read as numbers has few values, such as 0, 1 and 3+, or 1st, 2nd and 3rd.
func (t *reader) hasRanks(sample []record, c int) bool {
	const maxRanks = 32 // with more values, a cell such as <0.1 is the limit of a measurement
	values, ranks := map[string]bool{}, 0
	for _, r := range sample {
		if c >= len(r.fields) || slices.Contains(t.MissingValues, r.fields[c]) {
			continue
		}
		values[r.fields[c]] = true
		if len(values) > maxRanks {
			return false
		}
		if band.MatchString(r.fields[c]) || ordinal.MatchString(r.fields[c]) {
			ranks++
		}
	}
	return ranks > 1 && unitOf(sample, c) == ""
}

// LikePattern returns an expression for the names that a pattern with asterisks selects.
func LikePattern(pattern string) *regexp.Regexp {
	return regexp.MustCompile("(?is)^" + strings.ReplaceAll(regexp.QuoteMeta(pattern), `\*`, ".*") + "$")
}

// leftOut returns the columns that data.leave_out selects.
func (t *reader) leftOut(h *head, label int) (map[int]bool, error) {
	out := map[int]bool{}
	for _, pattern := range t.LeaveOut {
		found := indexOf(h.names, pattern) // a name may have an asterisk in it
		if found >= 0 {
			out[found] = true
		} else if strings.Contains(pattern, "*") {
			like := LikePattern(pattern)
			for i, name := range h.names {
				if like.MatchString(name) {
					out[i], found = true, i
				}
			}
		}
		if found < 0 && !t.Other {
			return nil, refuse(h.at, Keys{}, "data.leave_out: no column %q, the file has %s", pattern, listed(h.names))
		}
		if label >= 0 && out[label] {
			return nil, refuse(h.at, Keys{}, "data.leave_out: %q is the column of the labels, use others", pattern)
		}
	}
	return out, nil
}

// noNumbers returns the error for a table without columns of numbers.
func (t *reader) noNumbers(h *head, text, ids []string, label int) error {
	numeric := slices.DeleteFunc(slices.Clone(text), func(name string) bool { return !isColumnOfNumbers(h.sample, slices.Index(h.names, name)) })
	switch {
	case t.source != fromText && len(numeric) > 0:
		out := refuse(h.at, Keys{Columns: numeric}, "no column of numbers: %s %s stored as text", listed(numeric), verb(numeric, "is", "are"))
		out.Does = "converts such text to numbers"
		return out
	case label >= 0 && len(text)+len(ids) == 0:
		return noData(h.at, "the only column is that of the labels, want one with data")
	case len(text) > 0 && slices.ContainsFunc(text, func(name string) bool { return repeats(h.sample, slices.Index(h.names, name)) }):
		out := refuse(h.at, Keys{States: "categorical"}, "no column of numbers: %s %s words", listed(text), verb(text, "has", "have"))
		out.Does = "takes words"
		return out
	case len(text) > 0:
		return noData(h.at, "no column of numbers: %s %s words", listed(text), verb(text, "has", "have"))
	}
	return noData(h.at, "no column of numbers is left, want at least one")
}

// isMarkedColumn reports whether a column has words such as #general or #1001, and else only words and missing values.
func isMarkedColumn(sample []record, c int) bool {
	found := false
	for _, r := range sample {
		if c >= len(r.fields) {
			continue
		}
		if k := kindOf(r.fields[c]); isComment(r.fields[c]) {
			found = true
		} else if k != word && k != blank {
			return false
		}
	}
	return found
}

// isTextColumn reports whether a column has words and no numbers. A column with some numbers, or with more dates than words, is not text:
// its other cells are faults.
func isTextColumn(sample []record, c int) bool {
	words, others := 0, 0
	for _, r := range sample {
		if c >= len(r.fields) {
			continue
		}
		f, _ := figureOf(r.fields[c])
		switch k := kindOf(r.fields[c]); {
		case k == word, band.MatchString(strings.TrimSpace(r.fields[c])):
			words++
		case k == blank, f != noFigure: // such as 50%, the name of a row
		case k == number:
			return false
		default:
			others++
		}
	}
	return words > others
}

// band matches the names of classes that are ranges: <=50K, 18-24, 65+. Among numbers, such cells are still faults.
var band = lazyregexp.New(`^([<>≤≥]=? ?[0-9].*|[0-9]{1,3}[kK]?(\+| ?[-–] ?[0-9]{1,3}[kK]?))$`)

// isBoolean reports whether a column has true and false, and nothing else.
func isBoolean(sample []record, c int) bool {
	found := false
	for _, r := range sample {
		if c < len(r.fields) {
			if k := kindOf(r.fields[c]); k == boolean {
				found = true
			} else if k != blank {
				return false
			}
		}
	}
	return found
}

// isMostlyMissing reports whether a column has only numbers and missing values.
func isMostlyMissing(sample []record, c int) bool {
	return !slices.ContainsFunc(sample, func(r record) bool {
		if c >= len(r.fields) {
			return false
		}
		k := kindOf(r.fields[c])
		figure, _ := figureOf(r.fields[c])
		return k != number && k != blank && figure == noFigure
	})
}

// unitOf returns the unit that the cells of a column have after or before their numbers; "" if there is none, or more than one. Some cells
// may lack the unit, but not a per cent sign: 0.5 next to 45% could mean 50%.
func unitOf(sample []record, c int) string {
	units, plain, others := map[string]int{}, 0, 0
	for _, r := range sample {
		if c >= len(r.fields) || isMissing(r.fields[c]) {
			continue
		}
		if figure, _ := figureOf(r.fields[c]); figure != noFigure {
			continue
		}
		if kindOf(r.fields[c]) == number {
			plain++
		} else if _, u, ok := amountOf(r.fields[c]); ok {
			units[u]++
		} else if !isUnit(tidy(r.fields[c])) { // otherwise it is a line of units below the names
			others++
		}
	}
	for unit, n := range units {
		if len(units) == 1 && n >= 3*others && n >= plain && (plain == 0 || !isShare(unit)) {
			return unit
		}
	}
	return ""
}

func isShare(unit string) bool { return unit == "%" || unit == "‰" }

// sayText writes a note about the columns of words that are left out.
func (t *reader) sayText(names []string, label int) {
	switch {
	case len(names) == 0:
	case len(names) == 1 && label < 0:
		t.note("column %s is text: left out; data.labels: %s uses it as the classes, data.categories: [%s] as a category of each row", names[0], yaml(names[0]), yaml(names[0]))
	case label < 0:
		t.note(`columns %s are text: left out; to model those that repeat use data.categories: ["*"], or data.labels for one as the classes`, listed(names))
	default:
		t.note("text is left out: %s", listed(names))
	}
}

// repeats reports whether a column has far fewer different words than rows. Words for a summary of other rows, such as Total, do not count.
func repeats(sample []record, c int) bool {
	times, rows := map[string]int{}, len(sample)
	for _, r := range sample {
		if c < len(r.fields) {
			times[r.fields[c]]++
		}
	}
	for word, n := range times {
		if f, _ := figureOf(word); f != noFigure && n == 1 {
			delete(times, word)
			rows--
		}
	}
	return len(times) < rows && (rows < 20 || 2*len(times) <= rows)
}

func verb(names []string, one, several string) string {
	if len(names) == 1 {
		return one
	}
	return several
}

func count(n int, what string) string {
	return fmt.Sprintf("%d %s%s", n, what, strings.Repeat("s", min(1, max(n-1, 0))))
}
