//go:build unix

package files

import (
	"io/fs"
	"os"
	"syscall"
)

// KeepGroup gives a new file the group of the one that it replaces or copies. If this user may not, its group gets only the rights that
// everybody has.
func KeepGroup(f *os.File, old fs.FileInfo) error {
	made, err := f.Stat()
	if err != nil {
		return err
	}
	group, mode := old.Sys().(*syscall.Stat_t).Gid, made.Mode().Perm()
	narrowed := mode &^ (0o070 &^ (old.Mode().Perm() << 3))
	if made.Sys().(*syscall.Stat_t).Gid == group || narrowed == mode || f.Chown(-1, int(group)) == nil {
		return nil
	}
	return f.Chmod(narrowed)
}
