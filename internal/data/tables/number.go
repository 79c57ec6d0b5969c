package tables

import (
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// kind is the kind of a cell's content.
type kind int

const (
	blank   kind = iota // nothing, or one of the words that programs write for a missing value
	number              // with a decimal point or comma
	word                // begins with a letter
	boolean             // true or false
	amount              // a number with its unit
	other               // neither a number nor a word: a date, an amount with its unit, … …
)

// kindOf returns the kind of a trimmed cell.
func kindOf(s string) kind {
	if isMissing(s) {
		return blank
	}
	if _, ok := parseShort(s); ok {
		return number
	}
	if n, ok := numeralOf(s); ok && n.marks != notNumber {
		return number
	}
	if _, ok := truth(s); ok {
		return boolean
	}
	if _, _, ok := amountOf(s); ok {
		return amount
	}
	if r, _ := utf8.DecodeRuneInString(s); unicode.IsLetter(r) && !isInfinite(s) {
		return word
	}
	return other
}

// truth reads a boolean as pandas and R write them.
func truth(s string) (value float64, ok bool) {
	switch s {
	case "true", "True", "TRUE":
		return 1, true
	case "false", "False", "FALSE":
		return 0, true
	}
	return 0, false
}

func isInfinite(s string) bool {
	v, err := strconv.ParseFloat(s, 64)
	return err == nil && math.IsInf(v, 0)
}

// marks says what the points and commas in a number can mean.
type marks int

const (
	notNumber     marks = iota
	noMark              // 12, 1e5
	point               // 1.5 or 1,234.5: the point is the decimal mark
	comma               // 1,5 or 1.234,5: the comma is the decimal mark
	pointOrGroups       // 1.234: a number near 1, or 1234 in groups of three digits
	commaOrGroups       // 1,234
)

// numeral has the parts of a number in text.
type numeral struct {
	sign, digits, exponent string // digits has the points and commas, no other marks
	marks                  marks
	grouped                bool // spaces or apostrophes separated the thousands
}

// plainer replaces other characters that people or programs use in numbers by those of ASCII.
var plainer = strings.NewReplacer("−", "-", "–", "-", "－", "-", "＋", "+", "．", ".", "，", ",", "０", "0", "１", "1", "２", "2", "３", "3", "４", "4",
	"５", "5", "６", "6", "７", "7", "８", "8", "９", "9", "’", "'", "\u00a0", " ", "\u202f", " ", "\u2009", " ")

// numeralOf divides a trimmed cell into parts; ok is false if it is not a number.
func numeralOf(s string) (n numeral, ok bool) {
	if !isASCII(s) {
		s = plainer.Replace(s)
	}
	if len(s) > 1 && s[0] == '\'' { // how spreadsheets mark a number as text
		s = strings.TrimSuffix(s[1:], "'")
	}
	if s != "" && (s[0] == '-' || s[0] == '+') {
		n.sign, s = s[:1], strings.TrimLeft(s[1:], " ")
	}
	if at := strings.IndexAny(s, "eEdD"); at >= 0 { // D is Fortran's
		exponent := s[at+1:]
		if !allDigits(strings.TrimPrefix(strings.TrimPrefix(exponent, "+"), "-")) || strings.HasPrefix(exponent, "+-") {
			return n, false
		}
		n.exponent, s = "e"+exponent, s[:at]
	}
	for _, mark := range []string{" ", "'"} {
		if strings.Contains(s, mark) {
			whole, rest := s, ""
			if at := strings.IndexAny(s, ".,"); at >= 0 {
				whole, rest = s[:at], s[at:]
			}
			if !inGroups(whole, mark) || n.exponent != "" {
				return n, false
			}
			s, n.grouped = strings.ReplaceAll(whole, mark, "")+rest, true
		}
	}
	n.digits = s
	n.marks = marksOf(s, n.exponent != "" || n.grouped)
	return n, n.marks != notNumber
}

// marksOf finds the meaning of the points and commas between digits. If certain is true, a mark before three digits does not separate thousands.
func marksOf(s string, certain bool) marks {
	points, commas := strings.Count(s, "."), strings.Count(s, ",")
	if points+commas == len(s) || strings.IndexFunc(s, func(r rune) bool { return r != '.' && r != ',' && (r < '0' || r > '9') }) >= 0 {
		return notNumber
	}
	one := func(mark string, sure, unsure marks) marks {
		whole, fraction, _ := strings.Cut(s, mark)
		if !certain && len(fraction) == 3 && 1 <= len(whole) && len(whole) <= 3 && whole[0] != '0' {
			return unsure
		}
		return sure
	}
	switch {
	case points == 0 && commas == 0:
		return noMark
	case points == 1 && commas == 0:
		return one(".", point, pointOrGroups)
	case points == 0 && commas == 1:
		return one(",", comma, commaOrGroups)
	case commas == 1 && strings.LastIndex(s, ".") < strings.Index(s, ",") && inGroups(s[:strings.Index(s, ",")], "."), commas == 0 && inGroups(s, "."):
		return comma
	case points == 1 && strings.LastIndex(s, ",") < strings.Index(s, ".") && inGroups(s[:strings.Index(s, ".")], ","), points == 0 && inGroups(s, ","):
		return point
	}
	return notNumber
}

// inGroups reports whether the digits are in groups of three with the mark between them.
func inGroups(s, mark string) bool {
	groups := strings.Split(s, mark)
	return len(groups) > 1 && len(groups[0]) <= 3 && allDigits(groups[0]) &&
		!slices.ContainsFunc(groups[1:], func(g string) bool { return len(g) != 3 || !allDigits(g) })
}

func allDigits(s string) bool {
	for i := range len(s) {
		if s[i] < '0' || s[i] > '9' {
			return false
		}
	}
	return s != ""
}

func isASCII(s string) bool {
	for i := range len(s) {
		if s[i] >= utf8.RuneSelf {
			return false
		}
	}
	return true
}

// numbers reads cells with one decimal mark.
type numbers struct {
	decimal byte // '.' or ','; 0 until a cell decides it
	lenient bool // a point before three digits is a decimal point, as in tables with commas or white space between cells
	grouped bool // some number had separators between thousands
}

var (
	errNumber    = errors.New("want a number")
	errFinite    = errors.New("want a finite number")
	errPoint     = errors.New("want a number with a decimal point, as others have, or data.decimal: comma")
	errComma     = errors.New("want a number with a decimal comma, as others have, or data.decimal: point")
	errAmbiguous = errors.New("this may be a decimal mark or one between thousands, use data.decimal: point or data.decimal: comma")
)

// parse reads a trimmed cell.
func (n *numbers) parse(s string) (float64, error) {
	if v, ok := parseShort(s); ok && n.decimal == '.' {
		return v, nil
	}
	if n.decimal == '.' && isPlain(s) {
		if v, err := strconv.ParseFloat(s, 64); err == nil {
			return v, nil
		}
	}
	cell, ok := numeralOf(s)
	if !ok {
		if v, err := strconv.ParseFloat(s, 64); err == nil && (math.IsInf(v, 0) || math.IsNaN(v)) {
			return 0, errFinite
		}
		return 0, errNumber
	}
	if n.decimal == 0 && cell.marks != noMark {
		switch n.decimal = '.'; {
		case cell.marks == comma:
			n.decimal = ','
		case cell.marks == commaOrGroups, cell.marks == pointOrGroups && !n.lenient:
			n.decimal = 0
			return 0, errAmbiguous
		}
	}
	digits := cell.digits
	switch {
	case cell.marks == noMark:
	case n.decimal == '.' && cell.marks == comma:
		return 0, errPoint
	case n.decimal == ',' && (cell.marks == point || cell.marks == pointOrGroups && n.lenient):
		return 0, errComma
	case n.decimal == '.':
		cell.grouped = cell.grouped || strings.Contains(digits, ",")
		digits = strings.ReplaceAll(digits, ",", "")
	default:
		cell.grouped = cell.grouped || strings.Contains(digits, ".")
		digits = strings.Replace(strings.ReplaceAll(digits, ".", ""), ",", ".", 1)
	}
	n.grouped = n.grouped || cell.grouped
	v, err := strconv.ParseFloat(cell.sign+digits+cell.exponent, 64)
	if err != nil {
		return 0, errFinite // out of range: the digits were already checked
	}
	return v, nil
}

// parseShort reads the usual cell, such as -12.345, in one pass and a third of strconv's time: digits, perhaps with a minus sign before
// them and a point between them. Up to 15 digits are a whole float64, so one division gives what strconv does (Clinger 1990).
func parseShort(s string) (v float64, ok bool) {
	const maxDigits = 15
	digits := strings.TrimPrefix(s, "-")
	if len(digits) == 0 || len(digits) > maxDigits {
		return 0, false
	}
	n, point := int64(0), 0 // point is the number of digits after it
	for i := range len(digits) {
		if d := digits[i] - '0'; d <= 9 {
			n = 10*n + int64(d)
		} else if digits[i] == '.' && point == 0 && 0 < i && i < len(digits)-1 {
			point = len(digits) - 1 - i
		} else {
			return 0, false
		}
	}
	return math.Copysign(float64(n)/math.Pow10(point), float64(len(digits)-len(s))), true
}

// isPlain reports whether a cell has only what strconv reads as a decimal number.
func isPlain(s string) bool {
	for i := range len(s) {
		if c := s[i]; (c < '0' || c > '9') && c != '.' && c != '-' && c != '+' && c != 'e' && c != 'E' {
			return false
		}
	}
	return true
}

// cause says in words why a cell is not a number; it may be "".
func cause(s string) string {
	isDigit := func(r rune) bool { return '0' <= r && r <= '9' }
	switch first, _ := utf8.DecodeRuneInString(s); {
	case strings.ContainsAny(s, "%‰"):
		return "a percentage"
	case strings.IndexFunc(s, func(r rune) bool { return unicode.Is(unicode.Sc, r) }) >= 0:
		return "an amount of money"
	case areNumbers(strings.Fields(s)):
		return "several numbers in one cell"
	case isDigit(first) && isDate(s):
		return "a date or time"
	case strings.HasPrefix(s, "(") && strings.HasSuffix(s, ")"), strings.HasSuffix(s, "-"):
		return "a negative number as accountants write it"
	case strings.ContainsAny(s[:1], "<>~"):
		return "a bound"
	case isDigit(first) && strings.IndexFunc(s, unicode.IsLetter) > 0:
		return "a number with a unit"
	}
	return ""
}

func areNumbers(words []string) bool {
	return len(words) > 1 && !slices.ContainsFunc(words, func(w string) bool { return kindOf(w) != number })
}

// isDate reports whether there are two or more separators of dates or times between digits, or one of times.
func isDate(s string) bool {
	return strings.Count(s, "-") >= 2 || strings.Count(s, "/") >= 2 || strings.Count(s, ".") >= 2 || strings.Contains(s, ":")
}
