package tables

import (
	"math"
	"testing"
)

func TestNumbersAreReadAsPeopleWriteThem(t *testing.T) {
	for _, tc := range []struct {
		cell    string
		decimal byte
		want    float64
	}{
		{"1.5", '.', 1.5}, {"1,5", ',', 1.5}, {"1e-3", '.', 1e-3}, {"1,5E-3", ',', 1.5e-3}, {".5", '.', 0.5}, {"5.", '.', 5}, {"+1", '.', 1}, {"−1", '.', -1}, {"–1,5", ',', -1.5},
		{"1,234.5", '.', 1234.5}, {"1.234,5", ',', 1234.5}, {"1,234,567", '.', 1234567}, {"1.234", ',', 1234}, {"1,234", '.', 1234},
		{"1\u00a0234,5", ',', 1234.5}, {"1 234", '.', 1234}, {"1'234.5", '.', 1234.5}, {"'0.5", '.', 0.5}, {"'0.5'", '.', 0.5}, {"1.5D+02", '.', 150}, {"１２．５", '.', 12.5}, {"007", '.', 7},
	} {
		n := numbers{decimal: tc.decimal}
		if v, err := n.parse(tc.cell); err != nil || v != tc.want {
			t.Errorf("%q with %c: %g, %v, want %g", tc.cell, tc.decimal, v, err, tc.want)
		}
	}
	for _, tc := range []struct {
		cell    string
		decimal byte
		want    error
	}{
		{"1,5", '.', errPoint}, {"1.5", ',', errComma}, {"1.234", 0, errAmbiguous}, {"1,234", 0, errAmbiguous}, {"12,34,567", '.', errNumber}, {"1,23,4.5", '.', errNumber}, {"1.2.3", '.', errNumber},
		{"45%", '.', errNumber}, {"$4", '.', errNumber}, {"(5)", '.', errNumber}, {"5-", '.', errNumber}, {"1 2", '.', errNumber}, {"0x10", '.', errNumber}, {"1_000", '.', errNumber}, {"e5", '.', errNumber},
		{"abc", '.', errNumber}, {"", '.', errNumber}, {".", '.', errNumber}, {"-", '.', errNumber}, {"inf", '.', errFinite}, {"NaN", '.', errFinite}, {"1e999", '.', errFinite},
	} {
		n := numbers{decimal: tc.decimal}
		if v, err := n.parse(tc.cell); err != tc.want {
			t.Errorf("%q with %q: %g, %v, want %v", tc.cell, tc.decimal, v, err, tc.want)
		}
	}
}

func TestCellsHaveAKind(t *testing.T) {
	for cell, want := range map[string]kind{
		"": blank, "NA": blank, "?": blank, "-": blank, "#DIV/0!": blank, "1.5": number, "1,5": number, "-3": number, "1.234.567": number, "red": word, "A/5 21171": word, "é": word,
		"true": boolean, "FALSE": boolean, "2024-01-31": other, "12 kg": amount, "45%": amount, "$5": amount, "12A": other, "−3 °C": amount, "5 apples": other, "inf": other, "infinity": other, "12B": other,
	} {
		if got := kindOf(cell); got != want {
			t.Errorf("%q: %d, want %d", cell, got, want)
		}
	}
	if v, err := (&numbers{decimal: '.'}).parse("1e-400"); err != nil || math.Abs(v) != 0 {
		t.Errorf("1e-400: %g, %v", v, err)
	}
}
