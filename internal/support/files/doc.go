// Package files has what package os lacks: writes that are whole or absent ([WriteAtomic]), reads with a limit ([ReadWhole]), mappings
// ([Map]), locks ([TryLock]) and the room on a disk ([DiskUsage]).
package files
