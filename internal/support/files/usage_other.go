//go:build !linux

package files

// DiskUsage is not known here: only a failed write shows that a disk is full.
func DiskUsage(string) (free, total uint64, err error) { return 0, 0, nil }
