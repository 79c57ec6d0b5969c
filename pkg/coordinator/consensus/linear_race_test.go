//go:build race

package consensus

// With the race detector, five histories at once keep a core busy, and their leaders would miss every lease.
func init() { historyUnit *= 4 }
