// Package rowlimit carries the largest number of rows that a device may get in one call, from an evaluation or a sampling to all the places
// where it evaluates energies.
//
//	ctx = rowlimit.With(ctx, rowsOfAShard)
//	size := rowlimit.Apply(ctx, usualSize)
package engine

import "context"

type key struct{}

// With returns a context with a limit; 0 rows are no limit.
func With(ctx context.Context, rows int) context.Context {
	return context.WithValue(ctx, key{}, rows)
}

// Apply returns rows, or the limit of ctx if that is smaller.
func Apply(ctx context.Context, rows int) int {
	if limit, _ := ctx.Value(key{}).(int); limit > 0 {
		return min(rows, limit)
	}
	return rows
}
