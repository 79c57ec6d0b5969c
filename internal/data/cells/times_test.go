package cells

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
		f, err := DetectTimeFormat([]string{tc.first, tc.second})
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
	if _, err := DetectTimeFormat([]string{"01/02/2024", "03/04/2024"}); err == nil {
		t.Error("the order of day and month was guessed")
	}
	for _, cell := range []string{"", "20240301", "1.234.567", "1e-05", "18-24", "45:10", "2023-02-29", "1.2.10"} {
		if f, _ := DetectTimeFormat([]string{cell}); f != nil {
			t.Errorf("%q has the format %#v", cell, *f)
		}
	}
}

func TestDatesInAnotherForm(t *testing.T) {
	const iso, dayFirst = "2006-01-02", "02/01/2006"
	for _, tc := range []struct {
		known string
		cells []string
		want  string // the first cell; "" if it is not read, "?" for an error
	}{
		{iso, []string{"01/03/2024", "28/09/2024"}, "2024-03-01"},
		{iso, []string{"3/1/24", "9/28/24", "2024-05-05"}, "2024-03-01"},
		{iso, []string{"01.03.24"}, "2024-03-01"},
		{iso, []string{"1-Mar-24"}, "2024-03-01"},
		{iso, []string{"Mar 1, 2024"}, "2024-03-01"},
		{iso, []string{"20240301"}, "2024-03-01"},
		{iso, []string{"01/03/2024 00:00", "28/09/2024 00:00"}, "2024-03-01"},
		{iso, []string{"01/03/2024", "02/03/2024"}, "?"},
		{iso, []string{"01/03/2024", "2024-03-02"}, ""},
		{iso, []string{"17:05"}, ""},
		{dayFirst, []string{"01/03/2024"}, "2024-03-01"},
		{dayFirst, []string{"1/3/24"}, "2024-03-01"},
		{dayFirst, []string{"03/01/2024", "09/28/2024"}, "2024-03-01"},
		{dayFirst, []string{"01/03/2024", "28/09/2024", "09/28/2024"}, "2024-03-01"},
	} {
		own, _, err := TimeFormat{Date: tc.known, Unit: hour}.Adapt(tc.cells)
		got := ""
		if v, ok := own.Parse(tc.cells[0]); err != nil {
			got = "?"
		} else if ok {
			got = TimeFormat{Date: iso, Unit: hour}.Text(v)
		}
		if got != tc.want {
			t.Errorf("%q after %s: %q (%v), want %q", tc.cells, tc.known, got, err, tc.want)
		}
	}
}

func FuzzWrittenTimesAreRead(f *testing.F) {
	f.Add("23:59", 1e9)
	f.Add("13/1/99 3:04 PM", -1e30)
	f.Fuzz(func(t *testing.T, cell string, v float64) {
		format, _ := DetectTimeFormat([]string{cell})
		if format == nil || math.IsNaN(v) {
			return
		}
		text := format.Text(v)
		if again, ok := format.Parse(text); !ok || format.Text(again) != text {
			t.Errorf("%#v writes %q, and reads it as %q", *format, text, format.Text(again))
		}
	})
}
