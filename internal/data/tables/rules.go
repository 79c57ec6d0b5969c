package tables

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// What programs and people write around their numbers. The comment of each list says how it is used; for another way of writing, add an
// entry here.

// missing has the cells that stand for a missing value, as pandas, R, SAS, MySQL, UCI, spreadsheets and statistical offices write them.
var missing = setOf("NA", "N/A", "n/a", "NaN", "nan", "-nan", "-NaN", "NAN", "NaT", "NULL", "null", "Null", "(null)", "<null>", "None", "none", "<NA>", "#N/A", "#N/A N/A", "#NA",
	"#N/D", "#NV", "n.a.", "N.A.", "n.d.", "k.A.", "nil", `\N`, "?", "-", "--", "–", "—", ".", "..", "...", "…", ":", "*", "**",
	"#DIV/0!", "#VALUE!", "#REF!", "#NAME?", "#NUM!", "#NULL!")

func isMissing(s string) bool { return s == "" || !looksNumeric(s) && missing[s] }

// looksNumeric reports whether a cell, which is not empty, begins and ends as a number does. No mark and no name of a summary does, so most
// cells need not be looked up.
func looksNumeric(s string) bool { return (s[0]-'0' <= 9 || s[0] == '-') && s[len(s)-1]-'0' <= 9 }

// comments has the beginnings of lines that are not part of a table: those of Python and R, MATLAB and LaTeX, GEO, assemblers and INI
// files, C, Markdown's fence around a table that was copied from a chat, the frames of databases, and the declarations of Weka and Grace.
var comments = []string{"#", "%", "!", ";", "//", "```", "+--", "+==", "@relation", "@attribute", "@data", "@RELATION", "@ATTRIBUTE", "@DATA", "@ "}

// isComment reports whether a line may be a comment, from its first cell. Spreadsheets write #DIV/0! and similar words for missing values.
func isComment(first string) bool {
	if first == "" || strings.IndexByte("#%!;/`@+", first[0]) < 0 || isMissing(first) {
		return false
	}
	for _, mark := range comments {
		if strings.HasPrefix(first, mark) {
			return true
		}
	}
	return false
}

// identifiers has names of columns that identify rows. counters has names of columns that number rows; these names can also mean other
// things: NO is a gas.
var (
	identifiers = lazyregexp.New(`^(?i:id|ids|index|idx|uuid|guid|identifier|row[ _.-]?(id|names?)|record[ _.-]?(id|no|nr|num|number)|(sample|subject|patient|customer|order|serial)[ _.-]?(no|nr|num|number)|.+[ _.-]ids?|ids?[ _.-].+)$|^[A-Za-z]*[a-z]I[dD]$|^ID[A-Z_]?[a-z]*$|^Unnamed: \d+(\.\d+)?$`)
	counters    = lazyregexp.New(`^(?i:row|row[ _.-]?(no|nr|num|number)|no\.?|nr\.?|num|#|obs|nummer|lfd\.? ?nr\.?|s\.? ?no\.?|sl\.? ?no\.?)$`)
)

// figure is the kind of a row that summarises others.
type figure int

const (
	noFigure figure = iota
	sumFigure
	meanFigure
	stdFigure
	minFigure
	maxFigure
	medianFigure
	countFigure
	otherFigure // variances, quartiles and the like, which appear next to others
)

// figures has the words with which such a row begins. Those for sums, means and deviations are certain unless they are the name of an
// ordinary row.
var figures = map[string]figure{}

func init() {
	for f, words := range map[figure]string{
		sumFigure:  "total,totals,total:,grand total,grand totals,subtotal,sub-total,sub total,subtotals,sum,sums,sum:,summe,gesamt,gesamtergebnis,insgesamt,zwischensumme,suma,soma,somme,totale,totaal,total general,total général,sous-total,subtotaal,итого,всего,合計,小計,总计,合计,toplam,razem,celkem,summa,i alt,yhteensä",
		meanFigure: "mean,means,average,averages,avg,avg.,mean:,average:,mittelwert,mittel,durchschnitt,moyenne,promedio,media,média,gemiddelde,среднее,平均",
		stdFigure:  "std,std.,sd,s.d.,stdev,stddev,std dev,std. dev.,st. dev.,st.dev.,st dev,stdev.s,stdev.p,standard deviation,standardabweichung,écart-type,ecart-type,desviación estándar,standaardafwijking",
		minFigure:  "min,min.,minimum", maxFigure: "max,max.,maximum", medianFigure: "median,median:,50%", countFigure: "count,anzahl",
		otherFigure: "25%,75%,5%,95%,var,variance,q1,q3,se,sem,s.e.,std error,standard error,cv,%cv,rsd,range",
	} {
		for word := range strings.SplitSeq(words, ",") {
			figures[word] = f
		}
	}
}

// figureOf returns the kind of summary that a cell names. whole is false if the cell has other words too, as in Excel's "North Total".
func figureOf(cell string) (f figure, whole bool) {
	if len(cell) == 0 || len(cell) > 60 || looksNumeric(cell) {
		return noFigure, false
	}
	var buf [64]byte
	word := buf[:0]
	for i := range len(cell) {
		c := cell[i]
		if 'A' <= c && c <= 'Z' {
			c += 'a' - 'A'
		}
		word = append(word, c)
	}
	if f := figures[string(word)]; f != noFigure {
		return f, true
	}
	for i, c := range word {
		if c == ' ' && (figures[string(word[:i])] == sumFigure || figures[string(word[:i])] == meanFigure) {
			return figures[string(word[:i])], false
		}
	}
	if i := strings.LastIndexByte(cell, ' '); i >= 0 {
		if f := figures[string(word[i+1:])]; f == sumFigure || f == meanFigure {
			return f, false
		}
	}
	return noFigure, false
}

// Units: symbols with a prefix and a power, and words. Other words count as units if they are in brackets.
var (
	unitSymbol = lazyregexp.New(`^(?:da|[yzafpnuµμmcdhkMGTPEZY])?(?:m|g|s|A|K|mol|cd|Hz|N|Pa|J|W|C|V|F|Ω|Ohm|ohm|S|Wb|T|H|lm|lx|Bq|Gy|Sv|l|L|eV|bar|cal|B|M|Wh|t|rad|sr|D|Da|U|IU|Jy|pc|G|gal|at)(?:\^?[-−⁻]?[1-4²³¹⁴])?$`)
	unitWords  = setOf("%", "‰", "°", "°C", "°F", "ºC", "degC", "degF", "deg", "degrees", "pct", "percent", "ppm", "ppb", "ppt", "in", "inch", "inches", "ft", "feet", "yd", "mi", "mile", "miles", "mph", "kmh", "knots", "kn", "kt",
		"lb", "lbs", "oz", "kts", "h", "hr", "hrs", "hour", "hours", "min", "mins", "minutes", "sec", "secs", "seconds", "d", "day", "days", "wk", "weeks", "month", "months", "yr", "yrs", "year", "years", "a",
		"px", "pt", "dB", "dBm", "dBA", "mmHg", "psi", "atm", "torr", "Torr", "pH", "counts", "count", "cells", "pcs", "persons", "people", "bpm", "rpm", "cps", "a.u.", "au", "arb", "arb.", "AU", "ha", "acres", "cc", "sq", "kcal", "W", "gal",
		"USD", "EUR", "GBP", "JPY", "CHF", "CNY", "INR", "AUD", "CAD", "SEK", "NOK", "DKK", "PLN", "CZK", "HUF", "BRL", "RUB", "KRW", "kr", "zł", "Kč", "Fr.", "Rs", "Rs.", "R$", "US$", "unitless", "dimensionless")
	unitSigns = lazyregexp.New(`[/·*×^ ]+`)
)

// isUnit reports whether a cell is the unit of a column: kg, m/s², (mm), [%].
func isUnit(s string) bool {
	if inner := strings.TrimSpace(strings.Trim(s, "[](){}<>")); inner != s {
		return inner != "" && kindOf(inner) != number || inner == "1"
	}
	if s == "" || utf8.RuneCountInString(s) > 24 {
		return false
	}
	real := false
	for _, part := range unitSigns.Split(s, -1) {
		switch {
		case part == "", part == "1", allDigits(strings.TrimLeft(part, "-−")):
		case unitWords[part], unitSymbol.MatchString(part), isCurrency(part):
			real = true
		default:
			return false
		}
	}
	return real
}

func isCurrency(s string) bool {
	r, size := utf8.DecodeRuneInString(s)
	return size == len(s) && size > 0 && unicode.Is(unicode.Sc, r)
}

// amountOf separates a number from its unit: "1.234,50 €", "$5", "45%", "12 kg". A single letter right after the number is not a unit: seat 12A.
func amountOf(s string) (digits, unit string, ok bool) {
	isDigit := func(r rune) bool { return '0' <= r && r <= '9' }
	first, last := strings.IndexFunc(s, isDigit), strings.LastIndexFunc(s, isDigit)
	if first < 0 || last == len(s)-1 && first == 0 {
		return "", "", false
	}
	sign := ""
	before, after := strings.TrimSpace(s[:first]), s[last+1:]
	if rest := strings.TrimLeft(before, "-−+"); rest != before { // −$5
		sign, before = before[:len(before)-len(rest)], strings.TrimSpace(rest)
	} else if rest := strings.TrimRight(before, "-−+"); rest != before { // $−5
		sign, before = before[len(rest):], strings.TrimSpace(rest)
	}
	if before == "." || before == "," { // .5
		first, before = first-1, ""
	}
	unit = before
	if before == "" {
		if unit = strings.TrimSpace(after); len(unit) == 1 && unit == after && unicode.IsLetter(rune(unit[0])) {
			return "", "", false
		}
	} else if strings.TrimSpace(after) != "" || !isCurrency(before) && !unitWords[before] {
		return "", "", false
	}
	if unit == "" || !isUnit(unit) {
		return "", "", false
	}
	digits = sign + s[first:last+1]
	n, ok := numeralOf(digits)
	return digits, unit, ok && n.marks != notNumber
}

// fills has numbers that stand for a missing value in file formats and programs: those of NetCDF, FITS, GRIB and integer types. Numbers
// with only nines are handled separately.
var fills = []float64{9.969209968386869e36, 1e20, 1e30, 1e35, 1e36, 1e37, -1e20, -1e30, -1e31, -1e32, -1e34, -1e35, -1e37, 3.4028234663852886e38, -3.4028234663852886e38, -1.7e38, 1.7e38,
	-32767, -32768, 32767, 65535, -2147483647, -2147483648, 2147483647, 4294967295, -9223372036854775808, -200, -888, -8888, -777, -7777}

// isFill reports whether a number is one of fills, perhaps rounded to float32, or has only nines, such as −999.9.
func isFill(v float64) bool {
	for _, f := range fills {
		if float32(v) == float32(f) {
			return true
		}
	}
	return isNines(v)
}

func setOf(words ...string) map[string]bool {
	out := make(map[string]bool, len(words))
	for _, w := range words {
		out[w] = true
	}
	return out
}
