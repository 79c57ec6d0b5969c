package dependence

import (
	"fmt"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"
)

// This file recognises a file that is sorted by classes which no column names. Its rows change only by jumps, are independent between these,
// and do not return. A series moves between its jumps too, or visits its states again.

// jumpWindow is the number of rows that are compared on each side of a jump. Smaller classes count as repeated measurements.
const jumpWindow = 8

// ClassesNote begins the text of [Result.DescribeClasses].
const ClassesNote = "the rows seem to be sorted by class"

// DescribeClasses returns the warning for rows that get no blocks because of their Classes. It names the other reading.
func (r Result) DescribeClasses() string {
	return fmt.Sprintf("%s, in about %d groups, so splits hold out single rows; to confirm that, use data.block_rows: 1; "+
		"if they are a time series or repeated measurements, the test NLL looks too good: use data.block_rows: %d", ClassesNote, r.Classes, r.BlockRows)
}

// countClasses returns the number of sorted classes that explain the dependence of some columns; 0 if classes do not explain it.
func countClasses(dependent []series) int {
	if dependent == nil {
		return 0
	}
	runs := findJumps(dependent)
	if len(runs) <= 2 || !areIndependentWithin(dependent, runs) || mostlyReturn(dependent, runs) {
		return 0
	}
	return len(runs) - 1
}

// findJumps returns the runs of rows between abrupt changes of the means, as in [sorting].
func findJumps(all []series) (runs []int) {
	// A jump is longer than this share of the steps between neighbours. The noise of a window's mean is far shorter.
	const usualSteps = 0.75
	n := len(all[0])
	steps := make([]float64, n)
	jumps := make([]float64, n)
	for _, s := range all {
		for i := jumpWindow; i <= n-jumpWindow; i++ {
			change := 0.0
			for k := range jumpWindow {
				change += s[i+k] - s[i-1-k]
			}
			jumps[i] += square(change / jumpWindow)
			steps[i] += square(s[i] - s[i-1])
		}
	}
	slices.Sort(steps)
	minJump := steps[int(usualSteps*float64(n))]
	runs = []int{0}
	for i := jumpWindow; i <= n-jumpWindow; i++ {
		if from := i - jumpWindow/2; jumps[i] > minJump && from+floats.MaxIdx(jumps[from:i+jumpWindow/2+1]) == i {
			runs = append(runs, i)
		}
	}
	return append(runs, n)
}

func square(v float64) float64 { return float64(v * v) }

// areIndependentWithin reports whether the rows vary within the runs, and neighbours there are no more alike than other rows.
func areIndependentWithin(all []series, runs []int) bool {
	// Cuts at its largest changes leave a series about minCorrelation, and jumps that were missed leave classes a little.
	const maxMeanCorrelation = minCorrelation / 2
	var correlations []float64
	for _, s := range all {
		if correlation, rows := s.correlationWithin(runs); 2*rows > len(s) { // Other columns are properties of the classes.
			correlations = append(correlations, correlation)
		}
	}
	return correlations != nil && slices.Max(correlations) < minCorrelation && stat.Mean(correlations, nil) < maxMeanCorrelation
}

// correlationWithin returns the mean rank correlation of neighbours within the runs that are not constant, and the number of their rows.
func (s series) correlationWithin(runs []int) (correlation float64, rows int) {
	for _, run := range eachRun(s, runs) {
		ranks := ranksOf(run)
		if variance := ranks.products(0); variance > 0 {
			correlation += float64(len(run))*ranks.products(1)/variance + 1 // In a random order, n values have the correlation −1/n.
			rows += len(run)
		}
	}
	return correlation / float64(max(1, rows)), rows
}

// level describes the rows of a run.
type level struct {
	means        []float64 // of each column
	squaredError float64   // of these, summed
}

// resembles reports whether the means of two runs are within two standard errors.
func (l level) resembles(other level) bool {
	const maxErrors = 2
	return square(floats.Distance(l.means, other.means, 2)/maxErrors) <= l.squaredError+other.squaredError
}

// mostlyReturn reports whether most runs resemble another one with a different run between them, as the states of a trajectory do.
func mostlyReturn(all []series, runs []int) bool {
	const minShare = 0.75 // Some classes resemble each other by chance.
	var levels []level
	for k, to := range runs[1:] {
		var l level
		for _, s := range all {
			mean, variance := stat.MeanVariance(s[runs[k]:to], nil)
			l.means = append(l.means, mean)
			l.squaredError += variance / float64(to-runs[k])
		}
		levels = append(levels, l)
	}
	levels = slices.CompactFunc(levels, level.resembles)
	returning := 0
	for k, l := range levels {
		if slices.ContainsFunc(levels[:k], l.resembles) || slices.ContainsFunc(levels[k+1:], l.resembles) {
			returning++
		}
	}
	return float64(returning) > minShare*float64(len(levels))
}
