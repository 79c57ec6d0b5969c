// Package subsample chooses some of many rows.
package subsample

import "gonum.org/v1/gonum/floats"

// Evenly returns at most n evenly spaced rows of rows [·, dim], since data may be sorted. If there are no more than n, it returns rows itself.
func Evenly[T any](rows []T, dim, n int) []T {
	return fromBlocks(rows, dim, n, func(start, _ int) int { return start })
}

// Thin is [Evenly] for the draws of a Markov chain: it keeps the last row instead of the first, which is nearest to the burn-in.
func Thin[T any](rows []T, dim, n int) []T {
	return fromBlocks(rows, dim, n, func(_, end int) int { return end - 1 })
}

// fromBlocks divides the rows into n blocks [start, end) of nearly equal size, and returns the row that choose names in each.
func fromBlocks[T any](rows []T, dim, n int, choose func(start, end int) int) []T {
	of := len(rows) / dim
	if of <= n {
		return rows
	}
	out := make([]T, 0, n*dim)
	for i := range n {
		at := choose(i*of/n, (i+1)*of/n)
		out = append(out, rows[at*dim:(at+1)*dim]...)
	}
	return out
}

// Systematic returns n indices in increasing order, in proportion to shares, whose sum is 1. u is a uniform draw in [0, 1). If rounding
// leaves the last indices open, they get the largest share's.
func Systematic(shares []float64, n int, u float64) []int {
	out := make([]int, 0, n)
	for i, p := range shares {
		for u -= p * float64(n); u < 0 && len(out) < n; u++ {
			out = append(out, i)
		}
	}
	for len(out) < n {
		out = append(out, floats.MaxIdx(shares))
	}
	return out
}
