package stats

import (
	"math"
	"slices"
)

// This file sorts numbers by one digit after the other, from the lowest to the highest, which takes a small part of the time of
// comparisons.

const (
	digitBits = 11
	digits    = (64 + digitBits - 1) / digitBits

	// FewToSort is the count below which numbers are sorted faster by comparisons.
	FewToSort = 512
)

// SortKey returns a number whose order is that of v: sign and exponent come first in the bits of a float.
func SortKey(v float64) uint64 {
	if bits := math.Float64bits(v); bits>>63 == 0 {
		return bits | 1<<63
	} else { // the larger the bits, the smaller the negative number
		return ^bits
	}
}

func digitOf(key uint64, d int) int { return int(key >> (digitBits * d) & (1<<digitBits - 1)) }

// SortByKey returns all in the order of their keys; equal keys keep their order. It changes all, which must not be empty.
func SortByKey[T any](all []T, key func(T) uint64) []T {
	var counts [digits][1 << digitBits]int
	for _, x := range all {
		k := key(x)
		for d := range counts {
			counts[d][digitOf(k, d)]++
		}
	}
	next := make([]T, len(all))
	for d := range counts {
		count := &counts[d]
		if count[digitOf(key(all[0]), d)] == len(all) { // such as the lowest digits of numbers that had 32 bits
			continue
		}
		first := 0
		for i, n := range count {
			count[i] = first
			first += n
		}
		for _, x := range all {
			to := &count[digitOf(key(x), d)]
			next[*to] = x
			*to++
		}
		all, next = next, all
	}
	return all
}

// SortFloats sorts numbers in ascending order, after NaN.
func SortFloats(xs []float64) {
	if len(xs) < FewToSort || slices.ContainsFunc(xs, math.IsNaN) {
		slices.Sort(xs)
		return
	}
	keys := make([]uint64, len(xs))
	for i, v := range xs {
		keys[i] = SortKey(v)
	}
	for i, key := range SortByKey(keys, func(key uint64) uint64 { return key }) {
		if key>>63 != 0 {
			xs[i] = math.Float64frombits(key &^ (1 << 63))
		} else {
			xs[i] = math.Float64frombits(^key)
		}
	}
}

// Largest returns the n largest numbers, or all if they are fewer, in ascending order. There must be no NaN.
func Largest(xs []float64, n int) []float64 {
	const room = 4 // times n numbers are sorted at once
	kept, floor := make([]float64, 0, room*n), math.Inf(-1)
	trim := func() {
		SortFloats(kept)
		kept = slices.Delete(kept, 0, max(0, len(kept)-n))
	}
	for _, v := range xs {
		if v <= floor && len(kept) >= n {
			continue
		}
		if kept = append(kept, v); len(kept) == room*n {
			trim()
			floor = kept[0]
		}
	}
	trim()
	return kept
}
