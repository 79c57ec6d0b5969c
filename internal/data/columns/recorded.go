// Package columns finds how the columns of a table were recorded, and maps rows to coordinates in which they have a smooth density:
//
//	form := columns.Detect(values)                            // whole numbers, at least 0, 35 % are 0
//	m := columns.Fit(columns.NormalScores, form, values)      // a monotone map of the column
//	logJacobian := transform.Forward(z, row, nil)             // a row of the file → coordinates of the model
//	transform.Record(row, z)                                  // and back to a row that the file could have
package columns

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
)

// Form says which values a column of numbers can have. The zero value allows all real numbers.
type Form struct {
	Step float64  `json:"step,omitempty"` // values are its multiples; 0 if there is no such step
	Min  *float64 `json:"min,omitempty"`  // bounds, included; nil for none
	Max  *float64 `json:"max,omitempty"`
	// GivenMin and GivenMax say that the user has given a bound of a conditional model's column, which no value can cross.
	GivenMin bool `json:"given_min,omitempty"`
	GivenMax bool `json:"given_max,omitempty"`

	Masses []Mass `json:"point_masses,omitempty"` // in the order of their values
	// Digits is the number of significant digits, where these are coarser than the step; 0 for any number.
	Digits int `json:"digits,omitempty"`
	// Discrete says that all values are point masses, although a step would allow others.
	Discrete bool `json:"discrete,omitempty"`
	// Width is the length of the interval that a point mass is spread over to have a density: about a thousandth of the standard
	// deviation, and at least the step. 0 without point masses or bins.
	Width float64 `json:"width,omitempty"`
}

// Mass is a value that is much more frequent than its neighbours, such as 0 or a cap.
type Mass struct {
	Value float64 `json:"value"`
	Share float64 `json:"share"` // of the rows
}

const (
	onStep            = 0.95 // share of the rows that must be multiples of a step
	maxDecimals       = 6
	maxDiscreteValues = 12    // values of a discrete column
	minMassRows       = 10    // rows of a point mass, at least
	minMassShare      = 0.002 // and their share
	maxPointMasses    = 64
	aboveOthers       = 4    // times as frequent as its neighbours
	massWidth         = 1e-3 // in standard deviations; the narrowest width of a component of the mixture
)

// level is a value and the number of its rows.
type level struct {
	value float64
	count int
}

// Detect finds the form of a column from its values, which must be finite. With fewer than 10 it finds nothing.
func Detect(values []float64) (f Form) {
	if len(values) < minMassRows {
		return f
	}
	sorted := slices.Sorted(slices.Values(values))
	levels := levelsOf(sorted)
	f.Step = stepOf(levels)
	f.findMasses(levels, sorted)
	f.findBounds(levels, sorted)
	return f
}

// levelsOf counts sorted values.
func levelsOf(sorted []float64) (levels []level) {
	for i, v := range sorted {
		if i == 0 || v != sorted[i-1] {
			levels = append(levels, level{value: v})
		}
		levels[len(levels)-1].count++
	}
	return levels
}

// stepOf returns the largest step, among 1, 2.5 and 5 times a power of ten, of which nearly all values are multiples; 0 for none. The most
// frequent value does not count, since a column that is mostly 0 fits every step.
func stepOf(levels []level) float64 {
	mode := slices.MaxFunc(levels, func(a, b level) int { return cmp.Compare(a.count, b.count) })
	if len(levels) == 1 {
		return 0
	}
	others := -mode.count
	for _, l := range levels {
		others += l.count
	}
	for exponent := 6; exponent >= -maxDecimals; exponent-- {
		for _, digits := range []string{"5", "2.5", "1"} {
			step, _ := strconv.ParseFloat(digits+"e"+strconv.Itoa(exponent), 64)
			off, on := 0, 0
			for _, l := range levels {
				if isMultiple(l.value, step) {
					on++
				} else if l != mode {
					if off += l.count; float64(off) > (1-onStep)*float64(others) {
						on = 0
						break
					}
				}
			}
			// A few values are multiples of a large step by chance, and a few fractions are point masses.
			if on >= 2 && (step == 1 || on > 4) {
				return step
			}
		}
	}
	return 0
}

// isMultiple reports whether v is a multiple of step, up to the rounding of float32 as long as that is small next to the step.
func isMultiple(v, step float64) bool {
	return math.Abs(v) < 1e13*step && math.Abs(v-step*math.Round(v/step)) <= min(1.2e-7*math.Abs(v), 0.005*step)
}

// findMasses sets Masses, Discrete and Width.
func (f *Form) findMasses(levels []level, sorted []float64) {
	n := len(sorted)
	f.Discrete = f.Step == 0 && len(levels) <= maxDiscreteValues && n >= 5*len(levels)
	var found []level
	for i, l := range levels {
		frequent := l.count >= minMassRows && float64(l.count) >= minMassShare*float64(n)
		if !f.Discrete && !frequent {
			continue
		}
		// Three standard deviations of a count keep chance out.
		if usual := neighbours(levels, i); f.Discrete || float64(l.count)-3*math.Sqrt(float64(l.count)) > aboveOthers*usual {
			found = append(found, l)
		}
	}
	slices.SortStableFunc(found, func(a, b level) int { return cmp.Compare(b.count, a.count) })
	found = found[:min(len(found), maxPointMasses)]
	slices.SortFunc(found, func(a, b level) int { return cmp.Compare(a.value, b.value) })
	if len(found) == 0 {
		return
	}
	_, std := robustMoments(sorted)
	f.Width = massWidth * std
	for i := 1; i < len(found); i++ {
		f.Width = min(f.Width, (found[i].value-found[i-1].value)/2)
	}
	f.Width = max(f.Step, float64(float32(f.Width)))
	for _, l := range found {
		f.Masses = append(f.Masses, Mass{l.value, float64(l.count) / float64(n)})
	}
}

// neighbours returns the usual count of the values next to level i: the median of the three nearest on a side, for the side with more rows.
func neighbours(levels []level, i int) (usual float64) {
	const each = 3
	for _, side := range [][]level{levels[max(0, i-each):i], levels[i+1 : min(len(levels), i+1+each)]} {
		if len(side) > 0 {
			side = slices.SortedFunc(slices.Values(side), func(a, b level) int { return cmp.Compare(a.count, b.count) })
			usual = max(usual, float64(side[len(side)/2].count))
		}
	}
	return usual
}

// findBounds sets Min and Max. The extreme value is a bound if many rows have it, or if the density ends there instead of fading. Otherwise
// the bounds are those of convention: a column keeps its sign, and shares, percentages and hours stay within 1, 100 and 23.
func (f *Form) findBounds(levels []level, sorted []float64) {
	n := len(sorted)
	const edgeRows, lastHour = 50, 23
	edge := func(l level, outer, middle, inner int) bool {
		if l.count >= minMassRows/2 && float64(l.count) >= minMassShare*float64(n) || f.Discrete {
			return true
		}
		// The outermost rows of a uniform distribution take as much room as the next ones, those of a normal distribution four times as much.
		return n >= 10*edgeRows && math.Abs(sorted[outer]-sorted[middle]) < 1.6*math.Abs(sorted[middle]-sorted[inner])
	}
	lo, hi := sorted[0], sorted[n-1]
	if edge(levels[0], 0, edgeRows, 2*edgeRows) {
		f.Min = &lo
	}
	if edge(levels[len(levels)-1], n-1, n-1-edgeRows, n-1-2*edgeRows) {
		f.Max = &hi
	}
	switch {
	case f.Min != nil || lo < 0:
	case lo > 0:
		f.Min = new(min(lo, f.Step))
	default:
		f.Min = new(0.0)
	}
	switch {
	case f.Max != nil:
	case hi <= 0:
		f.Max = new(0.0)
	case lo >= 0 && hi <= 1 && hi > 0.95:
		f.Max = new(1.0)
	case lo >= 0 && (hi == 100 || hi == lastHour && f.Step == 1):
		f.Max = &hi
	}
}

// mass returns the point mass within the given distance of x.
func (f *Form) mass(x, within float64) (value float64, ok bool) {
	i, _ := slices.BinarySearchFunc(f.Masses, x, func(m Mass, x float64) int { return cmp.Compare(m.Value, x) })
	for _, m := range f.Masses[max(0, i-1):min(len(f.Masses), i+1)] {
		if d := math.Abs(m.Value - x); d <= within {
			value, within, ok = m.Value, d, true
		}
	}
	return value, ok
}

// Interval returns the length of the interval that a recorded value stands for; 0 if it stands for itself.
func (f *Form) Interval(x float64) float64 {
	if _, is := f.mass(x, f.Width/1000); is {
		return f.Width
	}
	return f.stepAt(x)
}

// Recorded returns the value that the column would have for x. A number beyond a bound is reflected there, so that the bound does not
// become a point mass.
func (f *Form) Recorded(x float64) float64 {
	within := f.Width / 2
	if f.Discrete {
		within = math.Inf(1)
	}
	if value, is := f.mass(x, within); is {
		return value
	}
	lo, hi := math.Inf(-1), math.Inf(1)
	if f.Min != nil {
		lo = *f.Min
	}
	if f.Max != nil {
		hi = *f.Max
	}
	if half := max(f.Step, f.Width) / 2; x < lo-half {
		x = 2*(lo-half) - x
	} else if x > hi+half {
		x = 2*(hi+half) - x
	}
	if value, is := f.mass(x, within); is {
		return value
	}
	if step := f.stepAt(x); step >= 1 {
		x = math.Round(x/step) * step
	} else if step > 0 { // a quotient of whole numbers is the number that its decimal text has
		x = math.Round(x/step) / math.Round(1/step)
	}
	return min(max(x, lo), hi) + 0 // + 0 makes −0 positive
}

// String describes the form in a few words; "" for the zero value.
func (f Form) String() string {
	number := func(v float64) string { return strconv.FormatFloat(v, 'g', 7, 64) }
	var parts []string
	switch {
	case f.Discrete:
		return fmt.Sprintf("%d distinct %s", len(f.Masses), map[bool]string{true: "value", false: "values"}[len(f.Masses) == 1])
	case f.Step == 1:
		parts = append(parts, "whole")
	case f.Step > 0:
		parts = append(parts, "step "+strconv.FormatFloat(f.Step, 'f', -1, 64))
	}
	if f.Digits > 0 {
		parts = append(parts, fmt.Sprintf("%d significant digits", f.Digits))
	}
	switch {
	case f.Min != nil && f.Max != nil && *f.Min == f.Step && f.Step != 1 && f.Step != 0:
		parts = append(parts, "> 0", "≤ "+number(*f.Max))
	case f.Min != nil && f.Max != nil:
		parts = append(parts, number(*f.Min)+" to "+number(*f.Max))
	case f.Min != nil && *f.Min > 0 && *f.Min == f.Step:
		parts = append(parts, "> 0")
	case f.Min != nil:
		parts = append(parts, "≥ "+number(*f.Min))
	case f.Max != nil:
		parts = append(parts, "≤ "+number(*f.Max))
	}
	masses := slices.SortedStableFunc(slices.Values(f.Masses), func(a, b Mass) int { return cmp.Compare(b.Share, a.Share) })
	const shown = 2
	for _, m := range masses[:min(len(masses), shown)] {
		parts = append(parts, fmt.Sprintf("%.3g %% at %s", 100*m.Share, number(m.Value)))
	}
	if more := len(masses) - shown; more > 0 {
		parts = append(parts, fmt.Sprintf("%d more", more))
	}
	return strings.Join(parts, ", ")
}

// Outliers returns the range of a column without its gross outliers: at most a handful of values on each side, which are further from the
// others than these are from each other. Such values are most likely typing errors or codes.
func Outliers(values []float64) (lo, hi float64) {
	usual := withoutOutliers(sortCopy(values))
	return usual[0], usual[len(usual)-1]
}

func sortCopy(values []float64) []float64 {
	sorted := slices.Clone(values)
	stats.SortFloats(sorted)
	return sorted
}

// withoutOutliers returns the sorted values within the range of [Outliers].
func withoutOutliers(sorted []float64) []float64 {
	n := len(sorted)
	few := min(minMassRows-1, n/30)
	from, to := few, n-1-few
	span := sorted[to] - sorted[from]
	if span == 0 {
		return sorted
	}
	for ; from > 0 && sorted[from]-sorted[from-1] <= sorted[to]-sorted[from]; from-- {
	}
	for ; to < n-1 && sorted[to+1]-sorted[to] <= sorted[to]-sorted[from]; to++ {
	}
	return sorted[from : to+1]
}

// Std returns the standard deviation of a column without its gross outliers, as a float32; it is positive also for a constant column.
func Std(values []float64) float64 {
	_, std := robustMoments(slices.Sorted(slices.Values(values)))
	return min(max(float64(float32(std)), math.SmallestNonzeroFloat32), math.MaxFloat32)
}

// robustMoments returns the mean and the standard deviation of sorted values without their gross outliers. The deviation of a constant
// column counts as its size, or as 1.
func robustMoments(sorted []float64) (mean, std float64) {
	sorted = withoutOutliers(sorted)
	n := float64(len(sorted))
	for _, v := range sorted {
		mean += v / n
	}
	for _, v := range sorted {
		std += float64((v-mean)*(v-mean)) / n
	}
	if std = math.Sqrt(std); sorted[0] == sorted[len(sorted)-1] || !(std > 0) {
		std = max(1, math.Abs(mean))
	}
	return mean, std
}
