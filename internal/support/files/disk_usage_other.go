//go:build !linux

package files

// Usage is not known here: only a failed write shows that a disk is full.
func Usage(string) (free, total uint64, err error) { return 0, 0, nil }
