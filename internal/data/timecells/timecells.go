// Package timecells converts between the dates and times of a table and numbers: days, hours, minutes or seconds from 1970 on, or from
// midnight for a time of day. Times with an offset become UTC.
package timecells

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
)

// Units, in seconds.
const (
	minute = 60
	hour   = 60 * minute
	day    = 24 * hour
)

// Format says how a column writes its times.
type Format struct {
	// Date and Clock are layouts of package time, of which one may be empty. After a date, Clock begins with its separator.
	Date  string  `json:"date,omitempty"`
	Clock string  `json:"clock,omitempty"`
	Unit  float64 `json:"unit"` // of the numbers, in seconds
}

// Layouts with leading zeros come first, since the others read them too.
var (
	dates = []string{time.DateOnly, "2006/01/02", "2006-1-2", "2006/1/2", "02.01.2006", "2.1.2006", "01/02/2006", "02/01/2006", "1/2/2006", "2/1/2006",
		"01-02-2006", "02-01-2006", "01/02/06", "02/01/06", "1/2/06", "2/1/06", "02-Jan-2006", "2-Jan-2006", "2 Jan 2006", "2 January 2006"}
	clocks = []string{time.TimeOnly, "15:04", "15:04:05-07:00", "15:04:05Z07:00", "15:04:05-0700", "15:04:05-07", "15:04:05 UTC", "3:04:05 PM", "3:04 PM"}
)

// Detect returns the format, in seconds, of more than three quarters of the cells; nil if there is none. The error says that days and
// months cannot be told apart.
func Detect(cells []string) (*Format, error) {
	cells, all := slices.DeleteFunc(slices.Clone(cells), func(cell string) bool { return !mayBeTime(cell) }), len(cells)
	needed := 3*all/4 + 1
	var best *Format
	var bestValues []float64
	var doubt error
	for _, date := range append([]string{""}, dates...) {
		f := Format{Date: date, Unit: 1}
		values := f.learn(cells, needed)
		switch read := len(values); {
		case read < needed:
		case best == nil || read > needed:
			best, bestValues, needed, doubt = &f, values, read, nil
		case !slices.Equal(values, bestValues):
			doubt = fmt.Errorf("%.40q may have the day or the month first, want dates such as 2024-12-31", cells[0])
		}
	}
	return best, doubt
}

// mayBeTime is a quick test that nearly all numbers and words fail.
func mayBeTime(cell string) bool {
	return len(cell) >= len("0:00") && '0' <= cell[0] && cell[0] <= '9' && (strings.ContainsAny(cell, "-/: ") || strings.Count(cell, ".") == 2)
}

// learn sets Clock to the longest layout among the cells, and returns the seconds of those that it can read. It gives up
// when these cannot be as many as needed.
func (f *Format) learn(cells []string, needed int) (values []float64) {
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
func (f Format) seconds(cell string) (seconds float64, clock string, ok bool) {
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
func (f Format) Parse(cell string) (v float64, ok bool) {
	seconds, _, ok := f.seconds(cell)
	if !ok && f.Date != "" {
		seconds, _, ok = Format{Date: time.DateOnly}.seconds(cell)
	}
	return seconds / f.Unit, ok
}

// FitUnit sets Unit to the largest one in which all times of a column, given in seconds, are whole. NaN is ignored.
func (f *Format) FitUnit(seconds []float64) {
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
func (f Format) Range() (lo, hi float64) {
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
func (f Format) Text(v float64) string {
	if !strings.Contains(f.Clock, ".000") {
		v = math.Round(v)
	}
	lo, hi := f.Range()
	return time.UnixMilli(int64(math.Round(1000 * f.Unit * min(max(v, lo), hi)))).UTC().Format(f.Date + f.Clock)
}

// String says what the numbers count, such as "days from 1970 on".
func (f Format) String() string {
	unit := map[float64]string{day: "days", hour: "hours", minute: "minutes", 1: "seconds"}[f.Unit]
	if f.Date == "" {
		return unit + " from midnight on"
	}
	return unit + " from 1970 on"
}
