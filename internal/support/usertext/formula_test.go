package usertext

import "testing"

func TestFormulasBecomeTextAndComeBack(t *testing.T) {
	for _, cell := range []string{"=1+1", "+A1", "-2+3", "@home", "\t=x", "-1+cmd|' /C calc'!A0", "-SUM(1)"} {
		if got := EscapeFormula(cell); got != "'"+cell || UnescapeFormula(got) != cell || EscapeFormula(got) != got {
			t.Errorf("%q is written as %q, and read as %q", cell, got, UnescapeFormula(got))
		}
	}
	for _, cell := range []string{"", "-", "-1", "-1.5e-07", "+Inf", "-1.234,5", "-3 °C", "-$5", "a=b", "'tis", "'-1"} {
		if EscapeFormula(cell) != cell || UnescapeFormula(cell) != cell {
			t.Errorf("%q is changed", cell)
		}
	}
}
