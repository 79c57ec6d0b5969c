package tables

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// separator is a character between fields.
type separator struct {
	name  string
	comma rune
}

// separators has the characters that are tried, the most common first. Space means any white space.
var separators = []separator{{"comma", ','}, {"semicolon", ';'}, {"tab", '\t'}, {"pipe", '|'}, {"space", ' '}}

// none is the separator for a table of one column: a character that does not occur in text.
var none = separator{"none", '\x1f'}

// CheckSeparator returns an error unless s is a separator, or the name of one.
func CheckSeparator(s string) error {
	_, err := separatorOf(s)
	return err
}

func separatorOf(s string) (separator, error) {
	for _, known := range separators {
		if s == known.name || s == string(known.comma) {
			return known, nil
		}
	}
	if r, size := utf8.DecodeRuneInString(s); size == len(s) && size > 0 && r != utf8.RuneError && r != '"' && r != '#' && !unicode.IsSpace(r) && !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '.' && r != '-' && r != '+' {
		return separator{s, r}, nil
	}
	return separator{}, fmt.Errorf("%q, want comma, semicolon, tab, space, pipe or the character itself", s)
}

// findSeparator returns the separator that divides most of the sample into rows of equal width with numbers in them, unless another one
// divides the header too. open tells whether the sample can also be a single column of numbers with decimal commas.
func (t *reader) findSeparator(sample []byte, whole bool) (separator, []record, doubt) {
	best := division{separator: none}
	var all []division
	bestScore, tabs := 0.0, false
	for _, s := range separators {
		if !bytes.ContainsRune(sample, s.comma) && (s.comma != ' ' || !bytes.ContainsRune(sample, '\t')) || s.comma == ' ' && tabs {
			continue
		}
		recs := t.split(sample, whole, s.comma)
		width, share, ofSplit := usualWidth(recs)
		if width < 2 {
			continue
		}
		numbers, quoted := numbersAmong(recs, width)
		if s.comma == ',' && t.Decimal == "comma" && !quoted {
			continue // the commas belong to the numbers
		}
		tabs = tabs || s.comma == '\t' && ofSplit > 0.9 && share > 0.5 // a tab is never part of a field, and a space may be
		all = append(all, newDivision(s, recs, width, share))
		if score := share * share * share * (numbers + 0.01); score > bestScore+1e-9 {
			best, bestScore = all[len(all)-1], score
		}
	}
	for _, d := range all {
		if !t.Earlier && best.separator != none && d.separator != best.separator && d.outranks(best) {
			best = d
		}
	}
	if (best.comma == ' ' || best.comma == ',') && (t.Earlier || !best.namesColumns()) && areAmounts(t.split(sample, whole, none.comma)) {
		best.separator = none // the spaces are before units, and the commas are decimal marks
	}
	if best.separator != none && (best.comma != ',' || t.Decimal == "point") {
		return best.separator, best.records, sure
	}
	alone := t.split(sample, whole, none.comma)
	if best.separator == none {
		return none, alone, sure
	}
	open := judgeCommas(alone)
	if open == decimals {
		return none, alone, sure
	}
	return best.separator, best.records, open
}

// areAmounts reports whether most lines are a number with its unit.
func areAmounts(lines []record) bool {
	n := 0
	for _, r := range lines {
		if kindOf(r.fields[0]) == amount {
			n++
		}
	}
	return 2*n > len(lines)
}

// numbersAmong returns the share of numbers and missing values among the cells of the records with this width, and whether a cell contains
// a comma.
func numbersAmong(records []record, width int) (share float64, commas bool) {
	numbers, cells := 0, 0
	for _, r := range records {
		if len(r.fields) != width {
			continue
		}
		for _, f := range r.fields {
			cells++
			commas = commas || strings.Contains(f, ",")
			if k := kindOf(f); k == number || k == blank || k == amount {
				numbers++
			}
		}
	}
	return float64(numbers) / float64(cells), commas
}

// doubt says how likely two columns of whole numbers are a single column of numbers with decimal commas.
type doubt int

const (
	sure     doubt = iota // they are two columns
	possible              // they may be either
	likely                // the digits after the comma never end in 0 and vary in number, as programs write decimals
	decimals              // they are one column
)

// judgeCommas judges lines that no other separator divides.
func judgeCommas(lines []record) doubt {
	odd := 0
	marked, certain, named, counts, trimmed, lengths := 0, false, false, true, true, map[int]bool{}
	for _, r := range lines {
		cell := r.fields[0]
		if r.marked || isMissing(cell) {
			continue
		}
		n, ok := numeralOf(cell)
		switch {
		case ok && (n.marks == comma || n.marks == commaOrGroups):
			marked++
			first, second, _ := strings.Cut(n.digits, ",")
			certain = certain || second == "" || len(second) > 1 && second[0] == '0' // a separate number is not written as 05
			trimmed, lengths[len(second)] = trimmed && !strings.HasSuffix(second, "0"), true
			counts = counts && first == strconv.Itoa(marked)
		case ok && n.marks == noMark:
			counts = false
		case marked == 0 && !strings.Contains(cell, ","): // a title, the name, its unit
			named = true
		case !strings.Contains(cell, ","): // a word for a missing value
			odd++
		default:
			return sure
		}
	}
	switch {
	case marked == 0, 4*odd > marked:
		return sure
	case certain, named && !(counts && marked > 1): // R writes one name above row numbers and one column
		return decimals
	case trimmed && len(lengths) > 1:
		return likely
	}
	return possible
}
