// Package subsample chooses some of many rows.
package subsample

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
