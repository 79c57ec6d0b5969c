// Package disk tells what the standard library does not: how full a disk is, and whether another process uses the same files.
//
//	free, total, err := disk.Usage("/var/lib/kelvin")
//	lock, err := disk.Lock(ctx, "/var/cache/kelvin/digits.lock", true)
package files
