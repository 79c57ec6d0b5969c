package columns

import (
	"math"
	"slices"
)

// This file describes the distribution of a table's column by the shares of some events: each value of a category, or the values up
// to each of some quantiles. A fit rakes its samples to these shares, and an evaluation compares samples with them.

// Marginal divides the values of a column into bins.
type Marginal struct {
	IsCategory bool
	Thresholds []float64 // ascending; a bin has the values above one and up to the next
	Events     []Event
}

// Event is the bins from First to Last, with their share of the rows.
type Event struct {
	First, Last int
	Share       float64
}

// minRows is the number of rows that an event and its complement need, so that no factor is fitted to single rows.
const minRows = 5

// levels are those of the quantiles, with their complements. The outer ones carry the mean of a heavy tail.
var levels = []float64{0.001, 0.003, 0.01, 0.025, 0.05, 0.1, 0.15, 0.2, 0.25, 0.3, 0.35, 0.4, 0.45, 0.5}

// MeasureMarginal describes values [n], with n at least 1. Those of a category are the indices of its values.
func MeasureMarginal(values []float64, isCategory bool) Marginal {
	sorted := slices.Sorted(slices.Values(values))
	c := Marginal{IsCategory: isCategory}
	if isCategory {
		for value := range min(int(sorted[len(sorted)-1]), maxTreeCategories-1) {
			c.Thresholds = append(c.Thresholds, float64(value)+0.5)
		}
	} else {
		c.Thresholds = thresholdsOf(sorted)
	}
	counts := make([]int, len(c.Thresholds)+1)
	for _, v := range values {
		counts[c.Bin(v)]++
	}
	first, rows := 0, 0
	for bin, count := range counts {
		if isCategory {
			first, rows = bin, 0
		}
		if rows += count; min(rows, len(values)-rows) >= minRows {
			c.Events = append(c.Events, Event{first, bin, float64(rows) / float64(len(values))})
		}
	}
	return c
}

// thresholdsOf returns thresholds just above quantiles, and on both sides of each frequent value.
func thresholdsOf(sorted []float64) (thresholds []float64) {
	const frequent = 0.02
	const rounding = 1e-6 // bounds the relative error of a sample, which is float32
	n := len(sorted)
	// The error of a scaled column is relative to its spread.
	margin := func(v float64) float64 { return rounding * (math.Abs(v) + (sorted[n-1] - sorted[0])) }
	for from, to := 0, 0; from < n; from = to {
		v := sorted[from]
		for to < n && sorted[to] == v {
			to++
		}
		hasLevel := slices.ContainsFunc(levels, func(level float64) bool {
			rank := int(level * float64(n))
			return from <= rank && rank < to || from <= n-1-rank && n-1-rank < to
		})
		isFrequent := float64(to-from) >= max(frequent*float64(n), minRows)
		if from > 0 && isFrequent {
			thresholds = append(thresholds, v-min(margin(v), (v-sorted[from-1])/2))
		}
		if to < n && (isFrequent || hasLevel) {
			thresholds = append(thresholds, v+min(margin(v), (sorted[to]-v)/2))
		}
	}
	slices.Sort(thresholds) // Two that meet may have been rounded apart.
	return thresholds
}

// Bin returns the bin of a value, which is below 256.
func (c Marginal) Bin(value float64) int {
	bin, _ := slices.BinarySearch(c.Thresholds, value)
	return bin
}

// StdErr returns the standard error of the share among so many independent rows.
func (e Event) StdErr(rows float64) float64 { return math.Sqrt(e.Share * (1 - e.Share) / rows) }

// Tree returns a balanced tree with a value for each bin, for the column with an index.
func (c Marginal) Tree(index int, values []float64) Tree {
	var tree Tree
	var grow func(from, to int)
	grow = func(from, to int) {
		if some := values[from:to]; slices.Min(some) == slices.Max(some) {
			tree = append(tree, TreeNode{Value: some[0]})
			return
		}
		at, middle := len(tree), (from+to)/2
		tree = append(tree, TreeNode{Column: index, Threshold: c.Thresholds[middle-1]})
		grow(from, middle)
		tree[at].Right = len(tree)
		grow(middle, to)
	}
	grow(0, len(values))
	return tree
}
