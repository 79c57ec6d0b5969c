//go:build !linux || !cgo

package hostmem

func trim() {}
