// Package subsample chooses some of many rows.
package subsample

import "gonum.org/v1/gonum/floats"

// Evenly returns at most n evenly spaced rows of rows [·, dim], since data may be sorted. If there are no more than n, it returns rows itself.
func Evenly[T any](rows []T, dim, n int) []T {
	of := len(rows) / dim
	if of <= n {
		return rows
	}
	out := make([]T, 0, n*dim)
	for i := range n {
		at := i * of / n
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
