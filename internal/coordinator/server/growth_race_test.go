//go:build race && unix

package server

// Programs take up to 20 times as long with the race detector, see https://go.dev/doc/articles/race_detector.
func init() { quick *= 20 }
