package usertext

import (
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// EscapeFormula puts an apostrophe before a cell of CSV that a spreadsheet would take for a formula, as OWASP's page on CSV injection
// advises. Numbers, also with a unit, and single characters stay as they are.
func EscapeFormula(cell string) string {
	if isFormula(cell) {
		return "'" + cell
	}
	return cell
}

// EscapeFormulas returns a copy of a record with [EscapeFormula] of each cell.
func EscapeFormulas(record []string) []string {
	out := make([]string, len(record))
	for i, cell := range record {
		out[i] = EscapeFormula(cell)
	}
	return out
}

// UnescapeFormula removes the apostrophe of [EscapeFormula].
func UnescapeFormula(cell string) string {
	if rest, ok := strings.CutPrefix(cell, "'"); ok && isFormula(rest) {
		return rest
	}
	return cell
}

func isFormula(cell string) bool {
	cell = strings.TrimSpace(cell)
	if len(cell) < 2 || !strings.ContainsRune("=+-@", rune(cell[0])) {
		return false
	}
	return !signedNumber.MatchString(cell)
}

// signedNumber matches -1e-5, +Inf, -1.234,5 and -3 °C. A call, a reference to another file or an operator does not fit.
var signedNumber = lazyregexp.New(`^[-+](Inf|\p{Sc}?[.,]?[0-9][0-9.,\x27 ]*([eE][-+]?[0-9]+)?[\pL\p{Sc}\p{Zs}°%‰²³/]*)$`)
