package tables

import (
	"maps"
	"math"
	"slices"
	"strconv"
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

func TestShortNumbersAreThoseOfStrconv(t *testing.T) {
	for i := range 20_000 {
		text := strconv.FormatFloat(math.Sin(float64(i))*math.Pow10(i%9-2), 'f', i%8, 64)
		want, _ := strconv.ParseFloat(text, 64)
		if got, ok := parseShort(text); !ok || math.Float64bits(got) != math.Float64bits(want) {
			t.Fatalf("%s: %v, %t, want %v", text, got, ok, want)
		}
	}
	for _, other := range []string{"", "-", ".", "1.", ".5", "1.2.3", "--1", "1-", "1e5", "1 ", "9007199254740993"} {
		if v, ok := parseShort(other); ok {
			t.Errorf("%q is read as %v, want it left to the general rules", other, v)
		}
	}
}

func TestNoMarkOrSummaryLooksNumeric(t *testing.T) {
	for _, word := range slices.AppendSeq(slices.Collect(maps.Keys(missing)), maps.Keys(figures)) {
		if looksNumeric(word) || looksNumeric(word+" 1") && figures[word] != noFigure && figures[word] <= meanFigure {
			t.Errorf("%q would never be looked up", word)
		}
	}
}
