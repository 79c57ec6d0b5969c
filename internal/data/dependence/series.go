package dependence

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file has the statistics of one column. They use ranks, so that outliers and units do not matter.

const (
	// A dependence counts if it is certain, also as the strongest of many columns and lags, and if a neighbour explains a tenth of the variance.
	minErrors, minCorrelation = 5, 0.3
	// trendParts tells dependence from a trend: a correlation that has not halved within one of so many parts of the file is a trend.
	// The means of up to half as many sorted classes are one.
	trendParts = 50
)

// series has a value for each row, with the mean 0.
type series []float64

// ranksOf returns mid-ranks, with 0 for NaN.
func ranksOf(values []float64) series {
	order := slices.DeleteFunc(rng.Indices(len(values)), func(i int) bool { return math.IsNaN(values[i]) })
	slices.SortFunc(order, func(i, k int) int { return cmp.Compare(values[i], values[k]) })
	ranks := make(series, len(values))
	for from, to := 0, 0; from < len(order); from = to {
		for to < len(order) && values[order[to]] == values[order[from]] {
			to++
		}
		for _, i := range order[from:to] {
			ranks[i] = float64(from + to - len(order))
		}
	}
	return ranks
}

// folded returns the distances from the median, which show volatility that comes in clusters.
func (s series) folded() series {
	out := make(series, len(s))
	for i, v := range s {
		out[i] = math.Abs(v)
	}
	return out.centredWithin([]int{0, len(s)})
}

// centredWithin subtracts the mean of each run.
func (s series) centredWithin(runs []int) series {
	out := slices.Clone(s)
	for _, run := range eachRun(out, runs) {
		sum := 0.0
		for _, v := range run {
			sum += v
		}
		for i := range run {
			run[i] -= sum / float64(len(run))
		}
	}
	return out
}

// separate centres each of the series that take turns with a period, in place, and returns them one after another.
func (s series) separate(period int) series {
	var order []int
	runs := []int{0}
	for first := range period {
		for i := first; i < len(s); i += period {
			order = append(order, i)
		}
		runs = append(runs, len(order))
	}
	apart := series(rng.Rows(s, 1, order)).centredWithin(runs)
	for k, i := range order {
		s[i] = apart[k]
	}
	return apart
}

// products returns the sum of the products of the values at a lag.
func (s series) products(lag int) (sum float64) {
	for i, v := range s[lag:] {
		sum += float64(v * s[i])
	}
	return sum
}

// decays reports whether neighbours are correlated, and more distant rows far less.
func (s series) decays() bool {
	near, squares, changes := s.products(1), 0.0, 0
	for i, v := range s[1:] {
		product := v * s[i]
		squares += float64(product * product)
		if v != s[i] {
			changes++
		}
	}
	if changes < trendParts/2 { // A flag that is set in a few stretches marks sorted classes.
		return false
	}
	if !(near > minCorrelation*s.products(0)) || near < minErrors*math.Sqrt(squares) {
		return false
	}
	// Several lags are tried, since one may be a multiple of a season.
	lost := 0.0
	for lag := max(2, len(s)/trendParts); lag > 1; lag /= 2 {
		lost = max(lost, near-s.products(lag))
	}
	return lost > near/2 && lost > minErrors*s.products(0)/math.Sqrt(float64(len(s)))
}

// wanders reports whether second differences within the runs grow with their lag, as for a random walk, however slow it is. Around a smooth
// trend they do not, and the borders of sorted classes change only a few, which a sign test ignores.
func (s series) wanders(runs []int) bool {
	const firstLag, minExcess = 4, 0.25 // a random walk has 0.41 at that lag
	for lag := firstLag; lag == firstLag || firstLag*trendParts*lag <= len(s); lag *= firstLag {
		excess, count := 0, 0
		for _, run := range eachRun(s, runs) {
			for i := lag; i+lag < len(run); i++ {
				excess += cmp.Compare(math.Abs(run[i-lag]-2*run[i]+run[i+lag]), math.Abs(run[i-1]-2*run[i]+run[i+1]))
				count++
			}
		}
		if 2*count > len(s) && float64(excess) > max(minExcess*float64(count), minErrors*math.Sqrt(float64(count))) {
			return true
		}
	}
	return false
}

// continuesAcross reports whether the steps from one run to the next are about as small as the others.
func (s series) continuesAcross(runs []int) bool {
	const maxRatio = 2 // of their mean sizes
	all, across := 0.0, 0.0
	for i, v := range s[1:] {
		all += math.Abs(v - s[i])
	}
	borders := runs[1 : len(runs)-1]
	for _, i := range borders {
		across += math.Abs(s[i] - s[i-1])
	}
	return across*float64(len(s)-len(borders)) <= maxRatio*(all-across)*float64(len(borders))
}

// autocorrelationTime sums the autocorrelations up to the first that is not positive. Long lags are sampled.
func (s series) autocorrelationTime() float64 {
	const exactLags = 16
	time, variance := 1.0, s.products(0)
	for lag := 1; lag < len(s)/2; lag += 1 + lag/exactLags {
		correlation := s.products(lag) / variance
		if !(correlation > 0) {
			break
		}
		time += float64(2 * correlation * float64(1+lag/exactLags))
	}
	return time
}

// shortPeriods is the longest period that [periodOf] finds.
const shortPeriods = 256

// periodOf returns the shortest lag at which rows are about as alike as at any; 1 unless they are clearly more alike than neighbours.
func periodOf(all []series) int {
	const minTurns, usedRows = 20, 4096
	if all == nil {
		return 1
	}
	sums := make([]float64, min(shortPeriods, len(all[0])/minTurns)+1)
	for _, s := range all {
		s = s[:min(len(s), usedRows)]
		variance := s.products(0)
		for lag := 1; lag < len(sums); lag++ {
			if correlation := s.products(lag) / variance; correlation > minCorrelation {
				sums[lag] += correlation
			}
		}
	}
	return choosePeriod(sums)
}

// longPeriodOf is [periodOf] for all longer periods of which the rows have several turns. It tries many lags, and so compares few rows.
func longPeriodOf(all []series) int {
	const minTurns = 10
	const usedRows = 512 // With these, minCorrelation is nearly seven standard errors.
	if all == nil || len(all[0]) <= minTurns*shortPeriods {
		return 1
	}
	sums := make([]float64, len(all[0])/minTurns+1)
	for _, s := range all {
		s = s[len(s)/2:] // Walkers may all begin at one point.
		first := s[:usedRows]
		variance := floats.Dot(first, first)
		for lag := 1; lag < len(sums); lag++ {
			later := s[lag:][:usedRows]
			if correlation := floats.Dot(first, later) / math.Sqrt(variance*floats.Dot(later, later)); correlation > minCorrelation {
				sums[lag] += correlation
			}
		}
	}
	period := choosePeriod(sums)
	// A few rows of a trend may resemble later ones by chance, so all rows must confirm the period.
	confirms := func(s series) bool { return s.products(period)-s.products(1) > minCorrelation*s.products(0) }
	if period > shortPeriods && slices.ContainsFunc(all, confirms) {
		return period
	}
	return 1
}

// choosePeriod returns the period for the sums of the columns' correlations at each lag.
func choosePeriod(sums []float64) int {
	const nearlyBest = 0.9
	best := slices.Max(sums)
	if best < sums[1]+minCorrelation {
		return 1
	}
	return slices.IndexFunc(sums, func(sum float64) bool { return sum >= nearlyBest*best })
}
