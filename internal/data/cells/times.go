package cells

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
)

// This file converts between the dates and times of a table and numbers: days, hours, minutes or seconds from 1970 on, or from
// midnight for a time of day. Times with an offset become UTC.

// Units, in seconds.
const (
	minute = 60
	hour   = 60 * minute
	day    = 24 * hour
)

// TimeFormat says how a column writes its times.
type TimeFormat struct {
	// Date and Clock are layouts of package time, of which one may be empty. After a date, Clock begins with its separator.
	Date  string  `json:"date,omitempty"`
	Clock string  `json:"clock,omitempty"`
	Unit  float64 `json:"unit"` // of the numbers, in seconds
}

// Layouts with leading zeros come first, since the others read them too.
var (
	dates = []string{time.DateOnly, "2006/01/02", "2006-1-2", "2006/1/2", "02.01.2006", "2.1.2006", "01/02/2006", "02/01/2006", "1/2/2006", "2/1/2006",
		"01-02-2006", "02-01-2006", "01/02/06", "02/01/06", "1/2/06", "2/1/06", "02-Jan-2006", "2-Jan-2006", "2 Jan 2006", "2 January 2006"}
	// moreDates are only read in a column that is known to have dates: elsewhere they could be versions, or have always been words.
	moreDates = []string{"02.01.06", "2.1.06", "02-01-06", "01-02-06", "02-Jan-06", "2-Jan-06", "Jan 2, 2006", "January 2, 2006", "Jan 2 2006", "20060102"}
	clocks    = []string{time.TimeOnly, "15:04", "15:04:05-07:00", "15:04:05Z07:00", "15:04:05-0700", "15:04:05-07", "15:04:05 UTC", "3:04:05 PM", "3:04 PM"}
)

// DetectTimeFormat returns the format, in seconds, of more than three quarters of the cells; nil if there is none. The error says that days and
// months cannot be told apart.
func DetectTimeFormat(cells []string) (*TimeFormat, error) {
	cells, all := slices.DeleteFunc(slices.Clone(cells), func(cell string) bool { return !mayBeTime(cell) }), len(cells)
	needed := 3*all/4 + 1
	var best *TimeFormat
	var bestValues []float64
	var doubt error
	for _, date := range append([]string{""}, dates...) {
		f := TimeFormat{Date: date, Unit: 1}
		values := f.learn(cells, needed)
		switch read := len(values); {
		case read < needed:
		case best == nil || read > needed:
			best, bestValues, needed, doubt = &f, values, read, nil
		case !slices.Equal(values, bestValues):
			doubt = errDayOrMonth(cells[0])
		}
	}
	return best, doubt
}

// Adapt returns the format of other cells of the same quantity, with the unit of f: a spreadsheet saves 2024-09-28 as 28/09/2024. That is
// f itself unless another layout of dates reads more of the cells, of which example is then one. If days and months cannot be told apart,
// they have the order of f; the error says that f has none, and reads no cell.
func (f TimeFormat) Adapt(cells []string) (own TimeFormat, example string, err error) {
	if f.Date == "" {
		return f, "", nil
	}
	iso := TimeFormat{Date: time.DateOnly, Unit: 1}
	others := slices.DeleteFunc(slices.Clone(cells), func(cell string) bool { _, ok := iso.Parse(cell); return ok })
	needed := len(new(f).learn(others, 0)) + 1
	readsNone := needed == 1 && len(others) == len(cells)
	own = f
	var ownValues []float64
	ambiguous := false
	for _, date := range slices.Concat(dates, moreDates) {
		next := TimeFormat{Date: date, Unit: f.Unit}
		switch values := next.learn(others, needed); {
		case len(values) < needed:
		case len(values) > len(ownValues), f.hasOrderOf(next) && !f.hasOrderOf(own):
			own, ownValues, needed, ambiguous = next, values, len(values), false
		case !slices.Equal(values, ownValues) && !f.hasOrderOf(own):
			ambiguous = true
		}
	}
	if ownValues == nil {
		return f, "", nil
	}
	example = others[slices.IndexFunc(others, func(cell string) bool { _, ok := own.Parse(cell); return ok })]
	switch {
	case !ambiguous:
		return own, example, nil
	case readsNone:
		return f, "", errDayOrMonth(example)
	}
	return f, "", nil
}

// hasOrderOf reports whether the dates of both formats begin with the day, or both with the month.
func (f TimeFormat) hasOrderOf(other TimeFormat) bool {
	first := func(layout string) string {
		return time.Date(1999, time.November, 28, 0, 0, 0, 0, time.UTC).Format(layout)[:2]
	}
	return first(f.Date) == first(other.Date) && !strings.HasPrefix(f.Date, "2006")
}

func errDayOrMonth(cell string) error {
	return fmt.Errorf("%.40q may have the day or the month first, want dates such as 2024-12-31", cell)
}

// mayBeTime is a quick test that nearly all numbers and words fail.
func mayBeTime(cell string) bool {
	return len(cell) >= len("0:00") && '0' <= cell[0] && cell[0] <= '9' && (strings.ContainsAny(cell, "-/: ") || strings.Count(cell, ".") == 2)
}

// learn sets Clock to the longest layout among the cells, and returns the seconds of those that it can read. It gives up
// when these cannot be as many as needed.
func (f *TimeFormat) learn(cells []string, needed int) (values []float64) {
	for i, cell := range cells {
		if len(values)+len(cells)-i < needed {
			break
		}
		seconds, clock, ok := f.seconds(cell)
		if ok {
			values = append(values, seconds)
		}
		if ok && len(clock) > len(f.Clock) {
			f.Clock = clock
		}
	}
	return values
}

// seconds reads a cell with the format's date and any clock, since programs leave out midnight, or seconds that are 0.
func (f TimeFormat) seconds(cell string) (seconds float64, clock string, ok bool) {
	read := func(layout string) bool {
		t, err := time.Parse(f.Date+layout, cell)
		whole := t.Unix()
		if f.Date == "" {
			whole = (whole%day + day) % day
		}
		seconds, clock, ok = float64(whole)+float64(t.Nanosecond())/1e9, layout, err == nil && cell != ""
		return ok
	}
	separators := []string{" ", "T"}
	if f.Date == "" {
		separators = []string{""}
	}
	if read(f.Clock) || read("") || !strings.Contains(cell, ":") {
		return seconds, clock, ok
	}
	for _, separator := range separators {
		if slices.ContainsFunc(clocks, func(layout string) bool { return read(separator + layout) }) {
			break
		}
	}
	return seconds, clock, ok
}

// Parse returns the number of a cell. Dates of ISO 8601 are read in every format that has a date.
func (f TimeFormat) Parse(cell string) (v float64, ok bool) {
	seconds, _, ok := f.seconds(cell)
	if !ok && f.Date != "" {
		seconds, _, ok = TimeFormat{Date: time.DateOnly}.seconds(cell)
	}
	return seconds / f.Unit, ok
}

// FitUnit sets Unit to the largest one in which all times of a column, given in seconds, are whole. NaN is ignored.
func (f *TimeFormat) FitUnit(seconds []float64) {
	fits := func(unit float64) bool {
		return !slices.ContainsFunc(seconds, func(v float64) bool { return math.Abs(math.Mod(v, unit)) > 0 })
	}
	for _, f.Unit = range []float64{day, hour, minute, 1} {
		if fits(f.Unit) {
			break
		}
	}
	if f.Unit < day && f.Clock == "" { // the cells that Detect saw were all at midnight
		f.Clock = " " + time.TimeOnly
	}
	if !fits(1) {
		f.Clock = strings.Replace(f.Clock, ":05", ":05.000", 1)
	}
}

// Range returns the lowest and the highest number that the format can write.
func (f TimeFormat) Range() (lo, hi float64) {
	first, end := 1, 10_000
	switch {
	case f.Date == "":
		return 0, day/f.Unit - 1
	case !strings.Contains(f.Date, "2006"): // two digits, as package time reads them
		first, end = 1969, 2069
	}
	start := func(year int) float64 { return float64(time.Date(year, 1, 1, 0, 0, 0, 0, time.UTC).Unix()) / f.Unit }
	return start(first), start(end) - 1
}

// Text returns the cell that is nearest to a number.
func (f TimeFormat) Text(v float64) string {
	if !strings.Contains(f.Clock, ".000") {
		v = math.Round(v)
	}
	lo, hi := f.Range()
	return time.UnixMilli(int64(math.Round(1000 * f.Unit * min(max(v, lo), hi)))).UTC().Format(f.Date + f.Clock)
}

// TextLike is Text with the dates of another format of the same unit, or of ISO 8601 if its two digits cannot hold the year.
func (f TimeFormat) TextLike(other TimeFormat, v float64) string {
	f.Date = other.Date
	if lo, hi := f.Range(); v < lo || v > hi {
		f.Date = time.DateOnly
	}
	return f.Text(v)
}

// String says what the numbers count, such as "days from 1970 on".
func (f TimeFormat) String() string {
	unit := map[float64]string{day: "days", hour: "hours", minute: "minutes", 1: "seconds"}[f.Unit]
	if f.Date == "" {
		return unit + " from midnight on"
	}
	return unit + " from 1970 on"
}
