package rng

import (
	"cmp"
	"slices"
)

// This file chooses some of many rows.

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

// Rows returns the rows of a matrix [·, dim] that have these indices.
func Rows[T any, I int | int32 | uint32](matrix []T, dim int, indices []I) []T {
	out := make([]T, 0, len(indices)*dim)
	for _, i := range indices {
		out = append(out, matrix[int(i)*dim:][:dim]...)
	}
	return out
}

// Column returns number j of each row of a matrix [·, dim].
func Column[T any](matrix []T, dim, j int) []T {
	out := make([]T, 0, len(matrix)/dim)
	for at := j; at < len(matrix); at += dim {
		out = append(out, matrix[at])
	}
	return out
}

// Indices returns 0 to n−1.
func Indices[I int | int32](n I) []I {
	out := make([]I, n)
	for i := range out {
		out[i] = I(i)
	}
	return out
}

// Descending returns the indices of keys, that of the largest first. Equal keys keep their order.
func Descending(keys []float64) []int {
	order := Indices(len(keys))
	slices.SortStableFunc(order, func(i, j int) int { return cmp.Compare(keys[j], keys[i]) })
	return order
}

// Without returns a copy of all without the items that are among some.
func Without[T comparable](all, some []T) []T {
	return slices.DeleteFunc(slices.Clone(all), func(item T) bool { return slices.Contains(some, item) })
}
