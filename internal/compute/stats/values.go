package stats

import (
	"cmp"
	"math"
	"slices"
)

// Median returns the middle one of the values, and the larger of the two in the middle if their number is even. NaN counts as the
// smallest. The values must not be empty, and keep their order.
func Median[T cmp.Ordered](values []T) T {
	sorted := slices.Clone(values)
	slices.Sort(sorted)
	return sorted[len(sorted)/2]
}

// IsFinite reports whether v is neither infinite nor NaN.
func IsFinite[T float32 | float64](v T) bool { return math.Abs(float64(v)) <= math.MaxFloat64 }

// IsNotFinite is the opposite of [IsFinite], for searches such as [slices.IndexFunc].
func IsNotFinite[T float32 | float64](v T) bool { return !IsFinite(v) }

// AllFinite reports whether no value is infinite or NaN.
func AllFinite[T float32 | float64](values []T) bool {
	for _, v := range values {
		if !IsFinite(v) {
			return false
		}
	}
	return true
}

// Pick returns the values at the indices, in a new slice.
func Pick[T any](values []T, indices []int) []T {
	picked := make([]T, len(indices))
	for k, i := range indices {
		picked[k] = values[i]
	}
	return picked
}
