package columns

import (
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/cells"
	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
)

// calendarParts has the first and the last value of the parts of a date or a time. Plurals are durations, which have no such end.
var calendarParts = map[string][2]float64{
	"hour": {0, 23}, "hr": {0, 23}, "minute": {0, 59}, "weekday": {0, 6}, "day": {1, 31}, "week": {1, 53}, "month": {1, 12},
}

var nameWord = lazyregexp.New(`[A-Z]?[a-z]+|[A-Z]+`)

// CalendarRanges returns the ranges for [Form.Limit] by the index of a column: of times of day, and by names such as pickup_hour.
func CalendarRanges(names []string, times map[string]cells.TimeFormat) map[int][2]float64 {
	ranges := map[int][2]float64{}
	for j, name := range names {
		if format, isTime := times[name]; isTime && format.Date == "" {
			lo, hi := format.Range()
			ranges[j] = [2]float64{lo, hi}
		} else if ends, ok := calendarRange(name); ok && !isTime {
			ranges[j] = ends
		}
	}
	return ranges
}

func calendarRange(name string) (ends [2]float64, ok bool) {
	for _, word := range nameWord.FindAllString(name, -1) {
		word = strings.ToLower(word)
		if ends, ok = calendarParts[word]; ok || word == "per" {
			break
		}
	}
	return ends, ok
}

// Limit narrows the bounds to a range, unless the column's values contradict it. They may end up to 1 later, as 23.5 and 24 o'clock do.
func (f *Form) Limit(ends [2]float64, values []float64) {
	lo, hi := min(ends[0], slices.Min(values)), max(ends[1], slices.Max(values))
	if lo < ends[0]-1 || hi > ends[1]+1 {
		return
	}
	if f.Min == nil || *f.Min < lo {
		f.Min = &lo
	}
	if f.Max == nil || *f.Max > hi {
		f.Max = &hi
	}
}
