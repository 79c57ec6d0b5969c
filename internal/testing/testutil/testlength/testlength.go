// Package testlength marks the tests that `go test -short` leaves out. It imports nothing of Kelvin, so that any test can use it.
package testlength

import "testing"

// Slow skips a test under -short. It is for tests that take about a processor second or more.
func Slow(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip("too slow for -short")
	}
}
