package timecells

import (
	"math"
	"testing"
)

// 1 March 2024 is day 54·365 + 13 + 31 + 29 = 19783.
func TestColumnsAreReadAndWrittenAgain(t *testing.T) {
	for _, tc := range []struct {
		first, second string
		want          float64
		text          string // "" for the first cell
	}{
		{"2024-03-01", "1950-12-31", 19783, ""},
		{"01.03.2024", "02.03.2024", 19783, ""},
		{"01/03/2024", "13/03/2024", 19783, ""},
		{"3/1/2024", "3/13/2024", 19783, ""},
		{"2024-03-01", "2024-03-01 05:00:00", 19783 * 24, "2024-03-01 00:00:00"},
		{"2024-03-01T02:00:00+01:00", "2024-03-01T05:00:00Z", 19783*24 + 1, "2024-03-01T01:00:00+00:00"},
		{"2024-03-01 00:00:00.250", "2024-03-01 05:00:00", 19783*86400 + 0.25, ""},
		{"23:59", "00:00", 1439, ""},
		{"1:30 PM", "9:00 AM", 810, ""},
	} {
		f, err := Detect([]string{tc.first, tc.second})
		if f == nil || err != nil {
			t.Fatalf("%s: %v, %v", tc.first, f, err)
		}
		a, _ := f.Parse(tc.first)
		b, _ := f.Parse(tc.second)
		f.FitUnit([]float64{a, b, math.NaN()})
		if tc.text == "" {
			tc.text = tc.first
		}
		if v, ok := f.Parse(tc.first); !ok || v != tc.want || f.Text(v) != tc.text {
			t.Errorf("%s is %v %v, written as %s; want %v and %s", tc.first, v, f, f.Text(v), tc.want, tc.text)
		}
	}
}

func TestNothingIsGuessed(t *testing.T) {
	if _, err := Detect([]string{"01/02/2024", "03/04/2024"}); err == nil {
		t.Error("the order of day and month was guessed")
	}
	for _, cell := range []string{"", "20240301", "1.234.567", "1e-05", "18-24", "45:10", "2023-02-29", "1.2.10"} {
		if f, _ := Detect([]string{cell}); f != nil {
			t.Errorf("%q has the format %#v", cell, *f)
		}
	}
}

func FuzzWrittenTimesAreRead(f *testing.F) {
	f.Add("23:59", 1e9)
	f.Add("13/1/99 3:04 PM", -1e30)
	f.Fuzz(func(t *testing.T, cell string, v float64) {
		format, _ := Detect([]string{cell})
		if format == nil || math.IsNaN(v) {
			return
		}
		text := format.Text(v)
		if again, ok := format.Parse(text); !ok || format.Text(again) != text {
			t.Errorf("%#v writes %q, and reads it as %q", *format, text, format.Text(again))
		}
	})
}
