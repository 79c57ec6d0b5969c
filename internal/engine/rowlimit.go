package engine

import "context"

// This file carries the largest number of rows that a device may get in one call, from an evaluation or a sampling to all the places
// where it evaluates energies.
//
//	ctx = engine.WithRowLimit(ctx, rowsOfAShard)
//	size := engine.ApplyRowLimit(ctx, usualSize)

type key struct{}

// WithRowLimit returns a context with a limit; 0 rows are no limit.
func WithRowLimit(ctx context.Context, rows int) context.Context {
	return context.WithValue(ctx, key{}, rows)
}

// ApplyRowLimit returns rows, or the limit of ctx if that is smaller.
func ApplyRowLimit(ctx context.Context, rows int) int {
	if limit, _ := ctx.Value(key{}).(int); limit > 0 {
		return min(rows, limit)
	}
	return rows
}
