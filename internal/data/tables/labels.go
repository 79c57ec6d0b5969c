package tables

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
)

// labels has the classes of the rows: the words of a column, each stored once.
type labels struct {
	rows   *rows
	field  int
	name   string
	chosen bool // the reader chose the column, not the experiment
	text   bool // the file stores the column as text, so 01 and 1 are two classes
	codes  map[string]int32
	words  []string
	places [][2]int // line and column where each word appears first
	rowsOf []int32  // the code of each row
}

func (l *labels) add(word string, line, column int) {
	code, known := l.codes[word]
	if !known {
		word = strings.Clone(word) // the memory of the record is reused
		code = int32(len(l.words))
		l.codes[word] = code
		l.words, l.places = append(l.words, word), append(l.places, [2]int{line, column})
	}
	l.rowsOf = append(l.rowsOf, code)
}

// lacks reports whether a row has no class. An empty cell is not a class; words such as NA are not either if rows that lack a value are left out.
func (l *labels) lacks(row int) bool {
	word := l.words[l.rowsOf[row]]
	if l.text && l.rows.source == fromRecords { // records have null, so None and NA are names; Python writes NaN for a missing text
		return word == "" || l.rows.Missing == "drop" && (word == "NaN" || slices.Contains(l.rows.MissingValues, word))
	}
	return word == "" || l.rows.Missing == "drop" && isMissing(word)
}

// sparse reports whether the column does not have classes, but words in only some rows, such as flags and remarks. If rows that lack a
// value are left out, fewer than half may lack a class.
func (l *labels) sparse() bool {
	lacking := 0
	for row := range l.rowsOf {
		if l.lacks(row) {
			lacking++
		}
	}
	return lacking > 0 && (l.rows.Missing != "drop" || 2*lacking > len(l.rowsOf))
}

// number assigns the numbers 0, 1, … to the classes, in the order of their own numbers or names. The first class decides whether they are
// numbers or names.
func (l *labels) number() (numbers []int, names []string, err error) {
	used := make([]bool, len(l.words))
	for _, code := range l.rowsOf {
		used[code] = true
	}
	byNumber, fractions := !l.text, false
	values := make([]int, len(l.words))
	for i, word := range l.words {
		if !used[i] {
			continue
		}
		if word == "" {
			out := refuse(l.rows.at(l.places[i][0], l.places[i][1]), Keys{Missing: "drop"}, "%q, want a label", word)
			out.Does = "leaves out such rows"
			return nil, nil, out
		}
		v, failed := l.rows.numbers.parse(word)
		byNumber = byNumber && failed == nil
		fractions = fractions || failed == nil && (v != math.Trunc(v) || math.Abs(v) > 1<<53)
		values[i] = int(v)
	}
	if byNumber && fractions {
		i := slices.IndexFunc(l.words, func(word string) bool {
			v, _ := l.rows.numbers.parse(word)
			return v != math.Trunc(v) || math.Abs(v) > 1<<53
		})
		return nil, nil, refuse(l.rows.at(l.places[i][0], l.places[i][1]), Keys{}, "%.40q, want whole numbers as labels, or names", l.words[i])
	}
	numbers = make([]int, len(l.rowsOf))
	if byNumber {
		for i, code := range l.rowsOf {
			numbers[i] = values[code]
		}
		numbers, names = renumber(numbers)
		if len(names) == 1 {
			l.rows.note("the only label, %s, is class 0", names[0])
		} else if names != nil {
			l.rows.note("the labels %s are the classes 0 to %d", listed(names), len(names)-1)
		}
		return numbers, names, nil
	}
	for i, word := range l.words {
		if used[i] {
			names = append(names, word)
		}
	}
	slices.Sort(names)
	for i, code := range l.rowsOf {
		numbers[i], _ = slices.BinarySearch(names, l.words[code])
	}
	alike := map[string]string{}
	for _, name := range names {
		key := strings.Trim(usertext.Fold(name), " .,;:")
		if other, ok := alike[key]; ok {
			l.rows.note("the classes %q and %q look alike, and are two", other, name)
		}
		alike[key] = name
	}
	return numbers, names, nil
}

// renumber changes labels to 0, 1, … in their order, and returns the old ones as names. Labels that already are 0, 1, … without a gap do
// not change and get no names.
func renumber(labels []int) (numbers []int, names []string) {
	different := slices.Clone(labels)
	slices.Sort(different)
	different = slices.Compact(different)
	if n := len(different); n == 0 || different[0] == 0 && different[n-1] == n-1 {
		return labels, nil
	}
	numbers = make([]int, len(labels))
	for i, label := range labels {
		numbers[i], _ = slices.BinarySearch(different, label)
	}
	for _, label := range different {
		names = append(names, strconv.Itoa(label))
	}
	return numbers, names
}
